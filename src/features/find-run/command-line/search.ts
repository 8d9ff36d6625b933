import { findClosestName } from '#base/closest-name.ts';
import { joinLines } from '#base/escape-controls.ts';
import { runToCompletion } from '#base/job.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { BROKEN_RULE_NAMES, type BrokenRuleName, preservesLiveness } from '#engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { INVARIANTS, type InvariantName } from '#engine/safety/invariants.ts';
import { type CliIo, ExitCode, printDiagnostics, printResult, showRunProgress } from '#package/cli/io.ts';
import { chooseMoment, type LinkArgument, type RunLimit } from '#package/cli/link-argument.ts';
import { readScriptOnce } from '#package/cli/read-script.ts';
import { formatUnusedMembers, listUnusedMembers } from '#package/cli/source.ts';
import {
  getFileArgument,
  parseArguments,
  parseTimeOption,
  type Subcommand,
  UsageError,
} from '#package/cli/subcommand.ts';
import { findUnusedInput } from '#scenario/checks/unused-input.ts';
import { parseClaim } from '#scenario/conditions/compile.ts';
import { claimToSearchGoal, createGoalChecker, type SearchGoal } from '#scenario/conditions/goal.ts';
import type { LinkFeatureRequest } from '#scenario/links/handwritten-link.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getHostLabel, getStops, type Scenario, serverCount, withStops } from '#scenario/types.ts';
import { startJob } from '#scheduler/background-job.ts';
import { describeEvent } from '#texts/describe/events/events.ts';
import { describeUnusedInput } from '#texts/describe/problems.ts';
import { describeQueryError } from '#texts/describe/query-problems.ts';
import { withRole } from '#texts/describe/story/event-in-run.ts';
import { describeBrokenRuleCost } from '#texts/describe/violations.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import type { HostNamer } from '#texts/types.ts';
import { findScriptEnd } from '#timeline/source-map.ts';
import { listStopsReachedBy } from '#timeline/stop-finder.ts';
import { Timeline } from '#timeline/timeline.ts';
import { formatCounterexample } from '../describe/counterexample-transcript.ts';
import { buildNarrationStops, toCounterexample } from '../describe/narration.ts';
import { formatScriptedCounterexample } from '../describe/scripted-counterexample.ts';
import {
  describeDecisiveEvent,
  describeExhaustiveCoverage,
  describeFoundRun,
  describeFoundScript,
} from '../describe/search.ts';
import { continuesScript, writeFoundScript } from '../found-script.ts';
import { getCodeSubject } from '../model/code/subject.ts';
import { tellCounterexample } from '../model/counterexample-stories.ts';
import { affectsLivenessOnly } from '../model/methods.ts';
import type { PlayedCounterexample } from '../model/played-counterexample.ts';
import { findOwnViolation, OWN_RUN } from '../own-run.ts';
import { getLoneBrokenRule, parseLinkGoal } from '../state/link-goal.ts';
import {
  countRandomSearchEvents,
  createBrokenRuleSearchTask,
  DEFAULT_SEARCH_SEED,
  findBestFoundScenario,
  getElapsedSearchMs,
  type ReportsBySearchStrategy,
  runSearchStrategiesInParallel,
  type SearchStrategyLauncher,
} from '../state/parallel-search.ts';
import { searchJob } from '../state/search-job.ts';
import { type FoundScenario, getScriptServerNames, type SearchProgressReport, type SearchTask } from '../state/task.ts';
import { englishTexts as en } from '../texts/english.ts';
import { type JudgeOptions, runJudgeCommand, saveFoundRun } from './judge.ts';
import { runJudgeCodeCommand } from './judge-code.ts';

const messages = en.findRun;

const DEFAULT_SECONDS = '30';
/** The scenario for code that comes without one. Code needs a scenario only for its switches. */
const BASIC_RAFT_LINK = '#/run?servers=3';

/** What `raftlight search` looks for, where it starts, and how long it may take. */
interface SearchArguments extends JudgeOptions {
  /** The Raft rule to break on purpose. */
  readonly breaking: BrokenRuleName | null;
  readonly goal: SearchGoal;
  /** The time in the scenario at which the search begins, the end of its script, or null for its start. */
  readonly atUs: number | 'end' | null;
  /** Whether to stop once the search for a shorter run stops paying off, even if time is left. */
  readonly stopsEarly: boolean;
}

