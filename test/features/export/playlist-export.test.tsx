import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { getPicturesTexts } from '#features/export/texts/index.ts';
import type { Playlist } from '#scenario/library/playlist.ts';
import { renderDialog } from '../../page/page.tsx';

const slide = { title: '<i>Rule</i>', text: 'a < b & <img src=x>\n  </pre><script>1</script>' };
const LIST: Playlist = [
  { slide },
  { id: 'old-term-trap', variant: null, selection: { from: 8, to: 9 } },
  { id: 'first-election', variant: null, selection: { questions: false } },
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
  expect(root.querySelector('img, script, h2 i, h3 i, td i')).toBeNull();
  expect(root.textContent).toContain('<i>Rule</i>');
  expect(root.textContent).toContain('a < b & <img src=x>');
  expect(root.querySelector('pre')?.textContent).toBe('  </pre><script>1</script>');
}

const parseHtml = (html: string): Element => new DOMParser().parseFromString(html, 'text/html').body;

afterEach(() => vi.restoreAllMocks());

beforeEach(async () => {
  vi.spyOn(window, 'print').mockReturnValue();
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  await renderDialog({ kind: 'course', name: 'Mine', list: LIST }, /Mine/);
});

it('keeps a slide as text in the embed code, the course page and the handout', async () => {
  const { course, handout } = getPicturesTexts('en').figures;
  await click(handout.print.handout);
  expectSlideAsText(document.querySelector('.paper') as Element);
  expectSlideAsText(parseHtml(await download(course.savePage)));

  const code = within(screen.getByRole('region', { name: course.frames })).getByRole<HTMLTextAreaElement>('textbox');
  const embedded = parseHtml(code.value);
  expectSlideAsText(embedded);
  expect([...embedded.querySelectorAll('iframe')].map(({ src }) => src.includes('#/list/'))).toEqual([true, true]);
});

it('exports only the questions that the playlist asks', async () => {
  const { quiz } = getPicturesTexts('en');
  for (const file of [await download(quiz.saveGift), await download(quiz.saveCsv)]) {
    expect(file).toContain('Who votes for S5?');
    expect(file).not.toMatch(/Can S1 safely commit|Will S3 start an election|<img/);
  }
});
