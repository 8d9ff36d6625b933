import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { type AsyncJob, type Job, mapProgress, runToCompletion, runToCompletionAsync } from '#base/job.ts';
import { startJob, type UpdateBuilder } from '#scheduler/background-job.ts';
import { runJob, runSlice } from '#scheduler/run-job.ts';

/** The fake clock advances only while work runs. */
let nowMs = 0;

beforeEach(() => {
  nowMs = 0;
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
});

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** Takes one millisecond per number. */
function* countTo(last: number): Job<string, number> {
  for (let count = 1; count <= last; count++) {
    nowMs++;
    yield count;
  }
  return 'done';
}

async function* loadAndCountTo(last: number): AsyncJob<string, number> {
  return yield* countTo(await Promise.resolve(last));
}

it('runs work to completion without pauses', async () => {
  expect(runToCompletion(countTo(50))).toBe('done');
  expect(await runToCompletionAsync(mapProgress(loadAndCountTo(50), String))).toBe('done');
});

it('ends a slice when its time is up, but always advances', () => {
  const work = countTo(50);
  expect([runSlice(work, 10).value, runSlice(work, 0).value, runSlice(work, 99).value]).toEqual([10, 11, 'done']);
});

describe.each([countTo, loadAndCountTo])('runJob with %o', (start) => {
  it('reports the progress of each slice, and resolves to the result', async () => {
    const onProgress = vi.fn();
    const result = runJob(start(35), { sliceMs: 10, onProgress });
    await vi.runAllTimersAsync();
    expect([await result, onProgress.mock.calls.flat()]).toEqual(['done', [10, 20, 30]]);
  });

  it('throttles progress', async () => {
    const onProgress = vi.fn();
    void runJob(start(65), { sliceMs: 10, onProgress, progressIntervalMs: 25 });
    await vi.runAllTimersAsync();
    expect(onProgress.mock.calls.flat()).toEqual([10, 40]);
  });

  it('stops when aborted, and leaves the work resumable', async () => {
    const controller = new AbortController();
    const work = start(15);
    const onProgress = (): void => controller.abort();
    expect(await runJob(work, { signal: controller.signal, sliceMs: 10, onProgress })).toBeUndefined();
    expect([nowMs, vi.getTimerCount()]).toEqual([10, 0]);
    expect([await runJob(work), nowMs]).toEqual(['done', 15]);
  });
});

it('a job can be paused, does not count pauses as running time, and sends its last update', async () => {
  function* job(last: number): Job<UpdateBuilder<number>, UpdateBuilder<number>> {
    for (const _ of countTo(last)) yield (spentMs) => spentMs;
    return (spentMs) => spentMs;
  }
  const send = vi.fn();
  const { setPaused } = startJob(job, 250, send, 100);
  send.mockImplementationOnce(() => setPaused(true));
  await vi.runAllTimersAsync();
  expect(send.mock.calls.flat()).toEqual([100]);
  nowMs += 5000;
  setPaused(false);
  await vi.runAllTimersAsync();
  expect(send.mock.calls.flat()).toEqual([100, 200, 250]);
});
