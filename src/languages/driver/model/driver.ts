import { hasEntry, type LogMoment } from '#analysis/logs/entry-copies.ts';
import type { LogSurvey } from '#analysis/logs/entry-verdict.ts';
import type { CampaignStage } from '#analysis/questions/instructions.ts';
import type { NetworkFault } from '#analysis/questions/message-fates.ts';
import { groupBy } from '#base/arrays.ts';
import { assert, at } from '#base/assert.ts';
import type { Job } from '#base/job.ts';
import type { ClusterEngine } from '#engine/cluster/cluster.ts';
import { getRaftState, listRaftStates, listServerHosts } from '#engine/cluster/hosts.ts';
import { canFailAtRunTime, hasKnownHandlers, isStateTamperingAction } from '#engine/cluster/run-traits.ts';
import {
  type ClusterAction,
  type ClusterEnvelope,
  type ClusterHost,
  ELECTION_TIMER,
  isDecideOrder,
  isEditOrder,
  type TraceEvent,
  type World,
} from '#engine/cluster/types.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import { isLinkCut, isLinkOpen } from '#engine/simulation/links.ts';
import { type Address, isClient } from '#engine/simulation/types.ts';
import { toMessageRef } from '#engine/simulation/world.ts';
import type { Configuration, ServerId } from '#raft/configuration.ts';
import type { Log } from '#raft/log.ts';
import { findVoteObjection } from '#raft/rules/votes.ts';
import { type Leader, peersOf, type Server } from '#raft/server.ts';
import { interpreterPort } from '#scenario/code.ts';
import { LIMITS } from '#scenario/schema/schema.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { CommitHistory, type CommitPoint } from '#timeline/commitments.ts';
import { KnownEntries, type KnownEntry } from './entries.ts';
import { InstructionError } from './instruction-error.ts';
import { serverRunningCondition } from './preconditions/condition.ts';
import { type Answer, Refusal, type Remark } from './remarks.ts';
import { RunDriver } from './run-driver.ts';
import { findBallot } from './step-outcomes.ts';
import { TrialBudget } from './trial-budget.ts';

/** How a voter has answered a candidate's latest request. */
export interface VoteReply {
  readonly term: number;
  readonly isPreVote: boolean;
  readonly isGranted: boolean;
  /** Whether it was refused only because the voter has just heard from a leader. */
  readonly isLoyal: boolean;
  readonly event: TraceEvent;
}

export function isRefusalForLeader({ fact }: TraceEvent): boolean {
  if (fact.type === 'PreVoteDecided') return findVoteObjection(fact.decision.values) === null;
  return fact.type === 'CandidateIgnored';
}

/** A rise of one server's commit index. */
interface Commit {
  readonly log: Log;
  readonly after: number;
  readonly upTo: number;
  /** Set if it was read from the disks, and no server knew of it. */
  readonly isUnknown?: true;
}

/** The state of a script that is being played, and the operations that its procedures share. */
export class ScriptDriver extends RunDriver {
  readonly engine: ClusterEngine;
  readonly names: readonly string[];
  readonly entries: KnownEntries;
  readonly commitments: CommitHistory;
  readonly trials: TrialBudget;
  private readonly isTrial: boolean;
  /** The messages that a line has delayed, oldest first. */
  readonly delayed: ClusterEnvelope[] = [];
  /** The steps that drop a message because a line says so. */
  readonly losses: number[] = [];
  /** For each server, the stage of the line that started its election, and its state after that line. */
  readonly campaigns = new Map<ServerId, { readonly stage: CampaignStage; readonly state: Server }>();
  /** The number of the last event before the current instruction of the script, and the trace events since. */
  since: number;
  events: TraceEvent[] = [];
  /** The messages that the current instruction has lost, delayed or duplicated. */
  intercepted: ClusterEnvelope[] = [];
  /** What the current instruction does to the replies to the client. */
  clientFault: NetworkFault | null = null;
  /** What the verdict of the current line says so far. */
  remarks: Remark[] = [];
  /** The answers to the yes-or-no questions of the current line so far. */
  answers: Answer[] = [];
  /** The servers without a leader whose elections `time passes` has left out. */
  readonly skippedCandidates = new Set<ServerId>();
  /**
   * Whether a line has overruled Raft, a disk has been lost, a term has had two leaders, or a new leader has lacked a
   * committed entry, or whether the code is edited. Raft's guarantees then prove nothing.
   */
  hasLeftRaft = false;
  /** Whether a disk was wiped, a value was set by hand, or a decision was forced. */
  hasTampered = false;
  /** Called directly before a request is delivered. */
  beforeRequest: ((request: ClusterEnvelope) => void) | null = null;
  private lastSurvey: LogSurvey | null = null;
  private unknownCommit: CommitPoint | null = null;
  private commits: Commit[] = [];
  private readonly ledTerms = new Set<number>();
  private readonly voteReplies = new Map<string, VoteReply>();
  private readonly frozen = new Set<ServerId>();

