import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { SWITCH_NAMES, SWITCHES } from '../../src/raft/switches.ts';
import { COMPARED_RELEASES, CURRENT, releaseFolder } from './releases.ts';

/** The same input gives the same JSON values as in a release, and passes `--strict` if it did there. */

function raftlight(folder: string, args: readonly string[]) {
  return spawnSync(process.execPath, [join(folder, 'lib/raftlight.js'), ...args], { encoding: 'utf8', maxBuffer: 1e8 });
}

interface Comparison {
  readonly line: string;
  /** Members that depend on the machine's speed, such as which of two parallel searches finds a run first. */
  readonly ignored?: readonly string[];
  /** Whether the times in a story depend on that too. */
  readonly ignoresTimes?: boolean;
  /** Members that a release got wrong. The changelog names each. */
  readonly corrected?: Record<string, readonly string[]>;
}

const OUTAGE = '#/run?servers=3&do=time-out-S1@10ms,set-x-1@100ms,crash-S1@500ms,crash-S2@500ms';

const COMPARISONS: readonly Comparison[] = [
  { line: `run ${OUTAGE}` },
  { line: 'run scene:figure-8/off' },
  { line: 'run scene:bully' },
  { line: 'check #/run?servers=3 --seeds 1..5', ignored: ['seconds'] },
  { line: `why ${OUTAGE} --at 2s` },
  { line: 'experiment #/run?servers=3 --runs 5' },
  {
    line: 'search scene:first-election --break voteTwice --rule termsAndVotes',
    ignored: ['tried', 'scenario'],
    ignoresTimes: true,
    corrected: { b14aa8cb: ['events'] },
  },
];

/** The mark before a note in a story. */
const NOTE = '!';

/**
 * Parses JSON without the ignored members. Sentences may be reworded, so each is reduced to the event number or time
 * that it begins with. A list of sentences thus keeps its length and says what each line stands for. The notes below
 * a story's rows are left out, because older releases did not name every violated rule there.
 */
function parseComparable(json: string, ignored: readonly string[]): Record<string, unknown> {
  return JSON.parse(json, (key, value: unknown) => {
    if (ignored.includes(key)) return undefined;
    if (Array.isArray(value)) return value.filter((item) => item !== NOTE) as unknown;
    if (typeof value === 'string' && value.startsWith(`${NOTE}  `)) return NOTE;
    if (typeof value !== 'string' || !/[A-Z].* /.test(value)) return value;
    return `${/^[\d.]+( ms)? {2}/.exec(value)?.[0] ?? ''}(sentence)`;
  }) as Record<string, unknown>;
}

const LESSON = { lesson: { protocol: 'bully' }, clients: 0 };
const NUMERIC_SWITCHES = SWITCH_NAMES.filter((name) => typeof SWITCHES[name].absent === 'number');

/** Valid scenarios with members that have no effect, which a new check is likely to warn about. */
const HARMLESS_SCENARIOS = [
  ...NUMERIC_SWITCHES.map((name) => ({ raft: { [name]: 5 } })),
  { ...LESSON, raft: { preVote: true }, broken: ['voteTwice'] },
  { broken: ['preVotesCount'], view: { panels: ['ring'] } },
  { actions: [{ at: 1, do: 'setLink', from: 'S1', to: 'S2' }] },
  { actions: [{ at: 60_000, do: 'crash', server: 'S1' }] },
];
const HARMLESS_LINKS = ['#/scene/split-vote?s=3&stop=1', '#/scene/lease?name=split-vote', '#/scene/split-vote?u=500'];

for (const { line, ignored = [], ignoresTimes = false, corrected = {} } of COMPARISONS) {
  test(`${line} --json has the values of the releases`, () => {
    const run = (folder: string): string => {
      const { stdout } = raftlight(folder, [...line.split(' '), '--json']);
      return ignoresTimes ? stdout.replace(/"[\d.]+ ms {2}/g, '"0 ms  ') : stdout;
    };

    const current = run(CURRENT);
    for (const release of COMPARED_RELEASES) {
      const skipped = [...ignored, ...(corrected[release] ?? [])];
      const released = parseComparable(run(releaseFolder(release)), skipped);
      expect.soft(parseComparable(current, skipped), release).toMatchObject(released);
    }
  });
}

test('what passes --strict in a release still does', () => {
  const files = HARMLESS_SCENARIOS.map((members, index) => {
    const file = test.info().outputPath(`${index}.json`);
    writeFileSync(file, JSON.stringify({ raftlight: 1, servers: 3, ...members }));
    return file;
  });
  const inputs = [...files, ...HARMLESS_LINKS];
  const run = (folder: string, input: string) => raftlight(folder, ['run', input, '--strict']);

  // The releases need to be asked only about what the current build refuses.
  const refused = inputs.map((input) => ({ input, ...run(CURRENT, input) })).filter(({ status }) => status !== 0);
  expect(inputs.length - refused.length).toBeGreaterThan(3);
  for (const { input, stderr } of refused) {
    const accepting = COMPARED_RELEASES.filter((release) => run(releaseFolder(release), input).status === 0);
    expect.soft(accepting, stderr).toEqual([]);
  }
});
