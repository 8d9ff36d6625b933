import { formatMs } from '#base/time.ts';
import { findRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import { type ClusterEnvelope, ELECTION_TIMER, type Fact } from '#engine/cluster/types.ts';
import type { AppendEntriesRequest } from '#raft/messages.ts';
import { findVoteObjection } from '#raft/rules/votes.ts';
import type { Server } from '#raft/server.ts';
import type { MomentView } from '#story/moment/moment-view.ts';
import { isRefusedForLeader } from '#story/moment/subject.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { isRuleReplaced } from '#timeline/decisions.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { TextContext } from '../../types.ts';
import { formatRequestLabel } from '../story/requests.ts';

/** The values on which an event turned, as labels for the cluster. */
export interface DecisionLabels {
  /** What the message carried. Replaces the name on its arrow. */
  readonly message?: string;
  /** What the server made of it. The event may be long past, so this must not read as the current state. */
  readonly outcome?: string;
}

interface Context extends TextContext {
  readonly timeline: Timeline;
  readonly step: number;
  /** The step that the picture shows, at or after the event's. */
  readonly shownStep: number;
  /** All facts of the step. */
  readonly facts: readonly Fact[];
  readonly received: ClusterEnvelope | undefined;
  readonly before: Server;
  readonly after: Server;
}

type FactOf<T extends Fact['type']> = Extract<Fact, { readonly type: T }>;

/** Describes the fact that a scene has named as deciding, or that its stop has waited for. Most types of fact need no more than their message's name. */
export function describeDecision(
  { timeline, subject, step: shownStep }: MomentView,
  words: TextContext,
): DecisionLabels {
  const deciding = subject?.namedFact ?? subject?.awaitedFact;
  if (subject === null || subject.host === null || deciding === undefined) return {};
  const { step, host } = subject;
  if (deciding.type === 'OperationFinished') return describeReply(deciding, words);

  const facts = timeline.eventsOf(step).map(({ fact }) => fact);
  // The labels give Raft's reasons, which are not those of edited code or of a broken rule.
  if (!hasKnownHandlers(timeline.spec)) return {};
  if (facts.some((fact) => 'decision' in fact && fact.decision.brokenBy !== undefined)) return {};
  if ('decision' in deciding && isRuleReplaced(timeline.spec, deciding.decision)) return {};

  const after = findRaftState(timeline.worldAt(step), host);
  if (after === null) return {};
  const before = findRaftState(timeline.worldAt(step - 1), host) ?? after;
  const received = facts.find((fact) => fact.type === 'MessageReceived')?.envelope;
  const context = { ...words, timeline, step, shownStep, facts, received, before, after };

  return describeElectionFact(deciding, context) ?? describeLogFact(deciding, context) ?? {};
}

function describeElectionFact(fact: Fact, context: Context): DecisionLabels | null {
  const labels = context.texts.decisionLabels;

  switch (fact.type) {
    case 'MessageReceived':
      return describeRaceWithTimer(fact.envelope, context);
    case 'VoteDecided':
      return describeVote(fact, context);
    case 'PreVoteDecided':
      return isRefusedForLeader(fact) ? { outcome: describeLeaderContact(context) } : null;
    case 'CandidateIgnored':
      return {
        message: labels.voteRequest(fact.decision.values.requestTerm),
        outcome: labels.ignored(describeLeaderContact(context)),
      };
    case 'VoteWithheld':
      return { outcome: labels.voteWithheld };
    case 'RoleChanged':
      if (fact.to === 'leader') return describeWin(context);
      if (fact.edge === 'toldToStand') return { outcome: labels.electionAtOnce };
      return fact.decision?.rule === 'removedLeaderRule' ? { outcome: labels.removalCommitted } : null;
    default:
      return null;
  }
}

function describeWin({ facts, after: { configuration }, texts }: Context): DecisionLabels | null {
  const count = facts.find((fact) => fact.type === 'VoteCounted');
  if (count === undefined) return null;

  const { won, wonJointly } = texts.decisionLabels;
  return { outcome: configuration.old === null ? won(count.votes, configuration.voters.length) : wonJointly };
}

function describeLeaderContact({ before: { role, leaderId }, name, texts }: Context): string {
  return role === 'leader' || leaderId === null
    ? texts.decisionLabels.hasLeader
    : texts.decisionLabels.hearsLeader(name(leaderId));
}

function describeRaceWithTimer({ message, to, sentAtUs }: ClusterEnvelope, context: Context): DecisionLabels | null {
  const { timeline, step, texts } = context;
  const dueUs = new ClusterView(timeline.spec, timeline.getStateBeforeStep(step)[1]).electionDueUs(to);
  if (message.type !== 'RequestVoteRequest' || dueUs === null) return null;

  const atUs = timeline.index.atUs(step);
  return {
    message: texts.decisionLabels.voteRequestTook(formatWholeMs(atUs - sentAtUs)),
    outcome: texts.trail.timeLeft(formatWholeMs(dueUs - atUs)),
  };
}

/** Where the logs decide a refusal, the table compares them. */
function describeVote(
  { candidate, granted, decision }: FactOf<'VoteDecided'>,
  context: Context,
): DecisionLabels | null {
  const { timeline, step, facts, before, after, name } = context;
  const labels = context.texts.decisionLabels;
  const { votedFor, currentTerm: term } = decision.values;

  if (granted) {
    const message = labels.voteRequest(term);
    if (before.currentTerm === term)
      return votedFor === null ? { message, outcome: labels.noVoteRecorded(term) } : null;
    if (before.log.lastIndex > 0) return { outcome: labels.notAhead(name(candidate)) };
    return before.votedFor === null ? null : { message, outcome: labels.newVote(before.currentTerm, term) };
  }
  if (votedFor !== null && findVoteObjection(decision.values) === 'voted')
    return { outcome: labels.alreadyVoted(name(votedFor), term) };

  // That a refusal left the timer running matters once that timer has started an election.
  const dueUs = new ClusterView(timeline.spec, timeline.worldAt(step)).electionDueUs(after.id);
  const isReset = facts.some((fact) => fact.type === 'TimerSet' && fact.timer === ELECTION_TIMER);
  const hasTimedOut = timeline.laneChanges.some(
    (change) =>
      change.address === after.id &&
      change.role === 'candidate' &&
      change.atUs === dueUs &&
      change.step <= context.shownStep,
  );
  return !isReset && hasTimedOut ? { outcome: labels.timerKeptRunning } : null;
}

function describeLogFact(fact: Fact, context: Context): DecisionLabels | null {
  const { after, received } = context;
  const labels = context.texts.decisionLabels;
  const message = received?.message;
  if (message?.type === 'AppendEntriesRequest') return describeAppend(fact, message, context);

  switch (fact.type) {
    case 'MatchAdvanced':
      return { message: labels.okUpTo(fact.to) };
    case 'CommitDecided': {
      if (fact.decision.rule !== 'commitRule') return null;
      const { index, entryTerm, currentTerm, stored, voters, oldVoters } = fact.decision.values;
      if (fact.to === fact.from)
        return entryTerm < currentTerm ? { outcome: labels.olderEntry(index, entryTerm, currentTerm) } : null;
      return {
        outcome: oldVoters === undefined ? labels.committed(stored, voters) : labels.committedJointly,
      };
    }
    case 'LeaseChecked':
    case 'ReadStarted':
    case 'ReadServed':
      return describeLeaseCheck(context);
    case 'StaleResponseIgnored':
      if (message === undefined || !('term' in message) || message.term >= after.currentTerm) return null;
      return {
        message: labels.replyOfTerm(message.term),
        outcome: labels.ignored(labels.olderTerm(message.term, after.currentTerm)),
      };
    case 'WindowFull':
      if (fact.decision.rule !== 'pipelineWindowRule') return null;
      return { outcome: labels.windowFull(fact.decision.values.underWay) };
    case 'ChangeAnswered':
      if (fact.decision?.rule !== 'commitBeforeChangeRule' || fact.status !== 'RETRY') return null;
      return { outcome: labels.changeRefused(after.currentTerm) };
    case 'CatchUpRoundEnded':
      return { outcome: describeRounds(fact, context) };
    case 'SnapshotTaken':
      return { outcome: labels.tookSnapshot(fact.lastIndex) };
    case 'Restarted':
      return describeRestart(context);
    case 'CopyFiltered':
      return { outcome: labels.skippedRepeat };
    case 'EntriesAppended':
      return describeFirstOwnEntry(context);
    default:
      return null;
  }
}

function describeLeaseCheck({ facts, texts }: Context): DecisionLabels | null {
  const decision = facts.find((fact) => fact.type === 'LeaseChecked')?.decision;
  if (decision?.rule !== 'leaseRule') return null;

  const { localUs, leaseUntilUs } = decision.values;
  if (decision.outcome) return { outcome: texts.decisionLabels.hadLease };
  return leaseUntilUs > 0 && localUs >= leaseUntilUs ? { outcome: texts.decisionLabels.leaseExpired } : null;
}

function describeRestart({ timeline, step, after: { id, log }, texts }: Context): DecisionLabels | null {
  const labels = texts.decisionLabels;
  if (log.baseIndex > 0) return { outcome: labels.restartedFromSnapshot(log.baseIndex) };
  if (log.lastIndex === 0) return null;

  const entries = labels.entries(1, log.lastIndex);
  const isAcknowledged = listRaftStates(timeline.worldAt(step)).some(
    (other) => other.role === 'leader' && other.currentTerm === log.lastTerm && other.matchIndex[id] === log.lastIndex,
  );
  return { outcome: isAcknowledged ? labels.restartedWithAcknowledged(entries) : labels.restartedWith(entries) };
}

function describeFirstOwnEntry({ before, after, texts }: Context): DecisionLabels | null {
  if (before.log.lastIndex === 0 || before.log.lastTerm === after.log.lastTerm) return null;
  return { outcome: texts.decisionLabels.appendedAfter(after.log.lastTerm, before.log.lastTerm) };
}

function describeAppend(fact: Fact, request: AppendEntriesRequest, context: Context): DecisionLabels | null {
  const { timeline, shownStep, before, after } = context;
  const labels = context.texts.decisionLabels;
  const { prevLogIndex, entries, leaderCommit } = request;
  const lastSent = prevLogIndex + entries.count;
  const message =
    entries.count === 0 ? labels.heartbeatAfter(prevLogIndex) : labels.entries(prevLogIndex + 1, lastSent);

  switch (fact.type) {
    case 'ConsistencyChecked':
      if (!fact.matched)
        return prevLogIndex > before.log.lastIndex ? { message, outcome: labels.noSuchEntry(prevLogIndex) } : null;
      if (after.log.lastIndex <= lastSent) return { message };
      return { message, outcome: labels.kept(labels.entries(lastSent + 1, after.log.lastIndex)) };
    case 'EntriesAppended': {
      const committedIndex = timeline.commitments.at(shownStep)?.index ?? 0;
      if (after.commitIndex >= lastSent || committedIndex < lastSent) return { message };
      return { message: labels.withCommit(message, leaderCommit), outcome: labels.notToldOfCommit(lastSent) };
    }
    case 'CommitDecided':
      return {
        message: labels.withCommit(message, leaderCommit),
        ...(lastSent < leaderCommit && { outcome: labels.checkedUpTo(lastSent) }),
      };
    case 'Applied':
      return after.log.baseIndex === 0 && fact.index > 1 ? { outcome: labels.appliedInOrder(fact.index) } : null;
    default:
      return null;
  }
}

/** The search for the previous round happens during a render, so it goes no further back than this. */
const MAX_SEARCHED_STEPS = 400;

/** Sets a round of catching up beside the one before it. */
function describeRounds(last: FactOf<'CatchUpRoundEnded'>, { timeline, step, after, texts }: Context): string {
  const earlier: FactOf<'CatchUpRoundEnded'>[] = [];
  timeline.visitEvents(Math.max(1, step - MAX_SEARCHED_STEPS), step, (_, events) => {
    for (const { server, fact } of events)
      if (server === after.id && fact.type === 'CatchUpRoundEnded' && fact.round === last.round - 1) earlier.push(fact);
  });

  return [...earlier.slice(-1), last]
    .map(({ round, tookUs }) => texts.decisionLabels.round(round, formatWholeMs(tookUs)))
    .join(texts.common.signs.part);
}

function describeReply({ operation: finished }: FactOf<'OperationFinished'>, { texts }: TextContext): DecisionLabels {
  const { operation, result, reason } = finished;
  if (reason === 'leadershipLost')
    return { message: texts.decisionLabels.leadershipLost(formatRequestLabel(operation)) };

  const hasValue = operation.kind === 'get' && result?.ok === true && result.value !== null;
  return hasValue ? { message: `${operation.key}=${result.value}` } : {};
}

function formatWholeMs(us: number): string {
  return formatMs(Math.round(us / 1000) * 1000);
}