export const searchCliCommand: Subcommand = {
  name: 'search',
  help: `raftlight search FILE                  looks for a run that violates a safety rule, and shortens it
    --break NAME     breaks this rule of Raft on purpose
    --code FILE      judges this edited copy of Raft's code; without a scenario, as basic Raft
    --rule NAME      looks for a run that violates this safety rule, and stops there
    --property TEXT  looks for a run that violates "always ...", or shows "sometimes ..."
    --at 2s          starts from this time in the scenario (default: the beginning)
    --at end         continues a script from its last line
    --seconds N      ends the search after N seconds (default: 30, or when runs stop
                     getting shorter); tests of code always finish
    --seed N         tries different random runs (default: the runs that the page tries first)
    -o OUT           saves the run as a scenario
    --json           prints one JSON object instead of text`,
  parse: (argv, note) => {
    const { values, positionals } = parseArguments(
      argv,
      {
        break: { type: 'string' },
        code: { type: 'string' },
        rule: { type: 'string' },
        property: { type: 'string' },
        at: { type: 'string' },
        seconds: { type: 'string' },
        seed: { type: 'string' },
        out: { type: 'string', short: 'o' },
        json: { type: 'boolean' },
        strict: { type: 'boolean' },
      },
      note,
    );

    const hasOnlyCode = values.code !== undefined && positionals.length === 0;
    const file = hasOnlyCode ? BASIC_RAFT_LINK : getFileArgument(positionals);
    const {
      seconds = DEFAULT_SECONDS,
      seed = String(DEFAULT_SEARCH_SEED),
      out = null,
      json = false,
      strict = false,
    } = values;
    const rule = parseRuleGoal(values.rule, values.property);
    const options = {
      breaking: values.break === undefined ? null : parseBrokenRule(values.break),
      seconds: parseCount('--seconds', seconds, 99_999),
      stopsEarly: values.seconds === undefined,
      seed: parseCount('--seed', seed, MAX_SEED),
      triesStoredScripts: values.seed === undefined,
      atUs: values.at === 'end' ? ('end' as const) : parseTimeOption('--at', values.at, null),
      out,
      json,
    };

    const asksOwnQuestion = [values.rule, values.property, values.break].some((value) => value !== undefined);
    const linkParts: ('search' | 'moment')[] = [];
    if (!asksOwnQuestion) linkParts.push('search');
    if (options.atUs === null && options.breaking === null) linkParts.push('moment');
    return {
      file,
      strict,
      codeFile: values.code,
      listOutputs: () => [{ option: '-o', path: out }],
      linkParts,
      execute: (io, scenario, link) => {
        const subject = getCodeSubject(scenario);
        if (subject !== null) {
          if (!asksOwnQuestion && options.atUs === null) return runJudgeCodeCommand(scenario, subject, options, io);

          printDiagnostics(['edited code is judged as a whole; leave out --at, --break, --rule and --property'], io);
          return ExitCode.badInput;
        }

        const goal = values.property === undefined ? rule : parseProperty(values.property, scenario, io);
        if (goal === null) return ExitCode.badInput;

        const args = { ...options, goal };
        const request = asksOwnQuestion ? null : link?.request;
        const asked = request?.kind === 'search' ? withLinkRequest(args, request, scenario, io) : args;
        if (asked === null) return ExitCode.badInput;
        if (!asksForVerdict(scenario, asked)) return runSearchCommand(scenario, asked, link, io);
        if (link?.moment) printDiagnostics(['not used from this link: its moment'], io, 'note');
        return runJudgeCommand(scenario, asked, io);
      },
    };
  },
  runInWorker: (task, onReport) => void startJob(searchJob, task as Parameters<SearchStrategyLauncher>[0], onReport),
};

