import { expect, test } from 'vitest';
import { findStoryStep } from '#story/rows.ts';
import { getRandomSpec } from '../../../../languages/code/paths/random-inputs.ts';
import { editCode, listSmallEdits, withCode } from '../../../../languages/code/programs.ts';
import { sampleCases, sampleSeeds } from '../../../../level.ts';
import { runTimeline } from '../../../../run-timeline.ts';
import { findProblemsUnderCode, ODD_EDITS } from './edited-code.ts';

const oddEdits = Object.entries(ODD_EDITS).map(([name, changes]) => ({ name, text: editCode(changes) }));

test.each([...sampleCases(listSmallEdits(), 32, 'release'), ...sampleCases(oddEdits, 3, 'release')])(
  'a run with faults is told truly and drawn, with $name',
  ({ name, text }) => {
    // Every sixteenth seed has none of the listed switches.
    const spec = withCode(getRandomSpec(16 * (1 + (name.length % 7))), text);
    expect(findProblemsUnderCode(runTimeline(spec, { steps: 700 }))).toEqual([]);
  },
);

test.each(sampleCases(listSmallEdits({ snapshots: true }), 8, 'release'))(
  'a run with snapshots is told truly and drawn, with $name',
  ({ name, text }) => {
    const basic = getRandomSpec(16 * (1 + (name.length % 7)));
    const spec = withCode({ ...basic, raft: { ...basic.raft, snapshotEntries: 2 } }, text);
    expect(findProblemsUnderCode(runTimeline(spec, { steps: 700 }))).toEqual([]);
  },
);

test.each(sampleSeeds([15], 16))('the unchanged listing never differs from Raft, seed %i', (seed) => {
  const timeline = runTimeline(withCode(getRandomSpec(seed)), { steps: 700 });
  for (let step = timeline.steps; step > 0; step--) expect(findStoryStep(timeline, step)?.difference).toBeNull();
});
