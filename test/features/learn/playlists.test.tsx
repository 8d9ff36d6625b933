import { createHash } from 'node:crypto';
import { act, cleanup, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it } from 'vitest';
import PlaylistWay from '#features/learn/playlists.tsx';
import { getPlaylistPosition, openPlaylist } from '#page/scene/playlist.ts';
import { buildPlaylistSchedule } from '#page/scene/playlist-schedule.ts';
import { persistedUserPlaylist } from '#page/scene/user-playlist.ts';
import { openScenarioFile } from '#page/sharing/open-file.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import { savedScenes } from '#page/store/saved-work.ts';
import { leavePlaylist } from '#page/store/view/page-actions.ts';
import { NAMED_PLAYLISTS } from '#scenario/library/playlist.ts';
import { formatPlaylistFile } from '#scenario/library/playlist-file.ts';
import { app, openDefaultRun, renderRoute } from '../../page/page.tsx';
import { ANY, startingWith } from '../../text-patterns.ts';
import { en } from './texts.ts';

beforeEach(() => {
  leavePlaylist();
  openDefaultRun();
});

/** Opens the Teach page and the plans of its lectures. */
async function openTeachPage(): Promise<HTMLElement> {
  const page = await renderRoute('teach');
  for (const button of screen.getAllByText(en.playlistCards.plan)) await userEvent.click(button);
  return page;
}

/** Returns the scenes currently displayed in the user's own playlist. */
function getListedScenes(): (string | null)[] {
  const removers = screen.queryAllByRole('button', { name: startingWith(en.playlistCards.remove(ANY)) });
  return removers.map((button) => button.closest('li')?.querySelector('.playlist-title button')?.textContent ?? null);
}

it('is assembled in the library, reordered and persisted', async () => {
  await renderRoute('teach', 'other-protocols');
  for (const title of ['Vector clocks', 'Clocks drift', 'The bully algorithm']) {
    await userEvent.click(screen.getByRole('button', { name: `${en.playlistCards.add}: ${title}` }));
  }
  expect(screen.getByRole('button', { name: `${en.playlistCards.isIn}: Vector clocks` })).toBeDisabled();
  const minutes = buildPlaylistSchedule(persistedUserPlaylist.get()).reduce((sum, { from, to }) => sum + to - from, 0);
  expect(screen.getAllByText(en.playlistCards.total(en.playlistCards.about(3, minutes)))).toHaveLength(3);
  cleanup();
  await openTeachPage();
  expect(getListedScenes()).toEqual(['Vector clocks', 'Clocks drift', 'The bully algorithm']);
  expect(screen.getByRole('button', { name: 'Vector clocks earlier' })).toBeDisabled();
  await userEvent.click(screen.getByRole('button', { name: 'The bully algorithm earlier' }));
  await userEvent.click(screen.getByRole('button', { name: 'Vector clocks later' }));
  await userEvent.click(screen.getByRole('button', { name: 'Remove Clocks drift' }));
  expect(getListedScenes()).toEqual(['The bully algorithm', 'Vector clocks']);
  expect(persistedUserPlaylist.get().map(({ id }) => id)).toEqual(['bully', 'vector-clocks']);
  await userEvent.click(screen.getByRole('button', { name: en.playlistCards.clear }));
  expect([getListedScenes(), persistedUserPlaylist.get()]).toEqual([[], []]);
});

