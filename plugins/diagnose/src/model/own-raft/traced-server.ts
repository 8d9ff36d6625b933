import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import type { Durable, Server } from '#raft/server.ts';
import type { StepCheckFinding } from './compare.ts';
import type { DeviationValues, TraceLoggerCall } from './findings.ts';
import type { ParsedTraceLine, RaftRpcMessage, TracedServerState } from './line-parser.ts';
import { findFirstLogDifference, NO_ENTITLEMENTS, type ServerEntitlements, type TraceStepComparison } from './steps.ts';

export type PersistedRaftState = Pick<Durable, 'currentTerm' | 'votedFor' | 'log'>;

/** A test may detach a server's disk up to this long before it stops the server. */
const STOPPING_US = 20_000;
const MAX_RECENT_WRITES = 64;

export function hasSameTermVoteAndLastEntry(a: PersistedRaftState, b: PersistedRaftState): boolean {
  const isSameEnd = a.log.lastIndex === b.log.lastIndex && a.log.lastTerm === b.log.lastTerm;
  return isSameEnd && a.currentTerm === b.currentTerm && a.votedFor === b.votedFor;
}

/**
 * Tracks the parts of a traced server that Raft's `step` does not see: its restarts, its disk and its state machine.
 */
export class TracedServerTracker {
  now: Server;
  rights: ServerEntitlements = NO_ENTITLEMENTS;
  run = 0;
  /** When the server was stopped, or null while it is running. */
  stoppedUs: number | null = null;
  wasStopped = false;
  /** When the server last logged a send. */
  sentUs = 0;
  /** The state in the server's last step. */
  lastState: TracedServerState | null = null;
  /**
   * If the last line showed no state change, the state that the built-in Raft would have reached. If the change shows
   * up in the next line instead, the logger was called too early.
   */
  undone: { readonly call: TraceLoggerCall; readonly line: ParsedTraceLine; readonly raft: Server } | null = null;
  /** Sent requests and applied entries whose check is deferred, because the next line may explain them. */
  waiting: ParsedTraceLine[] = [];
  /** How many times in a row the server restarted its timer for a candidate that it rejected. */
  postponedElections = 0;
  /** The last term that the server persisted before it restarted its timer. */
  termBeforeTimer = 0;
  /** Requests that the server has accepted but whose effect it has not persisted yet. */
  readonly unsavedRequests = new Set<RaftRpcMessage>();
  election: TraceStepComparison | null = null;
  readonly ledTerms = new Set<number>();
  disk: PersistedRaftState;
  /** When the server sent its latest positive response that was received. */
  heardUs = 0;
  /** The latest persisted states or, if the trace logs no writes, the states that the server has promised. */
  private recentWrites: { readonly saved: PersistedRaftState; readonly atUs: number }[] = [];
  private applied = 0;
  private logsMatchingCommands = false;

  constructor(server: Server) {
    this.now = server;
    this.disk = server;
  }

  recordWrite(saved: PersistedRaftState, atUs: number): void {
    this.recentWrites = [...this.recentWrites.slice(-MAX_RECENT_WRITES), { saved, atUs }];
  }

  /** Whether the state promised by accepting this request is on disk. A newer term on disk ends the obligation. */
  hasSaved(request: RaftRpcMessage): boolean {
    const { currentTerm, votedFor, log } = this.disk;
    if (currentTerm > request.term) return true;
    if (request.type === 'RequestVoteRequest') return currentTerm === request.term && votedFor === request.candidateId;
    if (request.type === 'InstallSnapshotRequest')
      return log.lastIndex >= request.lastIndex || this.now.log.baseIndex < request.lastIndex;
    if (request.type !== 'AppendEntriesRequest' || request.entries.count === 0) return true;
    const { lastIndex, lastTerm } = request.entries.log;
    return lastIndex < log.baseIndex || log.termAt(lastIndex) === lastTerm;
  }

  savedValues(): DeviationValues {
    const { currentTerm, votedFor, log } = this.disk;
    return { savedTerm: currentTerm, savedVote: votedFor, savedIndex: log.lastIndex };
  }