/** Applies what a `#/search` link asks for. Prints an error and returns null if its goal is not understood. */
function withLinkRequest(
  args: SearchArguments,
  { find, hasCluster }: Extract<LinkFeatureRequest, { readonly kind: 'search' }>,
  scenario: Scenario,
  io: CliIo,
): SearchArguments | null {
  const goal = parseLinkGoal(find, serverCount(scenario));
  if (goal !== null) return { ...args, goal, breaking: getLoneBrokenRule(scenario, hasCluster, goal) };
  printDiagnostics([`find=${find}: expected any, two-leaders, lost-entry, a safety rule or a condition`], io);
  return null;
}

/** Whether to judge the scenario's custom rules instead of searching: no goal, start time or broken rule is given. */
function asksForVerdict({ rules = {}, broken = [] }: Scenario, { goal, breaking, atUs }: SearchArguments): boolean {
  return (
    Object.keys(rules).length > 0 &&
    broken.length === 0 &&
    goal.kind === 'anyRule' &&
    breaking === null &&
    atUs === null
  );
}

const MAX_SEED = 999;

function parseCount(option: string, text: string, max: number): number {
  if (/^[1-9]\d*$/.test(text) && Number(text) <= max) return Number(text);
  throw new UsageError(`${option}: expected a whole number from 1 to ${max}, found "${text}"`);
}

function suggestName(name: string, names: readonly string[]): string {
  const near = findClosestName(name, names);
  return near === null ? 'docs/reference/raft.md has the list' : `did you mean "${near}"?`;
}

function parseBrokenRule(name: string): BrokenRuleName {
  const known = BROKEN_RULE_NAMES.find((other) => other === name);
  if (known !== undefined) return known;
  throw new UsageError(`--break: there is no rule "${name}" to break; ${suggestName(name, BROKEN_RULE_NAMES)}`);
}

function parseRuleGoal(name: string | undefined, property: string | undefined): SearchGoal {
  if (name === undefined) return { kind: 'anyRule' };
  if (property !== undefined) throw new UsageError('expected --rule or --property, found both');
  const names = Object.keys(INVARIANTS) as InvariantName[];
  const rule = names.find((other) => other === name || INVARIANTS[other].code === name);
  if (rule !== undefined) return { kind: 'rule', rule };
  throw new UsageError(`--rule: there is no safety rule "${name}"; ${suggestName(name, names)}`);
}

/** Prints an error and returns null if the search cannot look for the property. */
function parseProperty(source: string, scenario: Scenario, io: CliIo): SearchGoal | null {
  const servers = getScriptServerNames(scenario);
  const parsed = parseClaim(source, servers);
  const goal = 'query' in parsed ? claimToSearchGoal(parsed.query) : null;
  if (goal !== null && 'source' in goal) return { ...goal, servers };

  const problem =
    'problem' in parsed
      ? describeQueryError(parsed.problem, en)
      : 'no finite run can violate "eventually"; use always or sometimes';
  printDiagnostics([`--property: ${problem}`], io);
  return null;
}

/** Returns where the search begins, null for the scenario's start, or why it cannot begin there. */
function chooseStart(
  scenario: Scenario,
  { atUs, breaking }: SearchArguments,
  link: LinkArgument | null,
): Result<RunLimit | null, string> {
  if (atUs === null) return ok(link?.moment ?? null);
  if (atUs !== 'end') return ok(chooseMoment(atUs, link));

  const steps = findScriptEnd(scenarioToSpec(scenario));
  if (steps === null) return fail('--at end: expected a script; for a scenario, give a time such as 2s');
  if (breaking !== null) return fail(`--at end: write "break: ${breaking}" in the script instead of --break`);
  const read = readScriptOnce(scenario.script?.text ?? '');
  const last = read.ok ? read.value.lines.at(-1) : undefined;
  if (last?.status === 'refused') return fail(`--at end: ${messages.script.stops(last.line)}`);
  return ok({ atUs: Infinity, steps });
}

