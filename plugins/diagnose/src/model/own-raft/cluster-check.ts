import { type Configuration, isQuorum } from '#raft/configuration.ts';
import { cloneServer, createDurableState, restoreFromDisk, type Server } from '#raft/server.ts';
import { checkSentRequest, compareStepWithRaft, isHarmlessDeviation, type StepCheckFinding } from './compare.ts';
import {
  type ClusterTraceResult,
  compareByTraceLocation,
  countDeviation,
  type DeviationValues,
  type DeviationWithCount,
  isDangerousDeviation,
  type LocatedTraceDefect,
  type RaftDeviation,
  type RaftDeviationKind,
  type TraceLoggerCall,
} from './findings.ts';
import { getRpcMatchKey, type HandledRequest, HandledRequestLog } from './handled-requests.ts';
import {
  isPositiveResponse,
  type ParsedTraceLine,
  type RaftRpcMessage,
  type TracedServerState,
  type TraceLineParser,
} from './line-parser.ts';
import { TraceLivenessChecker } from './liveness-checker.ts';
import { LoggerCallChecker } from './logger-calls.ts';
import { DataLossChecker } from './loss-checker.ts';
import { TraceProgressChecker } from './progress-checker.ts';
import {
  buildServerFromTrace,
  collectDeviationValues,
  getConfirmedMajorityIndex,
  NO_ENTITLEMENTS,
  replayTraceLine,
  type TraceStepComparison,
  withServerRole,
} from './steps.ts';
import { hasSameTermVoteAndLastEntry, TracedServerTracker } from './traced-server.ts';

/**
 * Deviations that a correct server would also appear to commit if the trace lacks the line for a response that it
 * received.
 */
const RESPONSE_DEPENDENT_KINDS: readonly RaftDeviationKind[] = [
  'leadsUnelected',
  'sendsUnelected',
  'skipsPreVotes',
  'countsOldAnswer',
  'commitsMinority',
  'commitsUnchecked',
];
const MAX_DOUBTS = 100;
const MAX_POSTPONED_ELECTIONS = 2;
const MAX_DEFERRED_LINES = 10_000;
/** A write that follows a response within this time was made by the same handler, before the response was sent. */
const SAME_HANDLER_US = 1_000;

function createDeviation(
  kind: RaftDeviationKind,
  step: TraceStepComparison,
  values: DeviationValues = {},
): RaftDeviation {
  const { line, own, raft } = step;
  return { kind, place: line.place, server: own.id, values: { ...collectDeviationValues(step), ...values }, own, raft };
}

function withResponse(step: TraceStepComparison, answer: RaftRpcMessage): TraceStepComparison {
  return { ...step, line: { ...step.line, answer } };
}

function unsavedKind(request: RaftRpcMessage | null): RaftDeviationKind {
  return request?.type === 'RequestVoteRequest' ? 'voteUnsaved' : 'entriesUnsaved';
}

/** Creates the step for a line that does not change Raft's state. */
function createNoOpStep(line: ParsedTraceLine, before: Server, own = before): TraceStepComparison {
  return {
    line,
    message: line.message,
    before,
    own,
    raft: before,
    raftAnswer: null,
    had: NO_ENTITLEMENTS,
    rights: NO_ENTITLEMENTS,
  };
}

/**
 * Checks the trace lines of one cluster. After each line it continues from the reported state, so each bug is reported
 * once.
 */
export class ClusterTraceChecker {
  readonly parser: TraceLineParser;
  readonly servers = new Map<number, TracedServerTracker>();
  readonly answers = new HandledRequestLog();
  private readonly snapshots = new Map<number, Configuration>();
  private readonly found = new Map<RaftDeviationKind, DeviationWithCount>();
  readonly calls = new LoggerCallChecker();
  private readonly liveness = new TraceLivenessChecker((kind, step) => this.record(kind, step));
  readonly progress = new TraceProgressChecker(this.servers, this.liveness);
  private readonly harm = new DataLossChecker();
  private readonly doubts: { readonly difference: RaftDeviation; readonly excuse: () => TraceLoggerCall | null }[] = [];
  /**
   * For votes and for entries, the first positive response that was sent before the state it promises was persisted. It
   * is reported as a deviation only once the trace shows such a response being received.
   */
  private readonly unsaved = new Map<
    RaftDeviationKind,
    { readonly difference: RaftDeviation; readonly line: ParsedTraceLine }
  >();
  private firstPutOff: RaftDeviation | null = null;
  private outlived = 0;
  private maxCommitIndex = 0;

