/**
 * Prints speed and memory figures: `npm run bench`, or `npm run bench -- dissertation` for any preset of
 * docs/reference/scenario-format.md. Runs on one core, with history kept and all invariants checked. It asserts
 * nothing, because machines differ; a calibration loop runs alongside the engine so that figures from different
 * machines can be compared.
 */

import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { runToCompletion } from '#base/job.ts';
import { List } from '#base/list.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterPlacedAction, ClusterSpec } from '#engine/cluster/types.ts';
import { INVARIANTS_IN_CHECK_ORDER } from '#engine/safety/invariants.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import { buildLogTableAt } from '#languages/driver/model/entry-fate.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { parseCondition } from '#scenario/conditions/compile.ts';
import { parseScenario } from '#scenario/parse.ts';
import { PRESETS } from '#scenario/presets.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { buildStory } from '#story/story.ts';
import { describeStoryItem } from '#texts/describe/story/story.ts';
import { en } from '#texts/en/index.ts';
import { DifferenceFinder } from '#timeline/editing/comparison.ts';
import { replaceActionsInRun } from '#timeline/editing/edit.ts';
import { findHitsBetween } from '#timeline/query-scan.ts';
import { Timeline } from '#timeline/timeline.ts';
import { withCode } from '../test/languages/code/programs.ts';

const SECOND = 1_000_000;

const chosen = process.argv[2] ?? 'paper-basics';
const preset = PRESETS.find(({ id }) => id === chosen);
if (preset === undefined) {
  console.error(`There is no preset '${chosen}'. There are: ${PRESETS.map(({ id }) => id).join(', ')}.`);
  process.exit(2);
}

/** RaftScope's constants: one-way latency 10-15 ms, election timeout 100-200 ms, heartbeat 50 ms. */
const RAFTSCOPE: Scenario = {
  raftlight: 1,
  seed: 1,
  servers: 5,
  clients: 0,
  raft: { ...preset.raft, electionTimeoutMs: [100, 200], heartbeatMs: 50 },
  network: { latencyMs: [10, 15] },
};

function toValidSpec(scenario: Scenario): ClusterSpec {
  const parsed = parseScenario(scenario);
  if (!parsed.ok) throw new Error(parsed.error.map((problem) => JSON.stringify(problem)).join('\n'));
  return scenarioToSpec(parsed.value);
}

/** Returns a spec in which one client submits `perSecond` commands every simulated second. */
function specUnderLoad(seconds: number, perSecond: number): ClusterSpec {
  const spec = toValidSpec({ ...RAFTSCOPE, clients: 1, network: { latencyMs: [10, 15], lossPercent: 1 } });
  const actions: ClusterPlacedAction[] = [];
  const client = CLIENT_ADDRESS_BASE + 1;
  for (let index = 0; index < seconds * perSecond; index++) {
    const operation = { kind: 'set', key: `k${index % 10}`, value: index } as const;
    const atUs = SECOND + Math.floor((index * SECOND) / perSecond);
    actions.push({ place: { atUs }, action: { do: 'tell', address: client, order: { operation, server: null } } });
  }
  return { ...spec, actions };
}

function timed<T>(work: () => T): { ms: number; value: T } {
  const start = performance.now();
  const value = work();
  return { ms: performance.now() - start, value };
}

/** Measures this machine's current speed with integer hashing and persistent lists, independently of the engine. */
function calibrate(): number {
  const { ms } = timed(() => {
    let list = List.empty<number>();
    let hash = 1;
    for (let index = 0; index < 300_000; index++) {
      hash = Math.imul(hash ^ index, 0x85ebca6b) >>> 0;
      list = list.push(hash);
    }
    return list.length + hash;
  });
  return 300_000 / ms;
}

function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)] ?? 0;
}

function percentile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? 0;
}

function print(name: string, figure: string): void {
  console.log(`${name.padEnd(58)} ${figure.padStart(26)}`);
}

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

function heapBytes(): number {
  // Weakly held objects and the memory of array buffers are freed only by a later collection.
  for (let round = 0; round < 3; round++) collectGarbage();
  return process.memoryUsage().heapUsed + process.memoryUsage().arrayBuffers;
}

/** Alternates between the engine and its own listing as edited code, so that both meet the same machine. */
function benchEditedCode(): void {
  const engine = specUnderLoad(10, 1000);
  const edited = withCode(engine);
  const measure = (spec: ClusterSpec): number => timed(() => Timeline.of(spec).extendTo({ atUs: 11 * SECOND })).ms;

  const ratios = Array.from({ length: 9 }, () => measure(engine) / measure(edited));
  print("edited code under load, as a share of the engine's speed", median(ratios).toFixed(2));
}

