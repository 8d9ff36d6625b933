import { formatCommandLabel } from '../../../../engine/cluster/command-text.ts';
import type { Durable, Server } from '../../../../raft/server.ts';
import type { Found } from './compare.ts';
import type { Call, Values } from './findings.ts';
import type { Line, Rpc } from './lines.ts';
import { differsAt, NO_RIGHTS, type Rights, type Step } from './steps.ts';

export type Saved = Pick<Durable, 'currentTerm' | 'votedFor' | 'log'>;

/** A test may take the disk of a server away a moment before it stops the server. */
const STOPPING_US = 20_000;
const KEPT_WRITES = 64;

export function isAlike(one: Saved, other: Saved): boolean {
  const isSameEnd = one.log.lastIndex === other.log.lastIndex && one.log.lastTerm === other.log.lastTerm;
  return isSameEnd && one.currentTerm === other.currentTerm && one.votedFor === other.votedFor;
}

/** What `step` does not see of a server: its starts, its disk and its state machine. */
export class TracedServer {
  now: Server;
  rights: Rights = NO_RIGHTS;
  run = 0;
  /** Null while it runs. */
  stoppedUs: number | null = null;
  wasStopped = false;
  timerSetUs: number | undefined;
  /** What Raft made of the last line, if the line showed none of it. The next line tells whether the call came too early. */
  undone: { readonly call: Call; readonly line: Line; readonly raft: Server } | null = null;
  /** Requests and applied entries. The line that explains them may be the next one. */
  waiting: Line[] = [];
  /** How often in a row it has restarted its timer for candidates that it refused. */
  putOff = 0;
  /** The last term that it saved before it restarted its timer. */
  termBeforeTimer = 0;
  /** Requests to which it has said yes, and whose outcome it has not saved since. */
  readonly owed = new Set<Rpc>();
  election: Step | null = null;
  readonly ledTerms = new Set<number>();
  disk: Saved;
  /** When it gave the last answer that arrived. */
  heardUs = 0;
  /** Its last writes or, where the trace tells none, its last promises. */
  private kept: { readonly saved: Saved; readonly atUs: number }[] = [];
  private applied = 0;
  private tellsCommands = false;

  constructor(server: Server) {
    this.now = server;
    this.disk = server;
  }

  keep(saved: Saved, atUs: number): void {
    this.kept = [...this.kept.slice(-KEPT_WRITES), { saved, atUs }];
  }

  /** Whether the disk has what a yes to this request promises. A newer term on it ends the promise. */
  hasSaved(request: Rpc): boolean {
    const { currentTerm, votedFor, log } = this.disk;
    if (currentTerm > request.term) return true;
    if (request.type === 'RequestVoteRequest') return currentTerm === request.term && votedFor === request.candidateId;
    if (request.type === 'InstallSnapshotRequest')
      return log.lastIndex >= request.lastIndex || this.now.log.baseIndex < request.lastIndex;
    if (request.type !== 'AppendEntriesRequest' || request.entries.count === 0) return true;
    const { lastIndex, lastTerm } = request.entries.log;
    return lastIndex < log.baseIndex || log.termAt(lastIndex) === lastTerm;
  }

  savedValues(): Values {
    const { currentTerm, votedFor, log } = this.disk;
    return { savedTerm: currentTerm, savedVote: votedFor, savedIndex: log.lastIndex };
  }

  /** What the server should have come back with, if it has less. */
  lostBy({ currentTerm, votedFor, log }: Saved, atUs: number): Saved | null {
    const sureUs = Math.max(this.heardUs, (this.stoppedUs ?? atUs) - STOPPING_US);
    const sure = this.kept.findLastIndex((write) => write.atUs <= sureUs);
    const isBack = ({ saved }: { readonly saved: Saved }): boolean => {
      const index = differsAt(saved.log, log);
      // A leader may have replaced entries since.
      const hasLog = index > saved.log.lastIndex || (index <= log.lastIndex && differsAt(this.now.log, log) > index);
      const hasVote = currentTerm === saved.currentTerm && (saved.votedFor ?? votedFor) === votedFor;
      const isLatest = isAlike(this.now, { currentTerm, votedFor, log });
      return (
        isLatest || (hasLog && log.lastIndex >= saved.log.baseIndex && (currentTerm > saved.currentTerm || hasVote))
      );
    };
    return this.kept.slice(Math.max(0, sure)).some(isBack) ? null : (this.kept.at(-1)?.saved ?? null);
  }

  /** A server that starts again may name another term for the end of its snapshot than the committed entry there has. */
  otherSnapshotTerm({ log: { baseIndex, baseTerm } }: Saved): Found | null {
    const entryTerm = this.now.log.termAt(baseIndex) ?? baseTerm;
    return baseIndex > this.now.commitIndex || entryTerm === baseTerm ? null : ['snapshotsOtherTerm', { entryTerm }];
  }

  start(server: Server, { run, atUs, state }: Line): void {
    const lastApplied = state?.lastApplied ?? 0;
    // A server that starts with more applied than its snapshot covers has kept its state machine.
    this.applied = lastApplied > server.log.baseIndex ? Math.max(this.applied, lastApplied) : server.log.baseIndex;
    this.now = server;
    this.disk = server;
    this.kept = [{ saved: server, atUs }];
    this.rights = { ...NO_RIGHTS, term: server.currentTerm };
    this.run = run;
    this.stoppedUs = null;
    this.timerSetUs = state?.timer?.setUs;
    this.waiting = [];
    this.owed.clear();
  }

  apply({ index, command }: NonNullable<Line['applied']>): Found | null {
    const { log, commitIndex } = this.now;
    const values = { index, lastApplied: this.applied, commitIndex };
    let next = Math.max(this.applied, log.baseIndex) + 1;
    // Entries without a command need not reach the state machine.
    while (next < index && (log.entryAt(next)?.command.kind ?? 'client') !== 'client') next++;
    this.applied = index;
    if (index <= values.lastApplied) return ['appliesAgain', values];
    if (index > Math.max(commitIndex, this.rights.mayCommit)) return ['appliesUncommitted', values];
    if (index > next) return ['skipsEntry', values];
    const held = log.entryAt(index)?.command;
    if (held?.kind !== 'client' || command === '') return null;
    // Some state machines get their commands in another form than the log has.
    this.tellsCommands ||= formatCommandLabel(held) === command;
    return this.tellsCommands && formatCommandLabel(held) !== command ? ['appliesOther', values] : null;
  }
}
