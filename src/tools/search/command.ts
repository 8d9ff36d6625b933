import { parseArgs } from 'node:util';
import { findClosestName } from '../../base/closest-name.ts';
import { BROKEN_RULE_NAMES, type BrokenRuleName, preservesLiveness } from '../../engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '../../engine/cluster/cluster.ts';
import { INVARIANTS, type InvariantName } from '../../engine/safety/invariants.ts';
import { type CliIo, ExitCode, printResult, showRunProgress, writeOutputFile } from '../../package/cli/io.ts';
import { getFileArgument, parseTimeOption, type Subcommand, UsageError } from '../../package/cli/subcommand.ts';
import { parseClaim } from '../../run/query/compile.ts';
import { claimToSearchGoal, createGoalChecker, type SearchGoal } from '../../run/query/goal.ts';
import { formatScenario } from '../../run/scenario/format.ts';
import { scenarioToSpec } from '../../run/scenario/spec.ts';
import { getHostLabel, type Scenario } from '../../run/scenario/types.ts';
import { listStopsReachedBy } from '../../run/timeline/stop-finder.ts';
import { Timeline } from '../../run/timeline/timeline.ts';
import { en } from '../../texts/en/index.ts';
import { describeQueryError } from '../../texts/say/problems.ts';
import { isHarmless } from './model/methods.ts';
import { decisiveText, triedAllText } from './say.ts';
import { searchInSlices } from './state/search-in-slices.ts';
import type { FoundScenario, SearchReport, SearchTask } from './state/task.ts';
import {
  bestIn,
  FIRST_SEED,
  type Reports,
  randomEventsIn,
  type StartWay,
  searchAllWays,
  spentMsOf,
  taskWithout,
} from './state/ways.ts';
import { foundStops, stepText, toldSteps } from './story.ts';

const words = en.findRun;

/** For so long a way to search works before it looks whether it is to go on. */
const SLICE_MS = 50;

const DEFAULT_SECONDS = '30';

/** What `search` is to find, from where on, and for how long it may look. */
interface SearchArguments {
  /** The rule to break on purpose. */
  readonly breaking: BrokenRuleName | null;
  readonly goal: SearchGoal;
  readonly seconds: number;
  readonly seed: number;
  /** Null: from the start. */
  readonly atUs: number | null;
  /** Where the run goes that is found. */
  readonly out: string | null;
  readonly json: boolean;
}

export const search: Subcommand = {
  name: 'search',
  help: `raftlight search FILE                  looks for a run that breaks a safety rule, and makes it short
    --break NAME     breaks this rule of Raft on purpose
    --rule NAME      looks for a run that breaks this safety rule, and stops there
    --property TEXT  looks for a run that breaks "always ...", or shows "sometimes ..."
    --at 2s          begins at this time of the scenario; without it, at its start
    --seconds N      gives up after so many seconds; without it, after 30
    --seed N         tries other random runs; without it, those that the page tries first
    -o OUT           saves the run as a scenario
    --json           prints one JSON object instead of text`,
  parse: (argv) => {
    const { values, positionals } = parseArgs({
      args: argv,
      options: {
        break: { type: 'string' },
        rule: { type: 'string' },
        property: { type: 'string' },
        at: { type: 'string' },
        seconds: { type: 'string' },
        seed: { type: 'string' },
        out: { type: 'string', short: 'o' },
        json: { type: 'boolean' },
        strict: { type: 'boolean' },
      },
      allowPositionals: true,
    });
    const file = getFileArgument(positionals);
    const { seconds = DEFAULT_SECONDS, seed = String(FIRST_SEED), out = null, json = false, strict = false } = values;
    const args = {
      goal: readGoal(values.rule, values.property),
      breaking: values.break === undefined ? null : readBroken(values.break),
      seconds: readCount('--seconds', seconds, 99_999),
      seed: readCount('--seed', seed, MOST_SEEDS),
      atUs: parseTimeOption('--at', values.at, null),
      out,
      json,
    };
    return { file, strict, execute: (io, scenario) => searchCommand(scenario, args, io) };
  },
  runInWorker: (task, report) => void searchInSlices(task as Parameters<StartWay>[0], SLICE_MS, report),
};

const MOST_SEEDS = 999;

