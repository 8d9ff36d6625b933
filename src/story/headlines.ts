import { createWeakCache } from '#base/memoize.ts';
import { getRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import type { Address } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { followersOf } from '#raft/server.ts';
import { findDrivenEnd } from '#timeline/driven-steps.ts';
import { listScriptLines } from '#timeline/source-map.ts';
import { findSteeringCommand } from '#timeline/steering.ts';
import { isQuietStep } from '#timeline/step-index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { findLeadingFact, getImportance, Importance } from './facts/importance.ts';
import { getContentKey } from './facts/merge.ts';
import { findMainFact, findStepLead } from './facts/row-facts.ts';
import { isIdleRepeat } from './facts/selection.ts';
import { listPlainFacts, listStepFacts } from './facts/step-facts.ts';
import type { StoryFact } from './facts/types.ts';
import { canExchange } from './network.ts';
import { isLogMismatch } from './reasons.ts';
import { BLOCK_STEPS, listStoryRows, type StoryRow } from './rows.ts';
import { isSignificant, isUserAction } from './significance.ts';
import { getReceived, getSenderChange, isWrongStep, type StoryStep } from './story-step.ts';

interface Candidate {
  readonly fact: StoryFact;
  readonly row: StoryRow;
  /** An action is told at once, an outcome as soon as it is its turn, and a routine fact only if there is time. */
  readonly urgency: 'action' | 'outcome' | 'routine';
}

/** A fact that the live picture tells. It depends only on the run up to its `step`. */
export interface Headline extends Candidate {
  /** Where it appears. That is after the fact's own step if another outcome of the same instant is told first. */
  readonly step: number;
  readonly atUs: number;
}

/** A routine fact is skipped if the current headline is younger than this share of the longest election timeout. */
const ROUTINE_GAP_IN_TIMEOUTS = 0.1;

const cacheCandidates = createWeakCache<StoryRow, readonly Candidate[]>();
const cacheTopic = createWeakCache<StoryFact, string>();

function listCandidates(row: StoryRow, timeline: Timeline): Candidate[] {
  if (row.kind !== 'fault') return row.steps.flatMap((step) => listStepCandidates(step, row, timeline));
  const fact = findMainFact(row, timeline);
  return fact === undefined ? [] : [{ fact, row, urgency: 'action' }];
}

function listStepCandidates(step: StoryStep, row: StoryRow, timeline: Timeline): Candidate[] {
  if (isIdleRepeat(step)) return [];
  const facts = listStepFacts(step, timeline).filter(({ kind }) => kind === 'tooFewCopies' || isSignificant(step));
  const outcomes = facts.filter((fact) => getImportance(fact) >= Importance.outcome);
  const lead = findLeadingFact(outcomes);
  // What the handler did before it cannot be told after it.
  const told = outcomes.slice(lead === undefined ? 0 : outcomes.indexOf(lead));
  const candidates = told.map((fact): Candidate => ({ fact, row, urgency: 'outcome' }));
  const routine = facts.findLast(isRoutineHeadline);

  if (isUserAction(step)) {
    const fact = lead ?? routine ?? facts.at(-1) ?? listPlainFacts(step)[0];
    return fact === undefined ? [] : [{ fact, row, urgency: 'action' }, ...candidates.slice(1)];
  }
  if (candidates.length > 0) return candidates;

  const mustBeTold = isWrongStep(step) || step.transit?.isByUser === true;
  const fact = mustBeTold
    ? (findStepLead(timeline, step.step, row) ?? facts.at(-1) ?? listPlainFacts(step)[0])
    : routine;
  return fact === undefined ? [] : [{ fact, row, urgency: mustBeTold ? 'outcome' : 'routine' }];
}

/** Returns the step-down that a weightier fact of the same step stands for. */
export function findStepDown(
  fact: StoryFact,
  timeline: Timeline,
): Extract<StoryFact, { kind: 'stepsDown' }> | undefined {
  return listStepFacts(fact.steps[0], timeline).find((other) => other.kind === 'stepsDown');
}

function isRoutineHeadline(fact: StoryFact): boolean {
  const [step] = fact.steps;
  switch (fact.kind) {
    case 'appends':
      // A command's copies follow at once, unless there can be none.
      return getReceived(step)?.message.type !== 'ClientRequest' || listFollowers(step, step.host).reached.length === 0;
    case 'follows':
      return fact.leader !== null;
    case 'rejects':
      // A mismatch is repaired at once, and the last requests of a former leader are old news.
      return !isLogMismatch(step) && getSenderChange(step) === null;
    default:
      return getImportance(fact) === Importance.routine;
  }
}

function listFollowers(step: StoryStep, leader: Address | null): Record<'all' | 'reached', readonly Address[]> {
  const server = getRaftState(step.hosts.find(({ address }) => address === leader));
  if (server?.role !== 'leader') return { all: [], reached: [] };
  const all = followersOf(server);
  return { all, reached: all.filter((follower) => canExchange(step, server.id, follower)) };
}

type CopyFact = Extract<StoryFact, { kind: 'stores' }>;

/** Returns the last step of the script's line, the steering command or the driven sequence that a step belongs to, if any. */
function findInstructionEnd({ step, scriptLine, action }: StoryStep, timeline: Timeline): number | undefined {
  const steered = findSteeringCommand(timeline.spec, action)?.actions;
  if (steered !== undefined) return step + steered.length - 1 - steered.findIndex((placed) => placed.action === action);
  if (scriptLine === null) return findDrivenEnd(timeline, step);
  return listScriptLines(timeline.spec).find(({ line }) => line === scriptLine)?.lastStep;
}

/** Lists the servers that have the entries after `lastStep`. It leaves the timeline unextended. */
function listHolders({ entries, steps: [step] }: CopyFact, timeline: Timeline, lastStep: number): Address[] {
  const lookahead = timeline.branchWithActionList(step.step, timeline.spec.actions);
  lookahead.extendTo({ steps: lastStep });
  return listRaftStates(lookahead.worldAt(lookahead.steps))
    .filter(({ log }) => log.termAt(entries.last) === entries.log.termAt(entries.last))
    .map(({ id }) => id);
}

/** Lists the hosts that have a message on its way to or from the leader. */
function listActivePeers({ leader, steps: [step] }: CopyFact, timeline: Timeline): Address[] {
  return messagesInFlight(timeline.worldAt(step.step))
    .filter(({ from, to, doomed }) => !doomed && (from === leader || to === leader))
    .map(({ from, to }) => (from === leader ? to : from));
}

const cacheCopyTargets = createWeakCache<CopyFact, readonly Address[]>();

/** A headline appears with the first copy and does not grow, so it names every follower that the leader is copying to. */
export function getCopyReceivers(fact: CopyFact, timeline: Timeline): readonly Address[] | 'all' {
  const { leader, entries } = fact;
  const [step] = fact.steps;
  const { all, reached } = listFollowers(step, leader);
  const lastStep = findInstructionEnd(step, timeline);
  const targets = cacheCopyTargets(fact, [timeline.spec, lastStep], () => {
    const peers = lastStep === undefined ? listActivePeers(fact, timeline) : listHolders(fact, timeline, lastStep);
    return peers.filter((peer) => reached.includes(peer));
  });

  const receivers = step.hosts.filter((host) => {
    const lacksEntries = (getRaftState(host)?.log.lastIndex ?? 0) < entries.first;
    return host.address === step.host || (targets.includes(host.address) && lacksEntries);
  });
  return receivers.length > 1 && receivers.length === all.length ? 'all' : receivers.map(({ address }) => address);
}

/** Facts with the same topic are one piece of news, such as the copies of an entry on several followers. */
function getTopic(fact: StoryFact): string {
  const term = getRaftState(fact.steps[0].after)?.currentTerm;
  if (fact.kind === 'erases') return getContentKey([fact.kind, fact.entries]);
  if (fact.kind === 'stores') return getContentKey([fact.kind, fact.entries.last, term, fact.steps[0].scriptLine]);
  if (fact.kind === 'refuses') return getContentKey([fact.kind, fact.candidate, term]);
  if (fact.kind === 'finishes' || fact.kind === 'wins' || fact.kind === 'stepsDown')
    return `${fact.kind} ${fact.steps[0].step}`;
  return getContentKey([fact, term]);
}

/** Returns the headlines of a block of steps that have appeared by `lastStep`, in the order of the run. */
function listBlockHeadlines(timeline: Timeline, block: number, lastStep: number): Headline[] {
  const candidates = listStoryRows(timeline, block * BLOCK_STEPS + 1, Math.min(lastStep, (block + 1) * BLOCK_STEPS))
    .flatMap((row) => cacheCandidates(row, [], () => listCandidates(row, timeline)))
    .sort((a, b) => a.fact.steps[0].step - b.fact.steps[0].step);

  const headlines: Headline[] = [];
  const topics = new Set<string>();
  for (const candidate of candidates) {
    const { fact, urgency, row } = candidate;
    if (urgency === 'action') {
      // Outcomes that still wait for their turn would be told after the action.
      while ((headlines.at(-1)?.step ?? 0) >= fact.steps[0].step) headlines.pop();
      if (row.kind === 'fault') topics.clear();
    }

    const topic = cacheTopic(fact, [], () => getTopic(fact));
    // What a former leader loses is told even if a follower has lost it first.
    const endsLeadership =
      fact.kind === 'erases' &&
      (headlines.at(-1)?.fact.kind === 'stepsDown' || findStepDown(fact, timeline) !== undefined);
    const isNewDifference = fact.steps[0].differsFromEngine && fact.steps[0].difference !== null;
    const isRepetition =
      topics.has(topic) &&
      !isNewDifference &&
      !endsLeadership &&
      urgency !== 'action' &&
      fact.steps[0].transit?.isByUser !== true;
    topics.add(topic);
    const headline = isRepetition ? null : schedule(candidate, headlines.at(-1), timeline);
    if (headline !== null) headlines.push(headline);
  }
  return headlines.filter(({ step }) => step <= lastStep);
}

/** Decides when a fact replaces the previous headline. Returns null if it gives way. */
function schedule(
  candidate: Candidate,
  previous: Headline | undefined,
  { index, spec, steps }: Timeline,
): Headline | null {
  const { step, atUs } = candidate.fact.steps[0];
  if (previous === undefined || candidate.urgency === 'action') return { ...candidate, step, atUs };

  if (candidate.urgency === 'routine') {
    const gapUs = previous.urgency === 'action' ? 0 : ROUTINE_GAP_IN_TIMEOUTS * spec.electionTimeout.highUs;
    return atUs - previous.atUs > gapUs ? { ...candidate, step, atUs } : null;
  }
  if (atUs > previous.atUs || previous.urgency === 'routine') return { ...candidate, step, atUs };

  // No pace can separate two facts of one instant, so the second waits for the next instant at which anything happens.
  const next = previous.step > steps ? previous.step : index.stepAt(previous.atUs) + 1;
  return { ...candidate, step: next, atUs: next > steps ? Infinity : index.atUs(next) };
}

const getBlock = (step: number): number => Math.floor((Math.max(1, step) - 1) / BLOCK_STEPS);

/** Returns the headlines that appear from `firstStep` to `lastStep`. */
export function listHeadlines(timeline: Timeline, firstStep: number, lastStep: number): Headline[] {
  const headlines: Headline[] = [];
  for (let block = getBlock(firstStep); block <= getBlock(lastStep); block++)
    headlines.push(...listBlockHeadlines(timeline, block, lastStep));
  return headlines.filter(({ step }) => step >= firstStep).sort((a, b) => a.step - b.step);
}

/** The search for the current headline replays at most this many blocks. Blocks of heartbeats alone cost nothing. */
const MAX_SEARCHED_BLOCKS = 2;

/** The text and the picture both ask at every step, so the latest answer is cached. */
const cacheHeadline = createWeakCache<Timeline, Headline | null>();

/** Returns the headline that stands after a step, or null if nothing has happened lately. */
export function findHeadline(timeline: Timeline, step: number): Headline | null {
  return cacheHeadline(timeline, [step], () => searchHeadline(timeline, step));
}

function searchHeadline(timeline: Timeline, step: number): Headline | null {
  let last = step;
  for (let searched = 0; searched < MAX_SEARCHED_BLOCKS; searched++) {
    while (last > 0 && isQuietStep(timeline, last)) last--;
    if (last === 0) break;
    const headline = listBlockHeadlines(timeline, getBlock(last), step).at(-1);
    if (headline !== undefined) return headline;
    last = getBlock(last) * BLOCK_STEPS;
  }
  return null;
}