/** Runs `raftlight search`, which looks for a run that violates an invariant or property and prints its story. */
async function runSearchCommand(
  scenario: Scenario,
  args: SearchArguments,
  link: LinkArgument | null,
  io: CliIo,
): Promise<ExitCode> {
  const { goal, json, out } = args;
  const start = chooseStart(scenario, args, link);
  if (!start.ok) {
    printDiagnostics([start.error], io);
    return ExitCode.badInput;
  }

  const task = buildTask(scenario, args, start.value, io);
  if (task === null) {
    const reason = 'source' in goal ? messages.already[goal.kind] : '';
    io.err(`${reason}\n`);
    return ExitCode.unsafe;
  }
  if (task.breaking !== null && preservesLiveness(task.breaking)) {
    const reason = `${messages.recovers} ${messages.whyRecovers[task.breaking]}`;
    io.out(`${json ? JSON.stringify({ ...toJsonReport({}, null), reason }, null, 2) : reason}\n`);
    return ExitCode.ok;
  }

  // The cast prevents narrowing to null: TypeScript does not see the callback's assignment.
  let firstText = null as string | null;
  const reports = await runSearch(task, args, io, (first) => {
    firstText = runText(formatFoundRun(task, first, goal));
    const text = `${firstText}\n${messages.seekingHarm}\n`;
    if (!json && out !== '-') io.out(text);
    else if (io.progress !== undefined) io.err(text);
  });
  return printOutcome(scenario, args, { task, reports, firstText }, io);
}

interface FinishedSearch {
  readonly task: SearchTask;
  readonly reports: ReportsBySearchStrategy;
  /** The run that was printed while the search went on, if any. */
  readonly firstText: string | null;
}

/** Prints and saves the best run of a search or, if it found none, a violation in the scenario's own run. */
function printOutcome(
  scenario: Scenario,
  { goal, json, out }: SearchArguments,
  { task, reports, firstText }: FinishedSearch,
  io: CliIo,
): ExitCode {
  const searched = findBestFoundScenario(reports);
  const ownRun = searched === null && task.breaking === null ? findOwnRun(task.scenario, goal, io) : null;
  const best = searched ?? ownRun;
  const found = best && formatFoundRun(task, best, goal, searched !== null);

  saveFoundRun(found?.scenario, out, io);

  const text = found === null ? joinLines(describeNothingFound(task, goal, reports)) : runText(found);
  const { unused, reason } = findUnusedMembers(scenario, task);
  const isAlreadyPrinted = text === firstText && out !== '-';
  const lines = [isAlreadyPrinted ? messages.noFurtherHarm : text];
  if (ownRun === null) lines.push(...formatUnusedMembers('search', unused, reason));
  else lines.push(OWN_RUN);

  const output = json ? JSON.stringify({ ...toJsonReport(reports, found), unused }, null, 2) : lines.join('\n');
  printResult(output, [out], io);
  return found === null ? ExitCode.ok : ExitCode.unsafe;
}

/** Returns the scenario's own run if it violates the invariant in question. */
function findOwnRun(scenario: Scenario, goal: SearchGoal, io: CliIo): FoundScenario | null {
  if ('source' in goal) return null;
  const violation = findOwnViolation(
    scenario,
    ({ invariant }) => goal.kind === 'anyRule' || invariant === goal.rule,
    io,
  );
  if (violation === undefined) return null;
  const { step, invariant } = violation;
  return { scenario, step, length: step, broken: [invariant], later: 0 };
}

function findUnusedMembers(given: Scenario, { scenario, breaking, step }: SearchTask) {
  if (breaking !== null) {
    const unused = listUnusedMembers(given, { ...scenario, broken: [breaking] }).filter((name) => name !== 'seed');
    return { unused, reason: 'It chose a cluster for this broken rule; with --at 0s it starts from yours.' };
  }
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: step });
  const hasLater = timeline.actionsUntil(step).length < timeline.spec.actions.length;
  return {
    unused: hasLater ? ['actions'] : [],
    reason: `After event ${step} it chooses its own events; --at makes it start later.`,
  };
}

function runText({ head, story, settings, script }: PrintedRun): string {
  return joinLines([head, ...(script === null ? [...story, ...settings] : formatScriptedCounterexample(script, en))]);
}

