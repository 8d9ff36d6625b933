import { expect, it } from 'vitest';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import { getStopAtCursor } from '#page/store/scene/scene-stops.ts';
import { appStore } from '#page/store/store.ts';
import { openRun } from '../page.tsx';

it('detects whether the moment of a scene matches the one that was shared', async () => {
  openRun({ raftlight: 1, servers: 3 });
  expect(await openUrlHash('#/scene/first-election?s=12')).toEqual({ kind: 'fine' });
  const hash = await buildLinkHash();
  expect(hash).toMatch(/^#\/scene\/first-election\?s=12&h=[0-9a-f]{8}$/);
  expect(await openUrlHash(hash)).toEqual({ kind: 'fine' });
  expect(await openUrlHash(hash.replace(/h=.*/, 'h=00000000'))).toEqual({
    kind: 'differs',
    step: 12,
    cause: 'correction',
  });
});

it('opens links to a run that a scene no longer plays in the variant that still does', async () => {
  openRun({ raftlight: 1, servers: 3 });
  const shown = async (link: string): Promise<unknown> => {
    expect(await openUrlHash(`#/scene/${link}`)).toEqual({ kind: 'fine' });
    const { source, cursor } = appStore.getState();
    return source.kind === 'scene' && [source.variant, cursor.step];
  };
  expect(await shown('old-term-trap?s=150&h=13c435d3')).toEqual(['stays', 150]);
  expect(await shown('figure-8?s=150')).toEqual(['stays', 150]);
  expect(await shown('figure-8')).toEqual([null, 0]);
  // The two runs are identical up to this step.
  expect(await shown('old-term-trap?s=75&h=1c31b355')).toEqual([null, 75]);
  expect(await shown('old-term-trap?s=75')).toEqual([null, 75]);
  await shown('old-term-trap/d1?s=150');
  const [, place] = (await buildLinkHash()).split('?');
  expect(await shown(`old-term-trap?${place}`)).toEqual([null, 150]);
});

it('goes from each stop to the next, even if a stop shows an action scheduled at its time', async () => {
  openRun({ raftlight: 1, servers: 3 });
  await openUrlHash('#/scene/old-term-trap');
  const { scenario } = appStore.getState();
  for (const stop of scenario.beats ?? []) {
    appStore.getState().jumpToStop(1);
    expect(getStopAtCursor(appStore.getState())).toBe(stop);
  }
});
