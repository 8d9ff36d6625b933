import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { syncPreferencesAcrossTabs } from '../../../src/page/start/deferred.ts';
import { createApp } from '../../../src/page/state/store.ts';
import { defaultScenario } from '../../../src/run/scenario/defaults.ts';
import { loadMessages } from '../../../src/texts/index.ts';

beforeEach(() => {
  localStorage.clear();
});

it('takes over what was chosen in another tab, with its language', async () => {
  await loadMessages('zh-Hans');
  const app = createApp(defaultScenario, () => ({}) as never);
  onTestFinished(syncPreferencesAcrossTabs(app));
  localStorage.setItem('raftlight.preferences', '{"theme":"dark","language":"zh-Hans"}');
  dispatchEvent(new StorageEvent('storage'));
  expect(app.getState().preferences.theme).toBe('dark');
  await expect.poll(() => app.getState().language).toBe('zh-Hans');
});
