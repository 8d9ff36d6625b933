import { US_PER_MS } from '#base/time.ts';
import { machineFromSnapshotData, machineToSnapshotData } from '#engine/cluster/machine.ts';
import { ELECTION_TIMER, HEARTBEAT_TIMER } from '#engine/cluster/types.ts';
import { isClient } from '#engine/simulation/types.ts';
import { NO_OP } from '#raft/command.ts';
import { isQuorum, quorumIndex } from '#raft/configuration.ts';
import { type Entry, entriesOf, Log } from '#raft/log.ts';
import type { Message } from '#raft/messages.ts';
import { followersOf, peersOf } from '#raft/server.ts';
import { asClient, asInteger, asNumber, asServer, asServers, asType } from '../language/conversions.ts';
import { LIMITS } from '../language/limits.ts';
import { CodeError } from '../language/problems.ts';
import type { Call } from '../language/syntax.ts';
import { type EntryValue, hasType, readTable, toHost, type Value } from '../language/values.ts';
import { isIndex } from './bookkeeping.ts';
import {
  asEntries,
  asIndex,
  asTerm,
  HANDLER_PARAMETERS,
  packAppendEntries,
  packInstallSnapshot,
  packReply,
  packResponse,
  packSnapshot,
  packVoteRequest,
  REPLY_SIGNATURES,
  toEntries,
} from './messages.ts';
import { type Arguments, type ProvidedFunction, provide } from './provided-function.ts';
import { PYTHON_FUNCTIONS } from './python-functions.ts';
import type { ServerTurn } from './server-turn.ts';
import { asSnapshotData } from './snapshots.ts';

/** What a program uses without defining it. Nothing here may decide one of Raft's rules. */

type ProvidedValue = (turn: ServerTurn) => Value;

const CONSTANTS = ['follower', 'preCandidate', 'candidate', 'leader', 'ok', 'unknown', 'refused'];

export const PROVIDED_VALUES: ReadonlyMap<string, ProvidedValue> = new Map<string, ProvidedValue>([
  ...CONSTANTS.map((name) => [name, () => name] as const),
  ['noOp', () => ({ type: 'command', command: NO_OP })],
  ['me', ({ raft }) => toHost(raft.id)],
  ['peers', ({ raft }) => (raft.role === 'leader' ? followersOf(raft) : peersOf(raft)).map(toHost)],
  ['sender', getSender],
  ['log.lastIndex', ({ log }) => log.lastIndex],
  ['log.lastTerm', ({ log }) => log.entryAt(log.lastIndex)?.term ?? 0],
  ['log.baseIndex', ({ log }) => log.baseIndex],
  ['log.baseTerm', ({ log }) => log.baseTerm],
  ['maxInFlight', ({ task }) => task.context.config.maxInFlight],
  ['disk.lastIndex', ({ durableIndex }) => durableIndex],
  ['heartbeatInterval', ({ task }) => task.spec.heartbeatUs / US_PER_MS],
  ['firstTimeout', ({ task }) => task.getTimeoutUs(1) / US_PER_MS],
]);

function provideMessage(
  name: string,
  pack: (fields: Arguments, turn: ServerTurn) => Message,
): readonly [string, ProvidedFunction] {
  const parameters = HANDLER_PARAMETERS.get(name) ?? [];
  return [
    name,
    { signatures: [parameters], run: (turn, fields) => ({ type: 'message', message: pack(fields, turn) }) },
  ];
}