  constructor(
    engine: ClusterEngine,
    world: World,
    names: readonly string[],
    entries: KnownEntries,
    commitments: CommitHistory,
    parentTrials: TrialBudget | null = null,
  ) {
    super(engine.open(world, true));
    this.engine = engine;
    this.names = names;
    this.entries = entries;
    this.commitments = commitments;
    this.trials = parentTrials ?? new TrialBudget();
    this.isTrial = parentTrials !== null;
    this.since = world.step;
    this.hasLeftRaft = !hasKnownHandlers(engine.spec);
    for (const { role, currentTerm, log } of listRaftStates(world)) {
      this.ledTerms.add(log.lastTerm);
      if (role === 'leader') this.ledTerms.add(currentTerm);
    }
  }

  /** Returns a driver for a trial election from this moment. It knows no entries. */
  fork(trials = this.trials): ScriptDriver {
    const { engine, run, names } = this;
    return new ScriptDriver(engine, run.world(), names, new KnownEntries([]), new CommitHistory(), trials);
  }

  /** Returns a driver in which any line has the same result as in this one, unless it gets another engine. */
  copy(trials = this.trials, engine = this.engine): ScriptDriver {
    const { run, names, entries, commitments } = this;
    const copy = new ScriptDriver(engine, run.world(), names, entries.copy(), commitments.upTo(run.step), trials);
    copy.hasLeftRaft = this.hasLeftRaft;
    copy.hasTampered = this.hasTampered;
    copy.delayed.push(...this.delayed);
    copy.commits = [...this.commits];
    copy.unknownCommit = this.unknownCommit;
    for (const server of this.skippedCandidates) copy.skippedCandidates.add(server);
    for (const term of this.ledTerms) copy.ledTerms.add(term);
    for (const [server, campaign] of this.campaigns) copy.campaigns.set(server, campaign);
    for (const [pair, voteReply] of this.voteReplies) copy.voteReplies.set(pair, voteReply);
    for (const server of this.frozen) copy.frozen.add(server);
    return copy;
  }

  /** Returns a function that returns a driver at this moment, which is good only for `finish`. */
  checkpoint(): () => ScriptDriver {
    const world = this.run.world();
    const actionCount = this.actions.length;
    const delayed = [...this.delayed];
    const frozen = [...this.frozen];

    return () => {
      const past = new ScriptDriver(this.engine, world, this.names, new KnownEntries([]), new CommitHistory());
      past.actions.push(...this.actions.slice(0, actionCount));
      past.losses.push(...this.losses.filter((step) => step <= world.step));
      past.delayed.push(...delayed);
      for (const server of frozen) past.frozen.add(server);
      return past;
    };
  }

  requireRoomToFinish(): void {
    if (this.actions.length + this.frozen.size + this.delayed.length > LIMITS.actions)
      throw new InstructionError({ key: 'tooManyActions', expected: LIMITS.actions });
  }

  /** An election timer runs from a pause until it is reset. It is then frozen at once, with a whole timeout left. */
  override perform(action: ClusterAction): void {
    const { code } = this.engine.spec;
    const isUncovered = code !== undefined && interpreterPort.get().nameActionGap(action, code) !== null;
    if (isUncovered) throw new InstructionError({ key: 'notInCode' });

    const overrulesRaft = action.do === 'tell' && (isDecideOrder(action.order) || isEditOrder(action.order));
    if (overrulesRaft || action.do === 'wipe') this.rememberUnknownCommit();
    super.perform(action);

    const { run } = this;
    const { address } = run.record;
    if (address === null || isClient(address)) return;
    if (run.timers.armedBy(run.timerIndex(address, ELECTION_TIMER)).step === run.step) this.freeze(address);
  }

