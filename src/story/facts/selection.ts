import { getRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import { isQuorum, votersOf } from '#raft/configuration.ts';
import { findInstalledSnapshot } from '../erasures.ts';
import type { StoryRow } from '../rows.ts';
import { changesServer, isSignificant } from '../significance.ts';
import { getLeaderCommit, getReceived, isWrongStep, type StoryStep } from '../story-step.ts';
import { isTurningFact } from './importance.ts';
import { getContentKey } from './merge.ts';
import { getDeliveryKind } from './messages.ts';
import type { StoryFact } from './types.ts';

/** Leaves out the facts of an exchange that decide nothing, or that its other facts imply. */
export function selectDecidingFacts(facts: readonly StoryFact[], row: StoryRow): StoryFact[] {
  const win = facts.find(({ kind }) => kind === 'wins')?.steps[0];
  const hasObstacle = facts.some(({ kind }) => kind === 'refuses' || kind === 'stepsDown' || kind === 'duplicated');
  const isPlainWin = win !== undefined && !hasObstacle && !hasRival(win);

  return facts.filter((fact) => {
    const [step] = fact.steps;
    if (fact.kind === 'lost' || fact.kind === 'replyLost') return isDecidingLoss(step, facts, row);
    if (isWrongStep(step) && fact.kind === 'votes') return true;
    if (isIdleRepeat(step) || repeatsAnswer(step, facts) || isSpareVote(fact)) return false;

    // Of an election that nobody contests, only the result is news.
    const isBallot = fact.kind === 'campaigns' || fact.kind === 'votes';
    const isOutcomeOfArrival = facts.some(({ kind, steps }) => kind === 'receives' && steps[0] === step);
    const isAfterWin = win !== undefined && step.step > win.step;
    if (isBallot && !isOutcomeOfArrival && (isPlainWin || isAfterWin)) return false;
    return isNews(fact, facts, row);
  });
}

function hasRival({ hosts, host: winner, after }: StoryStep): boolean {
  const term = getRaftState(after)?.currentTerm;
  const servers = hosts.flatMap((host) => getRaftState(host) ?? []);
  return servers.some(({ currentTerm, votedFor }) => currentTerm === term && votedFor !== null && votedFor !== winner);
}

/**
 * Whether a step receives a chance duplicate that changes nothing. A network that duplicates messages by chance does so
 * all the time.
 */
export function isIdleRepeat(step: StoryStep): boolean {
  const { isRepeat = false, isByUser = false } = step.transit ?? {};
  return isRepeat && !isByUser && !changesServer(step) && !isWrongStep(step) && step.after?.state.kind === 'server';
}

/**
 * Whether a server has given the same answer earlier in the row. One that runs again may give it to a whole queue of
 * requests.
 */
function repeatsAnswer(step: StoryStep, facts: readonly StoryFact[]): boolean {
  const own = facts.filter(({ kind, hosts }) => ANSWERS.has(kind) && hosts[0] === step.host);
  const answer = own.find(({ steps }) => steps[0] === step);
  if (answer === undefined || step.transit?.isByUser === true || changesServer(step)) return false;
  if (answer.kind === 'votes') return own.find(({ kind }) => kind === 'votes') !== answer;
  return own.find((other) => getContentKey(other) === getContentKey(answer)) !== answer;
}

const ANSWERS: ReadonlySet<StoryFact['kind']> = new Set(['rejects', 'refuses', 'votes']);

function isLeading(server: number, { hosts }: StoryStep): boolean {
  return getRaftState(hosts.find(({ address }) => address === server))?.role === 'leader';
}

function wasSentInRow({ transit }: StoryStep, { steps }: StoryRow): boolean {
  return steps.some(({ step }) => step === transit?.envelope.sentStep);
}

/** Whether an acknowledgement is overtaken by chance, and commits an entry just the same. */
function isHarmlesslyLate(step: StoryStep, row: StoryRow): boolean {
  const isLateByChance = getDeliveryKind(step) === 'late' && step.transit?.isByUser !== true;
  return isLateByChance && !isWrongStep(step) && getLeaderCommit(step) !== null && wasSentInRow(step, row);
}

/** Whether a vote reaches the winner a second time, and so decides nothing. */
function isSpareVote(fact: StoryFact): boolean {
  const [step] = fact.steps;
  if (fact.kind !== 'votes' || getDeliveryKind(step) !== 'punctual') return false;
  return fact.isRepeated && isLeading(fact.candidate, step);
}

function isNews(fact: StoryFact, facts: readonly StoryFact[], row: StoryRow): boolean {
  const [step] = fact.steps;
  const tells = (kind: StoryFact['kind'], host: number | null): boolean =>
    facts.some((other) => other.kind === kind && other.hosts[0] === host);

  switch (fact.kind) {
    case 'refuses':
      return !isRivalsRefusal(fact) || doRivalsDecide(fact.candidate, step, facts);
    case 'receives':
      return isSignificant(step) && !isHarmlesslyLate(step, row);
    case 'decidingVote':
      return !tells('votes', fact.voter) && !facts.some(({ kind, steps }) => kind === 'receives' && steps[0] === step);
    case 'follows': {
      // A vote or an entry implies the new term.
      const isImplied = facts.some(({ kind, steps }) => steps[0] === step && IMPLIES_TERM.has(kind));
      return fact.wasCandidate || !isImplied;
    }
    case 'receivesCommand':
    case 'asksForSession':
      if (getDeliveryKind(step) !== 'punctual') return false;
      return !row.steps.some((other) => other.step === getReceived(step)?.sentStep && getReceived(other) === null);
    case 'leavesClientWaiting':
      return !tells('finishes', fact.client);
    case 'receivesSnapshot':
      return !facts.some(({ hosts, steps }) => hosts[0] === step.host && findInstalledSnapshot(steps[0]) !== null);
    case 'tooFewCopies':
      return facts.some(({ kind }) => kind === 'stores');
    case 'confirmsLeader':
      return !facts.some(({ kind, steps }) => kind === 'servesRead' && steps[0].step < step.step);
    case 'askedForReadIndex':
    case 'tooFewVotes':
    case 'losesData':
    case 'event':
      return true;
    default:
      return isSignificant(step);
  }
}

/** Whether a fact is the punctual refusal of a rival candidate, which mostly goes without saying. */
function isRivalsRefusal(fact: StoryFact): boolean {
  const isRival = fact.kind === 'refuses' && fact.objection?.kind === 'votedForItself';
  return isRival && getDeliveryKind(fact.steps[0]) === 'punctual';
}

/** Whether the row tells other refusals, which would seem to leave the candidate a majority that its rivals deny it. */
function doRivalsDecide(candidate: number, step: StoryStep, facts: readonly StoryFact[]): boolean {
  const servers = listRaftStates(step);
  const term = getRaftState(step.after)?.currentTerm;
  const isDecided = servers.some(({ role, currentTerm }) => role === 'leader' && currentTerm === term);
  const configuration = servers.find(({ id }) => id === candidate)?.configuration;
  const refusals = facts.filter((fact) => fact.kind === 'refuses' && fact.candidate === candidate);
  const told = refusals.filter((fact) => !isRivalsRefusal(fact));
  if (isDecided || configuration === undefined || told.length === 0) return false;

  const leaveMajority = (among: readonly StoryFact[]): boolean => {
    const others = votersOf(configuration).filter((id) => !among.some((fact) => fact.hosts.includes(id)));
    return isQuorum(configuration, others);
  };
  return leaveMajority(told) && !leaveMajority(refusals);
}

const IMPLIES_TERM: ReadonlySet<StoryFact['kind']> = new Set<StoryFact['kind']>([
  ...(['votes', 'refuses', 'stores', 'erases', 'installs', 'receivesSnapshot'] as const),
]);

/**
 * Whether a loss counts: if the user caused it or a client misses it, or else if the exchange fails and nothing
 * replaces it.
 */
function isDecidingLoss(loss: StoryStep, facts: readonly StoryFact[], { steps, kind }: StoryRow): boolean {
  const envelope = loss.transit?.envelope;
  const isOnSameLink = ({ transit }: StoryStep): boolean =>
    transit?.envelope.from === envelope?.from && transit?.envelope.to === envelope?.to;

  // A winner's heartbeat to a server that its vote request did not reach either is no news.
  const firstLoss = facts.find(({ steps: [step] }) => step.transit?.fate === 'lost' && isOnSameLink(step));
  if (kind === 'election' && firstLoss?.steps[0] !== loss) return false;
  if (loss.action?.do === 'drop' || envelope?.message.type === 'ClientResponse') return true;
  if (isIdleReply(loss, facts)) return false;

  const hasSucceeded = facts.some(isTurningFact);
  const isReplaced = kind !== 'command' && steps.some((step) => getReceived(step) !== null && isOnSameLink(step));
  return !hasSucceeded && !isReplaced;
}

/**
 * Whether a step carries a reply that nobody misses: a refused vote, or an acknowledgement of something that the row
 * does not tell.
 */
function isIdleReply({ transit }: StoryStep, facts: readonly StoryFact[]): boolean {
  if (transit === null) return false;
  const { message, sentStep } = transit.envelope;
  if ('voteGranted' in message) return !message.voteGranted;
  const isTold = facts.some(({ kind, steps }) => kind === 'stores' || steps[0].step === sentStep);
  return message.type === 'AppendEntriesResponse' && message.success && !isTold;
}

/** A row of a small protocol tells at most this many reactions of its processes. */
const MAX_PROTOCOL_REACTIONS = 3;

/** Keeps the first message of a small protocol's exchange, and the last reactions. */
export function selectProtocolFacts(facts: readonly StoryFact[]): StoryFact[] {
  const messages = facts.filter((fact) => fact.kind === 'receives' && fact.manner === 'punctual');
  const reactions = facts.filter(({ kind, steps }) => kind === 'event' && getReceived(steps[0]) !== null);
  const omitted = new Set([...messages.slice(1), ...reactions.slice(0, -MAX_PROTOCOL_REACTIONS)]);
  return facts.filter((fact) => !omitted.has(fact));
}
