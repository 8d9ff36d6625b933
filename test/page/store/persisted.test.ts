import { afterEach, expect, it, vi } from 'vitest';
import { persistedAnswers, saveAnswerResult } from '#page/scene/answers.ts';
import { persistedValue } from '#page/store/persisted.ts';
import { appStore } from '#page/store/store.ts';
import { formatPlaylist, restoreLecture } from '#scenario/library/playlist.ts';

const scenes = persistedValue('playlist', (text) => restoreLecture(text ?? '').list, formatPlaylist);

afterEach(() => {
  vi.restoreAllMocks();
  history.replaceState(null, '', '/');
});

/** Simulates a write by another tab, including the storage event that this tab receives. */
function writeFromOtherTab(key: string, text: string): void {
  localStorage.setItem(key, text);
  dispatchEvent(new StorageEvent('storage', { key }));
}

it('adds to what another tab has written in the meantime', () => {
  scenes.update(() => [{ id: 'lease', variant: null }]);
  localStorage.setItem('raftlight.playlist', 'lease,bully');
  scenes.update((list) => [...list, { id: 'ring', variant: null }]);
  expect(localStorage.getItem('raftlight.playlist')).toBe('lease,bully,ring');

  saveAnswerResult('lease', null, 1, true);
  localStorage.setItem('raftlight.answers', '{"lease":{"1":true},"ring":{"0":false}}');
  saveAnswerResult('lease', null, 2, false);
  expect(persistedAnswers.get()).toEqual({ lease: { 1: true, 2: false }, ring: { 0: false } });

  localStorage.setItem('raftlight.preferences', '{"theme":"dark"}');
  appStore.getState().setPreferences({ singleKeys: false });
  expect(appStore.getState().preferences).toEqual({ theme: 'dark', language: null, singleKeys: false });
  appStore.getState().setPreferences({ theme: 'system', singleKeys: true });
});

it('notifies subscribers of writes from another tab', () => {
  const listener = vi.fn();
  const stop = scenes.subscribe(listener);
  writeFromOtherTab('raftlight.playlist', 'ring');
  expect(listener).toHaveBeenCalledTimes(1);
  expect(scenes.get()).toEqual([{ id: 'ring', variant: null }]);
  stop();
});

it('is scoped to the page’s folder, and starts from the legacy host-wide value', () => {
  localStorage.setItem('raftlight.playlist', 'lease');
  history.replaceState(null, '', '/course-a/index.html');
  scenes.update((list) => [...list, { id: 'bully', variant: null }]);
  expect(scenes.get().map(({ id }) => id)).toEqual(['lease', 'bully']);
  history.replaceState(null, '', '/course-b/');
  expect(scenes.get().map(({ id }) => id)).toEqual(['lease']);
});

it('lasts for this visit if storage is unavailable', () => {
  vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  const own = persistedValue<number>('own', Number, String);
  own.update((number) => number + 1);
  own.update((number) => number + 1);
  expect(own.get()).toBe(2);
});

it('adds an update that failed to what another tab has written, once there is room', () => {
  const letters = persistedValue<string>('letters', (text) => text ?? '', String);
  const write = vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  letters.update((text) => `${text}a`);
  expect(letters.isStored()).toBe(false);

  write.mockRestore();
  writeFromOtherTab('raftlight.letters', 'b');
  expect([localStorage.getItem('raftlight.letters'), letters.isStored()]).toEqual(['ba', true]);
});
