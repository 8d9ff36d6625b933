import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { syncStoredViewAcrossTabs } from '../../../src/page/shell/deferred.ts';
import { appStore } from '../../../src/page/store/store.ts';
import { defaultScenario } from '../../../src/scenario/defaults.ts';
import { loadMessages } from '../../../src/texts/index.ts';
import { resetAppStore } from '../reset-store.ts';

beforeEach(() => {
  localStorage.clear();
});

it('adopts the preferences chosen in another tab, including the language', async () => {
  await loadMessages('zh-Hans');
  resetAppStore(defaultScenario);
  onTestFinished(syncStoredViewAcrossTabs());
  localStorage.setItem('raftlight.preferences', '{"theme":"dark","language":"zh-Hans"}');
  dispatchEvent(new StorageEvent('storage'));
  expect(appStore.getState().preferences.theme).toBe('dark');
  await expect.poll(() => appStore.getState().language).toBe('zh-Hans');
});
