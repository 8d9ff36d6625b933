import type { RaftDeviationKind } from './findings.ts';
import { isPositiveResponse } from './line-parser.ts';
import type { TraceStepComparison } from './steps.ts';

/** So many timeouts in a row that differ by less than this share are not drawn at random. */
const EQUAL_TIMEOUTS = 8;
const EQUAL_TOLERANCE = 0.01;
/** The shortest timeout of a trace is a little longer than the shortest that its Raft can draw. */
const MIN_TIMEOUT_FACTOR = 0.9;
/** Requests that were on their way may be refused, too. After so long, and so many, the leader has had its chance. */
const MAX_REPAIR_US = 1_000_000;
const MAX_REJECTIONS = 5;

interface Timer {
  /** When the server last had a reason to restart it. */
  readonly setUs: number;
  readonly isByLeader: boolean;
}

interface AppendRejection {
  /** The leader hears of it in this step. */
  readonly step: TraceStepComparison;
  readonly prevLogIndex: number;
  again: number;
}

/** Finds what keeps a cluster from getting on and shows only over several lines. None of it loses an entry. */
export class TraceLivenessChecker {
  private readonly report: (kind: RaftDeviationKind, step: TraceStepComparison) => void;
  private readonly timers = new Map<number, Timer>();
  /** Of each server: the first of its last timeouts that were equal, and how many they are. */
  private readonly equal = new Map<
    number,
    { readonly lengthUs: number; readonly step: TraceStepComparison; count: number }
  >();
  private shortestUs: number | null = null;
  /** By the follower that gave it. */
  private readonly refusals = new Map<number, AppendRejection>();
  private answersRequests = false;

  constructor(report: (kind: RaftDeviationKind, step: TraceStepComparison) => void) {
    this.report = report;
  }

  forget(server: number): void {
    this.timers.delete(server);
    this.refusals.delete(server);
  }

  checkStep(step: TraceStepComparison): void {
    const { line, message, before, own } = step;
    if (line.type === 'TimerFired') this.onTimeout(step);
    else if (message?.type === 'PreVoteRequest') this.onPreVoteRequest(step);
    else if (message?.type === 'AppendEntriesResponse') this.onAppendResponse(step);
    else if (message !== null && 'leaderId' in message) this.onLeaderRequest(step);
    else if (own.role !== before.role || own.currentTerm !== before.currentTerm || own.votedFor !== before.votedFor)
      this.timers.set(own.id, { setUs: line.atUs, isByLeader: false });
    if (own.role === 'leader') this.timers.delete(own.id);
  }

  private onTimeout(step: TraceStepComparison): void {
    const { line, own } = step;
    const timer = this.timers.get(own.id);
    this.timers.set(own.id, { setUs: line.atUs, isByLeader: false });
    if (timer === undefined) return;
    const lengthUs = line.atUs - timer.setUs;
    this.shortestUs = Math.min(this.shortestUs ?? Infinity, lengthUs);
    const equal = this.equal.get(own.id);
    if (equal === undefined || Math.abs(lengthUs - equal.lengthUs) >= EQUAL_TOLERANCE * lengthUs)
      this.equal.set(own.id, { lengthUs, step, count: 1 });
    else if (++equal.count >= EQUAL_TIMEOUTS) this.report('waitsEqually', equal.step);
  }

  private onPreVoteRequest(step: TraceStepComparison): void {
    const { line, before, own, raftAnswer } = step;
    if (line.answer === null || !isPositiveResponse(raftAnswer)) return;
    const timer = this.timers.get(own.id);
    if (!isPositiveResponse(line.answer)) {
      // Its own timer has run out, so it has no leader to stand by.
      if (before.role === 'pre-candidate' || before.role === 'candidate') this.report('refusesVote', step);
    } else if (timer?.isByLeader && line.atUs - timer.setUs < MIN_TIMEOUT_FACTOR * (this.shortestUs ?? 0))
      this.report('preVotesDespiteLeader', step);
  }

  private onAppendResponse(step: TraceStepComparison): void {
    const { line, before, own } = step;
    const { request, message, peer } = line;
    if (own.currentTerm > before.currentTerm) this.timers.set(own.id, { setUs: line.atUs, isByLeader: false });
    if (own.role !== 'leader' || request?.type !== 'AppendEntriesRequest' || request.term !== own.currentTerm) return;
    if (!isPositiveResponse(message) && this.refusals.get(peer)?.step.own.currentTerm !== own.currentTerm)
      this.refusals.set(peer, { step, prevLogIndex: request.prevLogIndex, again: 0 });
  }

  private onLeaderRequest(step: TraceStepComparison): void {
    const { line, message, before, own, raftAnswer } = step;
    if (message === null) return;
    this.answersRequests ||= line.answer !== null;
    if (message.term < before.currentTerm) {
      if (line.answer === null && this.answersRequests) this.report('ignoresOldLeader', step);
      return;
    }
    this.timers.set(own.id, { setUs: line.atUs, isByLeader: true });
    const refusal = this.refusals.get(own.id);
    if (refusal?.step.own.currentTerm !== message.term) return;
    if (
      message.type !== 'AppendEntriesRequest' ||
      message.prevLogIndex < refusal.prevLogIndex ||
      isPositiveResponse(raftAnswer)
    )
      this.refusals.delete(own.id);
    else if (++refusal.again >= MAX_REJECTIONS && line.atUs - refusal.step.line.atUs > MAX_REPAIR_US)
      this.report('neverGoesBack', refusal.step);
  }
}
