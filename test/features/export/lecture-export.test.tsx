import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { getPicturesTexts } from '#features/export/texts/index.ts';
import type { Playlist } from '#scenario/library/playlist.ts';
import { parsePlaylistFile } from '#scenario/library/playlist-file.ts';
import { renderDialog } from '../../page/page.tsx';

const slide = { title: '<i>Rule</i>', text: 'a < b & <img src=x>\n  </pre><script>1</script>' };
const WHAT_IF = {
  id: 'w',
  stop: 1,
  title: 'What if <i>S1</i> crashes?',
  outcome: 'S2 wins.',
  scenario: { raftlight: 1, servers: 3 },
  startStep: 0,
  endStep: 9,
} as const;
const LIST: Playlist = [
  { slide },
  { id: 'old-term-trap', variant: null, selection: { from: 8, to: 9 } },
  { id: 'first-election', variant: null, selection: { questions: false }, whatIfs: [WHAT_IF] },
  { slide: { title: '', text: '', markdown: '- **one** <img src=y>' } },
];

async function click(name: string): Promise<void> {
  const button = screen.getByRole('button', { name });
  await waitFor(() => expect(button).toBeEnabled());
  await userEvent.click(button);
}

async function download(name: string): Promise<string> {
  const createUrl = vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:file');
  await click(name);
  const file = createUrl.mock.lastCall?.[0] as Blob;
  return file.text();
}

function expectSlideAsText(root: Element): void {
  expect(root.querySelector('img, script, h2 i, h3 i, td i, b i')).toBeNull();
  expect(root.textContent).toContain('<i>Rule</i>');
  expect(root.textContent).toContain('a < b & <img src=x>');
  expect(root.querySelector('ul > li')?.innerHTML).toContain('<strong>one</strong> &lt;img src=y&gt;');
  expect(root.querySelector('pre')?.textContent).toBe('  </pre><script>1</script>');
}

const parseHtml = (html: string): Element => new DOMParser().parseFromString(html, 'text/html').body;

afterEach(() => vi.restoreAllMocks());

beforeEach(async () => {
  vi.spyOn(window, 'print').mockReturnValue();
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  await renderDialog({ kind: 'lecture', name: 'Mine', lecture: { id: 'mine', title: 'Mine', list: LIST } }, /Mine/);
});

it('keeps a slide as text in the embed code and the handout', async () => {
  const { course, handout } = getPicturesTexts('en').figures;
  await click(handout.print.handout);
  expectSlideAsText(document.querySelector('.paper') as Element);

  const code = screen.getByRole<HTMLTextAreaElement>('textbox', { name: course.frames });
  const embedded = parseHtml(code.value);
  expectSlideAsText(embedded);
  expect([...embedded.querySelectorAll('iframe')].map(({ src }) => src.includes('#/list/'))).toEqual([true, true]);
});

it('prints a kept what-if after all questions, and saves it in the lecture’s file', async () => {
  const { course, handout } = getPicturesTexts('en').figures;
  await click(handout.print.handout);
  const parts = [...document.querySelectorAll('.paper .printed-part')];
  expect(parts.map(({ textContent }) => textContent.includes(WHAT_IF.outcome))).toEqual([false, true]);
  expect(parts[1]?.querySelector('svg')).not.toBeNull();

  const file = parsePlaylistFile(await download(course.saveLecture));
  expect(file).toEqual({ ok: true, value: { id: 'mine', title: 'Mine', list: LIST } });
});

it('exports only the questions that the playlist asks', async () => {
  const { quiz } = getPicturesTexts('en');
  for (const file of [await download(quiz.saveGift), await download(quiz.saveCsv)]) {
    expect(file).toContain('Who votes for S5?');
    expect(file).not.toMatch(/Can S1 safely commit|Will S3 start an election|<img/);
  }
});
