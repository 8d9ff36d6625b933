import { getLeadershipStatus, type LeadershipStatus } from '#analysis/preconditions/stall.ts';
import { runToCompletion } from '#base/job.ts';
import { createWeakCache } from '#base/memoize.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { isClientOrder, type World } from '#engine/cluster/types.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { type CommandHistory, traceCommand } from '#story/commands/history.ts';
import { findLeaderObstacle } from '#story/commands/obstacles.ts';
import { Consequence, findWorstViolation, getViolationConsequence } from '#story/consequence.ts';
import { listStepFacts } from '#story/facts/step-facts.ts';
import { BLOCK_STEPS, findStoryStep, listStoryRows } from '#story/rows.ts';
import { describeInheritedCuts } from '#texts/describe/inherited-cuts.ts';
import { describeLeaders, describeStallCause } from '#texts/describe/leadership.ts';
import { describeClientChanges } from '#texts/describe/story/client-changes.ts';
import { describeCommandOutcome } from '#texts/describe/story/command-history.ts';
import type { StoryTextContext } from '#texts/describe/story/context.ts';
import { describeFact } from '#texts/describe/story/facts.ts';
import type { TextContext } from '#texts/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { isAtWhatIfOutcome, isAtWhatIfRow } from '../scene/row-stepping.ts';
import { findForkStep, getUnchangedRun, listOwnActions, listOwnBrokenRules } from '../scene/what-if-changes.ts';
import { findReceivedOriginal, getCurrentRun, listLineage } from '../store/current-run.ts';
import { currentTimeline } from '../store/selectors.ts';
import type { AppState, Branch } from '../store/types.ts';
import { describeSituation } from './situation.ts';

/** What a presented what-if has come to. */
export interface WhatIfOutcome {
  /** The most important one first. */
  readonly sentences: readonly string[];
  /** Whether a row of the story has this moment too, because no event follows it. */
  readonly sharesMoment: boolean;
}

/** The outcome is computed during a render, so it follows a command or a bug for at most this many steps. */
const MAX_FOLLOWED_STEPS = 2 * BLOCK_STEPS;

const cacheOutcome = createWeakCache<Timeline, WhatIfOutcome | null>();

/** Returns null unless the cursor is at the what-if's last moment, from which → returns to the original. */
export function describeWhatIfOutcome(state: AppState, { texts, name }: TextContext): WhatIfOutcome | null {
  const timeline = currentTimeline(state);
  const { original } = getCurrentRun(state);
  if (original === null || isSmallProtocol(state.scenario)) return null;

  return cacheOutcome(timeline, [state.cursor.step, texts, name], () => {
    if (!isAtWhatIfOutcome(state)) return null;

    const context = { timeline, texts, name };
    const sentences = listSentences(state, original, context);
    // A detour, such as a counterexample, has other requests than its original.
    const isComparable = !listLineage(state).some(({ isDetour }) => isDetour);
    const forClients = isComparable
      ? describeClientChanges(timeline, state.cursor.step, getUnchangedRun(state, original), context)
      : null;
    // The same answers are no comfort if one of them has turned out to be false.
    const worst = findWorstViolation(timeline.violations, state.cursor.step);
    const hasBrokenPromise = worst !== undefined && getViolationConsequence(worst) === Consequence.promise;
    const misleads = hasBrokenPromise && forClients === texts.requests.changes.none;
    if (forClients !== null && !misleads) sentences.push(forClients);
    return { sentences, sharesMoment: isAtWhatIfRow(state) };
  });
}

