import { act, cleanup, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { at } from '#base/assert.ts';
import { hash64 } from '#base/hash.ts';
import { RandomPurpose, randomBits } from '#base/random.ts';
import { saveBackup } from '#features/lecture/backups.ts';
import Contents from '#features/lecture/contents.tsx';
import {
  addItem,
  moveEntries,
  removeEntry,
  writeLectureTitle,
  writeSlide,
} from '#features/lecture/editor/item-edits.ts';
import { editCopy } from '#features/lecture/editor/lectures.ts';
import { openEntry } from '#features/lecture/editor/open-entry.ts';
import { changeScene } from '#features/lecture/editor/scene-edits.ts';
import { listProgressKeys } from '#features/lecture/item-progress.ts';
import { getSavedLectures, listOwnLectures, toLecture, updateLecture } from '#features/lecture/saved-lectures.ts';
import TeachPage from '#features/lecture/teach-page.tsx';
import { getLectureTexts } from '#features/lecture/texts/index.ts';
import { getActiveLecture } from '#page/scene/playlist.ts';
import { discloseLecture } from '#page/sharing/disclosure.ts';
import { openScenarioFile } from '#page/sharing/open-file.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLectureHash } from '#page/sharing/share.ts';
import type { Lecture, PlaylistItem } from '#scenario/library/playlist.ts';
import { formatPlaylistFile } from '#scenario/library/playlist-file.ts';
import { getStops } from '#scenario/types.ts';
import { sampleSeeds } from '../../level.ts';
import { app } from '../../page/page.tsx';
import { startTestPage } from '../../page/test-page.ts';
import { click, renderEditor, saved, savedEntry, scene, settle } from './lectures.tsx';

const { lectures: texts } = getLectureTexts('en');
const slide = (title: string, markdown = ''): PlaylistItem => ({ slide: { title, text: '', markdown } });
const WEEK = {
  id: 'week',
  title: 'Week',
  list: [slide('Intor'), scene('same-log'), slide('', 'Why?'), scene('same-log')],
};

afterEach(() => {
  vi.restoreAllMocks();
  Reflect.deleteProperty(navigator, 'storage');
});

async function openFile(text: string): Promise<Lecture> {
  expect(await openScenarioFile(new File([text], 'lecture.json'))).toEqual({ kind: 'fine' });
  return getActiveLecture(app());
}

async function openLink(hash: string): Promise<Lecture> {
  expect(await openUrlHash(hash)).toEqual({ kind: 'fine' });
  return getActiveLecture(app());
}

const formatForStudents = async (lecture: Lecture) => formatPlaylistFile(await discloseLecture(lecture, 'students'));

function readDownload(save: () => unknown): Promise<string> {
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  return new Promise((resolve) => {
    vi.spyOn(URL, 'createObjectURL').mockImplementation((file) => {
      resolve((file as Blob).text());
      return 'blob:file';
    });
    save();
  });
}

async function changeBrowser(): Promise<void> {
  cleanup();
  localStorage.clear();
  await startTestPage();
}

/** Types a speaker note into the open scene. One of the library becomes the lecturer's own. */
function typeSpeakerNote(text: string): void {
  changeScene({ stops: getStops(app().scenario).map((stop) => ({ ...stop, notes: { en: text } })) });
}

it('keeps the ticks that students have stored, and an unedited lecture’s file and link', async () => {
  const untitled = hash64('{"title":"","text":"","markdown":"Why?"}');
  const storedKeys = [`week ${hash64('Intor')} 0`, 'week same-log 0', `week ${untitled} 0`, 'week same-log 1'];
  await editCopy(WEEK);
  expect(formatPlaylistFile(toLecture(saved()))).toBe(formatPlaylistFile(WEEK));
  expect(await buildLectureHash(toLecture(saved()), 'students')).toBe(await buildLectureHash(WEEK, 'students'));

  writeSlide(savedEntry(0).key, 'title', 'Intro');
  writeSlide(savedEntry(2).key, 'markdown', 'Why not?');
  await openEntry('week', savedEntry(1).key);
  typeSpeakerNote('Whisper');
  expect(savedEntry(1).item.own).toBeDefined();

  const received = await openLink(await buildLectureHash(toLecture(saved()), 'students'));
  expect(listProgressKeys(received)).toEqual(storedKeys);
});

const INPUTS_PER_SEQUENCE = 12;

it.each(sampleSeeds([1], 200))('keeps the tick of every item that is still there, in sequence %i', async (seed) => {
  let drawn = 0;
  const below = (limit: number): number => randomBits(seed, RandomPurpose.swarm, 0, 0, drawn++) % limit;
  const pick = <Item,>(items: readonly Item[]): Item => at(items, below(items.length));

  // Its minutes tell this test which item it is.
  let minutes = 0;
  const mark = (item: PlaylistItem): PlaylistItem => ({ ...item, minutes: ++minutes });
  const keyByItem = new Map<number | undefined, string | undefined>();
  const read = (lecture: Lecture): void => {
    const keys = listProgressKeys(lecture);
    expect(new Set(keys).size).toBe(keys.length);
    for (const [index, item] of lecture.list.entries()) {
      const key = keys[index];
      if (keyByItem.has(item.minutes)) expect(key).toBe(keyByItem.get(item.minutes));
      else if (item.slide !== undefined) expect([...keyByItem.values()]).not.toContain(key);
      keyByItem.set(item.minutes, key);
    }
  };

  const anyKey = (): string => pick(saved().entries).key;
  const moveTo = async (open: () => Promise<Lecture>): Promise<void> => {
    await changeBrowser();
    await editCopy(await open());
  };
  const inputs: (() => unknown)[] = [
    () => writeLectureTitle(`Week ${drawn}`),
    () => writeSlide(anyKey(), 'title', pick(['', 'Intor', 'Intro'])),
    () => writeSlide(anyKey(), 'markdown', pick(['', 'Why?'])),
    () => addItem(mark(pick([slide(''), scene('same-log')])), below(4)),
    () => moveEntries([anyKey()], below(4)),
    async () => saved().entries.length > 1 && (await removeEntry(anyKey(), '')),
    async () => {
      const entry = pick(saved().entries);
      if ((await openEntry(saved().id, entry.key)) && entry.item.slide === undefined) typeSpeakerNote(`Note ${drawn}`);
    },
    () => app().undo(),
    async () => {
      const file = formatPlaylistFile(toLecture(saved()));
      await moveTo(() => openFile(file));
    },
    async () => {
      const link = await buildLectureHash(toLecture(saved()), 'speaker');
      await moveTo(() => openLink(link));
    },
    async () => {
      const backup = await readDownload(() => saveBackup(saved()));
      await changeBrowser();
      await openFile(backup);
    },
  ];

  const first = { ...(below(2) === 0 && { id: 'week' }), list: WEEK.list.map(mark) };
  read(await openFile(formatPlaylistFile(first)));
  await editCopy(getActiveLecture(app()));
  for (let count = 0; count < INPUTS_PER_SEQUENCE; count++) {
    if (app().sceneEditor === undefined || app().route !== null) await openEntry(saved().id);
    await pick(inputs)();
    await settle();
    if (below(3) > 0 && count < INPUTS_PER_SEQUENCE - 1) continue;

    const lecture = toLecture(saved());
    const isFile = below(2) === 0;
    read(
      await (isFile
        ? openFile(await formatForStudents(lecture))
        : openLink(await buildLectureHash(lecture, 'students'))),
    );
  }
});

it('lists an earlier file beside the changed lecture, and both keep the students’ ticks', async () => {
  await editCopy(WEEK);
  const file = await formatForStudents(toLecture(saved()));
  writeSlide(savedEntry(0).key, 'title', 'Intro');
  await openFile(file);

  render(<Contents />);
  expect(screen.getByText(texts.version.inContents)).toBeInTheDocument();
  expect(screen.getByRole('button', { name: texts.present })).toBeEnabled();
  cleanup();

  render(<TeachPage />);
  const listCards = (): HTMLElement[] => screen.getAllByRole('listitem', { name: 'Week' });
  expect(listCards().map(({ textContent }) => textContent.includes(texts.version.open('')))).toEqual([true, false]);

  await userEvent.click(within(at(listCards(), 0)).getByRole('button', { name: new RegExp(texts.editCopy) }));
  await vi.waitFor(() => expect(listOwnLectures()).toHaveLength(2));
  await settle();
  expect(listCards().map(({ textContent }) => textContent.includes(texts.version.added('')))).toEqual([true, false]);
  for (const own of listOwnLectures()) expect(listProgressKeys(toLecture(own))).toEqual(listProgressKeys(WEEK));
});

it('gives a copy of one’s own lecture ticks of its own', async () => {
  await editCopy(WEEK);
  await editCopy(toLecture(saved()));
  expect(listOwnLectures().map((own) => toLecture(own).id === 'week')).toEqual([false, true]);
});

const UNKNOWN_SCENE = { key: 'b', item: { scene: 'of-tomorrow', from: 2 }, waiting: [] };
const UNKNOWN_KIND = { key: 'd', item: { hologram: 1 }, waiting: [] };
const UNKNOWN_LECTURE = { id: 'later', pages: [] };
const WAITING = {
  id: 'w',
  stop: 1,
  title: 'Waits',
  outcome: '',
  scenario: { raftlight: 1, servers: 3 },
  startStep: 0,
  endStep: 1,
} as const;

function storeUnreadable(): void {
  const known = (key: string) => ({ key, item: 'same-log', waiting: [] });
  const entries = [known('a'), UNKNOWN_SCENE, known('c'), UNKNOWN_KIND];
  const lectures = [{ id: 'week', title: 'Week', entries }, UNKNOWN_LECTURE];
  localStorage.setItem('raftlight.lectures', JSON.stringify({ lectures }));
}

it('marks what it cannot read, and writes it back unchanged', async () => {
  storeUnreadable();
  await openEntry('week');
  writeLectureTitle('Week 2');

  expect(JSON.parse(localStorage.getItem('raftlight.lectures') ?? '')).toMatchObject({
    lectures: [
      { title: 'Week 2', entries: [{ key: 'a' }, UNKNOWN_SCENE, { key: 'c' }, UNKNOWN_KIND] },
      UNKNOWN_LECTURE,
    ],
  });
  render(<TeachPage />);
  expect(screen.getByText(texts.unreadable(2))).toBeInTheDocument();
});

it('has everything in a backup, which replaces no other version', async () => {
  storeUnreadable();
  await openEntry('week');
  typeSpeakerNote('Whisper');
  updateLecture('week', (own) => ({ ...own, entries: own.entries.map((entry) => ({ ...entry, waiting: [WAITING] })) }));
  const original = saved();
  const backup = await readDownload(() => saveBackup(original));
  expect(app().notice?.text).toBe(texts.backup.saved);
  expect(await formatForStudents(toLecture(original))).not.toMatch(/Whisper|Waits/);

  await changeBrowser();
  await openFile(backup);
  expect([app().route?.place, getSavedLectures()]).toEqual(['teach', [original]]);

  updateLecture('week', (own) => ({ ...own, title: 'Changed' }));
  for (const _ of ['once', 'twice']) await openFile(backup);
  expect(getSavedLectures().map(toLecture)).toMatchObject([
    { id: 'week', title: 'Changed' },
    { id: 'week', title: 'Week' },
  ]);
});

it.each([true, false])(
  'asks once for lasting storage, and for backups unless that is granted: %s',
  async (isGranted) => {
    const persist = vi.fn(() => Promise.resolve(isGranted));
    const storage = { persist, persisted: () => Promise.resolve(isGranted && persist.mock.calls.length > 0) };
    Object.defineProperty(navigator, 'storage', { value: storage, configurable: true });
    const countRequests = (): number[] =>
      [texts.backup.short, texts.backup.needed].map((text) => screen.queryAllByText(text).length);

    await renderEditor([slide('One')]);
    render(<TeachPage />);
    await settle();
    expect(countRequests()).toEqual(isGranted ? [0, 0] : [1, 1]);
    if (!isGranted) await readDownload(() => click(texts.backup.short));
    await settle();
    expect(countRequests()).toEqual([0, 0]);

    act(() => writeLectureTitle('Changed'));
    expect(countRequests()).toEqual(isGranted ? [0, 0] : [1, 1]);
    expect(persist).toHaveBeenCalledOnce();
  },
);
