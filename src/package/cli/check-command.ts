import { joinLines } from '#base/escape-controls.ts';
import { formatFixedMs } from '#base/time.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { canFailAtRunTime } from '#engine/cluster/run-traits.ts';
import type { ClusterPlacedAction, ClusterSpec } from '#engine/cluster/types.ts';
import { healAndCheckRecovery, RECOVERY_LIMIT_IN_TIMEOUTS, type RecoveryResult } from '#engine/safety/healing.ts';
import { INVARIANTS, type Violation } from '#engine/safety/invariants.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { MIN_FAULTY_TIMEOUTS, runSwarm } from '#engine/safety/swarm/swarm.ts';
import { getLastActionUs } from '#engine/simulation/plan.ts';
import { formatScenario } from '#scenario/format.ts';
import { scheduledActionToJson } from '#scenario/json/action-json.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getHostLabel, type Scenario } from '#scenario/types.ts';
import { sortViolations } from '#story/consequence.ts';
import { type CodeFailure, formatCodeFailure, listCodeFailures } from './code-failures.ts';
import { CODE_OPTION_HELP } from './code-option.ts';
import { type CliIo, ExitCode, printDiagnostics, showRunProgress } from './io.ts';
import { isLink, type LinkArgument, TASK_LINK_PARTS } from './link-argument.ts';
import { type OutputTarget, writeOutput } from './output.ts';
import { getFileArgument, parseArguments, type Subcommand, UsageError } from './subcommand.ts';
import { formatUncheckedAnswers } from './unchecked-answers.ts';
import { formatViolation } from './violations.ts';

interface CheckArguments {
  readonly firstSeed: number;
  readonly lastSeed: number;
  readonly faults: boolean;
  readonly out: string | null;
  readonly json: boolean;
}

export const CHECK_OPTIONS = {
  seeds: { type: 'string' },
  'no-faults': { type: 'boolean' },
  out: { type: 'string' },
  code: { type: 'string' },
  step: { type: 'string' },
  json: { type: 'boolean' },
  strict: { type: 'boolean' },
} as const;

export const checkSubcommand: Subcommand = {
  name: 'check',
  help: `raftlight check FILE --seeds 1..100    plays a scenario once for each seed, with random faults
    --no-faults      adds no faults and no commands
    --out FOLDER     saves every run that failed as a scenario
    ${CODE_OPTION_HELP}
    --json           prints one JSON object instead of text
    With a link to a task and without --seeds, it says whether the link solves the task.
    That includes Build Raft: a student's link, or '#/build' with --code.
    --step N         tests Build Raft up to this step, and no further`,
  parse: (argv, note) => {
    const { values, positionals } = parseArguments(argv, CHECK_OPTIONS, note);

    const file = getFileArgument(positionals);
    const { 'no-faults': noFaults = false, out = null, json = false, strict = false, code: codeFile } = values;
    const dueStep = parseDueStep(values.step);
    if (values.seeds !== undefined) {
      if (dueStep !== null) note('--step is not used with --seeds');

      const args = { ...parseSeeds(values.seeds), faults: !noFaults, out, json };
      const listOutputs = (io: CliIo): OutputTarget[] => listReplacedCounterexamples(args, io);
      return { file, strict, codeFile, listOutputs, execute: (io, scenario) => executeCheck(scenario, args, io) };
    }

    if (noFaults || out !== null) note('--no-faults and --out are not used without --seeds');
    if (!isLink(file)) throw new UsageError(MISSING_SEEDS);

    const execute = (io: CliIo, scenario: Scenario, link: LinkArgument | null): ExitCode =>
      checkTask(scenario, link, { codeFile, dueStep, json }, io);
    return { file, strict, codeFile, linkParts: TASK_LINK_PARTS, execute };
  },
};

const EXPECTED_SEEDS = '--seeds: expected A..B with A <= B <= 4294967295, such as 1..100';

export const MISSING_SEEDS = `${EXPECTED_SEEDS}, found nothing; it is optional only for a link to a task, or for submissions to grade`;

/** Parses `--step` as a plain number. The lab that the links belong to knows which steps there are. */
export function parseDueStep(text: string | undefined): number | null {
  if (text === undefined) return null;
  if (/^[1-9]\d{0,2}$/.test(text)) return Number(text);
  throw new UsageError(`--step: expected the number of a step, such as 6, found "${text}"`);
}

function parseSeeds(text: string): Pick<CheckArguments, 'firstSeed' | 'lastSeed'> {
  const [, first, last = first] = /^(\d{1,10})(?:\.\.(\d{1,10}))?$/.exec(text) ?? [];
  if (first === undefined || Number(first) > Number(last) || Number(last) > 0xffffffff)
    throw new UsageError(`${EXPECTED_SEEDS}, found "${text}"`);
  return { firstSeed: Number(first), lastSeed: Number(last) };
}

