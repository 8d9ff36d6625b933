import type { Timeline } from '#timeline/timeline.ts';
import { hasWrongStep } from './folds.ts';
import { listStoryRows, type StoryRow } from './rows.ts';
import { isTurningPoint } from './significance.ts';
import { winsElection } from './story-step.ts';
import { createRelevanceTest, type StorySubject } from './subject.ts';

/** The few rows of the story that have led to a moment. */

const MAX_ROWS = 7;
/** The latest rows stay, however ordinary they are. */
const LATEST_ROWS = 2;
/** Rows before this many steps are not considered. */
const MAX_STEPS_BACK = 5_000;

function hasWin({ steps }: StoryRow): boolean {
  return steps.some(winsElection);
}

function isDecisive(row: StoryRow): boolean {
  return row.kind === 'fault' || hasWrongStep(row) || hasWin(row);
}

/**
 * Returns rows up to `step` that concern the subject or make a leader, in the story's order. Of too many, it keeps
 * the latest, then faults, wrong steps and won elections, then turning points.
 */
export function listLeadUpRows(timeline: Timeline, step: number, subject: StorySubject): readonly StoryRow[] {
  const isRelevant = createRelevanceTest(timeline, subject);
  const rows = listStoryRows(timeline, step - MAX_STEPS_BACK, step).filter((row) => isRelevant(row) || hasWin(row));
  const latestFirst = rows.toReversed();
  const byImportance = new Set([
    ...latestFirst.slice(0, LATEST_ROWS),
    ...latestFirst.filter(isDecisive),
    ...latestFirst.filter(({ steps }) => steps.some(isTurningPoint)),
    ...latestFirst,
  ]);

  const kept = new Set([...byImportance].slice(0, MAX_ROWS));
  return rows.filter((row) => kept.has(row));
}
