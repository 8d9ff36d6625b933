import { expect, test } from 'vitest';
import type { Scenario } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { sampleCases } from '../../level.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';
import { inOrder } from '../../text-patterns.ts';

const search = (rules: object, options = '') =>
  runCliInMemory(`search rule.json${options}`, { 'rule.json': { rules } });

test('search exits with 0 for the same rule as Raft, and for one that it cannot break', async () => {
  const same = await search({ win: '2 * votes > servers' });
  expect(same.exit).toBe(0);
  expect(same.output).toMatch(/^THE SAME AS RAFT/);
  const commit = 'copies == servers || 2 * copies > servers && entryTerm == currentTerm';
  const { exit, output } = await search({ commit }, ' --seconds 1');
  expect(exit).toBe(0);
  expect(output).toMatch(/^NOTHING FOUND.*not a proof\.\nIt is not Raft: for /);
  expect(output).toMatch(/Time ran out after 1 s.*increase --seconds/);
});

test('search tries the stored scripts first, unless it is given a seed', async () => {
  const isStored = async (options: string) => {
    const { output } = await search({ win: 'votes >= 2' }, `${options} --json`);
    return (JSON.parse(output) as { scenario?: Scenario }).scenario?.script !== undefined;
  };
  expect([await isStored(''), await isStored(' --seed 1 --seconds 2')]).toEqual([true, false]);
});

test('search prints an unsafe rule as a script, which the JSON has too', async () => {
  const { output } = await search({ win: 'votes >= 2' });
  expect(output).toMatch(
    inOrder(/^UNSAFE/, '2. rule win: votes >= 2', 'votes (2) >= 2', en.story.counterexample.differs),
  );
  const json = await search({ win: 'votes >= 2' }, ' --json');
  expect(JSON.parse(json.output)).toMatchObject({
    script: expect.stringContaining('\nrule win: votes >= 2\n') as string,
  });
});

test('a rule that fails only on a late message gets a script that delays one', async () => {
  const { output } = await search({ truncate: 'true' });
  expect(output).toMatch(inOrder('rule truncate: true', 'delayed', en.story.counterexample.marks.harm));
});

test('search says which server is down while the cluster is stuck, and shows that as a script', async () => {
  const { output } = await search({ commit: 'copies == servers && entryTerm == currentTerm' });
  expect(output).toMatch(/^STUCK while S\d is down/);
  expect(output).toMatch(
    inOrder('S3 crashes', /copies \(\d\) == servers \(\d\)/, 'will x=1 be committed?', en.story.counterexample.differs),
  );
  expect(output.split('\n').length).toBeLessThan(25);
});

test.each(
  sampleCases(
    [
      ['votes >= servers / 2', 'unsafe'],
      ['votes == servers', 'stuck'],
    ],
    2,
    'release',
  ),
)('search exits with 3 for the rule %s, which is %s', async (win, verdict) => {
  const { exit, output } = await search({ win }, ' --json');
  expect(exit).toBe(3);
  expect(JSON.parse(output)).toMatchObject({ verdict, scenario: { rules: { win } } });
});