function listSentences(state: AppState, original: Branch, context: StoryTextContext): string[] {
  const { timeline, texts } = context;
  const { step } = state.cursor;
  const world = timeline.worldAt(step);
  const status = getLeadershipStatus(timeline.spec, world);
  const cluster = describeCluster(status, step, context);

  const violation = findWorstViolation(timeline.violations, step);
  if (violation !== undefined)
    return [texts.scenePlayback.outcomes.violated(texts.invariants[violation.invariant].title), ...cluster.slice(0, 1)];

  const cuts = listInheritedCuts(state, original, context);
  const sentStep = listOwnActions(state, original).findLast(
    ({ step: applied, action }) => applied <= step && action.do === 'tell' && isClientOrder(action.order),
  )?.step;
  const own = trace(timeline, sentStep, step);
  if (own !== null) {
    const isExplained = own.fate.kind === 'committed' || own.obstacles.length > 0;
    return [...describeCommandOutcome(own, context), ...(isExplained ? [] : [...cluster, ...cuts])];
  }

  const unsent = describeUnsentCommand(sentStep, context);
  const bug = listOwnBrokenRules(state, original).length > 0 ? [describeHarmlessBug(step, context)] : [];
  const waiting = trace(timeline, findLatestWaitingCommand(world), step);
  return [
    ...unsent,
    ...bug,
    ...cluster,
    ...(waiting === null ? [] : describeWaiting(waiting, status, context)),
    ...cuts,
  ];
}

/**
 * Returns the sentence about a what-if's inherited cuts, if any. One from a link names them in its list of changes
 * instead.
 */
function listInheritedCuts(state: AppState, original: Branch, context: StoryTextContext): string[] {
  if (findReceivedOriginal(state) !== null) return [];

  const sentence = describeInheritedCuts(context.timeline, findForkStep(state, original), state.cursor.step, context);
  return sentence === null ? [] : [sentence];
}

/** Says who leads, and why a candidate or an older entry is still waiting. */
function describeCluster(status: LeadershipStatus, step: number, context: StoryTextContext): string[] {
  const { timeline, texts, name } = context;
  const { leaders, cause } = status;
  const { outcomes } = texts.scenePlayback;
  if (leaders.length === 0)
    return [texts.leadership.none, cause === null ? outcomes.noWinner : describeStallCause(cause, context)];

  const world = timeline.worldAt(step);
  const hopeless = listRaftStates(world)
    .filter(
      (server) =>
        status.candidates.includes(server.id) &&
        findLeaderObstacle(world, server, { needsWrite: true, replied: [] }) !== null,
    )
    .map(({ id }) => name(id));
  const { sentence, offer } = describeSituation({ timeline, step }, context);

  return [
    ...describeLeaders(leaders, context),
    ...(cause?.key === 'tooFewRun' ? [describeStallCause(cause, context)] : []),
    ...(offer === 'send' ? [sentence] : []),
    ...(hopeless.length > 0 ? [outcomes.cannotWin(hopeless)] : []),
  ];
}

function trace(timeline: Timeline, sentStep: number | undefined, step: number): CommandHistory | null {
  if (sentStep === undefined || step - sentStep > MAX_FOLLOWED_STEPS) return null;
  return runToCompletion(traceCommand(timeline, { sentStep }, step));
}

function describeUnsentCommand(sentStep: number | undefined, context: StoryTextContext): string[] {
  const step = findStoryStep(context.timeline, sentStep ?? 0);
  const facts = step === undefined ? [] : listStepFacts(step, context.timeline);
  return facts.filter(({ kind }) => kind === 'cannotSend').map((fact) => describeFact(fact, context));
}

function describeHarmlessBug(step: number, { timeline, texts }: StoryTextContext): string {
  const { harmless, noDifference } = texts.scenePlayback.outcomes;
  if (step > MAX_FOLLOWED_STEPS) return harmless;
  const hasMattered = listStoryRows(timeline, 1, step).some(({ steps }) =>
    steps.some((each) => each.differsFromEngine),
  );
  return hasMattered ? harmless : noDifference;
}

function findLatestWaitingCommand({ hosts }: World): number | undefined {
  const calls = hosts.flatMap(({ state }) => (state.kind === 'client' ? [...state.pending, ...state.queued] : []));
  return calls.length === 0 ? undefined : calls.reduce((latest, { startedStep }) => Math.max(latest, startedStep), 0);
}

/** Gives the latest reason for a wait, unless the sentence about the leaders has: one of them reaches no majority. */
function describeWaiting(history: CommandHistory, { leaders }: LeadershipStatus, context: StoryTextContext): string[] {
  const isTold = ({ server, isCurrent }: CommandHistory['obstacles'][number]): boolean =>
    isCurrent && leaders.some((leader) => leader.server === server && leader.state !== 'followed');
  const obstacles = history.obstacles.slice(-1).filter((obstacle) => !isTold(obstacle));
  return describeCommandOutcome({ ...history, obstacles }, context);
}