  constructor(lines: TraceLineParser) {
    this.parser = lines;
  }

  /** Checks one line. Returns the server's state after it, or null if the line is ignored. */
  checkLine(line: ParsedTraceLine): Server | null {
    const { type, state, message, place } = line;
    const call = type === 'MessageReceived' && message !== null ? message.type : type;
    if (!this.calls.seen.has(call)) this.calls.seen.set(call, place);
    if (type === 'Started' && state !== null) return this.start(line, state);

    const server = this.servers.get(line.server);
    if (server === undefined || line.run > server.run) {
      // A server may persist its initial state before it logs its start.
      if (state !== null && type !== 'WriteCompleted') this.calls.report({ kind: 'missing', call: 'Started' }, place);
      return null;
    }
    if (line.run < server.run || server.stoppedUs !== null) return this.handleLineAfterStop(server, line);

    this.progress.noteLine(line);
    if (type === 'MessageSent') server.sentUs = line.atUs;
    if (type === 'Crashed') {
      server.stoppedUs = line.atUs;
      server.wasStopped = true;
    } else if (state === null) this.checkOrDefer(server, line);
    else if (type === 'WriteCompleted') this.write(server, line, state);
    else this.step(server, line, state);
    return server.now;
  }

  /** Handles a line from a stopped server, whose threads may still respond and persist. */
  private handleLineAfterStop(server: TracedServerTracker, line: ParsedTraceLine): null {
    if (line.type !== 'Crashed') this.outlived++;
    if (line.type === 'MessageReceived') this.answers.add(line, null);
    if (line.type === 'WriteCompleted' && line.state !== null && line.run === server.run)
      this.write(server, line, line.state);
    return null;
  }

  private record(found: StepCheckFinding | null, step: TraceStepComparison): void {
    if (found === null) return;
    if (typeof found === 'object' && 'flaw' in found) return this.calls.report(found.flaw, step.line.place);
    const difference =
      typeof found === 'string' ? createDeviation(found, step) : createDeviation(found[0], step, found[1]);
    if (this.harm.isBroken && isDangerousDeviation(difference.kind) && this.hasOtherDanger(difference.kind)) return;
    countDeviation(this.found, difference);
    if (RESPONSE_DEPENDENT_KINDS.includes(difference.kind) && this.doubts.length < MAX_DOUBTS)
      this.doubts.push({ difference, excuse: this.answers.createMissingCallCheck(difference, step) });
  }

  /** Whether this kind is new, and a danger of another kind may have caused it. */
  private hasOtherDanger(kind: RaftDeviationKind): boolean {
    return !this.found.has(kind) && [...this.found.keys()].some(isDangerousDeviation);
  }

  private start(line: ParsedTraceLine, state: TracedServerState): Server {
    this.progress.noteLine(line);
    const blank = restoreFromDisk(line.server, createDurableState(this.parser.configuration));
    const own = withServerRole(
      buildServerFromTrace(blank, { ...state, changedFrom: 1 }, this.snapshots),
      state.role,
      NO_ENTITLEMENTS,
    );
    const server = this.servers.get(own.id) ?? new TracedServerTracker(own);

    const lost = server.findLostState(own, line.atUs);
    const { currentTerm, votedFor, log } = lost ?? own;
    const raft = buildServerFromTrace(blank, { ...state, currentTerm, votedFor, log, commitIndex: 0 }, this.snapshots);
    const isAhead = own.role === 'leader' || own.commitIndex > Math.max(this.maxCommitIndex, own.log.baseIndex);
    if (lost !== null) this.record('losesState', createNoOpStep(line, raft, own));
    else if (isAhead && this.servers.has(own.id)) this.record('startsAhead', createNoOpStep(line, raft, own));
    this.record(server.checkSnapshotTerm(own), createNoOpStep(line, server.now, own));

    const isAccused = this.found.has('voteUnsaved') || this.found.has('entriesUnsaved');
    if (
      isAccused &&
      server.unsavedRequests.size > 0 &&
      lost === null &&
      hasSameTermVoteAndLastEntry(own, server.now) &&
      !hasSameTermVoteAndLastEntry(own, server.disk)
    )
      this.calls.report({ kind: 'missing', call: 'WriteCompleted' }, line.place);

    server.undone = lost === null ? null : { call: 'Started', line, raft };
    server.start(own, line);
    this.liveness.start(line);
    this.servers.set(own.id, server);
    this.maxCommitIndex = Math.max(this.maxCommitIndex, own.commitIndex);
    return own;
  }

