import { listArrows } from '#picture/story/arrows.ts';
import { listShownLogs } from '#picture/story/logs.ts';
import { getMainStep, listRowFacts } from '#story/facts/row-facts.ts';
import { listStoryRows } from '#story/rows.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { ToldRow } from './check-story.ts';

export function tell(timeline: Timeline): ToldRow[] {
  return listStoryRows(timeline, 1, timeline.steps).map((row) => ({
    facts: listRowFacts(row, timeline),
    violationSteps: row.steps.filter(({ violations }) => violations.length > 0).map(({ step }) => step),
    mainStep: getMainStep(row, timeline).step,
    logs: listShownLogs(timeline, row.steps),
    arrows: listArrows(row),
  }));
}
