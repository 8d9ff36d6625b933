import { deflateRawSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { hash64 } from '#base/hash.ts';
import type { OpenLinkResult } from '#page/sharing/link-result.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { toBase64url } from '#scenario/links/link.ts';
import { openRun } from '../page.tsx';

beforeEach(() => {
  openRun({ raftlight: 1, servers: 3 });
  // A fake clock that advances by 20 ms each time it is read.
  let nowMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 20));
});

afterEach(() => vi.restoreAllMocks());

function packed(payload: object, version: 1 | 2): string {
  const text = toBase64url(deflateRawSync(JSON.stringify({ engine: 1, fingerprint: '0123456789abcdef', ...payload })));
  return `#/run/v${version}.${text}.${hash64(text).slice(0, 8)}`;
}

/** Opens a link frame by frame, as the page does, and calls `each` after every frame. */
async function frames(hash: string, each: (nth: number) => void = () => undefined): Promise<[OpenLinkResult, number]> {
  let isOver = false;
  const opening = openUrlHash(hash).finally(() => {
    isOver = true;
  });
  const isOpening = (): boolean => !isOver;
  let count = 0;
  while (isOpening()) {
    await new Promise((resolve) => setTimeout(resolve));
    if (appStore.getState().progress === null) continue;
    appStore.playhead.frame(16);
    each(++count);
  }
  return [await opening, count];
}

describe('a link that is slow to open', () => {
  const chosen = packed(
    {
      scenario: { raftlight: 1, servers: 9 },
      step: 0,
      choices: { runs: [[0, 0, 'A'.repeat(300)]], after: '00000000' },
    },
    2,
  );

  it('with many chosen steps lets the page render between them, and opens', async () => {
    const [outcome, count] = await frames(chosen);
    expect(outcome).toEqual({ kind: 'differs', step: 0, cause: 'correction' });
    expect(count).toBeGreaterThan(100);
    expect(currentTimeline(appStore.getState()).spec.actions).toHaveLength(300);
    expect(appStore.getState().progress).toBeNull();
  });

  it('can be cancelled, leaving the page unchanged', async () => {
    const { scenario } = appStore.getState();
    const [outcome, count] = await frames(chosen, (nth) => nth === 10 && appStore.getState().stopProgress());
    expect(outcome).toMatchObject({ kind: 'badLink', problem: { kind: 'stopped' } });
    expect(count).toBe(10);
    expect(appStore.getState().scenario).toBe(scenario);
  });

  it('with a distant step seeks across frames, and shows no false message when cancelled', async () => {
    const far = packed({ scenario: { raftlight: 1, servers: 3 }, step: 1_000_000_000 }, 1);
    const [outcome] = await frames(far, (nth) => nth === 3 && appStore.getState().stopProgress());
    expect(outcome).toEqual({ kind: 'fine' });
    expect(appStore.getState().cursor.step).toBe(currentTimeline(appStore.getState()).steps);
  });

  it('with too many messages stops where the limit is reached', async () => {
    const scenario = { raftlight: 1, servers: 9, raft: { heartbeatMs: 0.001 }, network: { latencyMs: 60_000 } };
    const [outcome] = await frames(packed({ scenario, step: 900_000 }, 1));
    expect(outcome).toEqual({ kind: 'fine' });
    const timeline = currentTimeline(appStore.getState());
    expect(timeline.isFull).toBe(true);
    expect(appStore.getState().cursor.step).toBe(timeline.steps);
    expect(await buildLinkHash()).toMatch(/^#\/run\/v7\./);
  });
});
