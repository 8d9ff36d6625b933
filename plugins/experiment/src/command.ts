import { findClosestName } from '#base/closest-name.ts';
import { joinLines } from '#base/escape-controls.ts';
import { type CliIo, ExitCode, printDiagnostics, printResult } from '#package/cli/io.ts';
import { writeOutput } from '#package/cli/output.ts';
import { formatUnusedMembers, listUnusedMembers } from '#package/cli/source.ts';
import { getFileArgument, parseArguments, type Subcommand, UsageError } from '#package/cli/subcommand.ts';
import { figureToSvg } from '#picture/svg/svg.ts';
import type { Scenario } from '#scenario/types.ts';
import { fillTemplate } from '#texts/template.ts';
import { describeExperimentError, describePreVoteComparison, describeTimeoutAdvice } from './describe.ts';
import {
  type Experiment,
  listSettingCombinations,
  MAX_EXPERIMENT_RUNS,
  measureRuns,
  parseRunCount,
  type SettingCombination,
  withoutScript,
} from './model/experiment.ts';
import {
  DISSERTATION_FIGURE_NAMES,
  DISSERTATION_FIGURES,
  type DissertationFigure,
  type DissertationFigureName,
} from './model/figures.ts';
import {
  EXPERIMENT_MEASURE_NAMES,
  EXPERIMENT_MEASURES,
  type ExperimentMeasureName,
  getDefaultVariedSettings,
} from './model/measures.ts';
import {
  comparePreVoteResults,
  computeMeasurementStatistics,
  formatResultsAsCsv,
  getStatisticsColumns,
  type MeasurementStatistics,
} from './model/results.ts';
import { formatSettingValue, NETWORK_PRESETS, parseSettingValues, type VariedSetting } from './model/settings.ts';
import {
  createElectionTimeoutExperiment,
  type ElectionTimeoutAdvice,
  recommendElectionTimeout,
} from './model/timeout-advice.ts';
import { buildExperimentPlot, layOutLinePlot } from './plot.ts';
import { englishTexts as en } from './texts/english.ts';

const messages = en.experiments;
/** The number of runs simulated between two checks of the clock. */
const RUNS_PER_BATCH = 50;
const PLOT_SIZE = { width: 900, height: 520 };
const DEFAULT_RUNS = 1000;

/**
 * The options of `raftlight experiment`. A null option takes its value from the chosen figure, or else from the default
 * experiment on election timeouts.
 */
interface ExperimentArguments {
  readonly measure: ExperimentMeasureName | null;
  readonly vary: readonly VariedSetting[] | null;
  readonly runs: number | null;
  /** The figure of Ongaro's dissertation that FILE names, if any. */
  readonly figure: DissertationFigureName | null;
  /** The output paths for the per-run results (`csv`) and for the plot (`out`). */
  readonly csv: string | null;
  readonly out: string | null;
  readonly json: boolean;
}

export const experimentCliCommand: Subcommand = {
  name: 'experiment',
  help: `raftlight experiment FILE              simulates thousands of runs and recommends an election timeout for the network
    --measure NAME   measures something else: newLeader, newLeaderHeard, splitVotes, firstLeader, firstSplitVotes,
                     withoutLeader, latency, throughput, lostCommands, or what PreVote saves: returningServer, cutConnection
    --vary A=1,2,3   repeats the runs for each of these values; up to two settings can be varied
    --runs N         the number of runs per value
    --csv OUT        saves each run's result as CSV
    -o OUT           draws the result as SVG
    --json           prints one JSON object instead of text
    FILE can also be a network, such as network:threeRegions, or a figure from Ongaro's dissertation, such as figure:9.9.`,
  scenarios: {
    network: NETWORK_PRESETS,
    figure: Object.fromEntries(
      DISSERTATION_FIGURE_NAMES.map((name) => [name, DISSERTATION_FIGURES[name].experiment.scenario]),
    ),
  },
  parse: (argv, note) => {
    const { values, positionals } = parseArguments(
      argv,
      {
        measure: { type: 'string' },
        vary: { type: 'string', multiple: true },
        runs: { type: 'string' },
        csv: { type: 'string' },
        out: { type: 'string', short: 'o' },
        json: { type: 'boolean' },
        strict: { type: 'boolean' },
      },
      note,
    );

    const file = getFileArgument(positionals);
    const { csv = null, out = null, json = false, strict = false } = values;
    const args = {
      measure: values.measure === undefined ? null : parseMeasure(values.measure),
      vary: values.vary === undefined ? null : parseVariedSettings(values.vary),
      runs: values.runs === undefined ? null : parseRunsOption(values.runs),
      figure: DISSERTATION_FIGURE_NAMES.find((name) => file === `figure:${name}`) ?? null,
      csv,
      out,
      json,
    };

    if (csv === '-' && out === '-') throw new UsageError('only one of --csv and -o can be -, the standard output');
    const outputs = [
      { option: '--csv', path: csv },
      { option: '-o', path: out },
    ];
    return {
      file,
      strict,
      listOutputs: () => outputs,
      execute: (io, scenario) => runExperimentCommand(scenario, args, io),
    };
  },
};

