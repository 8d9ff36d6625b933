import { expect, it } from 'vitest';
import { drawEntryCell } from '#picture/logs/entry-cell.ts';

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
