import { type MouseEvent, useMemo, useState } from 'react';
import { clamp } from '#base/clamp.ts';
import { openTool } from '#page/api/scene.ts';
import { downloadFile, getCsvSeparator } from '#page/api/sharing.ts';
import { appStore, useFeatureTexts } from '#page/api/state.ts';
import { Button, copyLinkToClipboard, SelectField, useElementSize } from '#page/api/ui.ts';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import { figureToSvg } from '#picture/svg/svg.ts';
import { svgTextToPng } from '#picture/svg/svg-file.ts';
import type { Scenario } from '#scenario/types.ts';
import { fillTemplate } from '#texts/template.ts';
import { describePreVoteComparison, describeTimeoutAdvice, describeTimeoutCost, getSettingLabel } from '../describe.ts';
import {
  type Experiment,
  getExperimentRunScenario,
  listSettingCombinations,
  type SettingCombination,
} from '../model/experiment.ts';
import { DISSERTATION_FIGURES } from '../model/figures.ts';
import type { ExperimentMeasureName } from '../model/measures.ts';
import {
  comparePreVoteResults,
  computeMeasurementStatistics,
  formatResultsAsCsv,
  getStatisticsColumns,
  type PreVoteComparison,
} from '../model/results.ts';
import { formatSettingValue } from '../model/settings.ts';
import { type ElectionTimeoutAdvice, recommendElectionTimeout } from '../model/timeout-advice.ts';
import { buildExperimentPlot, type ExperimentPlotData, type LinePlot, layOutEnlargedLinePlot } from '../plot.ts';
import { type ExperimentProgress, startExperiment, stopExperiment } from '../state/experiment-store.ts';
import { getExperimentTexts } from '../texts/index.ts';
import { buildExperimentLinkHash, type ExperimentFormState, getSelectedFigureName } from './form-state.ts';

interface Props {
  readonly playing: ExperimentProgress;
  readonly written: ExperimentFormState;
  readonly own: Scenario;
}

/** The size of an exported plot, which fills a slide. */
const EXPORT_SIZE = { width: 960, height: 540 };
/** The measures that can be observed in a single run. */
const REPLAYABLE_MEASURES: readonly ExperimentMeasureName[] = ['newLeader', 'newLeaderHeard', 'firstLeader'];
/** With fewer runs per combination, the results are meaningless and the plot would jump. */
const MIN_RUNS_TO_SHOW = 3;

/** Shows the progress and the results so far. */
export function ExperimentResults({ playing, written, own }: Props) {
  const texts = useFeatureTexts(getExperimentTexts);
  const { experiments: messages } = texts;
  const { experiment, done, state } = playing;

  const combinations = useMemo(() => {
    const found = listSettingCombinations(experiment);
    return found.ok ? found.value : [];
  }, [experiment]);
  const numbers = useMemo(
    () => playing.numbers.map((some) => some.filter((number) => !Number.isNaN(number))),
    [playing],
  );
  const hasSome = numbers.every(({ length }) => length >= Math.min(MIN_RUNS_TO_SHOW, experiment.runs));
  const advice =
    written.question === 'timeout' && hasSome
      ? recommendElectionTimeout(experiment, numbers.map(computeMeasurementStatistics))
      : null;

  const [choice, setChoice] = useState<{ readonly experiment: Experiment; readonly ms: number } | null>(null);
  const chosenMs = choice?.experiment === experiment ? choice.ms : undefined;
  const choose = (ms: number): void => setChoice({ experiment, ms });

  const figure = getSelectedFigureName(written);
  const published = figure === null ? undefined : DISSERTATION_FIGURES[figure].published;
  const all = playing.numbers.length * experiment.runs;
  const caveat = state === 'complete' ? undefined : fillTemplate(messages.onlySome, { done, all });
  const found: ExperimentPlotData = { experiment, numbers, published, advice, chosenMs, caveat };
  const missing = numbers.reduce((sum, some) => sum + some.filter((number) => number === Infinity).length, 0);

  return (
    <section className="experiment-results" aria-label={messages.measures[experiment.measure]}>
      {state === 'stopped' && (
        <div className="place-row">
          <p role="status">{fillTemplate(messages.stopped, { done, all })}</p>
          <Button variant="primary" onClick={() => startExperiment(experiment)}>
            {messages.startAgain}
          </Button>
        </div>
      )}
      {state === 'running' && (
        <div className="place-row">
          <progress value={done} max={all} aria-label={fillTemplate(messages.playing, { done, all })} />
          <Button variant="secondary" onClick={stopExperiment}>
            {messages.stop}
          </Button>
        </div>
      )}
      {hasSome && (
        <Answer advice={advice} saved={comparePreVoteResults(experiment, combinations, numbers)} state={state} />
      )}
      {hasSome && (
        <>
          <PlotView plot={buildExperimentPlot(found, texts)} onChoice={choose} />
          {advice !== null && <TimeoutCosts advice={advice} chosenMs={chosenMs} onChoice={choose} />}
          {missing > 0 && <p>{fillTemplate(messages.missing, { missing, runs: done })}</p>}
          <ResultsTable {...found} combinations={combinations} />
          <ResultActions found={found} playing={playing} combinations={combinations} written={written} own={own} />
        </>
      )}
    </section>
  );
}

