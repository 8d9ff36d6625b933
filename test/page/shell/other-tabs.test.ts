import { expect, it } from 'vitest';
import { appStore } from '#page/store/store.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { loadTexts } from '#texts/index.ts';
import { openRun } from '../page.tsx';

it('adopts the preferences chosen in another tab, including the language', async () => {
  await loadTexts('zh-Hans');
  openRun(defaultScenario);
  localStorage.setItem('raftlight.preferences', '{"theme":"dark","language":"zh-Hans"}');
  dispatchEvent(new StorageEvent('storage'));
  expect(appStore.getState().preferences.theme).toBe('dark');
  await expect.poll(() => appStore.getState().language).toBe('zh-Hans');
});