function readCount(option: string, text: string, most: number): number {
  if (/^[1-9]\d*$/.test(text) && Number(text) <= most) return Number(text);
  throw new UsageError(`${option}: expected a whole number from 1 to ${most}, found "${text}"`);
}

function meant(name: string, names: readonly string[]): string {
  const near = findClosestName(name, names);
  return near === null ? 'docs/raft.md has the list' : `did you mean "${near}"?`;
}

function readBroken(name: string): BrokenRuleName {
  const known = BROKEN_RULE_NAMES.find((other) => other === name);
  if (known !== undefined) return known;
  throw new UsageError(`--break: there is no rule "${name}" to break; ${meant(name, BROKEN_RULE_NAMES)}`);
}

function readGoal(name: string | undefined, property: string | undefined): SearchGoal {
  if (name === undefined) return property === undefined ? { kind: 'anyRule' } : readProperty(property);
  if (property !== undefined) throw new UsageError('expected --rule or --property, found both');
  const names = Object.keys(INVARIANTS) as InvariantName[];
  const rule = names.find((other) => other === name || INVARIANTS[other].code === name);
  if (rule !== undefined) return { kind: 'rule', rule };
  throw new UsageError(`--rule: there is no safety rule "${name}"; ${meant(name, names)}`);
}

function readProperty(source: string): SearchGoal {
  const parsed = parseClaim(source);
  if ('problem' in parsed) throw new UsageError(`--property: ${describeQueryError(parsed.problem, en)}`);
  const goal = claimToSearchGoal(parsed.query);
  if (goal === null)
    throw new UsageError('--property: no run that ends can break "eventually"; use always or sometimes');
  return goal;
}

/** `search`: looks for a run that breaks a rule or a property, and tells how it goes. */
async function searchCommand(scenario: Scenario, args: SearchArguments, io: CliIo): Promise<ExitCode> {
  const { goal, json, out } = args;
  const task = taskOf(scenario, args, io);
  if (task === null) {
    io.err(`${'source' in goal ? words.already[goal.kind] : ''}\n`);
    return ExitCode.unsafe;
  }
  if (task.breaking !== null && preservesLiveness(task.breaking)) {
    const reason = `${words.recovers} ${words.whyRecovers[task.breaking]}`;
    io.out(`${json ? JSON.stringify({ ...report({}, null), reason }, null, 2) : reason}\n`);
    return ExitCode.ok;
  }
  let firstText = null as string | null;
  const reports = await searchFor(task, args.seconds, io, (first) => {
    firstText = runText(printed(task, first, goal));
    const text = `${firstText}\n${words.seekingHarm}\n`;
    if (!json && out !== '-') io.out(text);
    else if (io.progress !== undefined) io.err(text);
  });
  const best = bestIn(reports);
  const found = best && printed(task, best, goal);
  if (found !== null && out !== null && !writeOutputFile(formatScenario(found.scenario), out, io))
    return ExitCode.badInput;
  const text = found === null ? noneText(task, goal, reports).join('\n') : runText(found);
  if (json) printResult(JSON.stringify(report(reports, found), null, 2), [out], io);
  else printResult(text === firstText && out !== '-' ? words.noFurtherHarm : text, [out], io);
  return found === null ? ExitCode.ok : ExitCode.unsafe;
}

function runText({ head, events, settings }: PrintedRun): string {
  return [head, ...events, ...settings].join('\n');
}

/** Null if there is nothing to look for, as what is to be found is there already. */
function taskOf(file: Scenario, { goal: aim, breaking, atUs, seed }: SearchArguments, io: CliIo): SearchTask | null {
  // Whoever says what to find, or from where on, means this run. Else the search may choose the settings that a rule needs.
  const mayChoose = atUs === null && (aim.kind === 'anyRule' || (aim.kind === 'rule' && !isHarmless(breaking)));
  if (breaking !== null && mayChoose) return { ...taskWithout(breaking, aim), seed };
  const scenario = breaking === null ? file : { ...file, broken: [...new Set([...(file.broken ?? []), breaking])] };
  const run = openClusterRun(scenarioToSpec(scenario));
  while (atUs !== null && run.advance(atUs)) showRunProgress(io, run.step, run.nowUs, atUs);
  return createGoalChecker(aim).isReachedAt(run.world())
    ? null
    : { aim, scenario, step: run.step, breaking: null, seed };
}

/**
 * Searches until the time is up or nothing better is to be expected. If the search goes on from a violation to harm that
 * a client can see, which takes much longer, `onFirstViolation` is called once before that.
 */
