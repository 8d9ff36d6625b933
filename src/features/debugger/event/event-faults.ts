import { listNotes } from '#story/facts/notes.ts';
import { listStoryRows } from '#story/rows.ts';
import { describeNotes, describeViolations } from '#texts/describe/story/notes.ts';
import type { Texts } from '#texts/texts.ts';
import type { HostNamer } from '#texts/types.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** Says how a step goes against Raft. */
export function listDepartures(timeline: Timeline, step: number, texts: Texts, name: HostNamer): string[] {
  const steps = listStoryRows(timeline, step, step).flatMap((row) => row.steps);
  const own = steps.filter((other) => other.step === step && other.differsFromEngine);
  // The event's sentence names a difference of edited code, and a deviation stands at its line.
  const notes = listNotes(own, timeline).filter(
    ({ kind }) => kind !== 'violation' && kind !== 'repeatsCommand' && kind !== 'differs' && kind !== 'breaksPaper',
  );
  return describeNotes(notes, { timeline, name, texts });
}

/** Says how a step goes against Raft, and which safety rules it violates. */
export function listFaults(timeline: Timeline, step: number, texts: Texts, name: HostNamer): string[] {
  const violations = timeline.violations.filter((violation) => violation.step === step);
  return [...listDepartures(timeline, step, texts, name), ...describeViolations(violations, { timeline, name, texts })];
}