it('is shared as a link', async () => {
  userEvent.setup(); // Also installs a clipboard stub in jsdom.
  const teach = await openTeachPage();
  await userEvent.click(
    within(teach).getByRole('button', { name: en.playlistCards.copyList(en.playlistCards.lecture) }),
  );
  await expect.poll(() => navigator.clipboard.readText()).toMatch(/#\/scene\/same-log\?list=lecture$/);
  await expect.poll(() => app().notice?.text).toBe(`${en.playlists.copied} ${en.embed.onlyHere}`);
});

it('navigates from scene to scene in the top bar', async () => {
  await openTeachPage();
  await userEvent.click(screen.getByRole('button', { name: en.playlistCards.openList(en.playlistCards.lecture) }));
  render(<PlaylistWay />);
  expect(await screen.findByRole('link', { name: `1 / 23 (${en.playlists.placeSaid(1, 23)})` })).toHaveTextContent(
    '1 / 23',
  );
  expect(screen.getByRole('button', { name: en.playlists.noPrevious })).toBeDisabled();
  await userEvent.click(screen.getByRole('button', { name: en.playlists.next('How many servers can crash?') }));
  expect(await screen.findByRole('button', { name: en.playlistCards.previous('Same log, same state') })).toBeEnabled();
  expect(app().source).toMatchObject({ id: 'how-many-may-die' });
});

it('stays in the link of each of its scenes until the user changes the cluster', async () => {
  for (const [place, { id }] of NAMED_PLAYLISTS.lecture.entries()) {
    await openPlaylist(NAMED_PLAYLISTS.lecture, place);
    expect(await buildLinkHash()).toBe(`#/scene/${id}?list=lecture`);
  }
  app().openScenario({ ...app().scenario, seed: 99 }, { kind: 'custom' });
  expect(await buildLinkHash()).toMatch(/^#\/run\//);
});

const LECTURE = NAMED_PLAYLISTS['short-lecture'];
const OWN = {
  id: 'own-1',
  variant: null,
  own: { minutes: 2, scenario: { raftlight: 1, title: 'Mine', servers: 3 } },
} as const;

it('starts as a copy of a lecture with the same plan, and the list that it replaces can be restored', async () => {
  persistedUserPlaylist.update(() => [OWN]);
  await openTeachPage();
  await userEvent.click(
    screen.getByRole('button', { name: en.playlistCards.editCopyOf(en.playlistCards.shortLecture) }),
  );
  expect(persistedUserPlaylist.get()).toEqual(LECTURE);
  await userEvent.click(screen.getByRole('button', { name: en.playlistCards.remove('Same log, same state') }));
  expect(screen.getByText(en.playlistCards.about(9, 41))).toBeVisible();
  act(() => app().notice?.action?.run());
  expect(persistedUserPlaylist.get()).toEqual(LECTURE);
  act(() => persistedUserPlaylist.update(() => [OWN]));
  await userEvent.click(
    screen.getByRole('button', { name: en.playlistCards.editCopyOf(en.playlistCards.shortLecture) }),
  );
  act(() => app().notice?.action?.run());
  expect(getListedScenes()).toEqual(['Mine']);
});

it('is reordered with the keyboard, also while it is playing', async () => {
  const list = [...LECTURE.slice(0, 2), OWN];
  persistedUserPlaylist.update(() => list);
  await openPlaylist(list, 2);
  await openTeachPage();
  screen.getByRole('button', { name: en.playlistCards.move('Mine') }).focus();
  await userEvent.keyboard('{Home}{ArrowUp}{ArrowDown}');
  expect(getListedScenes()).toEqual(['Same log, same state', 'Mine', 'The first election']);
  expect(getPlaylistPosition(app())?.index).toBe(1);
});

it('opens from a file without replacing the user’s own, and stays in the link of each scene', async () => {
  const list = [...LECTURE.slice(0, 1), OWN];
  const file = new File([formatPlaylistFile(list)], 'playlist.raftlight.json');
  expect(await openScenarioFile(file)).toEqual({ kind: 'fine' });
  for (const index of [0, 1]) {
    await openPlaylist(list, index);
    app().seekStep(3);
    const hash = await buildLinkHash();
    leavePlaylist();
    openDefaultRun();
    expect(await openUrlHash(hash)).toEqual({ kind: 'fine' });
    expect([getPlaylistPosition(app()), app().cursor.step]).toMatchObject([{ list, index }, 3]);
  }
  await openTeachPage();
  expect(persistedUserPlaylist.get()).toEqual([]);
  await userEvent.click(screen.getByRole('button', { name: en.playlistCards.editCopyOf(en.playlistCards.received) }));
  expect(persistedUserPlaylist.get()).toEqual(list);
});

it('links to the moment alone if the list is too long for the address bar', async () => {
  const about = Array.from({ length: 80 }, (_, index) =>
    createHash('sha256').update(String(index)).digest('base64'),
  ).join('');
  const long = { ...OWN, own: { minutes: 2, scenario: { ...OWN.own.scenario, about } } };
  await openPlaylist([...LECTURE.slice(0, 1), long]);
  expect(await buildLinkHash()).toBe('#/scene/same-log');
});

it('undoes several removals one by one, and keeps a removed own scene in "Your work"', async () => {
  const own = { minutes: 1, scenario: { raftlight: 1, servers: 3, title: 'Mine' } } as const;
  const list = [
    { id: 'own-1', variant: null, own },
    { id: 'first-election', variant: null },
  ];
  persistedUserPlaylist.update(() => list);
  await renderRoute('teach');
  for (const title of ['Mine', 'The first election'])
    await userEvent.click(screen.getByRole('button', { name: en.playlistCards.remove(title) }));
  expect(savedScenes.get()).toMatchObject([{ title: 'Mine' }]);

  const added = { id: 'same-log', variant: null };
  act(() => persistedUserPlaylist.update(() => [added]));
  for (const _ of list) act(() => app().notice?.action?.run());
  expect([persistedUserPlaylist.get(), app().notice]).toEqual([[...list, added], null]);
});
