import { isDeepEqual } from '#base/deep-equal.ts';
import {
  ELECTION_TIMER,
  HEARTBEAT_TIMER,
  type ServerDisk,
  type ServerOutcome,
  type WireMessage,
} from '#engine/cluster/types.ts';
import { firstChangedLogIndex } from '#engine/safety/change.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Log } from '#raft/log.ts';
import { hasType, isList, readTable, toHost, type Value } from '../language/values.ts';
import { isInLog, toEntries, unpackMessage } from './messages.ts';
import { hasSameReads } from './reads.ts';
import type { ServerTurn } from './server-turn.ts';
import { asOptionalSnapshot, isSameSnapshot } from './snapshots.ts';
import { toVariables } from './variables.ts';

/**
 * Names the first thing in which a program did not end as the engine did from the same state, or returns null if they
 * agree. `disk` is what the program wrote. Variables that the engine lacks are ignored.
 */
export function findDisagreement(turn: ServerTurn, disk: ServerDisk | null, expected: ServerOutcome): string | null {
  const me = toHost(turn.raft.id);
  for (const [name, value] of toVariables(expected.state, turn.listing)) {
    const normalize = (given: Value): Value => (name === 'answered' ? withoutRepeats(given) : given);
    const agrees = hasType(value, 'log')
      ? hasSameLog(turn, value.log)
      : isSame(normalize(turn.get(name)), normalize(value), me);
    if (!agrees) return name;
  }

  if (turn.listing.readSwitches.length > 0 && !hasSameReads(turn, expected.state.raft)) return 'reads';
  if (!hasSameApplied(turn, expected)) return 'stateMachine';
  if (!hasSameMessages(turn, expected)) return 'messages';
  if (![ELECTION_TIMER, HEARTBEAT_TIMER].every((timer) => hasSameTimer(turn, expected, timer))) return 'timers';
  return hasSameWrite(turn, disk, expected) ? null : 'disk';
}

/**
 * Removes duplicates from a list. If a voter refuses and later grants its vote, the listing's `answered` contains it
 * twice and the engine's once.
 */
function withoutRepeats(value: Value): Value {
  return isList(value) ? [...new Set(value)] : value;
}

/** Lists of servers are compared in any order, and tables without the server's own element. */
function isSame(own: Value, expected: Value, me: Value): boolean {
  if (hasType(expected, 'snapshot')) return isSameSnapshot(asOptionalSnapshot(own), asOptionalSnapshot(expected));
  if (hasType(own, 'set')) return isSame(own.items.keys(), expected, me);
  if (isList(own) && isList(expected))
    return own.length === expected.length && expected.every((item) => own.includes(item));
  if (!hasType(own, 'table') || !hasType(expected, 'table')) return own === expected;

  const keys = [...own.items.keys(), ...expected.items.keys()];
  return keys.every((key) => key === me || isDeepEqual(readTable(own, key), readTable(expected, key)));
}

/**
 * Whether a program's log equals the engine's. Logs change only at their end, so the comparison starts where the first
 * of the two has changed.
 */
function hasSameLog({ log, raft, replacedFrom }: ServerTurn, expected: Log): boolean {
  if (log === expected) return true;
  if (log.baseIndex !== expected.baseIndex || log.lastIndex !== expected.lastIndex) return false;
  if (log.baseTerm !== expected.baseTerm) return false;

  const from = Math.max(log.baseIndex + 1, Math.min(replacedFrom, firstChangedLogIndex(raft.log, expected)));
  return isDeepEqual(toEntries(log.range(from, Infinity)), toEntries(expected.range(from, Infinity)));
}

function hasSameApplied({ applied, raft, log, loadedMachine }: ServerTurn, { state }: ServerOutcome): boolean {
  if (loadedMachine !== null) return applied.length === 0 && loadedMachine === state.machine;

  const isInOrder = applied.every((entry, offset) => isInLog(entry, log, raft.lastApplied + 1 + offset));
  return isInOrder && applied.length === state.raft.lastApplied - raft.lastApplied;
}

function hasSameMessages({ sent }: ServerTurn, { effects }: ServerOutcome): boolean {
  const unpack = ({ to, message }: { to: Address; message: WireMessage }): unknown => [to, unpackMessage(message)];
  const expected = effects.filter((effect) => effect.type === 'Send');
  if (!isDeepEqual(sent.map(unpack), expected.map(unpack))) return false;
  return expected.every(({ message }, position) => hasSameReadResult(sent[position]?.message, message));
}

/**
 * Whether a program's reply to a read has the engine's result. The result of a command follows from the applied
 * entries, but that of a read also depends on when it is served.
 */
function hasSameReadResult(own: WireMessage | undefined, expected: WireMessage): boolean {
  if (expected.type !== 'ClientResponse' || expected.status !== 'ok' || expected.read === undefined) return true;
  return own?.type === 'ClientResponse' && own.status === 'ok' && isDeepEqual(own.result, expected.result);
}

/**
 * Whether a program has left a timer as the engine did. Only the last order to a timer counts, and one random timeout
 * is as good as another.
 */
function hasSameTimer({ timers, drawnUs, task }: ServerTurn, { effects }: ServerOutcome, timer: number): boolean {
  const own = timers.findLast((effect) => effect.timer === timer);
  const expected = effects.findLast((effect) => 'timer' in effect && effect.timer === timer);
  if (own?.type !== 'StartTimer' || expected?.type !== 'SetTimer') return own?.type === expected?.type;

  if (timer === HEARTBEAT_TIMER) return own.delayUs === task.spec.heartbeatUs;
  const drawsOnce = task.context.behaviour.service.drawsTimeouts === 'once';
  return own.delayUs === (drawsOnce ? task.getTimeoutUs(1) : drawnUs.at(-1));
}

/** Whether a program has written the final values of the persistent state, as the engine does on every change. */
function hasSameWrite(turn: ServerTurn, disk: ServerDisk | null, { state }: ServerOutcome): boolean {
  const { currentTerm, votedFor, log, snapshot } = disk ?? turn.raft;
  const hasLog = log === turn.log || log.lastIndex + turn.log.lastIndex === 0;
  if (disk === null && turn.task.input.type === 'Started') return true;
  if (!isSameSnapshot(snapshot, state.raft.snapshot)) return false;
  return hasLog && currentTerm === state.raft.currentTerm && votedFor === state.raft.votedFor;
}