  protected observe(): void {
    if (this.isTrial) this.trials.events++;
    if (this.actions.length > LIMITS.actions)
      throw new InstructionError({ key: 'tooManyActions', expected: LIMITS.actions });

    const { record, events } = this.run;
    this.entries.observe(record);
    this.commitments.observe(record);
    this.recordCommit();
    this.recordBallot();
    for (const event of events) {
      if (event.fact.type === 'ActionIgnored') throw new Refusal({ key: 'event', event });
      if (event.fact.type === 'RoleChanged' && event.fact.to === 'leader') this.recordLeader(event);
      if (event.fact.type === 'DiskWiped' || event.fact.type === 'EditedByHand') this.hasLeftRaft = true;
      this.events.push(event);
    }
    const { action: taken } = this.run.record;
    if (taken !== null && isStateTamperingAction(taken)) this.hasTampered = true;
  }

  private recordLeader({ server }: TraceEvent): void {
    const { currentTerm: term, log } = this.state(server ?? 0);
    if (this.ledTerms.has(term)) this.hasLeftRaft = true;

    // Old votes can still elect a leader for a term before that of a commit.
    const committed = this.commitments.at(this.run.step);
    if (committed !== null && term > Math.max(...this.ledTerms)) {
      const entry = { index: committed.index, term: committed.log.termAt(committed.index) ?? 0 };
      if (!hasEntry(log, entry)) this.hasLeftRaft = true;
    }
    this.ledTerms.add(term);
  }

  private recordCommit(): void {
    const before = getRaftState(this.run.record.before);
    const after = getRaftState(this.run.record.after);
    if (before !== null && after !== null && after.commitIndex > before.commitIndex)
      this.commits.push({ log: after.log, after: before.commitIndex, upTo: after.commitIndex });
  }

  /** A commit that no server knows of is read from the disks, which only Raft keeps from changing. */
  private rememberUnknownCommit(): void {
    const { committed } = this.moment();
    if (committed?.isUnknown !== true) return;
    this.unknownCommit = committed;
    this.commits.push({ log: committed.log, after: 0, upTo: committed.index, isUnknown: true });
  }

  /** Whether the entry has been committed. Outside Raft's guarantees, that can hold for two at one index. */
  hasCommitted(entry: KnownEntry): boolean {
    return this.listCommits(entry).length > 0;
  }

  /** Whether a server's commit index has covered the entry, which is what the safety monitor counts. */
  hasKnownCommit(entry: KnownEntry): boolean {
    return this.listCommits(entry).some(({ isUnknown }) => isUnknown !== true);
  }

  private listCommits(entry: KnownEntry): Commit[] {
    return this.commits.filter(
      ({ log, after, upTo }) => after < entry.index && entry.index <= upTo && this.entries.isIn(log, entry),
    );
  }

  private recordBallot(): void {
    const ballot = findBallot(this.run);
    if (ballot === null) return;

    const isLoyal = !ballot.isGranted && isRefusalForLeader(ballot.event);
    this.voteReplies.set(`${ballot.voter} ${ballot.candidate}`, { ...ballot, isLoyal });
  }

  findVoteReply(voter: ServerId, candidate: ServerId): VoteReply | null {
    return this.voteReplies.get(`${voter} ${candidate}`) ?? null;
  }

  get servers(): ServerId[] {
    return listServerHosts(this.run).map(({ address }) => address);
  }

  /** Returns a server's state. That of a crashed server is what it has on disk. */
  state(server: ServerId): Server {
    const state = getRaftState(this.run.host(server));
    assert(state !== null, 'a script names only Raft servers');
    return state;
  }

  moment(): LogMoment {
    const { spec } = this.engine;
    const actual = this.commitments.getActualCommitPoint(spec, this.run);
    const isForgotten = (this.unknownCommit?.index ?? 0) > (actual?.index ?? 0);
    return { spec, world: this.run.world(), committed: isForgotten ? this.unknownCommit : actual };
  }

  *survey(): Job<LogSurvey> {
    if (this.lastSurvey?.moment.world.step !== this.run.step)
      this.lastSurvey = yield* this.trials.survey(this.moment(), this.hasLeftRaft);
    return this.lastSurvey;
  }

  view(): ClusterView {
    return new ClusterView(this.engine.spec, this.run.world());
  }

