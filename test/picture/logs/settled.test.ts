import { expect, it } from 'vitest';
import { FIGURE_BUILDERS } from '#features/export/formats/picture.ts';
import type { FigureInput } from '#picture/figure-input.ts';
import type { LogViewOptions } from '#picture/logs/table-types.ts';
import { afterScript, flatten } from '../figure-inputs.ts';
import { HIDDEN_BY_QUESTION } from '../moments.ts';
import { drawTable } from './draw-table.ts';

const FIRST_TERM = ['S1 wins', 'S1 commits a=1', 'S1 commits b=2'];
const TWO_TERMS = afterScript(...FIRST_TERM, 'S2 wins', 'S2 commits c=3', 'S2 appends d=4');

function listReceding(input: FigureInput, options?: Partial<LogViewOptions>): string[] {
  const receding = drawTable(input, options).entries.filter(({ isDimmed }) => isDimmed);
  return [...new Set(receding.map(({ command }) => command))];
}

it('a settled term recedes, but not the settled part of a term', () => {
  expect(listReceding(TWO_TERMS)).toEqual(['a=1', 'b=2']);
  expect(listReceding(afterScript(...FIRST_TERM))).toEqual([]);
});

it('an export has the same pale entries', () => {
  const tabs = flatten(FIGURE_BUILDERS.logs(TWO_TERMS).marks).filter(({ className }) => className === 'entry-tab');
  expect(tabs.slice(0, 3)).toMatchObject([{ fill: 'pale-1' }, { fill: 'pale-1' }, { fill: 'term-2' }]);
});

it('a term stays while a crashed member lacks one of its entries', () => {
  const lines = ['S3 crashes', 'S1 commits e=5', 'S2 wins', 'S2 commits c=3', 'S2 appends d=4'];
  expect(listReceding(afterScript(...FIRST_TERM, ...lines))).toEqual([]);
});

it.each([
  ['Look at a=1.', []],
  ['Entry 2 is old.', []],
  ['Two are from term 1.', []],
  ['条目 1 到 2 已提交。', []],
  ['C1 sent “set b 2”.', []],
  ['S1 has 2 of 3 votes, and lacks a=12.', ['a=1', 'b=2']],
])('under the text "%s", %j recede', (text, receding) => {
  expect(listReceding({ ...TWO_TERMS, topic: { kind: 'stop', stop: { text: { en: text } } } })).toEqual(receding);
});

it('an open question shows neither what is settled nor what its answer names', () => {
  const stop = {
    text: { en: 'S2 has c=3.' },
    question: { en: 'Which is oldest?' },
    because: { en: 'a=1 came first.' },
  };
  const input: FigureInput = { ...TWO_TERMS, hidden: HIDDEN_BY_QUESTION, topic: { kind: 'stop', stop } };
  expect(listReceding(input)).toEqual([]);
  expect(listReceding(input, { focus: { servers: [], entries: [{ index: 4 }] } })).toEqual(['a=1', 'b=2']);
});

it('neutral cells do not show what is settled', () => {
  expect(listReceding(TWO_TERMS, { isNeutral: true })).toEqual([]);
});
