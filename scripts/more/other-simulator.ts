// npm run more -- other-simulator FOLDER: benchmarks this engine against andifathulms/raft-simulator, whose source is
// in FOLDER, in one process. Both simulate 60 seconds of five idle servers (one-way latency 10 to 15 ms, election
// timeout 100 to 200 ms, heartbeats every 50 ms), keep the history and check their invariants after every event.
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { build } from 'vite';
import { scenes } from '../lib/scenes.ts';
import { median } from '../lib/statistics.ts';

const [folder] = process.argv.slice(2);
if (!folder) {
  console.error('usage: npm run more -- other-simulator FOLDER, with the source of andifathulms/raft-simulator in it');
  process.exit(2);
}
const OUT = '.cache/beside';
const WARM_ROUNDS = 30;
const COLD_PROCESSES = 21;

const program = `
import { parseScenario } from '${resolve('src/scenario/parse.ts')}';
import { scenarioToSpec } from '${resolve('src/scenario/spec.ts')}';
import { Timeline } from '${resolve('src/timeline/timeline.ts')}';
import { run, scenario } from '@/lib/sim/simulation';

const raft = { electionTimeoutMs: [100, 200], heartbeatMs: 50 };
const played = {
  ours: (seed) => {
    const parsed = parseScenario({ raftlight: 1, seed, servers: 5, clients: 0, raft, network: { latencyMs: [10, 15] } });
    const timeline = Timeline.of(scenarioToSpec(parsed.value));
    timeline.extendTo({ atUs: 60_000_000 });
  },
  theirs: (seed) => {
    const network = { latencyMin: 10, latencyMax: 15, dropPerMille: 0, duplicatePerMille: 0 };
    const timers = { electionTimeoutMin: 100, electionTimeoutMax: 200, heartbeatInterval: 50 };
    run(scenario({ seed, network, ...timers, maxSteps: 1e9, maxTime: 60_000 }));
  },
};
const timed = (whose, seed) => {
  const start = performance.now();
  played[whose](seed);
  return performance.now() - start;
};
const median = (values) => values.sort((a, b) => a - b)[values.length >> 1];
const [what] = process.argv.slice(2);
if (what !== 'warm') console.log(timed(what, 1));
else {
  for (let seed = 1; seed <= 60; seed++) timed('ours', seed);
  for (let seed = 1; seed <= 10; seed++) timed('theirs', seed);
  const times = { ours: [], theirs: [] };
  for (let seed = 1; seed <= ${WARM_ROUNDS}; seed++) {
    for (let nth = 0; nth < 10; nth++) times.ours.push(timed('ours', 100 * seed + nth));
    times.theirs.push(timed('theirs', seed));
  }
  console.log(JSON.stringify([median(times.ours), median(times.theirs)]));
}
`;
mkdirSync(OUT, { recursive: true });
writeFileSync(`${OUT}/main.js`, program);
await build({
  configFile: false,
  plugins: [scenes()],
  resolve: { alias: { '@': resolve(folder) } },
  logLevel: 'error',
  publicDir: false,
  build: {
    ssr: `${OUT}/main.js`,
    outDir: `${OUT}/built`,
    emptyOutDir: true,
    minify: false,
    rolldownOptions: { output: { codeSplitting: false } },
  },
});
const run = (what: string): string =>
  execFileSync(process.execPath, [`${OUT}/built/main.js`, what], { encoding: 'utf8' });
const perSecond = (ms: number): string => `${Math.round(60_000 / ms)} simulated seconds a second`;

const [ours, theirs] = JSON.parse(run('warm')) as [number, number];
console.log(`warm:  ${perSecond(ours)}, theirs ${perSecond(theirs)}: ${(theirs / ours).toFixed(1)} times`);
const cold: Record<'ours' | 'theirs', number[]> = { ours: [], theirs: [] };
for (let nth = 0; nth < COLD_PROCESSES; nth++)
  for (const whose of ['ours', 'theirs'] as const) cold[whose].push(Number(run(whose)));
const first = median(cold.ours);
const theirFirst = median(cold.theirs);
console.log(
  `first run of a process: ${first.toFixed(0)} ms, theirs ${theirFirst.toFixed(0)} ms: ${(theirFirst / first).toFixed(1)} times`,
);
