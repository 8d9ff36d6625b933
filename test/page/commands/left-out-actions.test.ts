import { expect, it, vi } from 'vitest';
import { performActions } from '#page/commands/action-command.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { en } from '#texts/en/index.ts';
import { app, openSceneAt, seekToMs, timeline } from '../page.tsx';

const labels = en.dialogs.leftOutActions;
const RUN = '#/run?servers=3&do=cut-off-S2@300ms,crash-S3@e60,restart-S3@2s';

async function heal(): Promise<void> {
  performActions({ do: 'healAll' });
  await vi.dynamicImportSettled();
}

function listApplied(): string[] {
  timeline().extendTo({ atUs: 2_100_000 });
  return timeline().appliedActions.map(
    ({ step, action }) => `${action.do} ${Math.floor(timeline().index.atUs(step) / 1000)}`,
  );
}

it('says that acting in the past leaves out the later actions, and keeps them on request', async () => {
  await openUrlHash(`${RUN}&at=0ms`);
  const [partition, ...later] = listApplied();
  await openUrlHash(`${RUN}&at=320ms`);

  await heal();
  expect(app().notice).toMatchObject({ text: labels.notice(2), action: { label: labels.keep(2) } });

  app().notice?.action?.run();
  expect(listApplied()).toEqual([partition, 'healAll 320', ...later]);
  expect(app().branches).toHaveLength(2);
});

it('says nothing if no action follows, or only the rest of a scene', async () => {
  await openUrlHash(`${RUN}&at=3s`);
  seekToMs(2500);
  await heal();
  expect(app().notice).toBeNull();

  await openSceneAt('old-term-trap', null, 50);
  await heal();
  expect(app().notice).toBeNull();
});
