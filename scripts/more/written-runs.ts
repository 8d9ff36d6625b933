import { runToCompletion } from '#base/job.ts';
import { BROKEN_RULE_NAMES, getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { writeCounterexample } from '#features/find-run/model/counterexample-script.ts';
import { writeRun } from '#languages/script/model/transcription/write-run.ts';
import { emptyClusterScenario } from '#scenario/defaults.ts';
import { mergeSpecIntoScenario } from '#scenario/spec.ts';
import { createRandomHarmSearch } from '../../test/features/find-run/model/harm.ts';
import { compareKnownAndTold } from '../../test/languages/script/transcription/known-and-told.ts';
import { interruptReplication, listRaftSceneRuns, playFreely } from '../../test/languages/script/transcription/runs.ts';

// npm run more -- written-runs free 1000 5001
// Writes that many random runs of free play as scripts, from that seed on.
//
// npm run more -- written-runs interrupted 300
// The same for runs whose crashes and partitions fall within a round of replication.
//
// npm run more -- written-runs scenes
// Writes each Raft scene of the library, up to its last stop.
//
// npm run more -- written-runs rules 20
// Searches for at most that many seconds of CPU time for each rule whose breaking is unsafe, and writes the result.

const [kind = 'free', amount, firstSeed = '1'] = process.argv.slice(2);

const getCpuSeconds = (): number => process.cpuUsage().user / 1e6;
const getMedian = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0;

function writeAll(runs: readonly ({ readonly name: string } & ReturnType<typeof playFreely>)[]): void {
  const lineCounts: number[] = [];
  let complete = 0;
  let differing = 0;
  let withAddedElection = 0;
  for (const { name, scenario, timeline } of runs) {
    const written = runToCompletion(writeRun(scenario, timeline, timeline.steps));
    if (!written.ok) {
      console.log(`${name} | ${written.error}`);
      continue;
    }

    lineCounts.push(written.value.text.split('\n').length);
    const mismatches = Object.values(compareKnownAndTold(timeline, written.value.text)).flat();
    if (mismatches.length === 0) complete++;

    const differences = written.value.differences.filter(({ kind }) => kind !== 'startingCommands');
    if (differences.length === 0) continue;

    differing++;
    if (differences.some(({ kind }) => kind === 'addedElection')) withAddedElection++;
    console.log(`${name} | differs in ${differences.map(({ kind }) => kind).join(', ')}`);
  }
  console.log(`${lineCounts.length} of ${runs.length} written, with a median of ${getMedian(lineCounts)} lines`);
  console.log(`${complete} have exactly the run's commits and answers`);
  console.log(`${differing} differ from their run, ${withAddedElection} of them by an added election`);
}

function writeCounterexamples(maxSeconds: number): void {
  const rules = BROKEN_RULE_NAMES.filter((name) => getBrokenRule(name).falls !== undefined);
  const stepCounts: number[] = [];
  const seconds: number[] = [];

  for (const name of rules) {
    const search = createRandomHarmSearch(name, 1);
    const endSeconds = getCpuSeconds() + maxSeconds;
    while (!search.progress.isComplete && getCpuSeconds() < endSeconds) search.advance(1000);
    const { foundRun } = search.progress;
    if (foundRun === null) {
      console.log(`${name} | nothing found`);
      continue;
    }

    const scenario = mergeSpecIntoScenario(emptyClusterScenario(3), foundRun.spec);
    const startSeconds = getCpuSeconds();
    const script = runToCompletion(writeCounterexample({ scenario, step: foundRun.step }));
    seconds.push(getCpuSeconds() - startSeconds);
    if (script !== null) stepCounts.push(script.harmLine - script.firstLine + 1);
    console.log(
      `${name} | ${script === null ? 'timed run' : `${script.invariant} | ${script.text.replaceAll('\n', ' / ')}`}`,
    );
  }

  console.log(`${stepCounts.length} of ${seconds.length} counterexamples are scripts, for ${rules.length} rules`);
  console.log(`median: ${getMedian(stepCounts)} steps, written in ${getMedian(seconds).toFixed(2)} s`);
}

const play = kind === 'interrupted' ? interruptReplication : playFreely;
const seeds = Array.from({ length: Number(amount ?? 100) }, (_, index) => Number(firstSeed) + index);

if (kind === 'rules') writeCounterexamples(Number(amount ?? 20));
else if (kind === 'scenes') writeAll(await listRaftSceneRuns());
else writeAll(seeds.map((seed) => ({ name: `seed ${seed}`, ...play(seed) })));