function benchIdle(): void {
  const run = (seed: number): number => {
    const timeline = Timeline.of({ ...toValidSpec(RAFTSCOPE), seed });
    return timed(() => timeline.extendTo({ atUs: 60 * SECOND })).ms;
  };
  const cold = run(1);
  for (let seed = 2; seed < 40; seed++) run(seed);
  for (let round = 0; round < 10; round++) calibrate();
  const warm: number[] = [];
  const calibration: number[] = [];
  for (let seed = 40; seed < 80; seed++) {
    warm.push(60_000 / run(seed));
    calibration.push(calibrate());
  }
  const perSecond = median(warm);
  print('idle, simulated seconds per second, first run (cold)', (60_000 / cold).toFixed(0));
  print('idle, warm, median of 40', perSecond.toFixed(0));
  print('idle, warm, best of 40', percentile(warm, 1).toFixed(0));
  print('calibration, operations per ms, warm', median(calibration).toFixed(0));
  print('idle, warm, per calibration unit', (perSecond / median(calibration)).toFixed(2));
}

/** One timeline is smaller than the noise of the heap, so this many are measured together. */
const FRESH_TIMELINE_COUNT = 2000;

function benchFreshMemory(): void {
  const spec = toValidSpec(RAFTSCOPE);
  const before = heapBytes();
  const timelines = Array.from({ length: FRESH_TIMELINE_COUNT }, (_, seed) => Timeline.of({ ...spec, seed }));
  print('a fresh timeline, bytes', ((heapBytes() - before) / timelines.length).toFixed(0));
}

function benchIdleMemory(): void {
  const timeline = Timeline.of(toValidSpec(RAFTSCOPE));
  const early = heapBytes();
  timeline.extendTo({ atUs: 600 * SECOND });
  const bytes = (heapBytes() - early) / 600;
  print('idle, history bytes per simulated second', bytes.toFixed(0));
  if (timeline.violations.length > 0) throw new Error('a plain run broke an invariant');
}

function benchLoad(): void {
  const rates: number[] = [];
  for (let round = 0; round < 16; round++) {
    const timeline = Timeline.of(specUnderLoad(20, 1000));
    const { ms, value: steps } = timed(() => timeline.extendTo({ atUs: 20 * SECOND }));
    rates.push((steps / ms) * 1000);
  }
  print('load 1,000 commands/s, 1 % loss: steps/s, first run', (rates[0] ?? 0).toFixed(0));
  print('load, steps/s, median of the next 15', median(rates.slice(1)).toFixed(0));
  print('load, steps/s, best of them', percentile(rates, 1).toFixed(0));
}

function benchLoadMemory(): void {
  const spec = specUnderLoad(60, 1000);
  const timeline = Timeline.of(spec);
  const early = heapBytes();
  const steps = timeline.extendTo({ atUs: 60 * SECOND });
  const bytes = (heapBytes() - early) / steps;
  print(`load, history bytes per step (${steps} steps)`, bytes.toFixed(0));
  if (timeline.violations.length > 0) throw new Error('a plain run broke an invariant');
}

/**
 * Measures the cost of the linearizability check by running with and without it. Each variant goes first once, because
 * with a fixed order even two identical runs differ by up to 10%.
 */
function benchLinearizability(): void {
  const others = INVARIANTS_IN_CHECK_ORDER.filter(({ name }) => name !== 'linearizability');
  const asChosen = specUnderLoad(10, 1000);
  const raft = { ...asChosen.raft, sessions: 'sessions', clientRetries: 10 } as const;
  for (const [name, spec] of Object.entries({ load: asChosen, 'load, with sessions': { ...asChosen, raft } })) {
    const ratios = Array.from({ length: 13 }, () => {
      const [all = 0, without = 1] = measureMonitorCpu(spec, [INVARIANTS_IN_CHECK_ORDER, others]);
      const [withoutFirst = 1, allSecond = 0] = measureMonitorCpu(spec, [others, INVARIANTS_IN_CHECK_ORDER]);
      return (all + allSecond) / (without + withoutFirst);
    });
    print(`${name}: time with / without checked answers`, median(ratios.slice(2)).toFixed(2));
  }
}

/**
 * Returns the CPU time of the same run under each list of invariants. The runs are interleaved, because a busy
 * machine's speed varies.
 */
