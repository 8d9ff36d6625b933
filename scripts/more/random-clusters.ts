import { parseArgs } from 'node:util';
import { formatFixedMs } from '#base/time.ts';
import { BROKEN_RULE_NAMES } from '#engine/broken-rules/broken-rules.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { RECOVERY_LIMIT_IN_TIMEOUTS } from '#engine/safety/healing.ts';
import { SWARM_FAULTS } from '#engine/safety/swarm/faults.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { formatViolation } from '#package/cli/violations.ts';
import { COVERAGE_SITUATIONS, CoverageTally } from '../../test/engine/safety/swarm/tally.ts';
import { parseSeedRange } from '../lib/seed-range.ts';

// npm run more -- random-clusters --seeds 1..10000: simulates random clusters and faults, checks all invariants after
// every step, and then checks recovery. Ctrl-C stops it after the current seed and prints the counts so far.
// --broken NAME breaks a rule in every cluster, to find the seeds that expose it.

const { values } = parseArgs({
  options: { seeds: { type: 'string', default: '1..1000' }, broken: { type: 'string' } },
});
const { first, last } = parseSeedRange(values.seeds);
const broken = BROKEN_RULE_NAMES.filter((name) => name === values.broken);
if (values.broken !== undefined && broken.length === 0) {
  console.error(`--broken ${values.broken}: there is no such broken rule; docs/reference/raft.md lists them`);
  process.exit(2);
}
const adjust = broken.length === 0 ? undefined : (spec: ClusterSpec) => ({ ...spec, broken });

const counts = new Map<string, number>();
let seedsRun = 0;
let steps = 0;
let violated = 0;
let stuck = 0;
let slowestUs = 0;
let maxTimeouts = 0;
const stop = new AbortController();
process.on('SIGINT', () => stop.abort());

function add(name: string, count: number): void {
  counts.set(name, (counts.get(name) ?? 0) + count);
}

function play(seed: number): void {
  const tally = new CoverageTally();
  const { violations, healing, faults, steps: taken, faultySteps, spec } = runSwarm(seed, adjust, tally.observe);
  seedsRun++;
  steps += taken;
  for (const [fault, count] of faults) add(fault, count);
  for (const [situation, count] of tally.counts) add(situation, count);
  // The tests of broken rules replay only the faulty phase, so a later violation is of no use to them.
  const shown = violations.filter(({ step }) => adjust === undefined || step <= faultySteps);
  for (const violation of shown) console.log(`seed ${seed}: ${formatViolation(violation, formatAddress)}`);
  if (violations.length > 0) violated++;
  if (!healing.ok) {
    stuck++;
    const { leader, committed, equalLogs } = healing;
    const state = `leader ${leader ?? 'none'}, committed ${committed}, equal logs ${equalLogs}`;
    console.log(`seed ${seed}: no progress after healing (${state})`);
  }
  slowestUs = Math.max(slowestUs, healing.tookUs);
  maxTimeouts = Math.max(maxTimeouts, healing.tookUs / spec.electionTimeout.highUs);
}

const start = performance.now();
let nextReport = start + 10_000;
for (let seed = first; seed <= last && !stop.signal.aborted; seed++) {
  play(seed);
  if (performance.now() < nextReport) continue;
  nextReport += 10_000;
  console.log(`... ${seedsRun} seeds, ${steps} steps, ${violated} violated, ${stuck} stuck`);
  await new Promise((resolve) => setImmediate(resolve)); // yields to the event loop, so that Ctrl-C is handled
}

const seconds = (performance.now() - start) / 1000;
for (const name of [...SWARM_FAULTS, ...COVERAGE_SITUATIONS]) {
  console.log(`${name.padEnd(36)}${String(counts.get(name) ?? 0).padStart(10)}`);
}
const missing = [...SWARM_FAULTS, ...COVERAGE_SITUATIONS].filter((name) => (counts.get(name) ?? 0) === 0);
if (missing.length > 0) console.log(`never seen: ${missing.join(', ')}`);
console.log(`seeds ${first}..${first + seedsRun - 1}, ${steps} steps, ${seconds.toFixed(1)} s`);
console.log(
  `slowest healing ${formatFixedMs(slowestUs)} ms; most election timeouts ${maxTimeouts.toFixed(1)} of ${RECOVERY_LIMIT_IN_TIMEOUTS}`,
);
console.log(`${violated} seeds with a violation, ${stuck} without progress after healing`);
process.exitCode = violated > 0 ? 3 : stuck > 0 ? 4 : missing.length > 0 ? 1 : 0;
