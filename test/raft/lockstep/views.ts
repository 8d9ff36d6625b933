import type { ServerHost } from '#engine/cluster/hosts.ts';
import { type ClusterRun, type ClusterSpec, ELECTION_TIMER, HEARTBEAT_TIMER } from '#engine/cluster/types.ts';
import { virtualTimeAfterDelay } from '#engine/simulation/clock.ts';
import type { Value } from '#raft/command.ts';
import type { Log } from '#raft/log.ts';
import type { Durable, Server } from '#raft/server.ts';
import type { ExpectedServer, StepEffects } from './expected-server.ts';
import { type Incoming, type Outgoing, translateMessage } from './messages.ts';
import { type Entry, type PersistentState, persistentState } from './reference.ts';

/** `untouched` means that the timer was already running before the step. */
type TimerView = 'stopped' | 'untouched' | { readonly dueAtUs: number } | { readonly frozenWithUs: number };

/** Everything that is compared after a step of a server, in a form that both sides can produce. */
export interface ServerView {
  readonly role: string;
  readonly memory: PersistentState;
  readonly leaderId: string | null;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly store: ReadonlyMap<string, Value>;
  readonly votes: { readonly granted: readonly string[]; readonly responded: readonly string[] } | null;
  readonly progress: Readonly<Record<'nextIndex' | 'matchIndex', Readonly<Record<string, number>>>> | null;
  readonly disk: PersistentState;
  readonly writes: readonly { readonly state: PersistentState; readonly held: readonly (Incoming | Outgoing)[] }[];
  /** Whether the disk has all the entries that the server believes to be durable (P9). */
  readonly isDurableIndexTrue: boolean;
  readonly sent: readonly (Incoming | Outgoing)[];
  readonly electionTimer: TimerView;
  readonly heartbeatTimer: TimerView;
}

/** Reads from `run` only the time, the server's clock and its next random timeout, which are inputs to Raft. */
export function viewExpected(
  server: ExpectedServer,
  effects: StepEffects,
  run: ClusterRun,
  spec: ClusterSpec,
): ServerView {
  const { state, isUp } = server;
  const { role, nextIndex, matchIndex } = state;
  const address = Number(state.id);

  const expectTimer = (timer: number, isRunning: boolean, isReset: boolean): TimerView => {
    if (!isUp || !isRunning) return 'stopped';
    if (!isReset) return 'untouched';

    const { clock, frozen } = run.host(address);
    const delayUs = timer === ELECTION_TIMER ? getLatestTimeoutUs(run, spec, address) : spec.heartbeatUs;
    return frozen[timer] ? { frozenWithUs: delayUs } : { dueAtUs: virtualTimeAfterDelay(clock, run.nowUs, delayUs) };
  };

  return {
    role,
    memory: persistentState(state),
    leaderId: server.leaderId,
    commitIndex: state.commitIndex,
    lastApplied: state.lastApplied,
    store: server.store,
    votes:
      role === 'candidate'
        ? { granted: toSortedIds(state.votesGranted), responded: toSortedIds(state.votesResponded) }
        : null,
    progress: role === 'leader' ? { nextIndex, matchIndex } : null,
    disk: server.disk,
    writes: server.writes,
    isDurableIndexTrue: true,
    sent: effects.sent,
    electionTimer: expectTimer(ELECTION_TIMER, role !== 'leader', effects.resetsElectionTimer),
    heartbeatTimer: expectTimer(HEARTBEAT_TIMER, role !== 'follower', effects.resetsHeartbeatTimer),
  };
}

export function viewActual(host: ServerHost, run: ClusterRun): ServerView {
  const { address } = host;
  const { raft, machine } = host.state;
  const disk = requireDisk(host.disk);

  // Copies are made by the network, not by the server.
  const originals = run.record.sent.filter(({ copy }) => copy === 0);
  const writes = host.writes.map((write) => ({
    state: viewPersistentState(requireDisk(write.disk)),
    held: write.sends.map(({ to, message }) => translateMessage(address, to, message)),
  }));

  return {
    role: raft.role,
    memory: viewPersistentState(raft),
    leaderId: raft.leaderId === null ? null : String(raft.leaderId),
    commitIndex: raft.commitIndex,
    lastApplied: raft.lastApplied,
    store: machine.contents,
    votes: viewVotes(raft),
    progress: viewProgress(raft),
    disk: viewPersistentState(disk),
    writes,
    isDurableIndexTrue: isOnDisk(raft.log, raft.durableIndex, disk),
    sent: originals.map(({ from, to, message }) => translateMessage(from, to, message)),
    electionTimer: viewTimer(run, address, ELECTION_TIMER),
    heartbeatTimer: viewTimer(run, address, HEARTBEAT_TIMER),
  };
}

function requireDisk(disk: Durable | null): Durable {
  if (disk === null) throw new Error('a server must have a disk');
  return disk;
}

function isOnDisk(log: Log, index: number, disk: Durable): boolean {
  return index <= log.lastIndex && log.termAt(index) === disk.log.termAt(index);
}

/** Logs are immutable, and most steps leave them alone. */
const entriesByLog = new WeakMap<Log, readonly Entry[]>();

function viewPersistentState({ currentTerm, votedFor, log }: Durable): PersistentState {
  const entries = entriesByLog.get(log) ?? log.toArray();
  entriesByLog.set(log, entries);
  return { currentTerm, votedFor: votedFor === null ? null : String(votedFor), log: entries };
}

function viewVotes(raft: Server): ServerView['votes'] {
  if (raft.role !== 'candidate') return null;

  const responded = new Set([...raft.votesGranted, ...raft.votesRefused]);
  return { granted: toSortedIds(raft.votesGranted), responded: toSortedIds([...responded]) };
}

function viewProgress(raft: Server): ServerView['progress'] {
  if (raft.role !== 'leader') return null;

  const nextIndex: Record<string, number> = {};
  const matchIndex: Record<string, number> = {};
  for (const peer of raft.configuration.voters) {
    if (peer === raft.id) continue;
    nextIndex[peer] = raft.nextIndex[peer] ?? Number.NaN;
    matchIndex[peer] = raft.matchIndex[peer] ?? Number.NaN;
  }
  return { nextIndex, matchIndex };
}

function viewTimer(run: ClusterRun, address: number, timer: number): TimerView {
  const index = run.timerIndex(address, timer);
  const dueAtUs = run.timers.dueUs[index] ?? Infinity;
  const parkedUs = run.timers.parkedUs[index] ?? -1;

  if (dueAtUs === Infinity && parkedUs < 0) return 'stopped';
  if (run.timers.armedBy(index).step !== run.step) return 'untouched';
  return dueAtUs === Infinity ? { frozenWithUs: parkedUs } : { dueAtUs };
}

/** Returns the latest value in the server's sequence of random election timeouts (P18). */
function getLatestTimeoutUs(run: ClusterRun, { electionTimeout }: ClusterSpec, address: number): number {
  const drawn = run.timers.countDelays(run.timerIndex(address, ELECTION_TIMER));
  return run.timers.delayAt(address, ELECTION_TIMER, drawn, electionTimeout.lowUs, electionTimeout.highUs);
}

function toSortedIds(ids: readonly (string | number)[]): string[] {
  return ids.map(String).sort();
}