function parseMeasure(name: string): ExperimentMeasureName {
  const known = EXPERIMENT_MEASURE_NAMES.find((other) => other === name);
  if (known !== undefined) return known;
  const near = findClosestName(name, EXPERIMENT_MEASURE_NAMES);
  const meant = near === null ? '' : `; did you mean "${near}"?`;
  throw new UsageError(`--measure: expected one of ${EXPERIMENT_MEASURE_NAMES.join(', ')}, found "${name}"${meant}`);
}

/** One plot can show two varied settings; a third would need several plots. */
const MAX_VARIED_SETTINGS = 2;

function parseVariedSettings(written: readonly string[]): readonly VariedSetting[] {
  if (written.length > MAX_VARIED_SETTINGS)
    throw new UsageError(`--vary: at most ${MAX_VARIED_SETTINGS} settings can be varied together`);
  const varied = written.map((text) => {
    const [, setting = '', values = ''] = /^\s*([^=]*?)\s*=(.*)$/s.exec(text) ?? [];
    if (setting === '')
      throw new UsageError(`--vary: expected NAME=VALUES, such as timeoutMs=50,100,200, found "${text}"`);
    return { setting, values: parseSettingValues(values) };
  });
  const [first, second] = varied;
  if (first !== undefined && first.setting === second?.setting)
    throw new UsageError(`--vary: ${first.setting} is given twice; expected all its values in one list`);
  return varied;
}

function parseRunsOption(written: string): number {
  const runs = parseRunCount(written);
  if (Number.isInteger(runs) && runs >= 1 && runs <= MAX_EXPERIMENT_RUNS) return runs;
  throw new UsageError(`--runs: expected a whole number from 1 to ${MAX_EXPERIMENT_RUNS}, found "${written}"`);
}

/** Runs `raftlight experiment`, which simulates thousands of runs and prints the measurements. */
function runExperimentCommand(scenario: Scenario, args: ExperimentArguments, io: CliIo): ExitCode {
  const figure: DissertationFigure | null = args.figure === null ? null : DISSERTATION_FIGURES[args.figure];
  const asksTimeout = figure === null && args.measure === null && args.vary === null;
  const experiment = buildExperiment(scenario, args, figure, asksTimeout);
  const combinations = listSettingCombinations(experiment);
  if (!combinations.ok) {
    printDiagnostics([describeExperimentError(combinations.error, en)], io);
    return ExitCode.badInput;
  }

  const numbers = runAllCombinations(experiment, combinations.value, io);
  const summaries = numbers.map(computeMeasurementStatistics);
  const advice = asksTimeout ? recommendElectionTimeout(experiment, summaries) : null;
  const saved = comparePreVoteResults(experiment, combinations.value, numbers);

  const { csv, out, json } = args;
  if (csv !== null) writeOutput('--csv', csv, formatResultsAsCsv(experiment, combinations.value, numbers), io);
  const isAsPublished = figure !== null && args.vary === null && args.measure === null;
  const published = isAsPublished ? figure.published : undefined;
  const plot = (): string =>
    figureToSvg(
      layOutLinePlot(buildExperimentPlot({ experiment, numbers, published, advice }, en), PLOT_SIZE),
      'light',
    );
  if (out !== null) writeOutput('-o', out, plot(), io);

  const head = [
    ...(saved === null ? [] : [...describePreVoteComparison(saved, en), '']),
    ...formatHeader(experiment, args.figure, advice),
  ];
  const unused = figure === null ? listUnusedMembers(scenario, withoutScript(scenario)) : [];
  const output = json
    ? JSON.stringify({ ...toJsonReport(experiment, combinations.value, summaries, advice), unused }, null, 2)
    : joinLines([
        ...head,
        ...formatTable(experiment, combinations.value, summaries),
        ...formatUnusedMembers('experiment', unused, 'Each run has its own random timing.'),
      ]);
  printResult(output, [csv, out], io);
  return ExitCode.ok;
}