function measureMonitorCpu(spec: ClusterSpec, lists: readonly (typeof INVARIANTS_IN_CHECK_ORDER)[]): number[] {
  const runs = lists.map((invariants) => {
    const run = openClusterRun(spec);
    return { run, monitor: createInvariantMonitor(spec, run.world(), invariants), us: 0 };
  });
  collectGarbage();
  for (let atUs = 0; atUs <= 10 * SECOND; atUs += SECOND / 20) {
    for (const run of runs) {
      const before = process.cpuUsage();
      while (run.run.advance(atUs)) run.monitor.observe(run.run);
      const { user, system } = process.cpuUsage(before);
      run.us += user + system;
    }
  }
  return runs.map(({ us }) => us);
}

/** Measures scanning a run for the matches of a condition, as breakpoints, properties and the event search do. */
function benchScans(): void {
  const timeline = Timeline.of(specUnderLoad(20, 1000));
  timeline.extendTo({ steps: 100_000 });
  for (const [name, source] of [
    ['state', 'leader(S3) && S3.commitIndex >= 99999'],
    ['state, all servers', 'count(role == "leader") > 1'],
    ['event', 'event.type == "RoleChanged" && event.to == "leader"'],
  ] as const) {
    const parsed = parseCondition(source, 5);
    if ('problem' in parsed) throw new Error(source);
    const rates: number[] = [];
    for (let round = 0; round < 4; round++) {
      const { ms } = timed(() => findHitsBetween(timeline, parsed.query, 0, timeline.steps));
      rates.push((timeline.steps / ms) * 1000);
    }
    print(`scan for a breakpoint, ${name}: steps/s, best of 4`, percentile(rates, 1).toFixed(0));
  }
}

function benchMillionSteps(): void {
  const timeline = Timeline.of(specUnderLoad(140, 1000));
  const marks: { steps: number; us: number }[] = [];
  for (const goal of [10_000, 50_000, 100_000, 200_000, 500_000, 800_000, 990_000, 1_000_000]) {
    const from = timeline.steps;
    const { ms } = timed(() => timeline.extendTo({ steps: goal }));
    marks.push({ steps: goal, us: (ms * 1000) / (timeline.steps - from) });
  }
  const figures = marks.slice(1).map((mark) => `${mark.steps / 1000}k ${mark.us.toFixed(2)}`);
  print('cost per step (us) up to', figures.join(' '));
  const early = marks[1]?.us ?? 1;
  const worst = Math.max(...marks.slice(2).map((mark) => mark.us));
  print('cost per step, worst later stretch / 10k-50k', (worst / early).toFixed(2));
  benchSeeks(timeline);
}

function benchSeeks(timeline: Timeline): void {
  const times: number[] = [];
  let key = 12345;
  for (let index = 0; index < 6000; index++) {
    key = (Math.imul(key, 1103515245) + 12345) >>> 0;
    const step = key % timeline.steps;
    const { ms } = timed(() => timeline.worldAt(step));
    if (index >= 1000) times.push(ms);
  }
  print(
    `seek in ${timeline.steps} steps, median / 99th percentile (ms)`,
    `${median(times).toFixed(3)} / ${percentile(times, 0.99).toFixed(3)}`,
  );
}

/** Measures the waits when a user branches, compares or edits. Each is timed on a freshly opened run. */
function benchBranches(): void {
  const branching: number[] = [];
  const comparing: number[] = [];
  const editing: number[] = [];
  for (let round = 0; round < 9; round++) {
    const short = Timeline.of({ ...specUnderLoad(4, 1000), seed: round + 1 });
    short.extendTo({ steps: 2000 });
    const half = 1000 + round;
    const crash: ClusterPlacedAction = { place: { afterStep: half }, action: { do: 'crash', server: 1 } };
    const branched = timed(() => {
      const branch = short.branch(half, [crash]);
      branch.extendTo({ atUs: short.endUs });
      return branch;
    });
    branching.push(branched.ms);
    const compared = timed(() => {
      const finder = new DifferenceFinder(short, branched.value, half);
      while (finder.advance(1));
    });
    comparing.push(compared.ms);
    const long = Timeline.of({ ...specUnderLoad(10, 1000), seed: round + 1 });
    long.extendTo({ steps: 20_000 });
    const [first] = long.spec.actions;
    if (first === undefined) throw new Error('nothing was done');
    editing.push(
      timed(() => {
        const { timeline } = replaceActionsInRun(long, new Map([[first, []]]));
        timeline.extendTo({ atUs: long.endUs });
        return timeline.worldAt(timeline.steps);
      }).ms,
    );
  }
  const figure = (values: readonly number[]): string =>
    `${median(values).toFixed(1)} / ${percentile(values, 1).toFixed(1)}`;
  print('branch in the middle of 2,000 events, median / worst (ms)', figure(branching));
  print('compare the two runs, median / worst (ms)', figure(comparing));
  print('edit at the start of 20,000 events, median / worst (ms)', figure(editing));
}