/** Summarises the result in two sentences, for the questions that have such an answer. */
function Answer(props: {
  readonly advice: ElectionTimeoutAdvice | null;
  readonly saved: PreVoteComparison | null;
  readonly state: ExperimentProgress['state'];
}) {
  const { advice, saved, state } = props;
  const texts = useFeatureTexts(getExperimentTexts);
  const [answer, why] =
    (advice && describeTimeoutAdvice(advice, texts)) ?? (saved && describePreVoteComparison(saved, texts)) ?? [];
  if (answer === undefined) return null;
  return (
    <div className="experiment-advice" role={state === 'complete' ? 'status' : undefined}>
      {state !== 'complete' && <p>{texts.experiments.notFinal}</p>}
      <p className="place-large">{answer}</p>
      <p>{why}</p>
    </div>
  );
}

interface TimeoutCostsProps {
  readonly advice: ElectionTimeoutAdvice;
  readonly chosenMs: number | undefined;
  readonly onChoice: (ms: number) => void;
}

/** Shows the leaderless time for the recommended timeout, or for one selected here or in the plot. */
function TimeoutCosts({ advice: { tried, recommended }, chosenMs, onChoice }: TimeoutCostsProps) {
  const texts = useFeatureTexts(getExperimentTexts);
  const { experiments: messages } = texts;
  const shown = tried.find(({ timeoutMs }) => timeoutMs === chosenMs) ?? recommended;
  if (shown === null) return null;
  return (
    <>
      <div className="experiment-form">
        <SelectField
          label={messages.tryAnother}
          value={String(shown.timeoutMs)}
          options={tried.map(({ timeoutMs }) => ({ value: String(timeoutMs), label: `${timeoutMs} ms` }))}
          onChange={(value) => onChoice(Number(value))}
        />
      </div>
      <p>{describeTimeoutCost(shown, texts)}</p>
      <p>{fillTemplate(messages.pauses, { low: shown.timeoutMs })}</p>
    </>
  );
}

/** Buttons for exporting and sharing the results. */
function ResultActions(
  props: Props & { readonly found: ExperimentPlotData; readonly combinations: readonly SettingCombination[] },
) {
  const { found, playing, combinations, written, own } = props;
  const texts = useFeatureTexts(getExperimentTexts);
  const { experiments: messages } = texts;
  const { experiment } = found;

  const name = `raftlight-${experiment.measure}${playing.state === 'complete' ? '' : '-incomplete'}`;
  const renderSvg = (): string =>
    figureToSvg(layOutEnlargedLinePlot(buildExperimentPlot(found, texts), EXPORT_SIZE, 1.4), 'light');
  const savePng = async (): Promise<void> => downloadFile(`${name}.png`, await svgTextToPng(renderSvg()), 'image/png');
  const copy = () => copyLinkToClipboard(buildExperimentLinkHash(written, own));

  return (
    <div className="place-row">
      <Button
        variant="secondary"
        onClick={() =>
          downloadFile(
            `${name}.csv`,
            formatResultsAsCsv(experiment, combinations, playing.numbers, getCsvSeparator()),
            'text/csv',
          )
        }
      >
        {messages.saveCsv}
      </Button>
      <Button variant="secondary" onClick={() => downloadFile(`${name}.svg`, renderSvg(), 'image/svg+xml')}>
        {messages.saveSvg}
      </Button>
      <Button variant="secondary" onClick={() => void savePng()}>
        {messages.savePng}
      </Button>
      <Button variant="secondary" onClick={() => void copy()}>
        {messages.copyLink}
      </Button>
      {REPLAYABLE_MEASURES.includes(experiment.measure) && (
        <Button variant="secondary" onClick={() => openSlowestRun(playing, combinations)}>
          {messages.showSlowest}
        </Button>
      )}
    </div>
  );
}

