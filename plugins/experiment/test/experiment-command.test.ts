import { expect, test } from 'vitest';
import { fillTemplate } from '#texts/template.ts';
import { runCliInMemory } from '../../../test/package/cli/memory-io.ts';
import { consecutive, inOrder, patternOf, startingWith } from '../../../test/text-patterns.ts';
import { en } from './texts.ts';

const CLUSTER = { 'cluster.json': { servers: 5 } };

test('recommends an election timeout, and draws the curve behind it', async () => {
  const { exit, output, io } = await runCliInMemory('experiment cluster.json --runs 3 -o curve.svg', CLUSTER);
  expect(output).toMatch(
    startingWith(
      consecutive(patternOf(en.experiments.recommended, { low: /\d+/, high: /\d+/, heartbeat: /[\d.]+/ }), /\n/),
    ),
  );
  expect(io.files.get('curve.svg')).toMatch(
    inOrder(/^<svg /, `<title>${en.experiments.measures.withoutLeader}</title>`),
  );
  expect(io.files.get('curve.svg'), 'what the upright line means').toContain('>recommended</text>');
  expect(io.files.get('curve.svg'), 'the cliff').toContain('>Too short');
  expect(exit).toBe(0);
});

test('measures another metric for several values, as a table and as JSON', async () => {
  const line = 'experiment cluster.json --measure splitVotes --vary crashed=0,1 --vary timeoutMs=50,200 --runs 20';
  const { output, io } = await runCliInMemory(`${line} --csv runs.csv`, CLUSTER);
  expect(output).toMatch(/crashed {2}timeoutMs +mean +error +missing/);
  expect(io.files.get('runs.csv')).toMatch(/^crashed,timeoutMs,run,splitVotes\r\n0,50,1,[01]\r\n/);
  const { points } = JSON.parse((await runCliInMemory(`${line} --json`, CLUSTER)).output) as {
    points: readonly unknown[];
  };
  expect(points).toHaveLength(4);
  expect(points[3]).toMatchObject({ settings: { crashed: 1, timeoutMs: 200 }, runs: 20, missing: 0 });
});

test.each(['returningServer', 'cutConnection'])('reports how often PreVote avoids an election: %s', async (measure) => {
  const { output } = await runCliInMemory(`experiment cluster.json --measure ${measure} --runs 10`, CLUSTER);
  expect(output).toMatch(
    startingWith(
      consecutive(
        patternOf(en.experiments.preVoteSaves, { percent: 100 }),
        patternOf(en.experiments.preVoteCounts, { off: /\d+/, runs: 60, on: 0 }),
      ),
    ),
  );
  // A short partition ends before any election timer expires, and a long one always deposes the leader.
  expect(output).toMatch(/off +0\.5 +0 /);
  expect(output).toMatch(/off +5 +1 /);
});

test('runs a figure of the dissertation and a network by name', async () => {
  const figure = await runCliInMemory('experiment figure:9.9 --runs 50 -o figure.svg', {});
  expect(figure.output).toMatch(startingWith(`${en.experiments.figures['9.9']}\n`));
  expect(figure.io.files.get('figure.svg')).toContain('<circle');
  expect((await runCliInMemory('run network:fiveRegions --until 3s --state', {})).output).toContain('São Paulo');
});

test.each([
  ['--vary timeout', '--vary: expected NAME=VALUES, such as timeoutMs=50,100,200, found "timeout"'],
  [
    '--vary timeout=50',
    `${fillTemplate(en.experiments.problems.unknownSetting, { name: 'timeout' })} ${fillTemplate(en.experiments.problems.meant, { meant: 'timeoutMs' })}`,
  ],
  ['--measure leader', '--measure: expected one of newLeader, newLeaderHeard, splitVotes'],
  ['--runs 0', '--runs: expected a whole number from 1 to 5000000, found "0"'],
  ['--vary crashed=2', fillTemplate(en.experiments.problems.noMajority, { running: 2, servers: 5, needed: 3 })],
])('reports the error in %s', async (option, message) => {
  const { exit, errors } = await runCliInMemory(`experiment cluster.json ${option}`, CLUSTER);
  expect(errors).toContain(message);
  expect(exit).toBe(2);
});

test('lists the available networks and figures', async () => {
  const { exit, errors } = await runCliInMemory('experiment network:moon', {});
  expect(errors).toContain('there is no network "moon": expected network:oneDataCentre, network:threeZones');
  expect(exit).toBe(2);
});

test.each(['--csv', '-o'])('%s does not overwrite the scenario', async (option) => {
  const { exit, errors } = await runCliInMemory(`experiment cluster.json ${option} ./cluster.json`, CLUSTER);
  expect([exit, errors]).toEqual([2, expect.stringContaining(`${option}: "./cluster.json" is an input`)]);
});