/** Builds the search task. Returns null if the goal already holds at the starting point. */
function buildTask(
  file: Scenario,
  { goal: aim, breaking, seed, atUs }: SearchArguments,
  start: RunLimit | null,
  io: CliIo,
): SearchTask | null {
  // A specific goal or start time refers to the run in the given file. Without one, the search may ignore the file and
  // choose a cluster whose settings make the broken rule matter.
  const mayChoose =
    start === null && (aim.kind === 'anyRule' || (aim.kind === 'rule' && !affectsLivenessOnly(breaking)));
  if (breaking !== null && mayChoose) return { ...createBrokenRuleSearchTask(breaking, aim), seed };

  const scenario = breaking === null ? file : { ...file, broken: [...new Set([...(file.broken ?? []), breaking])] };
  // Warn only if `--break` has no effect. The file's broken rules were checked when it was read.
  const idle = findUnusedInput(scenario, 'search').filter(
    (input) => input.kind === 'brokenRule' && !file.broken?.includes(input.rule),
  );
  printDiagnostics(
    idle.map((input) => `--break: ${describeUnusedInput(input, en)}`),
    io,
    'note',
  );

  const run = openClusterRun(scenarioToSpec(scenario));
  while (start !== null && run.step < start.steps && run.advance(start.atUs))
    showRunProgress(io, run.step, run.nowUs, start.atUs);
  return createGoalChecker(aim).isReachedAt(run.world())
    ? null
    : { aim, scenario, step: run.step, breaking: null, seed, endsAtHarm: atUs === 'end' && aim.kind === 'anyRule' };
}

/** Shortening a run that harms a client stops paying off after this many random events without a shorter one. */
const MAX_EVENTS_WITHOUT_GAIN = 100_000;

/**
 * Searches until the time is up or nothing better is to be expected. If the search goes on from a violation to harm that
 * a client can see, which takes much longer, `onFirstViolation` is called once before that.
 */
function runSearch(
  task: SearchTask,
  { seconds, stopsEarly }: SearchArguments,
  { spawnWorker, progress }: CliIo,
  onFirstViolation: (found: FoundScenario) => void,
): Promise<ReportsBySearchStrategy> {
  const startMethod: SearchStrategyLauncher = (methodTask, onReport) =>
    spawnWorker?.(searchCliCommand.name, methodTask, (message) => onReport(message as SearchProgressReport)) ??
    startJob(searchJob, methodTask, onReport);
  let awaitsFirst = seeksClientHarm(task);
  const mayStopEarly = stopsEarly && seeksClientHarm(task);
  let lastGain = { length: Infinity, events: 0 };

  return new Promise((resolve) => {
    const work = runSearchStrategiesInParallel(task, startMethod, (reports, isDone) => {
      const spentMs = getElapsedSearchMs(reports);
      const events = countRandomSearchEvents(reports);
      const result = findWantedRun(task, reports);
      if (result !== null && result.length !== lastGain.length) lastGain = { length: result.length, events };

      const hasStoppedGaining = result !== null && events - lastGain.events >= MAX_EVENTS_WITHOUT_GAIN;
      if (isDone || spentMs >= seconds * 1000 || (mayStopEarly && hasStoppedGaining)) {
        work.stop();
        return resolve(reports);
      }

      const first = awaitsFirst ? shortestIn(reports) : undefined;
      if (first !== undefined) {
        awaitsFirst = false;
        onFirstViolation(first);
      }

      const elapsed = Math.floor(spentMs / 1000);
      if (result === null) progress?.(messages.searching(countEvents(reports), elapsed));
      else progress?.(messages.foundSoFar(result.length, elapsed));
    });
  });
}

function seeksClientHarm({ aim, endsAtHarm, breaking }: SearchTask): boolean {
  return aim.kind === 'anyRule' && endsAtHarm !== true && !affectsLivenessOnly(breaking);
}

/** Returns the best run so far, or null if the search is still looking for a more serious failure. */
function findWantedRun(task: SearchTask, reports: ReportsBySearchStrategy): FoundScenario | null {
  const best = findBestFoundScenario(reports);
  if (task.endsAtHarm === true) return best?.isFinal === true ? best : null;
  return seeksClientHarm(task) && best?.harm === undefined ? null : best;
}

/** The shortest run found so far. Undefined until both strategies have reported, which takes a fraction of a second. */
function shortestIn(reports: ReportsBySearchStrategy): FoundScenario | undefined {
  const all = Object.values(reports);
  if (all.length < 2) return undefined;
  const runs = all.map(({ found }) => found).filter((found) => found !== null);
  return runs.sort((a, b) => a.length - b.length)[0];
}

