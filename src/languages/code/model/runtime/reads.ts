import { isDeepEqual } from '#base/deep-equal.ts';
import { mayBeReplacedByOrder } from '#raft/extensions/transfer.ts';
import type { Server } from '#raft/server.ts';
import { asClient, asInteger, asList, asType } from '../language/conversions.ts';
import { type ReadValue, readTable, type Value } from '../language/values.ts';
import { type ProvidedFunction, provide } from './provided-function.ts';
import type { ServerTurn } from './server-turn.ts';

/** What the lines for reads use, and those for stickiness, on which leases rely. They only give events their paths, so edited code has none of these names. */

export const READ_VALUES = new Map<string, (turn: ServerTurn) => Value>([
  ['repliedRound', getRepliedRound],
  ['byTransfer', isVoteRequestByTransfer],
  ['now', ({ task }) => task.input.localUs],
  ['minTimeout', ({ task }) => task.context.config.electionTimeoutUs],
  ['clockDriftPercent', ({ task }) => task.context.config.clockDriftPercent],
]);

export const READ_FUNCTIONS: ReadonlyMap<string, ProvidedFunction> = new Map([
  provide('stateMachine.read(command)', (turn, [command]) =>
    turn.readMachine(asType(command, 'command', 'command').command),
  ),
  provide('ReadIndex(term, read)', (_, [term, value]) => {
    const { tag, mode } = asRead(value);
    const lease = mode === 'lease';
    return { type: 'message', message: { type: 'ReadIndexRequest', term: asInteger(term, 'term'), read: tag, lease } };
  }),
  provide('ReadIndexReply(term, request, index)', (_, [term, request, index = null]) => ({
    type: 'message',
    message: {
      type: 'ReadIndexResponse',
      term: asInteger(term, 'term'),
      read: asClient(request, 'request'),
      readIndex: index === null ? null : asInteger(index, 'index'),
    },
  })),
  provide('hasOrderedTransfer()', ({ raft }) => raft.role === 'leader' && mayBeReplacedByOrder(raft)),
]);

function asRead(value: Value): ReadValue {
  return asType(value, 'read', 'read');
}

function isVoteRequestByTransfer({ task: { input } }: ServerTurn): boolean {
  return input.type === 'Received' && input.message.type === 'RequestVoteRequest' && input.message.byTransfer;
}

function getRepliedRound({ task: { input } }: ServerTurn): number {
  const isReply = input.type === 'Received' && input.message.type === 'AppendEntriesResponse';
  return isReply ? (input.message.round ?? 0) : 0;
}

/** Whether the same reads wait in the listing as in the engine's server, and have come equally far. */
export function hasSameReads(turn: ServerTurn, expected: Server): boolean {
  const waiting = asList(turn.get('reads'), 'reads').map(asRead);
  if (waiting.length !== expected.reads.length) return false;
  if (waiting.length === 0) return true;

  const unconfirmed = asType(turn.get('unconfirmed'), 'set', 'unconfirmed');
  const readIndexes = asType(turn.get('readIndex'), 'table', 'readIndex');
  const rounds = asType(turn.get('neededRound'), 'table', 'neededRound');

  return expected.reads.toArray().every(({ tag, confirmed, readIndex, round }, position) => {
    const own = asRead(waiting[position] ?? null);
    if (!isDeepEqual(own.tag, tag) || unconfirmed.items.has(own) === confirmed) return false;
    return readTable(readIndexes, own) === (readIndex ?? 0) && readTable(rounds, own) === round;
  });
}
