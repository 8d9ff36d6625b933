import { cleanup, render, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { IDBObjectStore } from 'fake-indexeddb';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { at } from '#base/assert.ts';
import { getPicturesTexts } from '#features/export/texts/index.ts';
import { saveBackup } from '#features/lecture/backups.ts';
import { addItem } from '#features/lecture/editor/item-edits.ts';
import { deleteLecture, editCopy } from '#features/lecture/editor/lectures.ts';
import { listProgressKeys } from '#features/lecture/item-progress.ts';
import { listOwnLectures } from '#features/lecture/saved-lectures.ts';
import SpeakerView from '#features/lecture/speaker-shell.tsx';
import { getLectureTexts } from '#features/lecture/texts/index.ts';
import { getActiveLecture, openLecture } from '#page/scene/playlist.ts';
import { buildLectureFile } from '#page/sharing/lecture-file.ts';
import { openScenarioFile } from '#page/sharing/open-file.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLectureHash, buildLinkHash } from '#page/sharing/share.ts';
import { getSharingTexts } from '#page/sharing/texts/index.ts';
import { SlideView } from '#page/shell/slide/slide-view.tsx';
import { deleteUnusedPictures, loadPicture, loadPictures, storePictures } from '#page/store/picture-store.ts';
import { savedPlaylists } from '#page/store/saved-work.ts';
import { leavePlaylist } from '#page/store/view/page-actions.ts';
import { listPictures } from '#scenario/library/pictures.ts';
import { lectureToJson } from '#scenario/library/playlist.ts';
import { formatPlaylistFile } from '#scenario/library/playlist-file.ts';
import { app, renderDialog } from '../../page/page.tsx';
import { unpack } from '../../page/sharing/conversation.ts';
import { startTestPage } from '../../page/test-page.ts';
import { renderEditor, saved, savedItems, scene } from './lectures.tsx';
import { pictureSlide, readDownload, resetDatabase, toPictureHash, toPictures, toPictureUrl } from './pictures.ts';

const { slidePictures: texts, workFile } = getSharingTexts('en');
const FIRST = pictureSlide('Terms', { text: 'Time is <b>divided</b>', notes: 'Whisper' });
const WEEK = { id: 'week', title: 'Week', list: [FIRST, scene('same-log'), pictureSlide('Logs', { title: '' })] };
const PICTURES = toPictures('Terms', 'Logs');

beforeEach(async () => {
  resetDatabase();
  await storePictures({ ...PICTURES, ...toPictures('Other') });
});

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

async function changeBrowser(): Promise<void> {
  cleanup();
  localStorage.clear();
  resetDatabase();
  await startTestPage();
}

const openFile = (text: string) => openScenarioFile(new File([text], 'lecture.json'));

it('writes version 2 only for a picture, a slide’s notes or more than 80 items', () => {
  const plain = { slide: { title: 'A', text: '' } };
  const noted = { slide: { ...plain.slide, notes: 'B' } };
  const lists = [[plain], [pictureSlide('A')], [noted], Array.from({ length: 81 }, () => plain)];
  expect(lists.map((list) => lectureToJson({ list }).raftlightPlaylist)).toEqual([1, 2, 2, 2]);
});

it('carries a lecture’s own pictures, and no others, in its file to another browser', async () => {
  const { text, problem } = await buildLectureFile(WEEK, 'students');
  expect(problem).toBeNull();
  expect((JSON.parse(text) as { pictures: unknown }).pictures).toEqual(PICTURES);
  expect(text).not.toContain('Whisper');

  await changeBrowser();
  expect(await openFile(text)).toEqual({ kind: 'fine' });
  await startTestPage();
  expect(await loadPictures(listPictures(WEEK.list))).toEqual(PICTURES);
});

it.each([
  ['other bytes', toPictureUrl('Changed'), /is damaged/],
  ['an SVG', `data:image/svg+xml;base64,${btoa('<svg/>')}`, /WebP, JPEG or PNG/],
  ['an address', 'terms.png', /WebP, JPEG or PNG/],
])('refuses a file that has %s in place of a picture', async (_, url, message) => {
  const text = formatPlaylistFile(WEEK, { [toPictureHash('Terms')]: url });
  expect(await openFile(text)).toEqual({ kind: 'problem', message: expect.stringMatching(message) as string });
});

it('restores a backup of more than 8 MB with its pictures and notes, or else nothing of it', async () => {
  const large = 'x'.repeat(6_100_000);
  await storePictures(toPictures(large));
  await editCopy({ ...WEEK, list: [...WEEK.list, pictureSlide(large, { title: 'Photo' })] });
  const items = savedItems();
  const { text } = await readDownload(() => saveBackup(saved()));

  await changeBrowser();
  const damaged = text.replace(toPictureUrl('Terms'), toPictureUrl('Changed'));
  expect(await openFile(damaged)).toEqual({ kind: 'problem', message: workFile.unreadableFile });
  const put = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  expect(await openFile(text)).toEqual({ kind: 'problem', message: texts.notStored });
  expect(listOwnLectures()).toEqual([]);

  put.mockRestore();
  expect(await openFile(text)).toEqual({ kind: 'fine' });
  expect(savedItems()).toEqual(items);
  expect(Object.keys(await loadPictures(listPictures(items)))).toHaveLength(3);
});

it('keeps the titles and the ticks in a link, and tells its recipient where the pictures are', async () => {
  const hash = await buildLectureHash(WEEK, 'students');
  expect(unpack(hash)).not.toMatch(/divided|Whisper|base64/);

  await changeBrowser();
  await openUrlHash(hash);
  const received = getActiveLecture(app());
  expect(listProgressKeys(received)).toEqual(listProgressKeys(WEEK));
  render(<SlideView slide={received.list[0]?.slide ?? FIRST.slide} />);
  await screen.findByText(texts.missing);
  expect(screen.getByRole('heading')).toHaveTextContent('Terms');
  expect((await buildLectureFile(received, 'students')).problem).toBe(texts.leftOut(2));
});

it('keeps the open slide’s notes out of the address, with its lecture and without', async () => {
  await openLecture(WEEK);
  const inLecture = unpack(await buildLinkHash());
  leavePlaylist();
  const alone = unpack(await buildLinkHash());
  expect([inLecture.includes('same-log'), alone.includes('Terms')]).toEqual([true, true]);
  expect(inLecture + alone).not.toContain('Whisper');
});

it('shows typed notes to the speaker, and stores them where a tab of 0.16.0 keeps them out of its links', async () => {
  await renderEditor([pictureSlide('Terms')]);
  await userEvent.type(screen.getByLabelText(getLectureTexts('en').author.notes), 'Ask');
  const stored = JSON.parse(localStorage.getItem('raftlight.lectures') ?? '') as { lectures: { entries: object[] }[] };
  expect(at(stored.lectures, 0).entries).toEqual([
    expect.objectContaining({ item: pictureSlide('Terms'), slideNotes: 'Ask' }),
  ]);

  cleanup();
  await startTestPage();
  await openLecture({ list: savedItems() });
  render(<SpeakerView />);
  expect(screen.getByText('Ask')).toBeInTheDocument();
});

it('shows a picture with its text for screen readers, and prints it in the handout', async () => {
  const { container } = render(<SlideView slide={FIRST.slide} />);
  expect(await screen.findByRole('img', { name: 'Terms' })).toHaveAttribute('src', toPictureUrl('Terms'));
  expect(container).toHaveTextContent('Time is <b>divided</b>');

  vi.spyOn(window, 'print').mockReturnValue();
  await renderDialog({ kind: 'lecture', name: 'Week', lecture: { list: [FIRST] } }, /Week/);
  const button = screen.getByRole('button', { name: getPicturesTexts('en').figures.handout.print.handout });
  await waitFor(() => expect(button).toBeEnabled());
  await userEvent.click(button);
  expect(document.querySelector('.paper img')).toHaveAttribute('src', toPictureUrl('Terms'));
});

it('adds an item after the open one', async () => {
  await editCopy(WEEK);
  await addItem(scene('split-vote'));
  expect(savedItems()[1]).toEqual(scene('split-vote'));
});

it('deletes a picture only after no work has named it for 30 days', async () => {
  const DAY_MS = 86_400_000;
  const listLeft = async (day: number): Promise<boolean[]> => {
    await deleteUnusedPictures(day * DAY_MS);
    await startTestPage();
    return Promise.all(['Terms', 'Other'].map(async (name) => (await loadPicture(toPictureHash(name))) !== null));
  };

  await editCopy(WEEK);
  deleteLecture(saved());
  expect(await listLeft(0)).toEqual([true, true]);
  expect(await listLeft(29)).toEqual([true, true]);
  expect(await listLeft(30)).toEqual([true, false]);

  savedPlaylists.update(() => []);
  expect(await listLeft(100)).toEqual([true, false]);
  expect(await listLeft(130)).toEqual([false, false]);
});