  /** Returns the configuration whose majority a server counts. Only a broken rule makes it differ from the latest one. */
  configurationOf(server: Server): Configuration {
    return this.engine.spec.broken.length === 0 ? server.configuration : this.view().configurationOf(server);
  }

  /** Lists the other voters of the configuration whose majority a server counts. */
  listCountedPeers(server: Server): ServerId[] {
    return peersOf({ id: server.id, configuration: this.configurationOf(server) });
  }

  isRunning(address: Address): boolean {
    if (!isClient(address) && address > this.run.serverCount) return false;
    const { up, paused } = this.run.host(address);
    return up && !paused;
  }

  isOpen(from: Address, to: Address): boolean {
    return isLinkOpen(this.run, from, to);
  }

  canSend(server: ServerId, other: ServerId): boolean {
    return this.isRunning(other) && this.isOpen(server, other);
  }

  /** Whether a request arrives, and its reply can get back. */
  reaches(server: ServerId, other: ServerId): boolean {
    return this.canSend(server, other) && this.isOpen(other, server);
  }

  /** Says which crashes, pauses, cuts and losses keep a server from talking to these others. Empty if there are none. */
  explainUnreachable(server: ServerId, ...others: readonly ServerId[]): Remark[] {
    const findFault = (other: ServerId) => {
      if (!this.run.host(other).up) return 'haveCrashed';
      if (!this.isRunning(other)) return 'areFrozen';
      if (!this.isOpen(server, other)) return isLinkCut(this.run, server, other) ? 'cannotReach' : 'requestsAreLost';
      return isLinkCut(this.run, other, server) ? 'cannotReply' : 'repliesAreLost';
    };

    const unreachable = others.filter((other) => other <= this.run.serverCount && !this.reaches(server, other));
    return groupBy(unreachable, findFault).map((group) => ({ key: findFault(group[0]), server, others: group }));
  }

  requireRunning(server: ServerId): void {
    if (!this.isRunning(server))
      throw new Refusal({ key: 'condition', condition: serverRunningCondition(this.view(), server) });
  }

  requireLeader(server: ServerId): Leader {
    this.requireRunning(server);
    const state = this.state(server);
    if (state.role === 'leader') return state;

    const event = this.events.findLast((other) => other.server === server && other.fact.type === 'RoleChanged');
    throw new Refusal(event === undefined ? { key: 'notLeader', server } : { key: 'event', event });
  }

  /** Lists the messages in flight that no line has delayed, oldest first. */
  listMessages(): ClusterEnvelope[] {
    const queued = this.run.queue.items().filter((item) => item.kind === 'envelope');
    const held = this.run.held.filter((envelope) => !this.delayed.some((other) => isSameMessage(other, envelope)));
    return [...queued, ...held].sort((a, b) => a.sentStep - b.sentStep || a.to - b.to || a.ordinal - b.ordinal);
  }

  listDeliverable(): ClusterEnvelope[] {
    return this.listMessages().filter(({ from, to }) => this.isRunning(to) && this.isOpen(from, to));
  }

  /** A hanging disk and a frozen server complete no write. */
  protected override listWrites(address: Address): ClusterHost['writes'] {
    return this.isRunning(address) ? this.run.host(address).writes.filter(({ dueAtUs }) => dueAtUs < Infinity) : [];
  }

  completeWrites(server: Address): void {
    for (let [write] = this.listWrites(server); write !== undefined; [write] = this.listWrites(server))
      this.perform({ do: 'takeWrite', server, write: write.ordinal });
  }

  /** Delivers a message, even one that chance would have lost, and lets its receiver finish writing. */
  override deliver(envelope: ClusterEnvelope): void {
    // A modifier is about the answer to the line's command, and not about the session that is opened for it.
    const { message } = envelope;
    const answersCommand = message.type === 'ClientResponse' && message.request > 0;
    if (answersCommand && !this.transmit(envelope, this.clientFault)) return;

    if (envelope.doomed) this.perform({ do: 'deliver', message: toMessageRef(envelope) });
    else super.deliver(envelope);
    this.completeWrites(envelope.to);
  }

