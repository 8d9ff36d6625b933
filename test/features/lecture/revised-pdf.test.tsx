import { cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import { runToCompletion } from '#base/job.ts';
import Contents from '#features/lecture/contents.tsx';
import { matchPages } from '#features/lecture/import/match-pages.ts';
import { replacePages } from '#features/lecture/import/replace-pages.ts';
import { type LectureEntry, toLecture, toSavedLecture } from '#features/lecture/saved-lectures.ts';
import { getLectureTexts } from '#features/lecture/texts/index.ts';
import { openLecture } from '#page/scene/playlist.ts';
import { buildPlaylistSchedule } from '#page/scene/playlist-schedule.ts';
import { discloseLecture } from '#page/sharing/disclosure.ts';
import type { Playlist, Slide } from '#scenario/library/playlist.ts';
import { click, renderEditor, saved, savedItems, scene } from './lectures.tsx';
import { pictureSlide } from './pictures.ts';

const { author } = getLectureTexts('en');

/** A page is written as `Title: text`. Its picture differs in each file, as after a change of the page numbers. */
function page(written: string, file: string): Slide {
  const [title = '', body = ''] = written.split(': ');
  return pictureSlide(`${file} ${written}`, { title, text: `${title}\n${body}`, pdf: { file, title } }).slide;
}

const oldPage = (written: string, members: Partial<Slide> = {}) => ({
  slide: { ...page(written, 'a.pdf'), ...members },
});

function replace(list: Playlist, revised: readonly string[]) {
  const { entries } = toSavedLecture({ list });
  const pages = revised.map((written) => page(written, 'b.pdf'));
  return { before: entries, ...runToCompletion(replacePages(entries, 'a.pdf', pages)) };
}

const listNames = (entries: readonly LectureEntry[]) => entries.map(({ item }) => item.slide?.title ?? item.id);

it.each([
  ['a new page', ['A: one', 'B: two'], ['N: new', 'A: one', 'B: two'], [1, 2]],
  ['a moved page', ['A: one', 'B: two', 'C: three'], ['C: three', 'A: one', 'B: two'], [1, 2, 0]],
  ['a corrected title', ['Tmers: time is divided into terms'], ['Terms: time is divided into terms'], [0]],
  ['a rewritten body', ['A: one', 'B: two'], ['B: other words'], [undefined, 0]],
  ['a new overlay', ['A: one', 'A: one two three'], ['A: one', 'A: one two', 'A: one two three'], [0, 2]],
  ['one of two equal pages', ['Plan', 'A: one', 'Plan', 'B: two'], ['Plan', 'B: two'], [undefined, undefined, 0, 1]],
  ['pages without text', ['', '', ''], ['', '', ''], [0, 1, 2]],
  ['Chinese', ['选举: 每个任期只投一票', '日志: 领导者只追加'], ['日志复制: 领导者只追加'], [undefined, 0]],
  ['another deck', ['A: one'], ['B: two'], [undefined]],
])('matches the pages after %s', (_, before, after, expected) => {
  const toPages = (all: string[], file: string) => all.map((written) => page(written, file));
  expect(runToCompletion(matchPages(toPages(before, 'a.pdf'), toPages(after, 'b.pdf')))).toEqual(expected);
});

it('keeps scenes, notes, typed titles and ticks with their page', () => {
  const { before, entries, lost } = replace(
    [
      scene('same-log'),
      oldPage('Terms: one leader', { notes: 'Ask', title: 'My terms' }),
      scene('split-vote'),
      oldPage('Lgos: the leader only appends entries'),
    ],
    ['Logs: the leader only appends entries', 'New', 'Terms: one leader'],
  );
  expect(listNames(entries)).toEqual(['same-log', 'Logs', 'New', 'My terms', 'split-vote']);
  expect(at(entries, 3).item.slide).toEqual({ ...page('Terms: one leader', 'b.pdf'), title: 'My terms', notes: 'Ask' });
  expect([0, 3, 4, 1].map((index) => at(entries, index).itemId)).toEqual(before.map(({ itemId }) => itemId));
  expect(lost).toEqual([]);
});

it('keeps and marks a removed page if work hangs on it, until a revision has it again', () => {
  const list = [oldPage('A'), oldPage('B', { notes: 'Ask' }), oldPage('C'), oldPage('D'), scene('lease'), oldPage('E')];
  const { entries, lost, removedCount } = replace(list, ['A', 'E']);
  expect([listNames(entries), listNames(lost), removedCount]).toEqual([['A', 'B', 'D', 'lease', 'E'], ['B', 'D'], 1]);

  const again = runToCompletion(replacePages(entries, 'b.pdf', [page('B', 'b.pdf')]));
  expect(at(again.entries, 0).item.slide).toEqual({ ...page('B', 'b.pdf'), notes: 'Ask' });
});

it('marks a lost page in the editor until the lecturer keeps it, and tells students no file’s name', async () => {
  await renderEditor([oldPage('B', { pdf: { file: 'draft.pdf', title: 'B', pageLost: true } })]);
  expect(JSON.stringify(await discloseLecture(toLecture(saved()), 'students'))).not.toContain('draft');
  expect(screen.getByText(author.pageLost)).toBeInTheDocument();
  await click(author.keep);
  expect(screen.queryByText(author.pageLost)).toBeNull();
});

it('lists, times, renames and moves the pages of a slide as one', async () => {
  const list = [oldPage('A: 1'), oldPage('A: 2'), oldPage('AB'), scene('same-log'), oldPage('AB: 2')];
  expect(buildPlaylistSchedule(list).slice(0, 3)).toMatchObject([{ to: 2 }, { to: 2 }, { to: 4 }]);

  await renderEditor(list);
  const listTiles = () => document.querySelectorAll<HTMLElement>('.filmstrip li > button');
  expect(listTiles()).toHaveLength(4);
  await userEvent.type(screen.getByLabelText(author.slide.title), 'BC');
  listTiles()[0]?.focus();
  await userEvent.keyboard('{Shift>}{ArrowRight}{/Shift}');
  expect(listNames(saved().entries)).toEqual(['AB', 'ABC', 'ABC', 'same-log', 'AB']);

  cleanup();
  await openLecture({ list: savedItems() });
  render(<Contents />);
  expect(document.querySelectorAll('.contents-item')).toHaveLength(4);
});
