import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { SWITCH_NAMES, SWITCHES } from '#raft/switches.ts';
import { releaseFolder, runNode } from './releases.ts';

/** The JSON values that a command has printed, or a link or scenario that has passed `--strict`. */
export type ResultRecord =
  | { readonly kind: 'values'; readonly line: string; readonly values: Record<string, unknown> }
  | { readonly kind: 'strict'; readonly input: string | object };

interface Comparison {
  readonly line: string;
  /** Members that depend on the machine's speed, such as which of two parallel searches finds a run first. */
  readonly ignored?: readonly string[];
  /** Whether the times in a story depend on that too. */
  readonly ignoresTimes?: boolean;
  /** Members that a release got wrong. Its record omits them, and the page Upgrading names each. */
  readonly corrected?: Record<string, readonly string[]>;
  /** The positions in `points` that all recorded releases got wrong, for a reason that the page Upgrading names. */
  readonly correctedPoints?: readonly number[];
}

const OUTAGE = '#/run?servers=3&do=time-out-S1@10ms,set-x-1@100ms,crash-S1@500ms,crash-S2@500ms';

export const COMPARISONS: readonly Comparison[] = [
  { line: `run ${OUTAGE}` },
  { line: 'run scene:figure-8/off' },
  { line: 'run scene:bully' },
  { line: 'check #/run?servers=3 --seeds 1..5', ignored: ['seconds'] },
  { line: `why ${OUTAGE} --at 2s` },
  // With these short timeouts, a candidate gets a vote after its voter's refusal.
  { line: 'experiment #/run?servers=3 --runs 5', correctedPoints: [0, 17, 34] },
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

/** Runs a command with the version in `folder`, and returns the values that must not change. */
export function observeValues(
  folder: string,
  { line, ignored = [], ignoresTimes = false }: Comparison,
): Record<string, unknown> {
  const { stdout } = runNode(folder, 'lib/raftlight.js', ...line.split(' '), '--json');
  return parseComparable(ignoresTimes ? stdout.replace(/"[\d.]+ ms {2}/g, '"0 ms  ') : stdout, ignored);
}

export function withoutCorrectedPoints(values: Record<string, unknown>, { correctedPoints }: Comparison) {
  if (correctedPoints === undefined) return values;
  const points = values['points'] as readonly unknown[];
  return { ...values, points: points.filter((_, position) => !correctedPoints.includes(position)) };
}

/** Runs a link or a scenario with `--strict` and the version in `folder`. */
export function runStrictly(folder: string, input: string | object, scratchFolder: string): ReturnType<typeof runNode> {
  if (typeof input === 'string') return runNode(folder, 'lib/raftlight.js', 'run', input, '--strict');

  const file = join(scratchFolder, 'strict.json');
  writeFileSync(file, JSON.stringify({ raftlight: 1, servers: 3, ...input }));
  return runStrictly(folder, file, scratchFolder);
}

export function recordResults(release: string, scratchFolder: string): ResultRecord[] {
  const folder = releaseFolder(release);
  const records: ResultRecord[] = [];

  for (const comparison of COMPARISONS) {
    const ignored = [...(comparison.ignored ?? []), ...(comparison.corrected?.[release] ?? [])];
    records.push({ kind: 'values', line: comparison.line, values: observeValues(folder, { ...comparison, ignored }) });
  }
  for (const input of [...HARMLESS_SCENARIOS, ...HARMLESS_LINKS])
    if (runStrictly(folder, input, scratchFolder).status === 0) records.push({ kind: 'strict', input });

  return records;
}
