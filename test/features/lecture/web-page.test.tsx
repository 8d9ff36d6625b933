import { cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { editCopy } from '#features/lecture/editor/lectures.ts';
import { toLecture } from '#features/lecture/saved-lectures.ts';
import { getLectureTexts } from '#features/lecture/texts/index.ts';
import { buildWebPage } from '#features/lecture/web-page/build-page.ts';
import ClosingAddress from '#features/lecture/web-page/closing-address.tsx';
import { openPageAddress } from '#features/lecture/web-page/open-page.ts';
import { getActiveLecture, openLecture } from '#page/scene/playlist.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import { holdPictures, loadPicture } from '#page/store/picture-store.ts';
import { getPageBaseUrl } from '#page/store/view/page-url.ts';
import type { Lecture } from '#scenario/library/playlist.ts';
import { en } from '#texts/en/index.ts';
import { app, renderDialog } from '../../page/page.tsx';
import { startTestPage } from '../../page/test-page.ts';
import { saved, scene, settle } from './lectures.tsx';
import { pictureSlide, readDownload, toPictureHash, toPictures, toPictureUrl } from './pictures.ts';

const { webPage } = getLectureTexts('en');
const SINGLE_FILE = '<meta name="raftlight-single-file"><title>Raftlight</title><script type="module">start()</script>';
const MARKUP = '</script></title><!--<img src=x> $& $`';
const TERMS = pictureSlide('Terms', { text: MARKUP, notes: 'Whisper' });
const WEEK = { id: 'week', title: 'Week', list: [TERMS, scene('same-log')] };

const serve = (html: string) => vi.stubGlobal('fetch', () => Promise.resolve(new Response(html)));
const parseHtml = (html: string): Document => new DOMParser().parseFromString(html, 'text/html');

beforeEach(() => {
  serve(SINGLE_FILE);
  holdPictures(toPictures('Terms'));
});

afterEach(() => {
  document.getElementById('saved-lecture')?.remove();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

async function buildPage(lecture: Lecture, withSpeakerNotes = false): Promise<string> {
  const page = await buildWebPage(lecture, MARKUP, withSpeakerNotes);
  return page.ok ? page.value.text : page.error;
}

/** Starts the page anew, with the lecture that this HTML holds. */
async function enterPage(html: string): Promise<void> {
  document.head.append(...parseHtml(html).querySelectorAll('#saved-lecture'));
  await startTestPage();
}

const openHome = () => openPageAddress(() => Promise.resolve(), true);

it('keeps text as text, and opens on the contents with the pictures', async () => {
  const html = await buildPage(WEEK);
  const page = parseHtml(html);
  expect([page.title, page.querySelectorAll('script').length, page.querySelector('img')]).toEqual([MARKUP, 2, null]);

  await enterPage(html);
  await openHome();
  expect(getActiveLecture(app()).list).toEqual([pictureSlide('Terms', { text: MARKUP }), scene('same-log')]);
  expect(app().areContentsOpen).toBe(true);
  expect(await loadPicture(toPictureHash('Terms'))).toBe(toPictureUrl('Terms'));
});

it('has speaker notes only if they are ticked, and then says so in its name', async () => {
  await renderDialog({ kind: 'lecture', name: 'Week', lecture: WEEK }, /Week/);
  const save = async () => {
    const button = await screen.findByRole('button', { name: webPage.save });
    const { name, text } = await readDownload(() => userEvent.click(button));
    await settle();
    return [name, text.includes('Whisper')];
  };
  expect(await save()).toEqual(['week.html', false]);
  await userEvent.click(screen.getByLabelText(en.dialogs.share.withSpeakerNotes));
  expect(await save()).toEqual(['week-with-speaker-notes.html', true]);
});

it('says so if the host has no single file, or the page is damaged', async () => {
  await enterPage((await buildPage(WEEK)).replace(toPictureUrl('Terms'), toPictureUrl('Other')));
  await openHome();
  expect(app().notice?.text).toContain(webPage.damaged(''));

  serve('<h1>Not found</h1>');
  expect(await buildPage(WEEK)).toBe(webPage.notDownloaded);
});

it('opens an old bookmark at the same item of the page’s own version', async () => {
  await openLecture(WEEK, 1);
  const bookmark = await buildLinkHash();
  const list = [scene('split-vote'), ...WEEK.list];
  await enterPage(await buildPage({ ...WEEK, list }));

  await openPageAddress(() => openUrlHash(bookmark).then(() => undefined), false);
  expect(getActiveLecture(app()).list).toHaveLength(3);
  expect(app()).toMatchObject({ source: { id: 'same-log' }, linkOptions: { item: 2 } });
});

it('closes with the address that was typed once', async () => {
  await editCopy({ title: 'Week', list: [scene('same-log')] });
  await openLecture(toLecture(saved()));
  render(<ClosingAddress />);
  await screen.findByText(webPage.noAddress);

  await renderDialog({ kind: 'lecture', name: 'Week', lecture: toLecture(saved()) }, /Week/);
  const field = await screen.findByLabelText(webPage.address);
  await userEvent.type(field, 'week');
  expect(field).toHaveAccessibleDescription(webPage.badAddress);
  await userEvent.type(field, '.example/3');

  cleanup();
  render(<ClosingAddress />);
  await screen.findByRole('img', { name: en.embed.qrImage('https://week.example/3') });
});

it.each([
  [false, 'https://uni.example/week.html'],
  [true, ''],
])('shows its own address unless it has speaker notes: %s', async (withSpeakerNotes, address) => {
  await enterPage(await buildPage(WEEK, withSpeakerNotes));
  await openHome();
  vi.stubGlobal('location', new URL('https://uni.example/week.html#/'));
  const { container } = render(<ClosingAddress />);
  await settle();
  expect([container.querySelector('b')?.textContent ?? '', getPageBaseUrl().url]).toEqual([address, address]);
});
