import { expect, it, onTestFinished, vi } from 'vitest';
import { runToCompletionAsync } from '#base/job.ts';
import { loadOtherRun } from '#page/sharing/link-original.ts';
import { Timeline } from '#timeline/timeline.ts';

it('does not simulate an original beyond the time of its cursor', async () => {
  const createTimeline = vi.spyOn(Timeline, 'of');
  onTestFinished(() => createTimeline.mockRestore());
  const cursor = { step: 5000, atUs: 500_000 };
  const original = { run: { members: { seed: 4 } }, forkStep: 0, cursor, fingerprint: '0123456789abcdef' };

  expect(await runToCompletionAsync(loadOtherRun({ raftlight: 1, servers: 3 }, original))).toBe('differs');
  const timeline = createTimeline.mock.results[0]?.value as Timeline;
  expect(timeline.endUs).toBeLessThanOrEqual(cursor.atUs);
});
