import { assert, expect, test } from 'vitest';
import { compileScript } from '#languages/script/model/compile.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { searchEntryHistory } from '#timeline/history/value-history.ts';
import { runTimeline } from '../../run-timeline.ts';

/** Returns the line of each milestone of S2's first entry, which is from term 1. */
function findMilestoneLines(...script: string[]) {
  const compiled = compileScript(script.join('\n'));
  assert(compiled.ok);
  const { scenario, lines, world } = compiled.value;
  const timeline = runTimeline(scenarioToSpec(scenario), { steps: world.step });

  const milestones = [...searchEntryHistory(timeline, { server: 2, index: 1, term: 1 }, world.step)].filter(
    (each) => each !== null,
  );
  const findLine = (step: number) => (step === 0 ? 'setup' : lines.find(({ lastStep }) => lastStep >= step)?.text);
  return Object.fromEntries(milestones.map(({ kind, step }) => [kind, findLine(step)]));
}

test.each([
  ['S1 appends k=7', ['servers: 5', 'S1 wins', 'S1 appends k=7']],
  ['setup', ['servers: 5', 'S1 (leader): 1']],
])('an entry that survives only in a message was created in "%s"', (created, opening) => {
  const stored = 'the delayed message arrives';
  const lines = findMilestoneLines(
    ...opening,
    'S1 replicates to S2, delayed',
    'S5 wins with S3, S4',
    'S5 commits k=8 with S1, S3',
    stored,
  );
  expect(lines).toEqual({ created, stored });
});

test('an entry is committed before its leader finds out', () => {
  const milestones = {
    created: 'S1 appends k=7',
    locked: 'S1 replicates to S3, reply delayed',
    known: 'the delayed message arrives',
  };
  expect(findMilestoneLines('servers: 3', 'S1 wins', ...Object.values(milestones))).toEqual(milestones);
});