  private write(server: TracedServerTracker, line: ParsedTraceLine, state: TracedServerState): void {
    server.disk = state;
    if (state.timer?.setUs === server.lastState?.timer?.setUs) server.termBeforeTimer = state.currentTerm;
    for (const request of server.unsavedRequests) if (server.hasSaved(request)) server.unsavedRequests.delete(request);
    server.recordWrite(state, line.atUs);
    for (const [kind, { line: answered }] of this.unsaved) {
      const isSoon = answered.server === line.server && line.atUs - answered.atUs < SAME_HANDLER_US;
      if (isSoon && answered.message !== null && server.hasSaved(answered.message)) this.unsaved.delete(kind);
    }
  }

  private checkOrDefer(server: TracedServerTracker, line: ParsedTraceLine): void {
    const { applied, request } = line;
    const isDue =
      applied !== null && applied.index <= server.now.commitIndex && !server.waiting.some((waiting) => waiting.applied);
    if (isDue) this.record(server.apply(applied), createNoOpStep(line, server.now));
    else if (request !== null) {
      // This line logs the sending of a response, which may have waited for the disk since the request was handled. It
      // is a deviation only if the promised state is still not persisted now.
      const isOwed =
        isPositiveResponse(line.message) &&
        [...server.unsavedRequests].some((unsaved) => getRpcMatchKey(unsaved) === getRpcMatchKey(request));
      this.unsaved.clear();
      if (isOwed && this.calls.seen.has('WriteCompleted'))
        this.record(
          [unsavedKind(request), server.savedValues()],
          createNoOpStep({ ...line, message: request }, server.now),
        );
    } else if (applied !== null || server.waiting.length < MAX_DEFERRED_LINES) server.waiting.push(line);
  }

  private step(server: TracedServerTracker, line: ParsedTraceLine, state: TracedServerState): void {
    const replayFrom = (before: Server): TraceStepComparison =>
      replayTraceLine(line, before, buildServerFromTrace(before, state, this.snapshots), state.role, server.rights);
    const step = replayFrom(server.now);
    const { own, rights } = step;
    const found = compareStepWithRaft(step, server.lastState);

    this.calls.checkOvertaking(step, found);
    this.calls.checkLast(server, step, found, replayFrom);
    this.calls.checkOrder(server, step, found);
    this.record(found, step);
    this.checkTimer(server, step, found);
    this.progress.checkStep(step, found);
    this.liveness.checkStep(step);
    this.harm.checkStep(step);

    server.now = own;
    // A wrong election is reported once. From then on, the server is judged like any other leader.
    server.rights = own.role === 'leader' && !rights.mayLead ? { ...rights, mayLead: true } : rights;
    server.lastState = state;
    this.maxCommitIndex = Math.max(this.maxCommitIndex, own.commitIndex, rights.mayCommit);
    if (rights.mayLead || own.role === 'leader') server.ledTerms.add(own.currentTerm);

    for (const waited of server.waiting.splice(0)) {
      const { applied, message } = waited;
      const sent = message && checkSentRequest(message, step, server.ledTerms.has(message.term));
      this.record(applied === null ? sent : server.apply(applied), { ...step, line: waited, message, raft: own });
    }

    this.checkDisk(server, step);
    this.calls.checkNeeded(step, this.parser);
    if (!this.calls.seen.has('MessageSent')) this.inferSend(line);
    this.answers.add(line, step);
    if (line.message !== null && line.request !== null) this.matchResponse(line, line.message, line.request);
  }