  /** Returns the state that the server should have restarted with, or null if it lost nothing. */
  findLostState({ currentTerm, votedFor, log }: PersistedRaftState, atUs: number): PersistedRaftState | null {
    const sureUs = Math.max(this.heardUs, (this.stoppedUs ?? atUs) - STOPPING_US);
    const sure = this.recentWrites.findLastIndex((write) => write.atUs <= sureUs);
    const isRestored = ({ saved }: { readonly saved: PersistedRaftState }): boolean => {
      const index = findFirstLogDifference(saved.log, log);
      // The saved log must have survived the restart, except for entries that a leader has overwritten since that
      // write.
      const hasLog =
        index > saved.log.lastIndex || (index <= log.lastIndex && findFirstLogDifference(this.now.log, log) > index);
      const hasVote = currentTerm === saved.currentTerm && (saved.votedFor ?? votedFor) === votedFor;
      const isLatest = hasSameTermVoteAndLastEntry(this.now, { currentTerm, votedFor, log });
      return (
        isLatest || (hasLog && log.lastIndex >= saved.log.baseIndex && (currentTerm > saved.currentTerm || hasVote))
      );
    };
    return this.recentWrites.slice(Math.max(0, sure)).some(isRestored)
      ? null
      : (this.recentWrites.at(-1)?.saved ?? null);
  }

  /** Detects a restarted server whose snapshot term differs from the term of the committed entry at that index. */
  checkSnapshotTerm({ log: { baseIndex, baseTerm } }: PersistedRaftState): StepCheckFinding | null {
    const entryTerm = this.now.log.termAt(baseIndex) ?? baseTerm;
    return baseIndex > this.now.commitIndex || entryTerm === baseTerm ? null : ['snapshotsOtherTerm', { entryTerm }];
  }

  start(server: Server, { run, atUs, state }: ParsedTraceLine): void {
    const lastApplied = state?.lastApplied ?? 0;
    // A server that starts with more applied than its snapshot covers has a persistent state machine.
    this.applied = lastApplied > server.log.baseIndex ? Math.max(this.applied, lastApplied) : server.log.baseIndex;
    this.now = server;
    this.disk = server;
    this.recentWrites = [{ saved: server, atUs }];
    this.rights = { ...NO_ENTITLEMENTS, term: server.currentTerm };
    this.run = run;
    this.stoppedUs = null;
    this.lastState = state;
    this.waiting = [];
    this.unsavedRequests.clear();
  }

  /** Returns the first committed client command that the state machine has not received, or null. */
  findUnapplied({ log, commitIndex }: Server): number | null {
    const next = this.findNextToApply(log, commitIndex + 1);
    return next <= commitIndex ? next : null;
  }

  /** Entries without a client command need not reach the state machine. */
  private findNextToApply(log: Server['log'], limit: number): number {
    let next = Math.max(this.applied, log.baseIndex) + 1;
    while (next < limit && (log.entryAt(next)?.command.kind ?? 'client') !== 'client') next++;
    return next;
  }

  apply({ index, command }: NonNullable<ParsedTraceLine['applied']>): StepCheckFinding | null {
    const { log, commitIndex } = this.now;
    const values = { index, lastApplied: this.applied, commitIndex };
    const next = this.findNextToApply(log, index);
    this.applied = index;
    if (index <= values.lastApplied) return ['appliesAgain', values];
    if (index > Math.max(commitIndex, this.rights.mayCommit)) return ['appliesUncommitted', values];
    if (index > next) return ['skipsEntry', values];
    const held = log.entryAt(index)?.command;
    if (held?.kind !== 'client' || command === '') return null;
    // Some state machines receive commands in a different form than the log stores, so compare only after one has
    // matched.
    this.logsMatchingCommands ||= formatCommandLabel(held) === command;
    return this.logsMatchingCommands && formatCommandLabel(held) !== command ? ['appliesOther', values] : null;
  }
}