function buildExperiment(
  scenario: Scenario,
  { measure, vary, runs }: ExperimentArguments,
  figure: DissertationFigure | null,
  asksTimeout: boolean,
): Experiment {
  const own = measure ?? 'newLeader';
  const usual = figure?.experiment ?? {
    scenario,
    measure: own,
    vary: getDefaultVariedSettings(own),
    runs: DEFAULT_RUNS,
  };
  const base = asksTimeout ? createElectionTimeoutExperiment(scenario) : usual;
  return { ...base, measure: measure ?? base.measure, vary: vary ?? base.vary, runs: runs ?? base.runs };
}

function runAllCombinations(
  { measure, runs }: Experiment,
  combinations: readonly SettingCombination[],
  io: CliIo,
): readonly Float64Array[] {
  const all = combinations.length * runs;
  const numbers = combinations.map((combination, index) => {
    const own = new Float64Array(runs);
    for (let first = 0; first < runs; first += RUNS_PER_BATCH) {
      own.set(measureRuns(combination, measure, first, Math.min(RUNS_PER_BATCH, runs - first)), first);
      io.progress?.(fillTemplate(messages.playing, { done: index * runs + first, all }));
    }
    return own;
  });
  return numbers;
}

function formatHeader(
  { measure, runs }: Experiment,
  figure: DissertationFigureName | null,
  advice: ElectionTimeoutAdvice | null,
): string[] {
  const about = `${messages.measures[measure]}: ${messages.measuresAbout[measure]} ${messages.runs}: ${runs}.`;
  if (advice !== null) return [...describeTimeoutAdvice(advice, en), '', about, ''];
  return figure === null ? [about, ''] : [messages.figures[figure], messages.figuresAbout[figure], '', about, ''];
}

function formatTable(
  experiment: Experiment,
  combinations: readonly SettingCombination[],
  summaries: readonly MeasurementStatistics[],
): string[] {
  const columns = getStatisticsColumns(experiment.measure);
  const head = [...experiment.vary.map(({ setting }) => setting), ...columns];
  const rows = combinations.map(({ values }, index) => {
    const summary = summaries[index];
    return [...values.map(formatSettingValue), ...columns.map((column) => formatNumber(summary?.[column] ?? 0))];
  });
  const widths = head.map((name, index) => Math.max(name.length, ...rows.map((row) => row[index]?.length ?? 0)));
  return [head, ...rows].map((row) => row.map((cell, index) => cell.padStart(widths[index] ?? 0)).join('  '));
}

/** Rounds to four significant digits, which exceeds the precision of any experiment. */
function formatNumber(value: number): string {
  return Number.isFinite(value) ? String(Number(value.toPrecision(4))) : '-';
}

function toJsonReport(
  { measure, runs, vary }: Experiment,
  combinations: readonly SettingCombination[],
  summaries: readonly MeasurementStatistics[],
  advice: ElectionTimeoutAdvice | null,
): object {
  const finite = (summary: MeasurementStatistics | undefined): object =>
    Object.fromEntries(
      Object.entries(summary ?? {}).map(([name, value]) => [name, Number.isFinite(value) ? value : null]),
    );

  return {
    measure,
    unit: EXPERIMENT_MEASURES[measure].unit,
    runs,
    ...(advice !== null && { recommended: advice.recommended, cliffs: advice.cliffs }),
    points: combinations.map(({ values }, index) => ({
      settings: Object.fromEntries(vary.map(({ setting }, position) => [setting, values[position]])),
      ...finite(summaries[index]),
    })),
  };
}
