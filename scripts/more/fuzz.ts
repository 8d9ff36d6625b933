// npm run more -- fuzz --seeds 1..10000: plays random runs with every action and switch, and applies the checks of
// test/engine/fuzz after each step.
//
//   --seconds N     stops after N seconds of processor time
//   --bail          stops after the first failing run
//   --family NAME   plays only this kind of run
//   --save FOLDER   writes the shortest failing Raft run of each check as a scenario file
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { formatFixedMs } from '#base/time.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { LIMITS } from '#scenario/schema/schema.ts';
import type { Finding } from '../../test/engine/fuzz/check.ts';
import { FAMILIES } from '../../test/engine/fuzz/families.ts';
import { formatRunAsScenario } from '../../test/engine/fuzz/scenario-file.ts';
import { parseSeedRange } from '../lib/seed-range.ts';

const DEFAULT_SEEDS = '1..2000';
const ALL_SEEDS = `1..${LIMITS.seed}`;
const MAX_LISTED_SEEDS = 8;

interface Failure {
  readonly seed: number;
  readonly spec: ClusterSpec;
  readonly finding: Finding;
}

interface CheckTally {
  readonly seeds: number[];
  shortest: Failure;
}

const { values } = parseArgs({
  options: {
    seeds: { type: 'string' },
    seconds: { type: 'string' },
    bail: { type: 'boolean', default: false },
    family: { type: 'string' },
    save: { type: 'string' },
  },
});

const { first, last } = parseSeedRange(values.seeds ?? (values.seconds === undefined ? DEFAULT_SEEDS : ALL_SEEDS));
const maxSeconds = Number(values.seconds ?? Infinity);
if (!(maxSeconds > 0))
  exitWithUsage(`--seconds ${values.seconds ?? ''}: write a positive number, such as --seconds 60`);

const families = Object.entries(FAMILIES).filter(([name]) => name === (values.family ?? name));
if (families.length === 0)
  exitWithUsage(`--family ${values.family ?? ''}: choose from ${Object.keys(FAMILIES).join(', ')}`);

function exitWithUsage(message: string): never {
  console.error(message);
  process.exit(2);
}

function readProcessorSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

const tallies = new Map<string, CheckTally>();

function recordFailure(name: string, failure: Failure): void {
  const { seed, finding } = failure;
  const tally = tallies.get(name);
  if (tally !== undefined) {
    tally.seeds.push(seed);
    if (finding.step < tally.shortest.finding.step) tally.shortest = failure;
    return;
  }

  tallies.set(name, { seeds: [seed], shortest: failure });
  console.log(`${name}: first after ${readProcessorSeconds().toFixed(1)} processor seconds`);
  console.log(`  seed ${seed}, step ${finding.step}, ${formatFixedMs(finding.atUs)} ms: ${finding.detail}`);
}

function save(folder: string, name: string, { seed, spec, finding }: Failure): void {
  if (spec.smallProtocol !== undefined) {
    console.log(`  a small protocol's run is not saved; repeat it with --seeds ${seed}..${seed}`);
    return;
  }

  const file = join(folder, `${name}-${seed}.json`);
  mkdirSync(folder, { recursive: true });
  writeFileSync(file, formatRunAsScenario(spec, `${name} fails in step ${finding.step}`, finding.step));
  console.log(`  npm run sim -- story ${file} --until ${Math.ceil(finding.atUs / 1000)}ms`);
}

function shouldStop(): boolean {
  return readProcessorSeconds() >= maxSeconds || (values.bail && tallies.size > 0);
}

/** For each check, the runs and steps that it did not judge. */
const skipped = new Map<string, { runs: number; steps: number }>();

function recordSkip(name: string, skippedSteps: number): void {
  const before = skipped.get(name) ?? { runs: 0, steps: 0 };
  skipped.set(name, { runs: before.runs + 1, steps: before.steps + skippedSteps });
}

let seed = first;
let steps = 0;
for (; seed <= last && !shouldStop(); seed++) {
  for (const [family, play] of families) {
    const { spec, findings, finalWorld, skippedFrom } = play(seed);
    steps += finalWorld.step;
    for (const [check, step] of skippedFrom) recordSkip(`${family}.${check}`, finalWorld.step - step);
    for (const finding of findings) recordFailure(`${family}.${finding.check}`, { seed, spec, finding });
  }
}

for (const [name, count] of skipped)
  console.log(`${name} was skipped in ${count.runs} of ${seed - first} runs, for ${count.steps} steps`);
for (const [name, { seeds, shortest }] of tallies) {
  console.log(`${name} fails in ${seeds.length} runs, such as ${seeds.slice(0, MAX_LISTED_SEEDS).join(', ')}`);
  if (values.save !== undefined) save(values.save, name, shortest);
}
console.log(`seeds ${first}..${seed - 1}, ${steps} steps, ${readProcessorSeconds().toFixed(1)} processor seconds`);
console.log(`${tallies.size} checks failed`);
process.exitCode = tallies.size > 0 ? 1 : 0;
