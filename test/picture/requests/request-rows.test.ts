import { describe, expect, it } from 'vitest';
import { NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { FIGURE_BUILDERS, FIGURE_EXPORTERS } from '#features/export/formats/picture.ts';
import { createFigureInput, type FigureInput } from '#picture/figure-input.ts';
import { estimateTextWidth } from '#picture/layout/text-metrics.ts';
import type { FigureMark } from '#picture/marks/mark.ts';
import { drawRequests } from '#picture/requests/request-table.ts';
import { measureRequestRows } from '#picture/requests/row-count.ts';
import { createSpaceTimeGeometry } from '#picture/space-time/layout.ts';
import { drawRequestLanes, placeRequests } from '#picture/space-time/request-lanes.ts';
import { getTexts, listLanguages, loadTexts } from '#texts/index.ts';
import { sampleSeeds } from '../../level.ts';
import { parseOrThrow, runTimeline } from '../../run-timeline.ts';
import { readLink } from '../../story/link-runs.ts';
import { createRequestScenario, RUN_LENGTH_MS } from '../../story/requests/random-runs.ts';
import { STALE_READ } from '../../story/requests/stale-read.ts';
import { flatten, readTexts } from '../figure-inputs.ts';
import { createFigureInputAt, HIDDEN_BY_QUESTION } from '../moments.ts';

await Promise.all(listLanguages().map(loadTexts));
const { requests } = getTexts('en');

const atMs = (ms: number): FigureInput => createFigureInputAt(readLink(STALE_READ), ms, 1_000_000);
const listKinds = (marks: readonly FigureMark[]): string[] =>
  flatten(marks).flatMap(({ meaning }) => (typeof meaning === 'object' ? meaning.kind : []));

function drawAll(input: FigureInput, width = 600, limit = 3): FigureMark[] {
  const { marks, rows } = drawRequests(input, width, limit, true);
  return [...marks, ...rows.flatMap((row) => row.marks)];
}

it('is red only for the stale read, which it joins to the write that it missed', () => {
  const { marks, rows } = drawRequests(atMs(1300), 600, 3, true);
  const isRed = (mark: FigureMark): boolean => JSON.stringify(mark).includes('"violation"');
  expect(rows.map((row) => row.marks.some(isRed))).toEqual([false, false, true]);
  expect(listKinds(marks)).toContain('missedWrite');
  expect(listKinds(rows[0]?.marks ?? [])).toEqual(expect.arrayContaining(['uncertain', 'requestErased']));
});

it('keeps only the words on a phone', () => {
  const marks = drawAll(atMs(1300), 344, 2);
  expect(listKinds(marks)).not.toContain('answered');
  expect(readTexts(marks)).toEqual(expect.arrayContaining(['x=8', requests.told.unknown, 'get x', '7']));
});

it('shows in the space-time diagram nothing that comes after the cursor', () => {
  const input = atMs(1000);
  const frame = createSpaceTimeGeometry(
    { width: 800, height: 400 },
    [101, 1, 2, 3, 4, 5],
    { fromUs: 600_000, spanUs: 800_000 },
    0,
    12,
    [3],
  );
  const placed = placeRequests(input.timeline, input.timeline.steps, frame);
  expect(placed).toHaveLength(3);

  const rows = drawRequestLanes(input, frame, placed);
  expect(rows.map(({ row }) => [row.label, row.answer])).toEqual([
    ['x=8', requests.told.waiting],
    ['x=9', 'done'],
  ]);
  expect(rows[0]?.box.y).not.toBe(rows[1]?.box.y);
  expect(rows.flatMap(({ marks }) => listKinds(marks))).not.toContain('requestErased');
});

it('is part of a saved picture and of its description, unless the run only fills its logs', () => {
  for (const view of ['logs', 'diagram'] as const)
    expect(FIGURE_EXPORTERS.svg(atMs(1300), { view, theme: 'light' })).toMatch(/<desc>.*In fact: stale, missed x=9/);
  expect(listKinds(FIGURE_BUILDERS.logs(atMs(600)).marks)).not.toContain('request');
});

/** Returns the texts that leave the width or meet another one on their line. */
function findCrowdedTexts(marks: readonly FigureMark[], width: number): string[] {
  const spans = flatten(marks).flatMap((mark) => {
    if (mark.kind !== 'text' || mark.isCode === true) return [];
    const length = estimateTextWidth(mark.text, mark.size);
    const from = mark.anchor === 'end' ? mark.x - length : mark.x;
    return { text: mark.text, y: mark.y, from, until: from + length };
  });
  const meets = (a: (typeof spans)[number], b: typeof a): boolean =>
    a !== b && Math.abs(a.y - b.y) < 8 && a.from < b.until - 1 && b.from < a.until - 1;
  return spans
    .filter((span) => span.until > width + 1 || spans.some((other) => meets(span, other)))
    .map(({ text }) => text);
}

describe.each(sampleSeeds([1], 60))('in random run %i', (seed) => {
  const scenario = parseOrThrow(createRequestScenario(seed));
  const timeline = runTimeline(scenario, { atUs: RUN_LENGTH_MS * 1000 });
  const inputs = listLanguages().flatMap((language) =>
    [0.3, 0.45, 0.6, 0.8, 1].map((share) => {
      const step = Math.floor(timeline.steps * share);
      return createFigureInput(scenario, timeline, { step, atUs: timeline.index.atUs(step) }, 0, getTexts(language));
    }),
  );

  it('the rows keep to their reserve, and their words apart', () => {
    for (const input of inputs)
      for (const width of [290, 344, 470, 560])
        for (const limit of [1, 2, 3]) {
          const { height, link } = drawRequests(input, width, limit, true);
          const marks = [...drawAll(input, width, limit), ...(link === null ? [] : [link.mark])];
          expect(height).toBeLessThanOrEqual(measureRequestRows(limit));
          expect(findCrowdedTexts(marks, width), `step ${input.step}, ${limit} rows in ${width} px`).toEqual([]);
        }
  });

  it('a question hides every fact, and with the commitment every answer', () => {
    for (const input of inputs) {
      const draw = (hidden: FigureInput['hidden']) => drawRequests({ ...input, hidden }, 600, 3, true).rows;
      for (const { row, marks } of draw({ ...NOTHING_HIDDEN, outcomes: true })) {
        expect(row).toMatchObject({
          entry: null,
          facts: [],
          interval: { runsUs: [], erasedUs: null, missedStep: null },
        });
        expect(JSON.stringify(marks)).not.toContain('violation');
      }
      for (const { row } of draw(HIDDEN_BY_QUESTION).filter((drawn) => drawn.row.interval.hasEnded)) {
        expect(row).toMatchObject({ answer: '?', belief: '', shortBelief: '', interval: { isCertain: false } });
        expect(row.sentence.endsWith(row.label)).toBe(true);
      }
    }
  });
});
