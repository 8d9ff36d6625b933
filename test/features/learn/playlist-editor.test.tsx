import { act, fireEvent, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import { moveItem, writeSlide } from '#features/learn/playlist-edits.ts';
import { getPlaylistPosition, openPlaylist } from '#page/scene/playlist.ts';
import { buildPlaylistSchedule } from '#page/scene/playlist-schedule.ts';
import { persistedUserPlaylist } from '#page/scene/user-playlist.ts';
import { getOpenSlide } from '#page/store/current-run.ts';
import { savedPlaylists } from '#page/store/saved-work.ts';
import { getRunStops } from '#page/store/scene/scene-stops.ts';
import { type Playlist, restorePlaylist } from '#scenario/library/playlist.ts';
import { app, renderRoute, replaceFieldText } from '../../page/page.tsx';
import { en } from './texts.ts';

const messages = en.playlistCards;
const TRAP = { id: 'old-term-trap', variant: null };
const TITLE = 'The old-term trap';

async function edit(list: Playlist): Promise<void> {
  persistedUserPlaylist.update(() => list);
  await renderRoute('teach');
}

const click = async (name: string | RegExp, role = 'button'): Promise<void> =>
  userEvent.click(await screen.findByRole(role, { name }));
const getTotal = () => at(within(screen.getByRole('listitem', { name: messages.own })).getAllByRole('status'), 0);

it('shortens a scene by its sentences, and the minutes follow unless they are typed', async () => {
  await edit([TRAP]);
  expect(getTotal()).toHaveTextContent('1 scene, 7 min');

  await click(messages.optionsOf(messages.shorten, TITLE));
  const start = await screen.findByRole('radio', { name: messages.chooseEnd.from(3) });
  expect(start).toHaveAccessibleDescription(/^S1 has crashed, and S5 asks for votes/);
  await userEvent.click(start);
  await click(messages.chooseEnd.to(9), 'radio');
  expect(getTotal()).toHaveTextContent('5 min');
  await click(messages.askQuestions, 'checkbox');
  expect(getTotal()).toHaveTextContent('3 min');
  expect(persistedUserPlaylist.get()).toEqual([{ ...TRAP, selection: { from: 3, to: 9, questions: false } }]);

  const minutes = screen.getByRole('textbox', { name: messages.minutesOf(TITLE) });
  await replaceFieldText(minutes, '12');
  expect(getTotal()).toHaveTextContent('12 min');
  await userEvent.clear(minutes);
  expect(getTotal()).toHaveTextContent('3 min');
});

it('repeats a scene, and changes and removes only the copy that is meant', async () => {
  await edit([TRAP]);
  await click(messages.optionsOf(messages.shorten, TITLE));
  await click(messages.repeat);
  await click(messages.chooseEnd.from(13), 'radio');
  expect(persistedUserPlaylist.get()).toEqual([TRAP, { ...TRAP, selection: { from: 13 } }]);

  await userEvent.click(at(screen.getAllByRole('button', { name: messages.remove(TITLE) }), 1));
  expect(persistedUserPlaylist.get()).toEqual([TRAP]);
});

it('saves a slide as it is typed, and keeps a removed one', async () => {
  await edit([]);
  await click(messages.addSlide);
  await userEvent.keyboard('Votes');
  fireEvent.change(screen.getByRole('textbox', { name: messages.slide.text }), {
    target: { value: 'Rule:\v  if <b>\u0000' },
  });
  const list = [{ slide: { title: 'Votes', text: 'Rule:\n  if <b>' } }];
  expect(persistedUserPlaylist.getStored()).toEqual(list);
  expect(document.querySelector('.playlist-preview pre')?.textContent).toBe('  if <b>');

  await click(messages.remove('Votes'));
  expect(savedPlaylists.get()[0]?.text).toContain('if <b>');
  act(() => app().notice?.action?.run());
  expect(persistedUserPlaylist.get()).toEqual(list);
});

it('keeps the open item open through a move, and shows its changes', async () => {
  persistedUserPlaylist.update(() => [TRAP, TRAP, { slide: { title: 'Old', text: '' } }]);
  await openPlaylist(persistedUserPlaylist.get(), 1);
  moveItem(TRAP, 1, 2);
  expect(getPlaylistPosition(app())?.index).toBe(2);

  await renderRoute('teach');
  await userEvent.click(at(screen.getAllByRole('button', { name: messages.optionsOf(messages.shorten, TITLE) }), 1));
  await click(messages.chooseEnd.to(4), 'radio');
  expect([getPlaylistPosition(app())?.index, getRunStops(app()).length]).toEqual([2, 4]);

  await act(() => openPlaylist(persistedUserPlaylist.get(), 1));
  act(() => writeSlide({ slide: { title: 'Old', text: '' } }, 1, 'title', 'New'));
  expect(getOpenSlide(app())?.title).toBe('New');
});

it.each([
  ['lecture', 90],
  ['lecture-45', 45],
  ['short-lecture', 45],
  ['joint-consensus', 7],
  ['joint-consensus,old-term-trap/off', 9],
  ['{"raftlightPlaylist":1,"scenes":["same-log",{"id":"own-1","minutes":3,"scenario":{"raftlight":1}}]}', 7],
])('gives the stored playlist %s its %i minutes', (stored, minutes) => {
  expect(buildPlaylistSchedule(restorePlaylist(stored)).at(-1)?.to).toBe(minutes);
});