export const PROVIDED_FUNCTIONS: ReadonlyMap<string, ProvidedFunction> = new Map([
  ...PYTHON_FUNCTIONS,

  provide('lastIndexOf(entries)', (_, [entries]) => asEntries(entries).at(-1)?.index ?? 0),
  provide('isMajority(servers)', isMajority),
  provide('highestOnMajority(others, own)', findHighestOnMajority),

  provide('Entry(term, command)', ({ log }, [term, command]) => ({
    type: 'entry',
    index: log.lastIndex + 1,
    term: asTerm(term),
    command: asType(command, 'command', 'command').command,
  })),
  provide('log.has(index)', ({ log }, [index]) => log.termAt(asInteger(index, 'index')) !== undefined),
  provide('log.termAt(index)', ({ log }, [index]) => log.termAt(asInteger(index, 'index'))),
  provide('log.startOfTermAt(index)', findStartOfTerm),
  provide('log.from(index)', ({ log, task }, [index]) =>
    toEntries(log.range(asInteger(index, 'index', log.baseIndex + 1), task.context.config.maxEntriesPerAppend)),
  ),
  provide('log.at(index)', getEntry),
  provide('log.append(entry)', append),
  provide('log.deleteFrom(index)', deleteFrom),
  provide('stateMachine.apply(entry)', (turn, [entry]) => turn.apply(asType(entry, 'entry', 'entry'))),

  provide('Snapshot(lastIndex, lastTerm, data)', ({ raft }, fields) => ({
    type: 'snapshot',
    snapshot: packSnapshot(fields, raft.configuration),
  })),
  provide('log.discardTo(index, term)', discardTo),
  provide('log.reset(index, term)', (turn, [index, term]) => replaceLog(turn, asIndex(index), asTerm(term), [])),
  provide('stateMachine.save()', saveMachine),
  provide('stateMachine.load(data)', (turn, [data]): undefined => {
    turn.loadMachine(machineFromSnapshotData(asSnapshotData(data)));
  }),

  provideMessage('InstallSnapshot', (fields, { raft }) => packInstallSnapshot(fields, raft.configuration)),
  provideMessage('RequestVote', (fields) => ({
    type: 'RequestVoteRequest',
    ...packVoteRequest(fields),
    byTransfer: false,
  })),
  provideMessage('PreVote', (fields) => ({ type: 'PreVoteRequest', ...packVoteRequest(fields) })),
  provideMessage('AppendEntries', (fields, { log }) => packAppendEntries(fields, log)),
  provide('Hint(term, index)', (_, [term, index]) => ({
    type: 'hint',
    term: term === null ? null : asTerm(term),
    index: asIndex(index),
  })),
  provide('send(to, message)', send),
  ['reply', { signatures: [['term', 'answer', '…'], ...[...REPLY_SIGNATURES.values()].flat()], run: reply }],
  provide('respond(client, result)', respond),
  provide('redirect(client, leader)', redirect),

  provide('randomTimeout()', drawTimeout),
  provide('hasRecentContact()', hasRecentContact),
  provide('electionTimer.start(ms)', (turn, [ms]) => startTimer(turn, ELECTION_TIMER, ms)),
  provide('electionTimer.stop()', (turn) => stopTimer(turn, ELECTION_TIMER)),
  provide('heartbeatTimer.start(ms)', (turn, [ms]) => startTimer(turn, HEARTBEAT_TIMER, ms)),
  provide('heartbeatTimer.stop()', (turn) => stopTimer(turn, HEARTBEAT_TIMER)),

  provide('disk.write(…)', writeToDisk),
  provide('holdMessagesUntilWritten()', (turn): undefined => {
    turn.holdsMessages = true;
  }),
]);

function getSender({ task: { input } }: ServerTurn): Value {
  if (input.type !== 'Received') return null;

  const { from, message } = input;
  const isFromClient = isClient(from) && 'request' in message;
  return isFromClient ? { type: 'client', tag: { client: from, request: message.request } } : toHost(from);
}

function isMajority(turn: ServerTurn, [servers]: Arguments): boolean {
  turn.details?.push({ kind: 'value', value: servers });
  return isQuorum(turn.raft.configuration, asServers(servers, 'servers'));
}

function findHighestOnMajority(turn: ServerTurn, [others, own]: Arguments): number {
  const { id, configuration } = turn.raft;
  const table = asType(others, 'table', 'others');
  turn.details?.push({ kind: 'value', value: { ...table, items: table.items.with(toHost(id), own) } });

  const highest = quorumIndex(configuration, (voter) =>
    voter === id ? asNumber(own, 'own') : asNumber(readTable(table, toHost(voter)), 'others[…]'),
  );
  // Some programs use -1 for "nothing yet". Clamp it to 0, the index of an empty log.
  return Math.max(0, highest);
}

function getEntry({ log }: ServerTurn, [value]: Arguments): EntryValue {
  const index = asInteger(value, 'index');
  const entry = log.entryAt(index);
  if (entry === undefined) throw new CodeError('noEntry', { index });
  return { type: 'entry', index, term: entry.term, command: entry.command };
}

function findStartOfTerm({ log, budget }: ServerTurn, [value]: Arguments): number {
  const index = asInteger(value, 'index');
  if (log.termAt(index) === undefined) throw new CodeError('noEntry', { index });

  const start = log.firstIndexOfTermAt(index);
  budget.spend(index - start);
  return start;
}

/** The stored entry is a new object: the invariants assume that logs which share one also share all earlier ones. */
function append(turn: ServerTurn, [value]: Arguments): undefined {
  const entry = asType(value, 'entry', 'entry');
  turn.setLog(turn.log.append({ term: entry.term, command: entry.command }));
  turn.details?.push({ kind: 'appended', value: { ...entry, index: turn.log.lastIndex } });
}

function deleteFrom(turn: ServerTurn, [value]: Arguments): undefined {
  const { log } = turn;
  const index = Math.max(1, asInteger(value, 'index', 0));
  if (index <= log.baseIndex) throw new CodeError('noEntry', { index });
  if (log.entryAt(index) === undefined) return;

  turn.budget.spend(log.lastIndex - index);
  turn.setLog(log.truncateFrom(index));
  turn.replacedFrom = Math.min(turn.replacedFrom, index);
  turn.details?.push({ kind: 'deleted', value: toEntries(log.range(index, Infinity)) });
}

function discardTo(turn: ServerTurn, args: Arguments): undefined {
  const { log } = turn;
  const index = asInteger(args[0], 'index', log.baseIndex);
  const term = asTerm(args[1]);
  turn.budget.spend(Math.max(0, log.lastIndex - index));

  if (log.termAt(index) !== term) {
    // The kept entries get another predecessor, so they must be new objects, as in `append`.
    const kept = entriesOf(log.range(index + 1, Infinity)).map((entry) => ({ ...entry }));
    replaceLog(turn, index, term, kept);
  } else if (index > log.baseIndex) turn.setLog(log.discardTo(index));
}

