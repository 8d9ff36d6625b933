import { expect, test } from 'vitest';
import { stateHash } from '../../../src/engine/cluster/encode.ts';
import { formatAddress } from '../../../src/engine/cluster/names.ts';
import { scenarioToSpec } from '../../../src/run/scenario/spec.ts';
import { reviseScriptRun } from '../../../src/run/script/revision.ts';
import { EXAMPLE_SCRIPTS } from '../../../src/run/script/writing/examples.ts';
import { listStoryRows } from '../../../src/run/story/rows.ts';
import { Timeline } from '../../../src/run/timeline/timeline.ts';
import { readDraft } from '../../../src/texts/describe/script-draft.ts';
import { describeStoryItem } from '../../../src/texts/describe/story/story.ts';
import { en } from '../../../src/texts/en/index.ts';
import { sampleCases, sampleSeeds } from '../../level.ts';
import { playRandomRun } from './random-runs.ts';

function tell(timeline: Timeline) {
  return listStoryRows(timeline, 1, timeline.steps).map((row) => ({
    steps: row.steps.map(({ step, transit }) => [step, transit?.isLate, transit?.isRepeat, transit?.wasQueued].join()),
    text: describeStoryItem(row, { timeline, name: formatAddress, texts: en }),
  }));
}

test.each(sampleSeeds([4], 48))('a branch reuses earlier rows, and reads like a run of its own, seed %i', (seed) => {
  const original = playRandomRun(seed);
  const [firstRow] = tell(original);

  for (const share of [0.7, 0.5, 0.6]) {
    const branch = original.branch(Math.floor(original.steps * share), []);
    branch.extendTo({ steps: original.steps });
    const unrelated = Timeline.of(branch.spec);
    unrelated.extendTo({ steps: branch.steps });

    const rows = tell(branch);
    expect(rows).toEqual(tell(unrelated));
    expect(rows[0]?.text).toBe(firstRow?.text);
  }
});

function playScript(lines: readonly string[], earlier?: Timeline) {
  const spec = scenarioToSpec(readDraft(lines.join('\n'), en).scenario);
  const timeline = earlier === undefined ? Timeline.of(spec) : reviseScriptRun(earlier, spec);
  timeline.extendTo({ steps: spec.actions.length });
  return timeline;
}

test('typing in a script keeps the rows of the earlier lines', () => {
  const before = playScript(['servers: A B C', 'A wins', 'A commits x=1']);
  const [firstRow] = listStoryRows(before, 1, before.steps);
  const after = playScript(['servers: A B C', 'A wins', 'A commits x=12'], before);

  expect(listStoryRows(after, 1, after.steps)[0]).toBe(firstRow);
  expect(after.branch(1, []).spec.script?.text).toContain('x=12');
});

test.each(sampleCases(Object.entries(EXAMPLE_SCRIPTS), 6))('edits of "%s" read like fresh scripts', (_, text) => {
  const lines = text.split('\n');
  const edits = lines.flatMap((__, nth) => [lines.slice(0, nth), lines.toSpliced(nth, 0, ''), lines.toSpliced(nth, 1)]);
  const observe = (timeline: Timeline) => ({
    rows: tell(timeline),
    lines: listStoryRows(timeline, 1, timeline.steps).map(({ steps }) => steps[0]?.scriptLine),
    hash: stateHash(timeline.worldAt(timeline.steps)),
    violations: timeline.violations,
  });

  let revised = playScript(lines);
  for (const edit of edits) {
    revised = playScript(edit, revised);
    expect(observe(revised)).toEqual(observe(playScript(edit)));
  }
});
