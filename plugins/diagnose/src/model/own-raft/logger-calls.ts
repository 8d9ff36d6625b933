import { isQuorum } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import type { StepCheckFinding } from './compare.ts';
import type { LocatedTraceDefect, TraceDefect, TraceLineLocation, TraceLoggerCall } from './findings.ts';
import type { TraceLineParser } from './line-parser.ts';
import { findFirstLogDifference, type TraceStepComparison } from './steps.ts';
import { hasSameTermVoteAndLastEntry, type TracedServerTracker } from './traced-server.ts';

/** A handler that takes no lock is overtaken by at most this many lines of its server. */
const MAX_OVERTAKING_LINES = 10;

const getDefectKey = (flaw: TraceDefect): string => ('call' in flaw ? flaw.call : flaw.kind);

/** Whether `later` is the line of the change that `early` shows without a cause. */
function explainsChange(early: TraceStepComparison, { line, message, before, own }: TraceStepComparison): boolean {
  const term = early.own.currentTerm;
  if (!hasSameTermVoteAndLastEntry(own, before) || own.currentTerm !== term) return false;
  if (line.type === 'TimerFired') return early.before.currentTerm < term && early.own.votedFor === own.id;
  if (early.before.currentTerm < term) return message?.term === term && early.own.role === 'follower';
  if (early.before.votedFor !== early.own.votedFor)
    return message?.type === 'RequestVoteRequest' && line.peer === early.own.votedFor;
  if (message?.type !== 'AppendEntriesRequest') return false;
  const { lastIndex } = early.own.log;
  return early.before.log.lastIndex < lastIndex && message.prevLogIndex + message.entries.count === lastIndex;
}

/** Detects trace logger calls that are missing, or placed before the state change they should record. */
export class LoggerCallChecker {
  /** `seen` holds where each logger call wrote its first line; `needed` holds where a call was first expected. */
  readonly seen = new Map<string, TraceLineLocation>();
  private readonly needed = new Map<TraceLoggerCall, TraceLineLocation>();
  /**
   * The logger calls known to come after the state change that they record. `firstIgnoredTerm` is the first response
   * whose newer term the server did not appear to adopt.
   */
  private readonly correctlyOrdered = new Set<TraceLoggerCall>();
  private firstIgnoredTerm: (LocatedTraceDefect & { readonly call: TraceLoggerCall }) | null = null;
  private readonly mistakes = new Map<string, LocatedTraceDefect>();

  /** The first step with a change that it cannot have caused, while the line of that change may still come. */
  private suspect: { readonly step: TraceStepComparison; readonly flaw: TraceDefect; linesLeft: number } | null = null;

  /** Tells a missing call from one that comes a few lines late, because the handlers take no lock. */
  checkOvertaking(step: TraceStepComparison, found: StepCheckFinding | null): void {
    const { suspect } = this;
    if (suspect === null && found !== null && typeof found === 'object' && 'flaw' in found)
      this.suspect = { step, flaw: found.flaw, linesLeft: MAX_OVERTAKING_LINES };
    if (suspect?.step.own.id !== step.own.id || suspect.linesLeft-- <= 0 || !explainsChange(suspect.step, step)) return;
    suspect.linesLeft = 0;
    this.mistakes.set(getDefectKey(suspect.flaw), {
      kind: 'overtaken',
      laterLine: step.line.place.line,
      place: suspect.step.line.place,
    });
  }

  /** Returns the position of the first line that a defect makes unreliable. The lines before it can be judged. */
  findFirstUnreliable(defect: LocatedTraceDefect): number {
    // With a wrong number of servers, every majority is wrong.
    if (defect.kind === 'stranger') return 0;
    if (!('call' in defect)) return defect.place.nth;
    // Any vote request since the first election may have changed a server unseen.
    if (defect.kind === 'missing' && defect.call.endsWith('VoteRequest') && !this.seen.has(defect.call))
      return Math.min(defect.place.nth, (this.seen.get('TimerFired') ?? defect.place).nth);
    // A call that stands in the wrong place, or that is missing for some writes, was wrong before this showed.
    const isSystematic = defect.kind === 'early' || defect.kind === 'otherAnswer' || defect.call === 'WriteCompleted';
    const first = isSystematic && !this.correctlyOrdered.has(defect.call) ? this.seen.get(defect.call) : undefined;
    return Math.min(defect.place.nth, first?.nth ?? Infinity);
  }

  report(flaw: TraceDefect, place: TraceLineLocation): void {
    const key = getDefectKey(flaw);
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
