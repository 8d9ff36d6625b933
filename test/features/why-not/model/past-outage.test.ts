import { expect, it } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { OutageTracker } from '#features/why-not/model/past-outage.ts';
import { playScriptForStory } from '../../../story/samples.ts';

it('names the half of a joint configuration that had too few voters', () => {
  const lines = ['servers: A B C', 'with: membership=joint', 'A wins', 'A commits k=1', 'A removes C'];
  const { timeline, step } = playScriptForStory([...lines, 'A replicates to C', 'B crashes', 'B restarts'].join('\n'));

  const run = openClusterRun(timeline.spec);
  const tracker = new OutageTracker(timeline.spec, run.world());
  while (run.step < step && run.advance()) tracker.observe(run);
  expect(tracker.latest?.shortage).toEqual({ needed: 2, all: 2, half: 'new' });
});
