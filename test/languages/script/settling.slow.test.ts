import { assert, expect, test } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { playLines } from '#languages/driver/model/play.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { parseLine } from '#languages/script/model/parse.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { sampleSeeds } from '../../level.ts';
import { readCases, TRANSCRIPT_FILES } from './transcripts.ts';

/** Plays a script with another seed. Returns the servers after each line, and the verdicts of `time passes`. */
function playWithSeed(script: string, seed: number): unknown {
  const compiled = compileScript(script);
  assert(compiled.ok);
  const { scenario, names, lines } = compiled.value;
  const spec = scenarioToSpec({ ...scenario, seed, actions: [] });
  const parsed = lines.map(({ text, line }) => parseLine({ text, line, column: 1 }, names).clauses);

  const { verdicts } = runToCompletion(playLines({ spec, world: openClusterRun(spec).world(), names }, parsed));
  return verdicts.map(({ status, remarks, world }, index) => ({
    status,
    remarks: lines[index]?.text === 'time passes' ? remarks : null,
    servers: listRaftStates(world).map(({ role, currentTerm, commitIndex, log }) =>
      [role, currentTerm, commitIndex, log.lastIndex, log.lastTerm].join(),
    ),
  }));
}

function expectSameForAllSeeds(script: string): void {
  const expected = playWithSeed(script, 1);
  for (const seed of [2, 77, 4001]) expect(playWithSeed(script, seed), script).toEqual(expected);
}

test('the transcripts of "time passes" are the same for every seed', () => {
  const file = TRANSCRIPT_FILES.find(({ name }) => name === 'settling.txt');
  assert(file !== undefined);
  for (const { script } of readCases(file.path)) expectSameForAllSeeds(script);
});

test('what is left of a timeout after a pause does not decide whether a voter sticks to its leader', () => {
  const heartbeats = new Array<string>(15).fill('A replicates to C');
  const lines = ['servers: A B C', 'with: stickiness', 'A wins', 'B pauses', ...heartbeats];
  expectSameForAllSeeds([...lines, 'B resumes', 'A crashes', 'time passes'].join('\n'));
});

test.each(sampleSeeds([1, 2, 3], 40))('time passes alike for every seed after random faults %i', (seed) => {
  const dice = new RandomStream(seed);
  const names = ['A', 'B', 'C', 'D', 'E'];
  const switches = ['preVote', 'checkQuorum', 'stickiness', 'noOpOnElection', 'membership=joint', 'reads=lease'];
  const lines = [`servers: ${names.join(' ')}`, `with: ${switches.filter(() => dice.chance(50)).join(', ')}`];

  for (let count = 0; count < 15; count++) {
    const a = dice.pick(names);
    const b = dice.pick(names.filter((name) => name !== a));
    const attempt = dice.pick(['crash', 'restart', 'pause', 'resume', 'time out', `append x=${count}`, `remove ${b}`]);
    lines.push(dice.pick([`${a} tries to ${attempt}`, `${a} tries to ${attempt}`, `${a} is cut off from ${b}`]));
    if (count % 3 === 0) lines.push('time passes');
    if (dice.chance(10)) lines.push('heal');
  }
  expectSameForAllSeeds(lines.join('\n'));
});
