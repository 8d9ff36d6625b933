import { listShownLogs } from '#picture/story/logs.ts';
import { listRowMarks } from '#picture/story/row-marks.ts';
import { getMainStep, listRowFacts } from '#story/facts/row-facts.ts';
import { tellInFull } from '#story/facts/telling.ts';
import { listStoryRows } from '#story/rows.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { ToldRow } from './check-story.ts';

export function tell(timeline: Timeline): ToldRow[] {
  return listStoryRows(timeline, 1, timeline.steps).map((row) => ({
    facts: listRowFacts(row, timeline),
    violationSteps: row.steps.filter(({ violations }) => violations.length > 0).map(({ step }) => step),
    mainStep: getMainStep(row, timeline).step,
    logs: listShownLogs(timeline, row.steps),
    arrows: listRowMarks(row, tellInFull(row, timeline), timeline).arrows,
  }));
}
