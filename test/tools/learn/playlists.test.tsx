import { render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, it, vi } from 'vitest';
import { leavePlaylist, openPlaylist, persistedUserPlaylist } from '../../../src/page/state/playlist.ts';
import { buildLinkHash } from '../../../src/page/state/share.ts';
import { NAMED_PLAYLISTS } from '../../../src/run/scenario/playlist.ts';
import PlaylistWay from '../../../src/tools/learn/playlists.tsx';
import { app, openDefaultRun, renderRoute } from '../../page/page.tsx';

beforeEach(() => {
  localStorage.clear();
  leavePlaylist();
  openDefaultRun();
});

const openLibrary = () => renderRoute('learn', 'other-protocols');

/** Returns the scenes currently displayed in the user's own playlist. */
function getListedScenes(): (string | null)[] {
  const removers = screen.queryAllByRole('button', { name: /^Remove / });
  return removers.map((button) => button.closest('li')?.querySelector('button')?.textContent ?? null);
}

it('is assembled in the library, reordered and persisted', async () => {
  await openLibrary();
  for (const title of ['Vector clocks', 'Clocks drift', 'The bully algorithm']) {
    await userEvent.click(screen.getByRole('button', { name: `Add ${title} to your playlist` }));
  }
  expect(getListedScenes()).toEqual(['Vector clocks', 'Clocks drift', 'The bully algorithm']);
  expect(screen.getByRole('button', { name: 'In your playlist: Vector clocks' })).toBeDisabled();
  expect(screen.getByRole('button', { name: 'Vector clocks earlier' })).toBeDisabled();
  await userEvent.click(screen.getByRole('button', { name: 'The bully algorithm earlier' }));
  await userEvent.click(screen.getByRole('button', { name: 'Vector clocks later' }));
  await userEvent.click(screen.getByRole('button', { name: 'Remove Clocks drift' }));
  expect(getListedScenes()).toEqual(['The bully algorithm', 'Vector clocks']);
  expect(persistedUserPlaylist.get().map(({ id }) => id)).toEqual(['bully', 'vector-clocks']);
  await userEvent.click(screen.getByRole('button', { name: 'Empty it' }));
  expect([getListedScenes(), persistedUserPlaylist.get()]).toEqual([[], []]);
});

it('is shared as a link', async () => {
  userEvent.setup(); // Also installs a clipboard stub in jsdom.
  const written = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  const library = await openLibrary();
  await userEvent.click(within(library).getByRole('button', { name: 'Copy link: A 90-minute lecture' }));
  expect(written).toHaveBeenCalledWith(expect.stringMatching(/#\/scene\/same-log\?list=lecture$/));
  expect(app().notice?.text).toBe('The link is copied.');
});

it('navigates from scene to scene in the top bar', async () => {
  await openLibrary();
  await userEvent.click(screen.getByRole('button', { name: 'Open: A 90-minute lecture' }));
  render(<PlaylistWay />);
  expect(await screen.findByRole('link', { name: 'Scene 1 of 23 of the playlist' })).toHaveTextContent('1 / 23');
  expect(screen.getByRole('button', { name: 'This is the first scene of the playlist' })).toBeDisabled();
  await userEvent.click(screen.getByRole('button', { name: 'Next scene: How many servers may crash?' }));
  expect(await screen.findByRole('button', { name: 'Previous scene: Same log, same state' })).toBeEnabled();
  expect(app().source).toMatchObject({ id: 'how-many-may-die' });
});

it('stays in the link of each of its scenes until the user changes the cluster', async () => {
  for (const [place, { id }] of NAMED_PLAYLISTS.lecture.entries()) {
    await openPlaylist(NAMED_PLAYLISTS.lecture, place);
    expect(await buildLinkHash()).toBe(`#/scene/${id}?list=lecture`);
  }
  app().changeScenario((scenario) => ({ ...scenario, seed: 99 }));
  expect(await buildLinkHash()).toMatch(/^#\/run\//);
});
