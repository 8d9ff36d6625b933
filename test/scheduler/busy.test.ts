import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type { Job } from '#base/job.ts';
import { markBusy, onBusyChange, whenIdle, whileBusy } from '#scheduler/busy.ts';
import { beginPageLifetime } from '#scheduler/page-lifetime.ts';
import { runJob } from '#scheduler/run-job.ts';

beforeEach(() => beginPageLifetime());

function* workForever(): Job {
  for (;;) yield;
}

it('is busy until the last operation has ended, even if it fails or is aborted', async () => {
  const changes: boolean[] = [];
  onBusyChange((isBusy) => changes.push(isBusy));

  const controller = new AbortController();
  const working = runJob(workForever(), { signal: controller.signal, sliceMs: 0 });
  await expect(whileBusy(Promise.reject(new Error('offline')))).rejects.toThrow('offline');
  expect(changes).toEqual([true]);

  controller.abort();
  await working;
  expect(changes).toEqual([true, false]);
});

it('keeps background work waiting until the last operation has ended', async () => {
  const endFirst = markBusy();
  const endSecond = markBusy();
  const start = vi.fn();
  const waiting = whenIdle().then(start);

  endFirst();
  await Promise.resolve();
  expect(start).not.toHaveBeenCalled();

  endSecond();
  await waiting;
  expect(start).toHaveBeenCalledOnce();
});

it('ignores an operation of an earlier page', async () => {
  const endAbandoned = markBusy();
  onTestFinished(beginPageLifetime());
  await whenIdle();

  const changes: boolean[] = [];
  onBusyChange((isBusy) => changes.push(isBusy));
  const end = markBusy();
  endAbandoned();
  expect(changes).toEqual([true]);

  end();
  expect(changes).toEqual([true, false]);
});