function countEvents(reports: ReportsBySearchStrategy): number {
  return Object.values(reports).reduce((sum, { events }) => sum + events, 0);
}

function describeNothingFound({ breaking }: SearchTask, goal: SearchGoal, reports: ReportsBySearchStrategy): string[] {
  const all = reports.exhaustive?.all ?? null;
  const seconds = Math.round(getElapsedSearchMs(reports) / 1000);
  const lines =
    breaking !== null && affectsLivenessOnly(breaking)
      ? [messages.none.standstill, messages.costs(describeBrokenRuleCost(breaking, en))]
      : [messages.none[goal.kind]];
  lines.push(`${messages.triedRandom(countRandomSearchEvents(reports), seconds)} ${messages.noProof}`);
  if (all !== null) lines.push(describeExhaustiveCoverage(all, en));
  lines.push('To continue, increase --seconds or try another --seed.');
  return lines;
}

/** A found run with the lines of its story. Its scenario has stops that narrate it. */
interface PrintedRun extends FoundScenario {
  readonly head: string;
  readonly events: readonly string[];
  readonly story: readonly string[];
  readonly settings: readonly string[];
  readonly script: PlayedCounterexample | null;
}

function formatFoundRun(task: SearchTask, found: FoundScenario, goal: SearchGoal, isWritten = true): PrintedRun {
  const { scenario: base, breaking } = task;
  const { scenario, step, length } = found;
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: step });

  const name = (address: number): string => getHostLabel(scenario, address);
  const stops = buildNarrationStops({ ...found, goal, timeline, name }, { en });
  const stopsJson = [...listStopsReachedBy(timeline, getStops(base), step - length), ...stops];
  const settings = breaking === null ? [] : listChangedSettings(scenario, base);
  const script = isWritten ? runToCompletion(writeFoundScript(task, found)) : null;

  return {
    ...found,
    script,
    scenario: withStops(breaking === null ? scenario : { ...scenario, title: en.brokenRules[breaking] }, stopsJson),
    head:
      script === null
        ? describeFoundRun(length, breaking === null ? task.step : 0, describeDecisiveEvent(goal, found, name, en), en)
        : describeFoundScript(script, continuesScript(task), en),
    events: listFoundEvents(timeline, found, name),
    story: formatCounterexample(tellCounterexample(toCounterexample(found)), {
      name,
      texts: en,
      rules: scenario.rules,
    }),
    settings: settings.length === 0 ? [] : [`${messages.settings} ${settings.join(', ')}`],
  };
}

/** Returns one numbered line for each event that the search chose. */
function listFoundEvents(timeline: Timeline, found: FoundScenario, name: HostNamer): string[] {
  const lines: string[] = [];
  for (let step = found.step - found.length + 1; step <= found.step; step++) {
    const event = pickPrincipalEvent(timeline.eventsOf(step));
    if (event !== null) lines.push(`${step}  ${describeEvent(withRole(timeline, event), name, en, null).title}`);
  }
  return lines;
}

/** Lists the settings that the search changed, by their names in scenario files. */
function listChangedSettings(found: Scenario, ordinary: Scenario): readonly string[] {
  const getSettings = (scenario: Scenario): { readonly [name: string]: unknown } => {
    const { servers, configuration, network, raft } = scenario;
    return { servers, configuration, ...network, ...raft, ...scenarioToSpec(scenario).raft };
  };
  const usual = getSettings(ordinary);
  return Object.entries(getSettings(found))
    .filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(usual[name]))
    .map(([name, value]) => `${name} ${JSON.stringify(value)}`);
}

function toJsonReport(reports: ReportsBySearchStrategy, found: PrintedRun | null): object {
  return {
    tried: {
      events: countEvents(reports),
      seconds: getElapsedSearchMs(reports) / 1000,
      all: reports.exhaustive?.all ?? null,
    },
    found: found && {
      length: found.length,
      step: found.step,
      broken: found.broken,
      harm: found.harm?.kind ?? null,
      events: found.events,
      story: found.story.map((line) => line.trim()),
      scenario: found.scenario,
      script: found.script?.text ?? null,
    },
  };
}
