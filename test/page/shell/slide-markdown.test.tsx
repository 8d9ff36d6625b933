import { render } from '@testing-library/react';
import { expect, it } from 'vitest';
import { SlideText, slideMarkdown } from '#page/shell/slide/slide-view.tsx';

async function renderMarkdown(markdown: string): Promise<HTMLElement> {
  await slideMarkdown.load();
  return render(<SlideText slide={{ title: '', text: '', markdown }} />).container;
}

it('has bullets, numbers, emphasis and code', async () => {
  const slide = await renderMarkdown('- **a** & *b*\n  - `c < d`\n\n3. e\n\n```\nif x:\n  y * z * w\n```');
  const read = (selector: string) => slide.querySelector(selector)?.textContent;
  expect(['li > strong', 'li > em', 'li li > code', 'ol[start="3"]', 'pre'].map(read)).toEqual([
    'a',
    'b',
    'c < d',
    'e',
    'if x:\n  y * z * w',
  ]);
});

it('has tables, whose cells have emphasis and keep their alignment', async () => {
  const slide = await renderMarkdown('| Role | Votes |\n|---|--:|\n| **Leader** | 3 |');
  const cells = [...slide.querySelectorAll<HTMLElement>('thead th, tbody td')];
  expect(cells.map(({ innerHTML, dataset }) => [innerHTML, dataset['align']])).toEqual([
    ['Role', 'left'],
    ['Votes', 'right'],
    ['<strong>Leader</strong>', 'left'],
    ['3', 'right'],
  ]);
});

it.each([
  ['[the *paper*](https://example.org/a?b=1&c=2)', 'the paper'],
  ['<https://example.org/a?b=1&c=2>', 'https://example.org/a?b=1&c=2'],
  ['See https://example.org/a?b=1&c=2.', 'https://example.org/a?b=1&c=2'],
])('opens %s in another tab', async (typed, text) => {
  const link = (await renderMarkdown(typed)).querySelector('a');
  expect(link).toMatchObject({ href: 'https://example.org/a?b=1&c=2', target: '_blank', textContent: text });
});

it.each([
  ['**注意：**只有领导者', 'strong', '注意：'],
  ['1. **Elect** a leader\n   1. time out', 'ol ol > li', 'time out'],
  ['1. **Elect** a leader\n    1. time out\n\n2. Copy', 'li strong', 'Elect'],
  ['- **a**\n    and b\n\n- c', 'li strong', 'a'],
  ['a  \nb', 'p > br', ''],
  ['a\\\nb', 'p > br', ''],
  ['- [x] done', 'li', '[x] done'],
  ['- [ ] open\n\n- b', 'li', '[ ] open'],
])('reads %j as its author means it', async (typed, selector, text) => {
  const slide = await renderMarkdown(typed);
  expect([slide.querySelector(selector)?.textContent, slide.querySelector('pre')]).toEqual([text, null]);
});

it.each([
  '<script>alert(1)</script>',
  'a <img src=x onerror=alert(1)> &amp; b',
  '[text](javascript:alert(1))',
  '![alt](https://example.org/a.png)',
  '[text](http://example.org) and [text](//example.org) and www.example.org',
  '~~a~~ and ~150 ms to ~300 ms',
  '[log]: nextIndex',
  '> log[i][j] and match_index_old',
])('shows %s as it was typed', async (typed) => {
  const slide = await renderMarkdown(typed);
  expect([slide.textContent, slide.querySelector('a, img, script')]).toEqual([typed, null]);
});
