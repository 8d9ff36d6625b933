import { isQuorum } from '../../../../raft/configuration.ts';
import type { Server } from '../../../../raft/server.ts';
import type { StepCheckFinding } from './compare.ts';
import type { LocatedTraceDefect, TraceDefect, TraceLineLocation, TraceLoggerCall } from './findings.ts';
import type { TraceLineParser } from './line-parser.ts';
import { findFirstLogDifference, type TraceStepComparison } from './steps.ts';
import { hasSameTermVoteAndLastEntry, type TracedServerTracker } from './traced-server.ts';

/** Detects trace logger calls that are missing, or placed before the state change they should record. */
export class LoggerCallChecker {
  /** `seen` holds the logger calls that wrote a line; `needed` holds where a call was first expected. */
  readonly seen = new Set<string>();
  private readonly needed = new Map<TraceLoggerCall, TraceLineLocation>();
  /**
   * The logger calls known to come after the state change that they record. `firstIgnoredTerm` is the first response
   * whose newer term the server did not appear to adopt.
   */
  private readonly correctlyOrdered = new Set<TraceLoggerCall>();
  private firstIgnoredTerm: (LocatedTraceDefect & { readonly call: TraceLoggerCall }) | null = null;
  private readonly mistakes = new Map<string, LocatedTraceDefect>();

  report(flaw: TraceDefect, place: TraceLineLocation): void {
    const key = 'call' in flaw ? flaw.call : flaw.kind;
    if (!this.mistakes.has(key)) this.mistakes.set(key, { ...flaw, place });
  }

  /**
   * Detects that the previous call came too early, so its change shows up in this line. `replayFrom` repeats this step
   * from another state.
   */
  checkLast(
    { undone }: TracedServerTracker,
    { before, own, raft }: TraceStepComparison,
    found: StepCheckFinding | null,
    replayFrom: (before: Server) => TraceStepComparison,
  ): void {
    if (undone === null) return;
    if (own.currentTerm < undone.raft.currentTerm) this.correctlyOrdered.add(undone.call);
    if (
      found === null ||
      found === 'notesLeaderAsVote' ||
      hasSameTermVoteAndLastEntry(own, before) ||
      hasSameTermVoteAndLastEntry(own, raft)
    )
      return;
    if (hasSameTermVoteAndLastEntry(own, undone.raft) || hasSameTermVoteAndLastEntry(own, replayFrom(undone.raft).raft))
      this.report({ kind: 'early', call: undone.call }, undone.line.place);
  }

  /** Records whether a line already reflects the state change of its own event. */
  checkOrder(
    server: TracedServerTracker,
    { line, before, own, raft, had, rights }: TraceStepComparison,
    found: StepCheckFinding | null,
  ): void {
    const call = line.type === 'TimerFired' ? line.type : line.message?.type;
    const wasDone = server.undone === null;
    server.undone = null;
    if (call === undefined) return;
    const mayWait = call === 'InstallSnapshotRequest' || raft.role === 'leader' || before.role === 'pre-candidate';
    if (!mayWait && hasSameTermVoteAndLastEntry(own, before) && !hasSameTermVoteAndLastEntry(own, raft))
      server.undone = { call, line, raft };
    const gains = rights.mayLead === had.mayLead ? own.commitIndex > had.mayCommit : own.role === 'leader';
    if (wasDone && (gains || own.currentTerm > before.currentTerm)) this.correctlyOrdered.add(call);
    if (found === 'ignoresTerm' && call.endsWith('Response'))
      this.firstIgnoredTerm ??= { kind: 'early', call, place: line.place };
  }

  /** Derives from this step which logger calls must exist. */
  checkNeeded(step: TraceStepComparison, { size, names, hasConfigurations }: TraceLineParser): void {
    const { line, message, before, own } = step;
    if (message !== null && 'candidateId' in message) this.requireCall('TimerFired', step);
    if (own.role === 'leader') this.checkCommands(step);
    if (hasConfigurations) return;
    if (own.id > size && own.role !== 'follower')
      this.report({ kind: 'stranger', name: names[own.id - 1] ?? '' }, line.place);
    if (own.role !== 'leader' || isQuorum(own.configuration, [own.id])) return;
    this.requireCall('RequestVoteResponse', step);
    if (own.commitIndex > before.commitIndex) this.requireCall('AppendEntriesResponse', step);
  }

  private checkCommands(step: TraceStepComparison): void {
    const { line, before, own } = step;
    const added = own.log.entryAt(before.log.lastIndex + 1);
    if (before.role === 'leader' && added?.command.kind === 'client') this.requireCall('CommandReceived', step);
    if (line.type !== 'CommandReceived') return;
    if (
      findFirstLogDifference(before.log, own.log, line.state?.changedFrom) < Infinity ||
      !hasSameTermVoteAndLastEntry(before, own)
    )
      this.correctlyOrdered.add(line.type);
    else if (!this.correctlyOrdered.has(line.type)) this.report({ kind: 'early', call: line.type }, line.place);
  }

  private requireCall(call: TraceLoggerCall, { line }: TraceStepComparison): void {
    if (!this.needed.has(call)) this.needed.set(call, line.place);
  }

  finish(): LocatedTraceDefect[] {
    for (const [call, place] of this.needed) if (!this.seen.has(call)) this.report({ kind: 'missing', call }, place);
    if (this.firstIgnoredTerm !== null && !this.correctlyOrdered.has(this.firstIgnoredTerm.call))
      this.report(this.firstIgnoredTerm, this.firstIgnoredTerm.place);
    return [...this.mistakes.values()];
  }
}
