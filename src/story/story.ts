import { groupBy } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import { clamp } from '#base/clamp.ts';
import type { World } from '#engine/cluster/types.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { StepKind } from '#engine/simulation/simulation-core.ts';
import { DifferenceFinder } from '#timeline/editing/comparison.ts';
import { isWithinScript } from '#timeline/source-map.ts';
import { StepMark } from '#timeline/step-index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { foldAround, foldRepetition, type StoryFold } from './folds.ts';
import { getFirstStep, getLastStep, listStoryRows, type StoryRow } from './rows.ts';
import { createRelevanceTest, type StorySubject } from './subject.ts';

/** A stretch between rows in which nothing happens that matters. */
interface QuietStretch {
  readonly kind: 'quiet';
  readonly fromUs: number;
  readonly toUs: number;
  /** The heartbeats that arrived. */
  readonly heartbeats: number;
}

export type StoryItem = StoryRow | StoryFold | QuietStretch;

/** A window of a run as a list of rows, folds and quiet stretches. */
export interface Story {
  readonly timeline: Timeline;
  readonly firstStep: number;
  /** The hosts and links before the first row. */
  readonly start: Pick<World, 'hosts' | 'links'>;
  /** The invariants that the run's initial state violates, if the window starts there. */
  readonly initialViolations: readonly Violation[];
  readonly items: readonly StoryItem[];
}

export interface StoryOptions {
  /** The first step to tell. An exchange that is under way then is told from its beginning. */
  readonly firstStep?: number;
  readonly lastStep: number;
  readonly subject?: StorySubject | null;
  /** The first steps of the folds whose rows are shown instead. */
  readonly openFolds?: ReadonlySet<number>;
  /** A fold with one of these steps is open too. */
  readonly shownSteps?: ReadonlySet<number>;
}

/** Tells a window of the simulated part of a run. */
export function buildStory(timeline: Timeline, options: StoryOptions): Story {
  const { firstStep = 1, lastStep, subject = null, openFolds, shownSteps } = options;
  const rows = listStoryRows(timeline, firstStep, lastStep);
  const folded = subject === null ? foldWithinLines(rows) : foldAround(rows, createRelevanceTest(timeline, subject));
  const isOpen = (fold: StoryFold): boolean =>
    openFolds?.has(getFirstStep(at(fold.rows, 0)).step) === true ||
    (shownSteps !== undefined && listStepNumbers(fold).some((step) => shownSteps.has(step)));
  const items = folded.flatMap<StoryRow | StoryFold>((item) =>
    item.kind === 'fold' && isOpen(item) ? item.rows : item,
  );
  const before = clamp(firstStep - 1, 0, lastStep);
  return {
    timeline,
    firstStep,
    start: getStartState(timeline.worldAt(before), rows),
    initialViolations: before === 0 ? timeline.violations.filter(({ step }) => step === 0) : [],
    items: insertQuietStretches(timeline, items, before, lastStep),
  };
}

/** Folds repetitions, but never across the lines of a script. */
function foldWithinLines(rows: readonly StoryRow[]): (StoryRow | StoryFold)[] {
  return groupBy(rows, (row) => getFirstStep(row).scriptLine).flatMap((group) => foldRepetition(group));
}

/** Rows overlap in time, so the first ones may begin before the window. Each host starts from before its own first. */
function getStartState({ hosts, links }: World, rows: readonly StoryRow[]): Story['start'] {
  const steps = rows.flatMap((row) => row.steps);
  return { links, hosts: hosts.map((host) => steps.find((step) => step.host === host.address)?.before ?? host) };
}

/** Returns the rows of an item. */
export function listRowsOf(item: StoryItem): readonly StoryRow[] {
  return item.kind === 'quiet' ? [] : item.kind === 'fold' ? item.rows : [item];
}