  /**
   * Detects a server that restarts its election timer for every candidate, even those it rejects. Restarting it on a
   * newer term is harmless, and a single rejected candidate with a newer term fits both behaviours. So this is reported
   * only if the server also does it within a term, or if its own election is postponed repeatedly.
   */
  private checkTimer(server: TracedServerTracker, step: TraceStepComparison, found: StepCheckFinding | null): void {
    if (step.message?.type !== 'RequestVoteRequest') server.postponedElections = 0;
    else if (found === 'waitsLonger' && server.termBeforeTimer < step.own.currentTerm) {
      this.firstPutOff ??= createDeviation('restartsTimer', step);
      if (++server.postponedElections > MAX_POSTPONED_ELECTIONS) countDeviation(this.found, this.firstPutOff);
    } else if (found === 'restartsTimer' && this.firstPutOff !== null) countDeviation(this.found, this.firstPutOff, 0);
    if (this.found.has('restartsTimer')) this.found.delete('waitsLonger');
  }

  private recordUnsavedPromise(server: TracedServerTracker, step: TraceStepComparison): void {
    const { message, line } = step;
    const kind = unsavedKind(message);
    if (message === null || this.unsaved.has(kind) || server.hasSaved(message)) return;
    this.unsaved.set(kind, { line, difference: createDeviation(kind, step, server.savedValues()) });
  }

  private checkDisk(server: TracedServerTracker, step: TraceStepComparison): void {
    const { line, message, before, own, raftAnswer } = step;
    const promises =
      message !== null && message.type !== 'PreVoteRequest' && isPositiveResponse(line.answer ?? raftAnswer);
    if (own.role !== 'follower' && own.currentTerm > before.currentTerm) server.election = step;
    if (isPositiveResponse(line.answer)) this.recordUnsavedPromise(server, step);
    if (promises && !server.hasSaved(message) && server.unsavedRequests.size < MAX_DOUBTS)
      server.unsavedRequests.add(message);
    if (promises && !this.calls.seen.has('WriteCompleted')) server.recordWrite(own, line.atUs);
    if (own.role === 'leader') this.checkLeadersDisk(server, step);
  }

  private checkLeadersDisk(server: TracedServerTracker, step: TraceStepComparison): void {
    const { line, before, own, rights } = step;
    const wins = before.role !== 'leader';
    const commits = own.commitIndex > before.commitIndex;
    if (!wins && !commits) return;
    if (!this.calls.seen.has('WriteCompleted')) return server.recordWrite(own, line.atUs);
    // A server that is a quorum on its own may persist shortly after logging the line.
    if (isQuorum(own.configuration, [own.id])) return;
    const { currentTerm, votedFor, log } = server.disk;
    if (wins && rights.mayLead && (currentTerm < own.currentTerm || votedFor !== own.id))
      this.record(['ownVoteUnsaved', server.savedValues()], server.election ?? step);
    if (!commits || own.commitIndex > rights.mayCommit || own.commitIndex <= log.lastIndex) return;
    if ([before, own].some((state) => getConfirmedMajorityIndex(state, rights, log.lastIndex) >= own.commitIndex))
      return;
    const raft = Object.assign(cloneServer(own), { commitIndex: before.commitIndex });
    this.record(['commitsUnsaved', server.savedValues()], { ...step, raft });
  }

  /**
   * If the trace does not log sends, infers one from the request's arrival. Skips senders that were ever stopped, as
   * they may still send.
   */
  private inferSend(line: ParsedTraceLine): void {
    const sender = this.servers.get(line.peer);
    if (line.message?.type.endsWith('Request') && sender?.wasStopped === false)
      this.checkOrDefer(sender, { ...line, peer: line.server });
  }

