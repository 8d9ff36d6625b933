import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import type { OpenLinkResult } from '#page/sharing/link-result.ts';
import { openScenarioFile } from '#page/sharing/open-file.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { sampleSize } from '../../level.ts';
import { openRun } from '../page.tsx';
import { createMutatedInput, type FuzzInput } from './mutations.ts';

/** `SAMPLES=100000 npx vitest run test/page/sharing/corrupted-input.test.ts` takes ten minutes. */
const CASES = sampleSize(500, 5_000);
const PARTS = 10;
/**
 * With the fake clock, a frame ends after two clock reads, by which time at most this many steps have been simulated.
 */
const MAX_STEPS_PER_FRAME = 3_000;
/** A load that takes more frames than this is cancelled, as a user would do. */
const MAX_FRAMES = 3;

beforeAll(() => {
  let nowMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 20));
});
afterAll(() => vi.restoreAllMocks());

/** Opens a link or file frame by frame, and cancels it if it has not finished after a few frames. */
async function open(arrival: FuzzInput): Promise<OpenLinkResult> {
  let isOver = false;
  const opening = (
    'link' in arrival
      ? openUrlHash(arrival.link)
      : openScenarioFile({
          name: 'mutated.json',
          size: arrival.file.length,
          arrayBuffer: () => Promise.resolve(Uint8Array.from(arrival.file).buffer),
        } as File)
  ).finally(() => {
    isOver = true;
  });
  const isOpening = (): boolean => !isOver;
  for (let frames = 0; isOpening();) {
    await new Promise((resolve) => setImmediate(resolve));
    if (appStore.getState().progress === null) continue;
    expect(frames).toBeLessThanOrEqual(MAX_FRAMES);
    const { steps } = currentTimeline(appStore.getState());
    appStore.playhead.frame(16);
    expect(currentTimeline(appStore.getState()).steps - steps).toBeLessThanOrEqual(MAX_STEPS_PER_FRAME);
    if (++frames === MAX_FRAMES) appStore.getState().stopProgress();
  }
  return opening;
}

/** Checks that whatever was opened can be displayed, can continue, and produces a link that opens. */
async function expectUsable(): Promise<void> {
  const timeline = currentTimeline(appStore.getState());
  const { cursor, seekStep } = appStore.getState();
  expect(timeline.worldAt(cursor.step).queue.length).toBeLessThan(20_000);
  seekStep(cursor.step + 50);
  timeline.eventsOf(appStore.getState().cursor.step);
  expect(await buildLinkHash()).toMatch(/^#\/((run|scene|list)\/|run\?script=)/);
}

async function check(nth: number): Promise<OpenLinkResult['kind']> {
  const arrival = createMutatedInput(nth);
  openRun({ raftlight: 1, servers: 3 });
  try {
    const outcome = await open(arrival);
    if (outcome.kind === 'fine' || outcome.kind === 'differs') await expectUsable();
    if (outcome.kind === 'problem') expect(outcome.message).toMatch(/\S/);
    return outcome.kind;
  } catch (error) {
    throw new Error(`${arrival.how}: ${String(error)}`, { cause: error });
  }
}

it.each(Array.from({ length: PARTS }, (_, part) => part))(
  'a corrupted link or file opens or reports why not (part %d)',
  async (part) => {
    const outcomes = new Set<string>();
    for (let nth = part; nth < CASES; nth += PARTS) outcomes.add(await check(nth));
    expect([...outcomes]).toEqual(expect.arrayContaining(['fine', 'problem', 'badLink']));
  },
  3_600_000,
);