function searchFor(
  task: SearchTask,
  seconds: number,
  { spawnWorker, progress }: CliIo,
  onFirstViolation: (found: FoundScenario) => void,
): Promise<Reports> {
  const startWay: StartWay = (way, hear) =>
    spawnWorker?.(search.name, way, (news) => hear(news as SearchReport)) ?? searchInSlices(way, SLICE_MS, hear);
  let awaitsFirst = task.aim.kind === 'anyRule' && !isHarmless(task.breaking);
  return new Promise((resolve) => {
    const work = searchAllWays(task, startWay, (reports, isDone) => {
      const spentMs = spentMsOf(reports);
      if (isDone || spentMs >= seconds * 1000) {
        work.stop();
        return resolve(reports);
      }
      const first = awaitsFirst ? shortestIn(reports) : undefined;
      if (first !== undefined) {
        awaitsFirst = false;
        onFirstViolation(first);
      }
      progress?.(words.searching(eventsIn(reports), Math.floor(spentMs / 1000)));
    });
  });
}

/** The shortest run found so far. Undefined until both strategies have reported, which takes a fraction of a second. */
function shortestIn(reports: Reports): FoundScenario | undefined {
  const all = Object.values(reports);
  if (all.length < 2) return undefined;
  return all.flatMap(({ found }) => found ?? []).sort((a, b) => a.length - b.length)[0];
}

function eventsIn(reports: Reports): number {
  return Object.values(reports).reduce((sum, { events }) => sum + events, 0);
}

function noneText({ breaking }: SearchTask, goal: SearchGoal, reports: Reports): string[] {
  const all = reports.exhaustive?.all ?? null;
  return [
    ...(breaking !== null && isHarmless(breaking)
      ? [words.none.standstill, words.costs(en.costOf(breaking))]
      : [words.none[goal.kind]]),
    `${words.triedRandom(randomEventsIn(reports), Math.round(spentMsOf(reports) / 1000))} ${words.noProof}`,
    ...(all === null ? [] : [triedAllText(all, en)]),
  ];
}

/** A run that was found, with a line for each of its events. Its scenario has stops that tell it. */
interface PrintedRun extends FoundScenario {
  readonly head: string;
  readonly events: readonly string[];
  readonly settings: readonly string[];
}

function printed({ scenario: base, breaking }: SearchTask, found: FoundScenario, goal: SearchGoal): PrintedRun {
  const { scenario, step, length } = found;
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: step });
  const name = (address: number): string => getHostLabel(scenario, address);
  const steps = toldSteps(timeline, step, length);
  const stops = foundStops({ ...found, goal, steps, name }, { en });
  const beats = [...listStopsReachedBy(timeline, base.beats ?? [], step - length), ...stops];
  const settings = breaking === null ? [] : differences(scenario, base);
  return {
    ...found,
    scenario: { ...scenario, ...(breaking !== null && { title: en.brokenRules[breaking] }), beats },
    head: words.found(length, decisiveText(goal, found, name, en)),
    events: steps
      .filter(({ event }) => event !== null)
      .map((told) => `  ${String(told.step).padStart(String(step).length)}  ${stepText(told, name, en)}`),
    settings: settings.length === 0 ? [] : [`${words.settings} ${settings.join(', ')}`],
  };
}

/** The settings that the search has chosen, as a scenario file calls them. */
function differences(found: Scenario, ordinary: Scenario): readonly string[] {
  const settingsOf = (scenario: Scenario): { readonly [name: string]: unknown } => {
    const { servers, configuration, network, raft } = scenario;
    return { servers, configuration, ...network, ...raft, ...scenarioToSpec(scenario).raft };
  };
  const usual = settingsOf(ordinary);
  return Object.entries(settingsOf(found))
    .filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(usual[name]))
    .map(([name, value]) => `${name} ${JSON.stringify(value)}`);
}

function report(reports: Reports, found: PrintedRun | null): object {
  return {
    tried: { events: eventsIn(reports), seconds: spentMsOf(reports) / 1000, all: reports.exhaustive?.all ?? null },
    found: found && {
      length: found.length,
      step: found.step,
      broken: found.broken,
      harm: found.harm?.kind ?? null,
      events: found.events.map((line) => line.trim()),
      scenario: found.scenario,
    },
  };
}
