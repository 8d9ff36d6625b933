import { expect, it } from 'vitest';
import { readPageText, type TextRun } from '#features/lecture/import/page-text.ts';

const run = (text: string, size: number, baseline: number): TextRun => ({ text, size, baseline });

it.each([
  ['that is drawn after the body', [run('Body', 0.04, 0.4), run('Terms', 0.07, 0.12)]],
  ['above a body of its own size', [run('Terms', 0.04, 0.06), run('Body', 0.04, 0.2)]],
  ['above a larger word in the body', [run('Terms', 0.05, 0.1), run('Vote', 0.08, 0.6)]],
  ['below a small header', [run('Week 3', 0.02, 0.04), run('Terms', 0.08, 0.5)]],
  ['beside a larger bullet', [run('Terms', 0.05, 0.1), run('•', 0.09, 0.25), run('Body', 0.04, 0.25)]],
  ['in small capitals', [run('T', 0.06, 0.1), run('erms', 0.045, 0.1)]],
])('finds a title %s', (_, runs) => {
  expect(readPageText(runs).title).toBe('Terms');
});

it('joins the two lines of a title, and takes no footer for one', () => {
  expect(readPageText([run('Terms and', 0.07, 0.1), run('votes', 0.07, 0.18)]).title).toBe('Terms and votes');
  expect(readPageText([run('Slide 7', 0.03, 0.97)])).toEqual({ title: '', text: 'Slide 7' });
});

it('keeps only text that a lecture’s file can hold', () => {
  const { title, text } = readPageText([run('\uf0a7 a\0b', 0.07, 0.1), run('x'.repeat(20_000), 0.07, 0.18)]);
  expect([title.length, text.length, text.slice(0, 4)]).toEqual([200, 2000, 'ab\nx']);
});

it('takes no text from a page whose fonts name no letters', () => {
  expect(readPageText([run('\x01\x02\x03n\x04', 0.07, 0.1)])).toEqual({ title: '', text: '' });
});
