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

it.each([
  '<script>alert(1)</script>',
  'a <img src=x onerror=alert(1)> &amp; b',
  '[text](javascript:alert(1))',
  '![alt](https://example.org/a.png)',
  '<https://example.org>',
  '[log]: nextIndex',
  '> log[i][j] and match_index_old',
])('shows %s as it was typed', async (typed) => {
  const slide = await renderMarkdown(typed);
  expect([slide.textContent, slide.querySelector('a, img, script')]).toEqual([typed, null]);
});
