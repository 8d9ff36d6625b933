import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { syncStoredViewAcrossTabs } from '#page/shell/deferred.ts';
import { appStore } from '#page/store/store.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { loadTexts } from '#texts/index.ts';
import { resetAppStore } from '../reset-store.ts';

beforeEach(() => {
  localStorage.clear();
});

it('adopts the preferences chosen in another tab, including the language', async () => {
  await loadTexts('zh-Hans');
  resetAppStore(defaultScenario);
  onTestFinished(syncStoredViewAcrossTabs());
  localStorage.setItem('raftlight.preferences', '{"theme":"dark","language":"zh-Hans"}');
  dispatchEvent(new StorageEvent('storage'));
  expect(appStore.getState().preferences.theme).toBe('dark');
  await expect.poll(() => appStore.getState().language).toBe('zh-Hans');
});
