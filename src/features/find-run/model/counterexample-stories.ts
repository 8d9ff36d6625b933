import { RECOVERY_LIMIT_IN_TIMEOUTS } from '#engine/safety/healing.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { foldAround, hasWrongStep } from '#story/folds.ts';
import { getFirstStep, getLastStep, listStoryRows, type StoryRow } from '#story/rows.ts';
import { isTurningPoint } from '#story/significance.ts';
import { buildStory, listRowsOf, type Story, type StoryItem } from '#story/story.ts';
import { findFact, type StoryStep } from '#story/story-step.ts';
import { createRelevanceTest } from '#story/subject.ts';
import { Timeline } from '#timeline/timeline.ts';

/** A run that shows something going wrong. Plain data. */
export interface Counterexample {
  readonly scenario: Scenario;
  /** The step of the harm, or the one after which the cluster is stuck. */
  readonly step: number;
  readonly isStuck?: boolean;
  /** The first step to tell, if the search began in the middle of a run. */
  readonly firstStep?: number;
}

/** A counterexample as a story about its harm, and the same run under Raft. */
export interface CounterexampleStories {
  readonly own: Story;
  /** Null if the run never goes against Raft. */
  readonly raft: Story | null;
  /** The first step that goes against Raft, and its row in each story. Under Raft, it may be too harmless for a row. */
  readonly deciding: { readonly step: number; readonly row: StoryRow; readonly raftRow: StoryRow | null } | null;
}

/** A stuck cluster repeats itself, so a few more items show all that it does. */
const ITEMS_AFTER_STALL = 2;
/** The replies of an exchange arrive within this many steps of its harm. */
const MAX_STEPS_AFTER_HARM = 20;
/** Of a long run, only this many steps before the harm are told. */
const MAX_STEPS_BEFORE_HARM = 2000;

export function tellCounterexample(counterexample: Counterexample): CounterexampleStories {
  const { scenario, step, isStuck = false } = counterexample;
  const firstStep = Math.max(counterexample.firstStep ?? 1, step - MAX_STEPS_BEFORE_HARM);
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: step });
  const isChosen = !isStuck && wasChosenBySearch(timeline, step);
  const own = isStuck ? tellStall(timeline, firstStep, step) : tellHarm(timeline, firstStep, step, isChosen);
  const row = own.items.flatMap(listRowsOf).find(({ steps }) => steps.some(differsFromEngine));
  const deviation = row?.steps.find(differsFromEngine);
  if (row === undefined || deviation === undefined) return { own, raft: null, deciding: null };
  const { rules: _, ...spec } = timeline.spec;
  const raft = Timeline.of({ ...spec, broken: [] });
  // After the chosen events, everything that they have delayed would happen at once.
  raft.extendTo(isChosen ? { steps: step } : { atUs: timeline.endUs + spec.electionTimeout.highUs });
  const { story, raftRow } = tellBeside(raft, own, deviation.step);
  return { own, raft: story, deciding: { step: deviation.step, row, raftRow } };
}

function differsFromEngine(step: StoryStep): boolean {
  return step.differsFromEngine;
}

function wasChosenBySearch({ spec }: Timeline, step: number): boolean {
  return spec.actions.some(({ place }) => 'afterStep' in place && place.afterStep === step - 1);
}

/** The times beside the rows show the pauses, which are never the point of a counterexample. */
function withoutPauses(items: readonly StoryItem[]): StoryItem[] {
  return items.filter(({ kind }) => kind !== 'quiet');
}

/** Returns the number of items up to the last one that begins by this step. */
function countItemsUntil(items: readonly StoryItem[], step: number): number {
  return items.findLastIndex((item) => listRowsOf(item).some((row) => getFirstStep(row).step <= step)) + 1;
}

function findRow(rows: readonly StoryRow[], step: number): StoryRow | null {
  return rows.find(({ steps }) => steps.some((own) => own.step === step)) ?? null;
}

/** A lost entry leads to no event, but it is why a server lacks the entry. */
function losesEntries({ steps }: StoryRow): boolean {
  return steps.some(({ transit }) => {
    const message = transit?.fate === 'lost' ? transit.envelope.message : null;
    return message?.type === 'AppendEntriesRequest' && message.entries.count > 0;
  });
}

/** Tells what led to the harm and to the first wrong decision, and the rest of the exchange in which the harm happens. */
function tellHarm(timeline: Timeline, firstStep: number, step: number, isChosen: boolean): Story {
  if (!isChosen) timeline.extendTo({ steps: step + MAX_STEPS_AFTER_HARM });
  const last = findRow(listStoryRows(timeline, step, timeline.steps), step);
  const lastStep = last === null ? step : getLastStep(last).step;
  const rows = listStoryRows(timeline, firstStep, lastStep).filter((row) => getFirstStep(row).step <= step);
  const subjects = [step, rows.flatMap(({ steps }) => steps).find(differsFromEngine)?.step ?? step];
  const tests = subjects.map((subject) => createRelevanceTest(timeline, { kind: 'event', step: subject }));
  // A run of Raft is shown for how it reaches a goal, which may depend on any host.
  const isRaft = !rows.some(hasWrongStep);
  const items = isRaft
    ? foldAround(rows, () => true)
    : foldAround(rows, (row) => losesEntries(row) || row.steps.some(isTurningPoint) || tests.some((test) => test(row)));
  return { ...buildStory(timeline, { firstStep, lastStep }), items };
}

/** The first wrong decision of a stuck cluster may come after the last chosen event. */
function tellStall(timeline: Timeline, firstStep: number, step: number): Story {
  timeline.extendTo({ atUs: timeline.endUs + RECOVERY_LIMIT_IN_TIMEOUTS * timeline.spec.electionTimeout.highUs });
  const story = buildStory(timeline, { firstStep, lastStep: timeline.steps });
  const items = withoutPauses(story.items);
  const deciding = items.findIndex((item) => listRowsOf(item).some(({ steps }) => steps.some(differsFromEngine)));
  return { ...story, items: items.slice(0, Math.max(countItemsUntil(items, step), deciding + 1) + ITEMS_AFTER_STALL) };
}

/** Tells Raft's run with the folds that the counterexample has before the deciding step, and no longer than that. */
function tellBeside(timeline: Timeline, own: Story, deciding: number): { story: Story; raftRow: StoryRow | null } {
  // Some of the counterexample's actions name messages that Raft never sends.
  const rows = listStoryRows(timeline, own.firstStep, timeline.steps).filter(({ steps }) =>
    steps.some((step) => findFact(step, 'ActionIgnored') === undefined),
  );
  const endsBefore = (row: StoryRow): boolean => getLastStep(row).step < deciding;
  const differing = rows.findIndex((row) => !endsBefore(row));
  const sharedRows = differing < 0 ? rows.length : differing;

  const shared: StoryItem[] = [];
  let count = 0;
  for (const item of own.items) {
    const itemRows = listRowsOf(item);
    if (count + itemRows.length > sharedRows || !itemRows.every(endsBefore)) break;
    shared.push(item);
    count += itemRows.length;
  }

  const rest = rows.slice(count);
  const raftRow = findRow(rest, deciding);
  // What Raft does instead must not vanish in a fold.
  const unfolded = raftRow === null ? 0 : rest.indexOf(raftRow) + 1;
  const items = [...shared, ...rest.slice(0, unfolded), ...foldAround(rest.slice(unfolded), () => true)];
  const length = Math.max(own.items.length, shared.length + unfolded + 1);
  return { story: { ...own, timeline, items: items.slice(0, length) }, raftRow };
}