/** Opens the run with the largest measurement, just before the measured interval. */
function openSlowestRun(
  { experiment, numbers }: ExperimentProgress,
  combinations: readonly SettingCombination[],
): void {
  let slowest = { number: -1, place: 0, run: 0 };
  for (const [combinationIndex, some] of numbers.entries()) {
    for (const [run, number] of some.entries())
      if (number > slowest.number) slowest = { number, place: combinationIndex, run };
  }
  const combination = combinations[slowest.place];
  if (combination === undefined) return;
  const { scenario, atUs } = getExperimentRunScenario(combination, experiment.measure, slowest.run);
  openTool('result', { scenario, source: { kind: 'link' } });
  appStore.getState().seekTime(atUs);
}

/** The plot's data as a table, for screen readers and for copying. */
function ResultsTable({
  experiment,
  numbers,
  combinations,
}: ExperimentPlotData & { readonly combinations: readonly SettingCombination[] }) {
  const texts = useFeatureTexts(getExperimentTexts);
  const { columns, table } = texts.experiments;
  const shown = getStatisticsColumns(experiment.measure);

  return (
    <details>
      <summary>{table}</summary>
      <div className="place-table">
        <table>
          <thead>
            <tr>
              {experiment.vary.map(({ setting }) => (
                <th key={setting} scope="col">
                  {getSettingLabel(setting, texts)}
                </th>
              ))}
              {shown.map((column) => (
                <th key={column} scope="col">
                  {columns[column]}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {combinations.map(({ values }, index) => {
              const summary = computeMeasurementStatistics(numbers[index] ?? new Float64Array());
              return (
                <tr key={values.map(formatSettingValue).join(' ')}>
                  {values.map((value, position) => (
                    <th key={experiment.vary[position]?.setting} scope="row">
                      {formatSettingValue(value)}
                    </th>
                  ))}
                  {shown.map((column) => (
                    <td key={column}>
                      {Number.isFinite(summary[column]) ? Number(summary[column].toPrecision(4)) : '–'}
                    </td>
                  ))}
                </tr>
              );
            })}
          </tbody>
        </table>
      </div>
    </details>
  );
}

/** From this width on, the plot is enlarged so that it is readable from the back of a lecture hall. */
const ENLARGE_FROM_WIDTH = 1000;
const ENLARGE_FACTOR = 1.4;

/** Draws a plot at its container's width, in the page's theme. */
function PlotView({ plot, onChoice }: { readonly plot: LinePlot; readonly onChoice: (value: number) => void }) {
  const [container, { width }] = useElementSize<HTMLDivElement>();
  const height = clamp(Math.round(width * 0.6), 300, innerHeight * 0.5);
  const figure =
    width === 0
      ? null
      : layOutEnlargedLinePlot(plot, { width, height }, width >= ENLARGE_FROM_WIDTH ? ENLARGE_FACTOR : 1);
  const click = ({ target }: MouseEvent): void => {
    const value = target instanceof Element ? target.getAttribute('data-value') : null;
    if (value !== null) onChoice(Number(value));
  };
  return (
    <div ref={container} className="experiment-plot">
      <SvgCanvas width="100%" height={height} role="img" aria-label={figure?.title} onClick={click}>
        <SvgMarks marks={figure?.marks ?? []} />
      </SvgCanvas>
    </div>
  );
}
