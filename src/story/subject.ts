import type { Address } from '#engine/simulation/types.ts';
import { computeCausalCones, getCausalSide } from '#timeline/causality/cones.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { hasWrongStep } from './folds.ts';
import { getFirstStep, type StoryRow } from './rows.ts';
import { type EntrySpan, getLeaderCommit, getLogChange, type StoryStep, winsElection } from './story-step.ts';

/** What a story is about. A violation is the event at which it was detected. */
export type StorySubject =
  | { readonly kind: 'event'; readonly step: number }
  | { readonly kind: 'entry'; readonly index: number }
  | { readonly kind: 'host'; readonly address: Address };

/** Returns a predicate for the rows that concern a subject. Faults always do, because they act by what they prevent. */
export function createRelevanceTest(timeline: Timeline, subject: StorySubject): (row: StoryRow) => boolean {
  switch (subject.kind) {
    case 'event':
      return createEventTest(timeline, subject.step);
    case 'entry':
      return (row) =>
        row.kind === 'fault' ||
        hasWrongStep(row) ||
        row.steps.some((step) => winsElection(step) || touchesIndex(step, subject.index));
    case 'host':
      return ({ kind, steps }) =>
        kind === 'fault' ||
        steps.some(({ host, transit }) => host === subject.address || transit?.envelope.from === subject.address);
  }
}

/**
 * Keeps the causal past of the event, and the earlier rows that went against Raft or touch an entry that a violation
 * names. These need not be in its past: a wrong commit and the election that overwrites it are often concurrent.
 */
function createEventTest(timeline: Timeline, event: number): (row: StoryRow) => boolean {
  const cones = computeCausalCones(timeline.index, event, timeline.worldAt(event).hosts.length);
  const indexes = timeline.violations.flatMap(({ step, index }) => (step === event ? (index ?? []) : []));
  const leadsToEvent = (step: StoryStep): boolean =>
    step.step === event ||
    (cones !== null && getCausalSide(cones, timeline.index, step.step) === 'past') ||
    indexes.some((index) => touchesIndex(step, index));
  return (row) =>
    getFirstStep(row).step <= event && (row.kind === 'fault' || hasWrongStep(row) || row.steps.some(leadsToEvent));
}

function touchesIndex(step: StoryStep, index: number): boolean {
  const { added, removed } = getLogChange(step);
  const contains = (span: EntrySpan | null): boolean => span !== null && span.first <= index && index <= span.last;
  return [added, removed, getLeaderCommit(step)].some(contains);
}