interface TaskOptions {
  readonly codeFile: string | undefined;
  readonly dueStep: number | null;
  readonly json: boolean;
}

function checkTask(scenario: Scenario, link: LinkArgument | null, options: TaskOptions, io: CliIo): ExitCode {
  const { codeFile, dueStep, json } = options;
  if (!link?.task || (codeFile !== undefined && link.task.takesCode !== true)) {
    printDiagnostics([MISSING_SEEDS], io);
    return ExitCode.badInput;
  }
  if (dueStep !== null && link.task.takesCode !== true)
    printDiagnostics(['--step is not used, because this task has no steps'], io, 'note');

  const grade = link.task.grade({ scenario, dueStep }, io);
  if (!grade.ok) {
    printDiagnostics(grade.error, io);
    return ExitCode.badInput;
  }

  const { solved, text, report } = grade.value;
  io.out(`${json ? JSON.stringify(report, null, 2) : joinLines(text)}\n`);
  return solved ? ExitCode.ok : ExitCode.unsolved;
}

/** The result of one seed: faults followed by healing. `faults` are the actions added to the scenario's own. */
interface SeedOutcome {
  readonly seed: number;
  readonly violations: readonly Violation[];
  readonly uncheckedAnswers: readonly number[];
  readonly healing: RecoveryResult;
  readonly faults: readonly ClusterPlacedAction[];
  /** The first failure of edited code before the healing. */
  readonly codeFailure: CodeFailure | undefined;
}

/**
 * Runs the scenario once per seed with random faults and commands added. Then heals everything and requires a leader
 * and a committed command within 20 election timeouts.
 */
function executeCheck(scenario: Scenario, args: CheckArguments, io: CliIo): ExitCode {
  const spec = scenarioToSpec(scenario);
  const failures: SeedOutcome[] = [];
  const incompleteSeeds: number[] = [];
  const shortestUs = MIN_FAULTY_TIMEOUTS * spec.electionTimeout.lowUs;
  if (args.faults && getLastActionUs(spec) > shortestUs) {
    const late = `actions after ${formatFixedMs(shortestUs)} ms are not played with every seed; --no-faults plays them all`;
    printDiagnostics([late], io, 'note');
  }

  for (let seed = args.firstSeed; seed <= args.lastSeed; seed++) {
    io.progress?.(`Seed ${seed} of ${args.firstSeed}..${args.lastSeed}, ${failures.length} failed`);
    const outcome = args.faults ? runWithFaults(spec, seed) : runWithoutFaults(spec, seed, io);
    if (outcome.uncheckedAnswers.length > 0) {
      incompleteSeeds.push(seed);
      if (!args.json) io.out(`seed ${seed}: ${formatUncheckedAnswers(outcome.uncheckedAnswers)}\n`);
    }
    if (outcome.violations.length === 0 && outcome.healing.ok && outcome.codeFailure === undefined) continue;
    failures.push(outcome);
    if (!args.json) io.out(`${failureText(outcome, scenario)}\n`);
    if (args.out !== null) saveCounterexample(scenario, outcome, args.out, io);
  }

  const unsafe = failures.filter((outcome) => outcome.violations.length > 0).length;
  const total = args.lastSeed - args.firstSeed + 1;
  const crashed = failures.filter((each) => each.violations.length === 0 && each.codeFailure !== undefined).length;
  const stuck = failures.length - unsafe - crashed;
  if (args.json) io.out(`${JSON.stringify(buildJsonReport(args, total, failures, incompleteSeeds), null, 2)}\n`);
  else io.out(`${formatSummary(args, total, unsafe, stuck, crashed)}\n`);

  if (unsafe + crashed > 0) return ExitCode.unsafe;
  return stuck > 0 ? ExitCode.stuck : ExitCode.ok;
}

function runWithFaults(spec: ClusterSpec, seed: number): SeedOutcome {
  const {
    violations,
    uncheckedAnswers,
    healing,
    spec: played,
    faultySteps,
  } = runSwarm(seed, () => ({ ...spec, seed }));
  const codeFailure = findCodeFailure({ ...played, actions: [...spec.actions, ...played.actions] }, faultySteps);
  return { seed, violations, uncheckedAnswers, healing, faults: played.actions, codeFailure };
}

/** Replays a run with trace events, which alone name a failing line. */
function findCodeFailure(spec: ClusterSpec, steps: number): CodeFailure | undefined {
  if (!canFailAtRunTime(spec)) return undefined;

  const run = openClusterRun(spec, null, true);
  do {
    const [failure] = listCodeFailures(spec, run);
    if (failure !== undefined) return failure;
  } while (run.step < steps && run.advance());
  return undefined;
}