  /** Lets the network lose, delay or duplicate a message. Returns whether the message is still to be delivered. */
  transmit(envelope: ClusterEnvelope, fault: NetworkFault | null): boolean {
    if (fault === null) return true;
    this.intercepted.push(envelope);

    if (fault === 'lost') {
      this.perform({ do: 'drop', message: toMessageRef(envelope) });
      this.losses.push(this.run.step);
      return false;
    }

    const late = fault === 'duplicated' ? this.duplicate(envelope) : envelope;
    if (!late.held) this.perform({ do: 'hold', message: toMessageRef(late) });
    this.delayed.push(late);
    return fault === 'duplicated';
  }

  private duplicate(envelope: ClusterEnvelope): ClusterEnvelope {
    this.perform({ do: 'duplicate', message: toMessageRef(envelope) });
    const fact = this.run.events[0]?.fact;
    assert(fact?.type === 'MessageDuplicated', 'a message in flight can be duplicated');
    return fact.envelope;
  }

  /** Delivers a request, and returns the reply if there is one that can get back. */
  deliverRequest(request: ClusterEnvelope): ClusterEnvelope | null {
    this.completeWrites(request.to);
    this.beforeRequest?.(request);
    const { step } = this.run;
    this.deliver(request);
    const isReply = ({ from, to, sentStep, message }: ClusterEnvelope): boolean =>
      sentStep > step && from === request.to && to === request.from && message.type.endsWith('Response');
    return this.listDeliverable().find(isReply) ?? null;
  }

  /** Whether a timer has been started, even if it is frozen. */
  isTimerSet(server: ServerId, timer: number): boolean {
    const { timers } = this.run;
    const index = this.run.timerIndex(server, timer);
    return timers.dueUs[index] !== Infinity || (timers.parkedUs[index] ?? -1) >= 0;
  }

  /** Fires a timer without letting time pass. */
  fireTimer(server: ServerId, timer: number): void {
    // Firing a timer that edited code has not started would hide that mistake.
    if (!hasKnownHandlers(this.engine.spec) && this.isRunning(server) && !this.isTimerSet(server, timer))
      throw new Refusal({ key: timer === ELECTION_TIMER ? 'noElectionTimer' : 'noHeartbeatTimer', server });

    this.perform({ do: 'fireTimer', server, timer });
    this.completeWrites(server);
  }

  answerClients(): void {
    for (const envelope of this.listDeliverable()) if (isClient(envelope.to)) this.deliver(envelope);
  }

  /** Drops all messages in flight, except delayed ones and the vote requests that a later line may answer. */
  dropLeftovers(): void {
    const kept = new Set<string>();
    for (const envelope of this.listMessages()) {
      const link = `${envelope.from} ${envelope.to}`;
      if (this.isOpenVoteRequest(envelope) && !envelope.doomed && !kept.has(link)) kept.add(link);
      else this.perform({ do: 'drop', message: toMessageRef(envelope) });
    }
  }

  /** Whether the message asks a running server for its vote in the sender's latest election. */
  isOpenVoteRequest({ from, to, message }: ClusterEnvelope): boolean {
    if (!this.isRunning(to)) return false;
    if (message.type === 'RequestVoteRequest') return message.term === this.state(from).currentTerm;
    if (message.type !== 'PreVoteRequest') return false;
    const { role, currentTerm } = this.state(from);
    return role === 'pre-candidate' && message.term === currentTerm + 1;
  }

  isFrozen(server: ServerId): boolean {
    return this.run.host(server).frozen[ELECTION_TIMER] === true;
  }

  /** Freezes an election timer, so that it is not overdue when the script ends. */
  freeze(server: ServerId): void {
    const { run } = this;
    // Freezing an overdue timer would stop it for good.
    const isOverdue = at(run.timers.dueUs, run.timerIndex(server, ELECTION_TIMER)) < run.nowUs;
    if (isOverdue || !this.isRunning(server) || this.isFrozen(server)) return;
    this.perform({ do: 'freezeTimer', server, timer: ELECTION_TIMER });
    this.frozen.add(server);
  }

  unfreeze(server: ServerId): void {
    // Edited code can crash a server whose timer is still frozen.
    const hasFailed = canFailAtRunTime(this.engine.spec) && !this.run.host(server).up;
    if (!hasFailed && this.frozen.delete(server)) this.perform({ do: 'unfreezeTimer', server, timer: ELECTION_TIMER });
  }

  /** Leaves the cluster to itself. */
  finish(): void {
    for (const server of this.servers) this.unfreeze(server);
    for (const envelope of this.delayed.splice(0)) this.perform({ do: 'release', message: toMessageRef(envelope) });
  }
}
