import { parseArgs } from 'node:util';
import { findClosestName } from '../../base/closest-name.ts';
import { type CliIo, ExitCode, printResult, writeOutputFile } from '../../package/cli/io.ts';
import { getFileArgument, type Subcommand, UsageError } from '../../package/cli/subcommand.ts';
import { figureToSvg } from '../../picture/figure/svg.ts';
import type { Scenario } from '../../run/scenario/types.ts';
import { en } from '../../texts/en/index.ts';
import { fillTemplate } from '../../texts/text.ts';
import { type Advice, adviceIn, timeoutExperiment } from './model/advice.ts';
import { type Combination, combinationsOf, type Experiment, MOST_RUNS, play } from './model/experiment.ts';
import { FIGURE_NAMES, FIGURES, type FigureName, type PublishedFigure } from './model/figures.ts';
import { MEASURE_NAMES, MEASURES, type MeasureName, usuallyVaried } from './model/measures.ts';
import { columnsFor, csvOf, type Summary, savedByPreVote, summaryOf } from './model/results.ts';
import { NETWORKS, readValues, type Varied, valueText } from './model/settings.ts';
import { experimentPlot, plotFigure } from './plot.ts';
import { adviceText, experimentProblemText, savedText } from './say.ts';

const words = en.experiments;
/** So many runs are played between two looks at the clock. */
const CHUNK = 50;
const SIZE = { width: 900, height: 520 };
const STANDARD_RUNS = 1000;

/** What is absent is as in the figure, or as for the question of the timeout. */
interface ExperimentArguments {
  readonly measure: MeasureName | null;
  readonly vary: readonly Varied[] | null;
  readonly runs: number | null;
  /** The figure of the dissertation that FILE names. */
  readonly figure: FigureName | null;
  /** Where the numbers of all runs go, and where the plot goes. */
  readonly csv: string | null;
  readonly out: string | null;
  readonly json: boolean;
}

export const experiment: Subcommand = {
  name: 'experiment',
  help: `raftlight experiment FILE              plays thousands of runs, and says which election timeout suits the network
    --measure NAME   measures something else: newLeader, newLeaderHeard, splitVotes, firstLeader, firstSplitVotes,
                     withoutLeader, latency, throughput, lostCommands, or what PreVote saves: returningServer, cutConnection
    --vary A=1,2,3   plays as many runs with each of these values of a setting; two settings can be varied
    --runs N         plays so many runs with each value
    --csv OUT        saves what each run gave as a table
    -o OUT           draws the result as SVG
    --json           prints one JSON object instead of text
    FILE can also be a network, such as network:threeRegions, or a figure of Ongaro's dissertation, such as figure:9.9.`,
  scenarios: {
    network: NETWORKS,
    figure: Object.fromEntries(FIGURE_NAMES.map((name) => [name, FIGURES[name].experiment.scenario])),
  },
  parse: (argv) => {
    const { values, positionals } = parseArgs({
      args: argv,
      options: {
        measure: { type: 'string' },
        vary: { type: 'string', multiple: true },
        runs: { type: 'string' },
        csv: { type: 'string' },
        out: { type: 'string', short: 'o' },
        json: { type: 'boolean' },
        strict: { type: 'boolean' },
      },
      allowPositionals: true,
    });
    const file = getFileArgument(positionals);
    const { csv = null, out = null, json = false, strict = false } = values;
    const args = {
      measure: values.measure === undefined ? null : readMeasure(values.measure),
      vary: values.vary === undefined ? null : readVaried(values.vary),
      runs: values.runs === undefined ? null : readRuns(values.runs),
      figure: FIGURE_NAMES.find((name) => file === `figure:${name}`) ?? null,
      csv,
      out,
      json,
    };
    if (csv === '-' && out === '-') throw new UsageError('only one of --csv and -o can be -, the standard output');
    return { file, strict, execute: (io, scenario) => experimentCommand(scenario, args, io) };
  },
};

function readMeasure(name: string): MeasureName {
  const known = MEASURE_NAMES.find((other) => other === name);
  if (known !== undefined) return known;
  const near = findClosestName(name, MEASURE_NAMES);
  const meant = near === null ? '' : `; did you mean "${near}"?`;
  throw new UsageError(`--measure: expected one of ${MEASURE_NAMES.join(', ')}, found "${name}"${meant}`);
}

/** Two settings make a picture; a third one would need more of them. */
const MOST_VARIED = 2;

function readVaried(written: readonly string[]): readonly Varied[] {
  if (written.length > MOST_VARIED)
    throw new UsageError(`--vary: at most ${MOST_VARIED} settings can be varied together`);
  return written.map((text) => {
    const [, setting = '', values = ''] = /^\s*([^=]*?)\s*=(.*)$/s.exec(text) ?? [];
    if (setting === '')
      throw new UsageError(`--vary: expected NAME=VALUES, such as timeoutMs=50,100,200, found "${text}"`);
    return { setting, values: readValues(values) };
  });
}

function readRuns(written: string): number {
  const runs = Number(written.replaceAll(',', ''));
  if (Number.isInteger(runs) && runs >= 1 && runs <= MOST_RUNS) return runs;
  throw new UsageError(`--runs: expected a whole number from 1 to ${MOST_RUNS}, found "${written}"`);
}

