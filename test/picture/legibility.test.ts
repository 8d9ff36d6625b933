import { expect, it } from 'vitest';
import { EXPORT_VIEWS } from '#features/export/formats/picture.ts';
import { drawServerDisc } from '#picture/cluster/hosts.ts';
import { drawEntryCell, layOutEntry } from '#picture/logs/entry-cell.ts';
import { drawLogCell } from '#picture/logs/log-cell.ts';
import { afterScript, atStop, flatten, readTexts } from './figure-inputs.ts';
import { drawTable } from './logs/draw-table.ts';

it.each(['leader', 'follower', 'candidate', 'pre-candidate', 'learner'] as const)(
  'a %s has its term’s hue, and the edge that gives it contrast',
  (disc) => {
    const circles = flatten(drawServerDisc({ disc, term: 3, name: 'S1', below: [] }, 1));
    expect(circles.flatMap(Object.values)).toEqual(expect.arrayContaining(['term-3', 'edge-3']));
  },
);

it('the sides of a partition in the story are two greys', () => {
  const { marks } = EXPORT_VIEWS.story(afterScript('servers: 5', 'partition S1 S4 | S2 S3 S5', 'S2 wins'));
  const fills = flatten(marks).flatMap((mark) =>
    mark.kind === 'rect' && typeof mark.meaning === 'object' && mark.meaning.kind === 'partition' ? mark.fill : [],
  );
  expect(new Set(fills)).toEqual(new Set(['region', 'line']));
});

it.each([26, 28, 31])('an entry of %i px in height is not squeezed by the one that it has replaced', (height) => {
  const cell = { width: 52, height, term: 5, command: 'k=7', look: 'committed' } as const;
  const marks = drawLogCell({ ...cell, server: 1, index: 2, replacedTerm: 4, replacedCommand: 'k=6' });
  expect(readTexts(marks)).toEqual(['5', 'k=7']);
  expect(marks).toMatchObject([
    { meaning: { kind: 'removedEntry', term: 4, detail: 'k=6' } },
    { marks: drawEntryCell(cell) },
  ]);
});

it('on a phone, the signs of a search are clear of the terms', async () => {
  const { drawing, entries } = drawTable(
    await atStop('repairing-logs', 4),
    { columns: { progress: true } },
    { width: 328, height: 380 },
  );
  const digits = entries.flatMap((cell) =>
    layOutEntry(cell).labels.map(({ x, y }) => ({ x: cell.x + x, y: cell.y + y })),
  );
  const signs = flatten(drawing.marks)
    .filter((mark) => mark.kind === 'group')
    .filter(({ className }) => className?.startsWith('sign-'));
  const signRadius = 7.5;
  const digitRadius = 7;

  expect(signs).toHaveLength(6);
  for (const { x, y, scale = 1 } of signs) {
    const distance = Math.min(...digits.map((digit) => Math.hypot(digit.x - x, digit.y - y)));
    expect(distance).toBeGreaterThan(scale * signRadius + digitRadius);
  }
});
