// npm run more -- code-paths: how many of the servers' events have a path through the listing, and how long a line
// breakpoint takes to search a million events. With --presets, it stops after the presets.
import { runToCompletion } from '#base/job.ts';
import { LineScan } from '#languages/code/model/paths/line-scan.ts';
import { canHavePaths, traceEvent } from '#languages/code/model/paths/path.ts';
import { type HandledInput, replayInputs } from '#languages/code/model/paths/replay.ts';
import { compileIfValid, replayScript } from '#languages/script/model/transcription/transcribe.ts';
import { DEFAULT_SWITCHES, SWITCH_NAMES } from '#raft/switches.ts';
import { PRESETS } from '#scenario/presets.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { readCases, TRANSCRIPT_FILES } from '../../test/languages/script/transcripts.ts';
import { runTimeline } from '../../test/run-timeline.ts';
import { ALL_SCENES } from '../../test/scenes/answer-keys.ts';
import { loadScene, simulateWholeScene } from '../../test/scenes/support.ts';

const SEEDS = Array.from({ length: 20 }, (_, index) => index + 1);

const FREE_PLAY_ACTIONS = [
  { at: 300, do: 'submit', client: 'C1', command: 'add n 1', every: 100, until: 4000 },
  { at: 350, do: 'submit', client: 'C1', command: 'get n', every: 400, until: 4000 },
  { at: 450, do: 'submit', client: 'C2', server: 'S3', command: 'get n', every: 400, until: 4000 },
  { at: 800, do: 'crash', server: 'S1' },
  { at: 1400, do: 'restart', server: 'S1' },
  {
    at: 1800,
    do: 'partition',
    groups: [
      ['S1', 'S2'],
      ['S3', 'S4', 'S5'],
    ],
  },
  { at: 2800, do: 'healAll' },
  { at: 3400, do: 'crash', server: 'leader' },
];

function getEventKind([first]: readonly HandledInput[]): string {
  return first?.input.type === 'Received' ? first.input.message.type : (first?.input.type ?? '');
}

/** Whether an input brings a read or its readIndex, or finds one waiting. */
function concernsRead({ before, input }: HandledInput): boolean {
  if (before.raft.reads.length > 0) return true;
  if (input.type !== 'Received') return false;

  const { message } = input;
  return message.type.startsWith('ReadIndex') || (message.type === 'ClientRequest' && message.read !== undefined);
}

function report(title: string, timelines: readonly Timeline[]): void {
  const reasons = new Map<string, number>();
  const kinds = new Map<string, { all: number; withPath: number }>();
  let events = 0;
  let withPath = 0;
  const reads = { all: 0, withPath: 0 };

  for (const timeline of timelines.filter(({ spec }) => canHavePaths(spec))) {
    for (const [, inputs] of replayInputs(timeline, 1, timeline.steps)) {
      const path = traceEvent(inputs);
      events++;
      if ('handlers' in path) withPath++;
      else reasons.set(path.reason, (reasons.get(path.reason) ?? 0) + 1);

      if (inputs.some(concernsRead)) {
        reads.all++;
        if ('handlers' in path) reads.withPath++;
      }

      const kind = getEventKind(inputs);
      const counts = kinds.get(kind) ?? { all: 0, withPath: 0 };
      counts.all++;
      if ('handlers' in path) counts.withPath++;
      kinds.set(kind, counts);
    }
  }

  const others = [...reasons].map(([reason, count]) => `, ${count} ${reason}`).join('');
  console.log(`${title}: ${((100 * withPath) / events).toFixed(2)}% of ${events} events${others}`);
  if (reads.all > 0) console.log(`  events of reads that bypass the log: ${reads.withPath} of ${reads.all}`);
  for (const [kind, counts] of kinds) {
    if (counts.withPath < counts.all) console.log(`  ${kind}: ${counts.withPath} of ${counts.all}`);
  }
}

function isBasicRaft({ spec }: Timeline): boolean {
  const hasDefaults = SWITCH_NAMES.every((name) => spec.raft[name] === DEFAULT_SWITCHES[name]);
  return hasDefaults && spec.broken.length === 0 && spec.rules === undefined;
}

const READ_SETTINGS = (['readIndex', 'lease', 'local'] as const).map((reads) => ({
  id: `reads=${reads}`,
  raft: { reads, noOpOnElection: true, stickiness: reads === 'lease' },
}));

for (const { id, raft } of [...PRESETS, ...READ_SETTINGS]) {
  const scenarios = SEEDS.map((seed) => ({
    raftlight: 1,
    servers: 5,
    clients: 2,
    seed,
    raft,
    actions: FREE_PLAY_ACTIONS,
  }));
  const runs = scenarios.map((scenario) => runTimeline(scenario, { atUs: 5_000_000 }));
  report(`free play, ${id}`, runs);
}
if (process.argv.includes('--presets')) process.exit(0);

const scripts = TRANSCRIPT_FILES.flatMap(({ path }) => readCases(path))
  .flatMap(({ script }) => runToCompletion(compileIfValid(script)) ?? [])
  .map((compiled) => runToCompletion(replayScript(compiled)));
report('scripts', scripts);
report('scripts with the default switches', scripts.filter(isBasicRaft));

const scenes: Timeline[] = [];
for (const { id, variant } of ALL_SCENES) {
  const { timeline } = await simulateWholeScene(await loadScene(id, variant), id, variant);
  scenes.push(timeline);
}
report('library', scenes);
report('library with the default switches', scenes.filter(isBasicRaft));

const load = { at: 300, do: 'submit', client: 'C1', command: 'add n 1', every: 100, until: 10_000_000 };
const longRun = runTimeline({ raftlight: 1, servers: 5, actions: [load] }, { steps: 1_000_000 });
const scan = new LineScan(longRun, { id: 'commit.set', servers: [] });
const batchesMs: number[] = [];
while (scan.step < longRun.steps) {
  const startMs = performance.now();
  scan.scanTo(longRun.steps, scan.batchSize);
  batchesMs.push(performance.now() - startMs);
}

const seconds = batchesMs.reduce((sum, ms) => sum + ms) / 1000;
console.log(`a million events: ${seconds.toFixed(1)} s, longest batch ${Math.max(...batchesMs).toFixed(0)} ms`);