/** Measures telling windows of a run with a million events: the rows with their sentences, from a cold cache. */
function benchStory(): void {
  for (const [name, spec] of Object.entries({ idle: toValidSpec(RAFTSCOPE), load: specUnderLoad(600, 200) })) {
    const timeline = Timeline.of(spec);
    timeline.extendTo({ steps: 1_000_000 });
    const context = { timeline, name: formatAddress, texts: en };
    const tell = (firstStep: number, steps: number) => {
      const story = buildStory(timeline, { firstStep, lastStep: firstStep + steps });
      return [story, story.items.map((item) => describeStoryItem(item, context))];
    };
    // Each window crosses the boundary of a block, and is far from the others.
    const times = Array.from({ length: 31 }, (_, index) => timed(() => tell(30_000 * index + 10_750, 500)).ms);
    const figure = `${median(times).toFixed(1)} / ${percentile(times, 1).toFixed(1)}`;
    print(`story, ${name}: 500 events around the cursor, median / worst (ms)`, figure);
    // Memory is not measured: a story evicts cached blocks of earlier ones, which skews the heap's growth.
    for (const steps of [10_000, 100_000]) {
      const { ms } = timed(() => tell(5 * steps, steps));
      print(`story, ${name}: ${steps} events, µs per event`, ((1000 * ms) / steps).toFixed(1));
    }
  }
}

const FIGURE_8 = `servers: 5
S1 becomes leader
S1 commits x=1
S1 appends x=2
S1 replicates to S2
S1 crashes
S5 becomes leader with S3, S4
S5 appends x=3
S5 crashes
S1 restarts
S1 becomes leader with S2, S3
S1 replicates x=2 to S3
S1 crashes
S5 restarts
who can win?
S5 becomes leader
S5 replicates to S2, S3, S4`;

const FIGURE_7 = `L: 1 1 1 4 4 5 5 6 6 6
a: 1 1 1 4 4 5 5 6 6
b: 1 1 1 4
c: 1 1 1 4 4 5 5 6 6 6 6
d: 1 1 1 4 4 5 5 6 6 6 7 7
e: 1 1 1 4 4 4 4
f: 1 1 1 2 2 2 3 3 3 3 3`;

/** Each log leaves the first at another index, so that every pair conflicts. */
function writeDivergentLogs(): string {
  const rows = Array.from({ length: 9 }, (_, row) => {
    const terms = Array.from({ length: 100 }, (_, position) => (position < 100 - 10 * row ? 1 : row + 1));
    return `S${row + 1}: ${terms.join(' ')}`;
  });
  return rows.join('\n');
}

function benchLogTable(name: string, text: string, rounds: number): void {
  const compiled = compileScript(text);
  if (!compiled.ok) throw new Error(`the logs "${name}" have a mistake`);

  const moment = { spec: scenarioToSpec(compiled.value.scenario), world: compiled.value.world, committed: null };
  const times = Array.from({ length: rounds }, () => timed(() => runToCompletion(buildLogTableAt(moment, false))).ms);
  print(`all verdicts of ${name}, median (ms)`, median(times).toFixed(1));
}

function benchScripts(): void {
  const measure = (name: string, text: string, rounds: number): void => {
    if (!compileScript(text).ok) throw new Error(`the script "${name}" has a mistake`);
    const times = Array.from({ length: rounds }, () => timed(() => compileScript(text)).ms);
    print(`compile a script, ${name}, median (ms)`, median(times).toFixed(1));
  };

  measure('Figure 8', FIGURE_8, 201);
  benchLogTable('Figure 7', FIGURE_7, 201);
  benchLogTable('nine servers with 100 entries each', writeDivergentLogs(), 21);
  for (const length of [100, 1000]) {
    const commits = Array.from({ length: length - 1 }, (_, index) => `S1 commits x=${index}`);
    measure(`${length} lines`, ['S1 becomes leader', ...commits].join('\n'), 7);
  }
}

console.log(`node ${process.version}, one core, switches: ${preset.title}`);
benchIdle();
if (chosen === 'paper-basics') benchEditedCode();
benchIdleMemory();
benchFreshMemory();
benchLoad();
benchLinearizability();
benchBranches();
benchLoadMemory();
benchScans();
benchMillionSteps();
benchStory();
benchScripts();