  private matchResponse(line: ParsedTraceLine, answer: RaftRpcMessage, request: RaftRpcMessage): void {
    const peer = this.servers.get(line.peer);

    const fits = ({ line: { answer: response }, step }: HandledRequest): boolean => {
      if (response !== null)
        return response.term === answer.term && isPositiveResponse(response) === isPositiveResponse(answer);
      const found = step && compareStepWithRaft(withResponse(step, answer));
      return found === null || isHarmlessDeviation(found);
    };
    const handled =
      this.answers.find(line, (candidate) => !candidate.isResponseSeen && fits(candidate)) ??
      this.answers.find(line, fits);
    if (handled === undefined) return this.handleUnmatchedResponse(line, answer, request);
    handled.isResponseSeen = true;
    if (peer === undefined || handled.step === null || handled.line.run !== peer.run || !isPositiveResponse(answer))
      return;
    peer.heardUs = Math.max(peer.heardUs, handled.line.atUs);
    if (!this.calls.seen.has('WriteCompleted') || !peer.unsavedRequests.has(handled.step.message ?? request)) return;
    this.recordUnsavedPromise(peer, handled.step);
    const first = this.unsaved.get(unsavedKind(request));
    if (first !== undefined) countDeviation(this.found, first.difference);
  }

  /** Handles a received response that matches no line of its sender. */
  private handleUnmatchedResponse(line: ParsedTraceLine, answer: RaftRpcMessage, request: RaftRpcMessage): void {
    const peer = this.servers.get(line.peer);
    // A failed RPC leaves an empty response, and so does a stopped server.
    if (
      answer.term === 0 ||
      request.term <= this.answers.forgottenTerm ||
      (peer?.wasStopped && !isPositiveResponse(answer))
    )
      return;
    const other = this.answers.find(line, ({ isResponseSeen }) => !isResponseSeen);
    const { type: call } = request;
    if (peer === undefined)
      this.calls.report({ kind: 'silentServer', name: this.parser.names[line.peer - 1] ?? '' }, line.place);
    else if (other?.line.answer || (other?.step && answer.term > other.step.own.currentTerm))
      this.calls.report({ kind: 'otherAnswer', call }, other.line.place);
    else if (other?.step)
      this.record(compareStepWithRaft(withResponse(other.step, answer)), withResponse(other.step, answer));
    else if (peer.stoppedUs === null) this.calls.report({ kind: 'missing', call }, line.place);
  }

  finish(): Omit<ClusterTraceResult, 'name' | 'names' | 'place' | 'lines' | 'shift' | 'isJudged'> {
    const excuses = this.doubts.map(({ difference, excuse }) => ({ ...difference, call: excuse() }));
    const all = this.calls.finish();
    for (const { kind, call, place } of excuses) {
      const isAlways = excuses.every((other) => other.kind !== kind || other.call !== null);
      if (call !== null && isAlways) all.push({ kind: 'unheard', call, place });
    }
    all.sort(compareByTraceLocation);

    const end = Math.min(...all.map((defect) => this.calls.findFirstUnreliable(defect)));
    const found = [...this.found.values()].filter(({ place }) => place.nth < end).sort(compareByTraceLocation);
    const dangers = found.filter(({ kind }) => isDangerousDeviation(kind));
    const { stalls, ending } = this.progress.finish(this.calls.seen);
    return {
      dangers,
      harmless: found.filter(({ kind }) => !isDangerousDeviation(kind)),
      mistakes: selectDefects(all),
      outlived: this.outlived,
      stalls: dangers.length + all.length === 0 ? stalls : [],
      ending: all.length === 0 ? ending : null,
      loss: dangers.length > 0 ? this.harm.loss : null,
    };
  }
}

/** Of the defects in the order of their lines, selects those that the user has to fix. The others follow from them. */
function selectDefects(all: readonly LocatedTraceDefect[]): LocatedTraceDefect[] {
  const ofKinds = (...kinds: LocatedTraceDefect['kind'][]) => all.filter(({ kind }) => kinds.includes(kind));
  // Lines that are unreadable or out of order make logger calls appear to be missing.
  const [cause] = ofKinds('badMember', 'noFields', 'noRequest', 'noSnapshot', 'overtaken');
  const calls = ofKinds('missing', 'early', 'otherAnswer', 'silentServer', 'stranger');
  if (all[0]?.kind === 'notJson' || (cause === undefined && calls.length === 0)) return all.slice(0, 1);
  return cause === undefined ? calls : [cause];
}