/** `experiment`: plays thousands of runs and tells what they measure. */
function experimentCommand(scenario: Scenario, args: ExperimentArguments, io: CliIo): ExitCode {
  const figure: PublishedFigure | null = args.figure === null ? null : FIGURES[args.figure];
  const asksTimeout = figure === null && args.measure === null && args.vary === null;
  const experiment = experimentOf(scenario, args, figure, asksTimeout);
  const combinations = combinationsOf(experiment);
  if (!combinations.ok) {
    io.err(`${experimentProblemText(combinations.error, en)}\n`);
    return ExitCode.badInput;
  }
  const numbers = playAll(experiment, combinations.value, io);
  const summaries = numbers.map(summaryOf);
  const advice = asksTimeout ? adviceIn(experiment, summaries) : null;
  const saved = savedByPreVote(experiment, combinations.value, numbers);
  const { csv, out, json } = args;
  if (csv !== null && !writeOutputFile(csvOf(experiment, combinations.value, numbers), csv, io))
    return ExitCode.badInput;
  const isAsPublished = figure !== null && args.vary === null && args.measure === null;
  const published = isAsPublished ? figure.published : undefined;
  const plot = (): string =>
    figureToSvg(plotFigure(experimentPlot({ experiment, numbers, published, advice }, en), SIZE), 'light');
  if (out !== null && !writeOutputFile(plot(), out, io)) return ExitCode.badInput;
  const head = [
    ...(saved === null ? [] : [...savedText(saved, en), '']),
    ...headLines(experiment, args.figure, advice),
  ];
  const told = json
    ? JSON.stringify(report(experiment, combinations.value, summaries, advice), null, 2)
    : [...head, ...tableOf(experiment, combinations.value, summaries)].join('\n');
  printResult(told, [csv, out], io);
  return ExitCode.ok;
}

function experimentOf(
  scenario: Scenario,
  { measure, vary, runs }: ExperimentArguments,
  figure: PublishedFigure | null,
  asksTimeout: boolean,
): Experiment {
  const own = measure ?? 'newLeader';
  const usual = figure?.experiment ?? { scenario, measure: own, vary: usuallyVaried(own), runs: STANDARD_RUNS };
  const base = asksTimeout ? timeoutExperiment(scenario) : usual;
  return { ...base, measure: measure ?? base.measure, vary: vary ?? base.vary, runs: runs ?? base.runs };
}

function playAll(
  { measure, runs }: Experiment,
  combinations: readonly Combination[],
  io: CliIo,
): readonly Float64Array[] {
  const all = combinations.length * runs;
  const numbers = combinations.map((combination, place) => {
    const own = new Float64Array(runs);
    for (let first = 0; first < runs; first += CHUNK) {
      own.set(play(combination, measure, first, Math.min(CHUNK, runs - first)), first);
      io.progress?.(fillTemplate(words.playing, { done: place * runs + first, all }));
    }
    return own;
  });
  return numbers;
}

function headLines({ measure, runs }: Experiment, figure: FigureName | null, advice: Advice | null): string[] {
  const about = `${words.measures[measure]}: ${words.measuresAbout[measure]} ${words.runs}: ${runs}.`;
  if (advice !== null) return [...adviceText(advice, en), '', about, ''];
  return figure === null ? [about, ''] : [words.figures[figure], words.figuresAbout[figure], '', about, ''];
}

function tableOf(
  experiment: Experiment,
  combinations: readonly Combination[],
  summaries: readonly Summary[],
): string[] {
  const columns = columnsFor(experiment.measure);
  const head = [...experiment.vary.map(({ setting }) => setting), ...columns];
  const rows = combinations.map(({ values }, place) => {
    const summary = summaries[place];
    return [...values.map(valueText), ...columns.map((column) => numberText(summary?.[column] ?? 0))];
  });
  const widths = head.map((name, place) => Math.max(name.length, ...rows.map((row) => row[place]?.length ?? 0)));
  return [head, ...rows].map((row) => row.map((cell, place) => cell.padStart(widths[place] ?? 0)).join('  '));
}

/** Four digits say more than any experiment knows. */
function numberText(value: number): string {
  return Number.isFinite(value) ? String(Number(value.toPrecision(4))) : '-';
}

function report(
  { measure, runs, vary }: Experiment,
  combinations: readonly Combination[],
  summaries: readonly Summary[],
  advice: Advice | null,
): unknown {
  const finite = (summary: Summary | undefined): object =>
    Object.fromEntries(
      Object.entries(summary ?? {}).map(([name, value]) => [name, Number.isFinite(value) ? value : null]),
    );
  return {
    measure,
    unit: MEASURES[measure].unit,
    runs,
    ...(advice !== null && { recommended: advice.recommended, cliffs: advice.cliffs }),
    points: combinations.map(({ values }, place) => ({
      settings: Object.fromEntries(vary.map(({ setting }, nth) => [setting, values[nth]])),
      ...finite(summaries[place]),
    })),
  };
}