function replaceLog(turn: ServerTurn, baseIndex: number, baseTerm: number, entries: readonly Entry[]): undefined {
  turn.setLog(Log.after(baseIndex, baseIndex === 0 ? 0 : baseTerm, entries));
  turn.replacedFrom = Math.min(turn.replacedFrom, baseIndex + 1);
  turn.hasReplacedLog = true;
}

function saveMachine(turn: ServerTurn): Value {
  const data = machineToSnapshotData(turn.finishMachine());
  turn.budget.spend(data.size);
  return { type: 'data', data };
}

function send(turn: ServerTurn, [to, message]: Arguments): undefined {
  const receiver = asServer(to, 'to');
  if (receiver === turn.raft.id) throw new CodeError('sendsToItself');
  turn.send(receiver, asType(message, 'message', 'message').message);
}

function reply(turn: ServerTurn, fields: Arguments): undefined {
  const { input } = turn.task;
  if (input.type !== 'Received') throw new CodeError('noRequest');
  turn.send(input.from, packReply(input.message, fields, turn.changedAt.has('snapshot')));
}

function respond(turn: ServerTurn, [to, answer]: Arguments): undefined {
  const { client, request } = asClient(to, 'client');
  const okIndex = answer === 'ok' ? findAwaitedIndex(turn, to) : 0;
  turn.send(client, packResponse(request, answer, turn.log, okIndex), []);
}

/** Returns the index that a client waits for, or else that of the entry which was applied or appended last. */
function findAwaitedIndex(turn: ServerTurn, client: Value): number {
  const clients = turn.get('clients');
  if (hasType(clients, 'table')) {
    for (const { key, value } of clients.items.elements()) if (value === client && isIndex(key)) return key;
  }
  return turn.applied.at(-1)?.index ?? turn.log.lastIndex;
}

function redirect(turn: ServerTurn, [to, leader]: Arguments): undefined {
  const { client, request } = asClient(to, 'client');
  const type = 'ClientResponse';

  if (leader === null) turn.send(client, { type, request, status: 'refused' }, [leader]);
  else turn.send(client, { type, request, status: 'redirect', leaderHint: asServer(leader, 'leader') }, [leader]);
}

function drawTimeout({ task, drawnUs }: ServerTurn): number {
  const delayUs = task.getTimeoutUs(task.drawnTimeouts + drawnUs.length + 1);
  drawnUs.push(delayUs);
  return delayUs / US_PER_MS;
}

/** Whether the server has heard from its leader, or as the leader from a majority, within an election timeout. */
function hasRecentContact(turn: ServerTurn): boolean {
  const { raft } = turn;
  const { input, context } = turn.task;
  const hasForgottenContact = turn.get('currentTerm') !== raft.currentTerm;
  if (hasForgottenContact) return false;

  const heardUs =
    raft.role === 'leader'
      ? quorumIndex(raft.configuration, (id) => (id === raft.id ? input.localUs : (raft.heardUs[id] ?? 0)))
      : raft.heardLeaderUs;
  return heardUs !== null && input.localUs - heardUs < context.config.electionTimeoutUs;
}

/** A timer without delay could keep virtual time from passing. The scenario's own delays are always allowed. */
function startTimer(turn: ServerTurn, timer: number, ms: Value): undefined {
  const delayUs = Math.round(asNumber(ms, 'ms') * US_PER_MS);
  const isFromScenario = delayUs === turn.task.spec.heartbeatUs || delayUs === turn.drawnUs.at(-1);
  if (!isFromScenario) asNumber(ms, 'ms', LIMITS.minTimerMs, LIMITS.maxTimerMs);

  turn.timers.push({ type: 'StartTimer', timer, delayUs });
}

function stopTimer(turn: ServerTurn, timer: number): undefined {
  turn.timers.push({ type: 'StopTimer', timer });
}

/**
 * Returns the name under which each argument of `disk.write` is stored: its own if it is a persistent variable, and
 * otherwise that of the persistent variable at its position. So `disk.write(currentTerm, log)` and
 * `disk.write(currentTerm, none, log)` both lose the vote. A keyword argument is stored under its keyword.
 */
export function listWrittenNames({ args, keywords }: Call, persistentNames: readonly string[]): (string | undefined)[] {
  const firstNamed = args.length - keywords.length;

  return args.map((argument, position) => {
    if (position >= firstNamed) return persistentNames.find((name) => name === keywords[position - firstNamed]);
    return argument.kind === 'name' && persistentNames.includes(argument.name)
      ? argument.name
      : persistentNames[position];
  });
}

function writeToDisk(turn: ServerTurn, args: Arguments, call: Call): undefined {
  const values = new Map<string, Value>();
  listWrittenNames(call, turn.listing.persistentNames).forEach((name = '', position) => {
    values.set(name, args[position] ?? null);
  });
  turn.written = { values, line: turn.line };
}
