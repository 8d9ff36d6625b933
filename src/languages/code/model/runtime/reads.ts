import { isDeepEqual } from '#base/deep-equal.ts';
import { NO_ROUNDS } from '#raft/extensions/state.ts';
import { mayBeReplacedByOrder } from '#raft/extensions/transfer.ts';
import { followersOf, type Server } from '#raft/server.ts';
import { asClient, asInteger, asList, asType } from '../language/conversions.ts';
import { createSet, createTable, type ReadValue, readTable, toHost, type Value } from '../language/values.ts';
import type { Listing } from '../listing.ts';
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

/** Returns a server's waiting reads and its heartbeat rounds, as the variables that the listing declares. */
export function toReadVariables(raft: Server, listing: Listing): Map<string, Value> {
  const reads = raft.reads.toArray().map((read, position) => ({ ...read, type: 'read', position }) as const);
  const tabulate = (field: 'readIndex' | 'round'): Value =>
    createTable(
      0,
      reads.map((value) => [value, value[field] ?? 0]),
    );

  return new Map([
    ['reads', createSet(reads)],
    ['unconfirmed', createSet(reads.filter(({ confirmed }) => !confirmed))],
    ['readIndex', tabulate('readIndex')],
    ['neededRound', tabulate('round')],
    ...toRoundVariables(raft, listing),
  ]);
}

/** Only a leader has rounds. For another server, these are the first values. */
export function toRoundVariables(raft: Server, { readSwitches }: Listing): Map<string, Value> {
  const variables = new Map<string, Value>();
  const rounds = raft.role === 'leader' ? raft.rounds : NO_ROUNDS;

  if (readSwitches.includes('readIndex')) {
    const followers = raft.role === 'leader' ? followersOf(raft) : [];
    const answered = followers.map((id) => [toHost(id), rounds.answered[id] ?? 0] as const);
    variables.set('currentRound', rounds.started);
    variables.set('confirmedRound', rounds.confirmed);
    variables.set('answeredRound', createTable(0, answered));
  }
  if (readSwitches.includes('lease')) {
    variables.set('roundStart', rounds.startedUs);
    variables.set('leaseEnd', rounds.leaseUntilUs);
  }
  return variables;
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
