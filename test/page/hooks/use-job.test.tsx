import { act, renderHook } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Job } from '#base/job.ts';
import { useJob } from '#page/hooks/use-job.ts';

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

function workUntil(endMs: number): () => Job<string> {
  return function* () {
    for (; nowMs < endMs; nowMs++) yield;
    return 'done';
  };
}

it('returns the result of short work in the first render', () => {
  const start = workUntil(2);
  expect(renderHook(() => useJob(start)).result.current).toBe('done');
});

it('does nothing while paused, and then finishes long work', async () => {
  const start = workUntil(50);
  const { result, rerender } = renderHook((isPaused) => useJob(start, { isPaused, renderSliceMs: 0 }), {
    initialProps: true,
  });
  await act(() => vi.runAllTimersAsync());
  expect([result.current, nowMs]).toEqual([null, 0]);
  rerender(false);
  await act(() => vi.runAllTimersAsync());
  expect([result.current, nowMs]).toEqual(['done', 50]);
});

it('stops when the component unmounts', async () => {
  const start = workUntil(50);
  renderHook(() => useJob(start, { renderSliceMs: 0 })).unmount();
  await vi.runAllTimersAsync();
  expect(nowMs).toBe(0);
});
