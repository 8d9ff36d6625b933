import { expect, it } from 'vitest';
import { drawEntryCell, type EntryLook } from '#picture/logs/entry-cell.ts';

function listLabels(command: string, width: number): string[] {
  const marks = drawEntryCell({ width, height: 16, term: 1, command, look: 'committed' });
  return marks.flatMap((mark) => (mark.kind === 'text' ? [mark.text] : []));
}

it('never puts the term right before the numbers of a configuration’s servers', () => {
  const layouts = new Set<string>();
  for (let width = 20; width <= 100; width++) layouts.add(listLabels('C 1234', width).join(' '));

  expect(layouts).toContain('1 C 1234');
  expect(layouts).toContain('1234');
  expect(layouts).not.toContain('1 1234');
});

it('no halo hides the stroke through a narrow removed entry', () => {
  const marks = drawEntryCell({ width: 28, height: 42, term: 2, command: 'y=3', look: 'removed' });
  const labels = marks.filter((mark) => mark.kind === 'text');

  expect(marks.map(({ className }) => className)).toContain('entry-strike');
  expect(labels.map(({ hasHalo = false }) => hasHalo)).toEqual([false, false]);
});

it('ends a command that is cut in an ellipsis', () => {
  expect(listLabels('city=lisbon', 60)).toEqual(['1', 'city=…']);
});

it('never cuts a no-op down to “no…”', () => {
  const layouts = new Set<string>();
  for (let width = 20; width <= 100; width++) layouts.add(listLabels('no-op', width).join(' '));

  expect([...layouts]).toEqual(['1', '1 noop', '1 no-op']);
});

it.each([false, true])('gives every look a tab and an edge in its term’s colour (receding: %s)', (isDimmed) => {
  const draw = (look: EntryLook) => drawEntryCell({ width: 50, height: 30, term: 3, command: '', look, isDimmed });
  const content = [{ fill: isDimmed ? 'pale-3' : 'term-3' }, { text: '3', ink: isDimmed ? 'text' : 'on-term-3' }];
  const getMarks = (fill: string, edge: object) =>
    isDimmed ? [{ fill }, ...content, edge] : [{ fill }, edge, ...content];

  expect(draw('uncommitted')).toMatchObject(getMarks('paper', { stroke: 'edge-3', dash: [4, 3] }));
  for (const [look, fill] of [
    ['committed', 'wash-3'],
    ['neutral', 'paper'],
  ] as const) {
    expect(draw(look)).toMatchObject(getMarks(fill, { stroke: 'edge-3' }));
    expect(draw(look).filter((mark) => 'dash' in mark)).toEqual([]);
  }
});