/** Runs only the scenario's own actions, and heals the cluster ten election timeouts after the last timed one. */
function runWithoutFaults(spec: ClusterSpec, seed: number, io: CliIo): SeedOutcome {
  const own = { ...spec, seed };
  const run = openClusterRun(own);
  const monitor = createInvariantMonitor(own, run.world());
  const violations: Violation[] = [...monitor.atStart];
  const untilUs = getLastActionUs(own) + 10 * own.electionTimeout.highUs;
  while (run.advance(untilUs)) {
    violations.push(...monitor.observe(run));
    showRunProgress(io, run.step, run.nowUs, untilUs);
  }
  const healing = healAndCheckRecovery(own, run.world(), monitor);
  return {
    seed,
    violations: [...violations, ...healing.violations],
    uncheckedAnswers: monitor.uncheckedAnswers,
    healing,
    faults: [],
    codeFailure: findCodeFailure(own, run.step),
  };
}

function failureText({ seed, violations, healing, codeFailure }: SeedOutcome, scenario: Scenario): string {
  const name = (address: number): string => getHostLabel(scenario, address);
  const lines = sortViolations(violations).map((violation) => `  ${formatViolation(violation, name)}`);
  if (codeFailure !== undefined) lines.push(`  ${formatCodeFailure(codeFailure, scenario)}`);
  if (!healing.ok) lines.push(`  NO PROGRESS ${stuckText(healing)}`);
  return joinLines([`seed ${seed}`, ...lines]);
}

function stuckText({ leader, committed, equalLogs }: RecoveryResult): string {
  const missing: string[] = [];
  if (leader === null) missing.push('no leader');
  if (!committed) missing.push('a command that did not commit');
  if (!equalLogs) missing.push('logs that differ');
  return `within ${RECOVERY_LIMIT_IN_TIMEOUTS} election timeouts of healing: ${missing.join(' and ')}`;
}

function formatSummary(args: CheckArguments, total: number, unsafe: number, stuck: number, crashed: number): string {
  const passed = total - unsafe - stuck - crashed;
  const failedCode = crashed > 0 ? `, ${crashed} with failed code` : '';
  return `seeds ${args.firstSeed}..${args.lastSeed}: ${passed} passed, ${unsafe} unsafe, ${stuck} without progress${failedCode}`;
}

function buildJsonReport(
  args: CheckArguments,
  total: number,
  failures: readonly SeedOutcome[],
  incompleteSeeds: readonly number[],
): unknown {
  return {
    seeds: [args.firstSeed, args.lastSeed],
    faults: args.faults,
    passed: total - failures.length,
    incompleteSeeds: incompleteSeeds.length > 0 ? incompleteSeeds : undefined,
    failures: failures.map(({ seed, violations, healing, codeFailure }) => ({
      seed,
      codeFailure,
      violations: violations.map(({ clause: _, cause: __, ...violation }) => ({
        ...violation,
        invariant: INVARIANTS[violation.invariant].code,
        servers: violation.servers.map((id) => `S${id}`),
      })),
      healing: {
        ok: healing.ok,
        leader: healing.leader === null ? null : `S${healing.leader}`,
        committed: healing.committed,
        equalLogs: healing.equalLogs,
        tookUs: healing.tookUs,
      },
    })),
  };
}

/** Saves a failed seed as a scenario with its faults as actions, so that it can be opened in the page. */
function saveCounterexample(scenario: Scenario, outcome: SeedOutcome, folder: string, io: CliIo): void {
  const { seed, faults } = outcome;
  const actions = [...(scenario.actions ?? []), ...faults.map(scheduledActionToJson)];
  writeOutput('--out', `${folder}/seed-${seed}.json`, formatScenario({ ...scenario, seed, actions }), io);
}

/** Lists the existing files that `saveCounterexample` could replace. A range of seeds can be too long to enumerate. */
function listReplacedCounterexamples({ out, firstSeed, lastSeed }: CheckArguments, io: CliIo): OutputTarget[] {
  const isInRange = (name: string): boolean => {
    const seed = Number(/^seed-(\d+)\.json$/i.exec(name)?.[1]);
    return seed >= firstSeed && seed <= lastSeed;
  };

  try {
    const names = out === null ? [] : (io.inspect(out).names ?? []);
    return names.filter(isInRange).map((name) => ({ option: '--out', path: `${out}/${name}` }));
  } catch {
    // A missing folder is an error only if a seed fails.
    return [];
  }
}