/** A pause no longer than an election timeout is part of what happens, and the times beside the rows show it. */
function insertQuietStretches(
  timeline: Timeline,
  items: readonly (StoryRow | StoryFold)[],
  before: number,
  lastStep: number,
): StoryItem[] {
  const { index, spec } = timeline;
  const result: StoryItem[] = [];
  let latest = before;

  const addQuietUntil = (step: number): void => {
    const fromUs = index.atUs(latest);
    const toUs = index.atUs(step);
    if (toUs - fromUs <= spec.electionTimeout.highUs || isWithinScript(spec, step)) return;
    result.push({ kind: 'quiet', fromUs, toUs, heartbeats: countHeartbeats(timeline, latest + 1, step) });
  };

  for (const item of items) {
    const rows = listRowsOf(item);
    if (rows[0] !== undefined) addQuietUntil(getFirstStep(rows[0]).step);
    result.push(item);
    for (const row of rows) latest = Math.max(latest, getLastStep(row).step);
  }
  addQuietUntil(lastStep);
  return result;
}

/** A reply is sent on a delivery, so a quiet delivery of what a timer sent is a heartbeat. */
function countHeartbeats({ index }: Timeline, from: number, to: number): number {
  let count = 0;
  for (let step = from; step <= to; step++) {
    const sent = index.sendStep(step);
    if (sent !== null && (index.marks(step) & StepMark.heartbeat) !== 0 && index.kind(sent) === StepKind.timer) count++;
  }
  return count;
}

/** Returns the items from `start` up to `end` as a story of their own, which begins as the earlier ones leave the run. */
export function sliceStory(story: Story, start: number, end?: number): Story {
  const items = story.items.slice(start, end);
  const steps = story.items
    .slice(0, start)
    .flatMap(listRowsOf)
    .flatMap((row) => row.steps);
  const last = steps.at(-1);
  if (last === undefined) return { ...story, items };

  // Rows overlap in time, and leave out routine steps such as a follower's commit.
  const nextStep = story.items
    .slice(start)
    .flatMap(listStepNumbers)
    .reduce((a, b) => Math.min(a, b), Infinity);
  const startsWithRow = nextStep < Infinity && story.items[start]?.kind !== 'quiet';
  const before = story.timeline.worldAt(startsWithRow ? nextStep - 1 : Math.min(last.step, nextStep - 1));
  const hosts = last.hosts.map((host) => {
    const later = steps.findLast((step) => step.host === host.address && step.step > before.step);
    return later?.after ?? before.hosts.find(({ address }) => address === host.address) ?? host;
  });

  const firstStep = items.flatMap(listStepNumbers)[0] ?? last.step + 1;
  return { ...story, firstStep, start: { hosts, links: last.links }, initialViolations: [], items };
}

/** Returns the beginning that two stories have in common, and the rest of each. Their runs first differ at `differsAt`. */
export function splitAtFirstDifference(
  story: Story,
  other: Story,
  differsAt = findDifferingStep(story.timeline, other.timeline),
): readonly [shared: Story, rest: Story, otherRest: Story] {
  const count = countSharedItems(story, other, differsAt);
  return [sliceStory(story, 0, count), sliceStory(story, count), sliceStory(other, count)];
}

function findDifferingStep(timeline: Timeline, other: Timeline): number {
  const finder = new DifferenceFinder(timeline, other);
  while (finder.advance(COMPARED_STEPS));
  return finder.found?.step ?? Infinity;
}

/** Items are shared if they have the same steps, and end before the runs first differ. */
function countSharedItems(story: Story, other: Story, differsAt: number): number {
  const isShared = (item: StoryItem, facing: StoryItem | undefined): boolean => {
    if (facing?.kind !== item.kind) return false;
    if (item.kind === 'quiet') return facing.kind === 'quiet' && item.toUs === facing.toUs;
    const steps = listStepNumbers(item);
    return steps.every((step) => step < differsAt) && steps.join() === listStepNumbers(facing).join();
  };
  const first = story.items.findIndex((item, position) => !isShared(item, other.items[position]));
  return first < 0 ? story.items.length : first;
}

/** The finder keeps this many worlds in memory at a time. */
const COMPARED_STEPS = 200;

export function listStepNumbers(item: StoryItem): number[] {
  return listRowsOf(item).flatMap(({ steps }) => steps.map(({ step }) => step));
}
