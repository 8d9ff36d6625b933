import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { BROKEN_RULE_NAMES, type BrokenRuleName, getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { createBrokenRuleSearchTask } from '#features/find-run/state/parallel-search.ts';
import type { searchJob } from '#features/find-run/state/search-job.ts';
import { bundleInFolder, extractCommit } from '../lib/other-commit.ts';
import { parseSeedRange } from '../lib/seed-range.ts';

// npm run more -- search-speed COMMIT [--seeds A..B] [--seconds N] [--goal guarantee] [--finish] [RULE ...]
// Runs the random search of that commit and of the working tree in turns, for each unsafe broken rule or the listed
// ones. Prints the median over the seeds of the processor time until the first counterexample.
//
// --seconds N       gives up a search after that much processor time
// --goal guarantee  ignores violations that are only warning signs, such as a vote that is forgotten but not cast again
// --finish          runs each search to its end, and also prints the length of its result and whether a client is harmed

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seeds: { type: 'string', default: '1..5' },
    seconds: { type: 'string', default: '2' },
    goal: { type: 'string', default: 'any' },
    finish: { type: 'boolean', default: false },
  },
});
const [commit, ...listed] = positionals;
const unsafeRules = BROKEN_RULE_NAMES.filter((name) => getBrokenRule(name).falls !== undefined);
const rules = unsafeRules.filter((name) => listed.length === 0 || listed.includes(name));
const limitMs = 1000 * Number(values.seconds);

const isValid = rules.length >= listed.length && limitMs > 0 && ['any', 'guarantee'].includes(values.goal);
if (commit === undefined || !isValid) {
  console.error(
    'usage: npm run more -- search-speed COMMIT [--seeds A..B] [--seconds N] [--goal guarantee] [--finish] [UNSAFE_RULE ...]',
  );
  process.exit(2);
}

type SearchJob = typeof searchJob;

/** Both numbers are infinite if nothing was found. */
interface Measurement {
  readonly firstMs: number;
  readonly length: number;
  readonly showsHarm: boolean;
}

async function loadSearchJob(folder: string): Promise<SearchJob> {
  const bundle = bundleInFolder(folder, 'src/features/find-run/state/search-job.ts');
  const loaded = (await import(pathToFileURL(bundle).href)) as { readonly searchJob: SearchJob };
  return loaded.searchJob;
}

function getCpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

function measure(job: SearchJob, rule: BrokenRuleName, seed: number): Measurement {
  const task = createBrokenRuleSearchTask(rule, { kind: 'anyRule' });
  const startMs = getCpuMs();
  let result: Measurement = { firstMs: Infinity, length: Infinity, showsHarm: false };

  for (const buildReport of job({ ...task, way: 'random', seed, endsAtHarm: values.goal === 'guarantee' })) {
    const spentMs = getCpuMs() - startMs;
    const { found } = buildReport(spentMs);
    if (found !== null) {
      const firstMs = Math.min(result.firstMs, spentMs);
      result = { firstMs, length: found.length, showsHarm: found.harm !== undefined };
    }
    if (spentMs >= limitMs || (found !== null && !values.finish)) break;
  }
  return result;
}

function getMedian(numbers: readonly number[]): number {
  return numbers.toSorted((a, b) => a - b)[numbers.length >> 1] ?? Infinity;
}

function summarize(measurements: readonly Measurement[]): Measurement {
  return {
    firstMs: getMedian(measurements.map(({ firstMs }) => firstMs)),
    length: getMedian(measurements.map(({ length }) => length)),
    showsHarm: 2 * measurements.filter(({ showsHarm }) => showsHarm).length > measurements.length,
  };
}

function format({ firstMs, length, showsHarm }: Measurement): string {
  if (firstMs === Infinity) return 'not found';
  const time = `${firstMs.toFixed(0)} ms`;
  return values.finish ? `${time}, ${length} events${showsHarm ? ', harm' : ''}` : time;
}

interface Version {
  readonly job: SearchJob;
  /** One summary for each rule so far. */
  readonly byRule: Measurement[];
}

const versions: readonly Version[] = [
  { job: await loadSearchJob(extractCommit(commit)), byRule: [] },
  { job: await loadSearchJob('.'), byRule: [] },
];
const { first, last } = parseSeedRange(values.seeds);

function printRow(title: string, describe: (byRule: readonly Measurement[]) => string): void {
  console.log([title, ...versions.map(({ byRule }) => describe(byRule))].join(' | '));
}

// Without a warm-up, the first rule would pay for compiling the engine.
for (const { job } of versions) measure(job, 'countUnwritten', 0);

console.log(`rule | ${commit} | working tree`);
for (const rule of rules) {
  const turns = versions.map((version) => ({ ...version, bySeed: [] as Measurement[] }));
  for (let seed = first; seed <= last; seed++)
    for (const { job, bySeed } of turns) bySeed.push(measure(job, rule, seed));

  for (const { byRule, bySeed } of turns) byRule.push(summarize(bySeed));
  printRow(rule, (byRule) => byRule.slice(-1).map(format).join());
}

printRow('median', (byRule) => format({ ...summarize(byRule), showsHarm: false }));
printRow('rules found', (byRule) => `${byRule.filter(({ firstMs }) => firstMs < Infinity).length} of ${rules.length}`);
if (values.finish) printRow('with harm', (byRule) => `${byRule.filter(({ showsHarm }) => showsHarm).length}`);
