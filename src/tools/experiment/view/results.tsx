import { type MouseEvent, useMemo, useState } from 'react';
import { Button } from '../../../page/shared/button.tsx';
import { useElementSize } from '../../../page/shared/use-size.ts';
import { copyLinkToClipboard } from '../../../page/shell/route-page.tsx';
import { appStore } from '../../../page/state/hooks.ts';
import { closeRoute } from '../../../page/state/route.ts';
import { useText } from '../../../page/state/text.ts';
import { SelectField } from '../../../page/windows/fields.tsx';
import { downloadFile, getCsvSeparator } from '../../../page/windows/save-file.ts';
import { figureToSvg } from '../../../picture/figure/svg.ts';
import { SvgCanvas, SvgMarks } from '../../../picture/marks/drawing.tsx';
import { svgTextToPng } from '../../../picture/marks/svg-file.ts';
import type { Scenario } from '../../../run/scenario/types.ts';
import { fillTemplate } from '../../../texts/text.ts';
import { type Advice, adviceIn } from '../model/advice.ts';
import { type Combination, combinationsOf, type Experiment, oneRun } from '../model/experiment.ts';
import { FIGURES } from '../model/figures.ts';
import type { MeasureName } from '../model/measures.ts';
import { columnsFor, csvOf, type Saved, savedByPreVote, summaryOf } from '../model/results.ts';
import { valueText } from '../model/settings.ts';
import { enlarged, experimentPlot, type Measured, type Plot } from '../plot.ts';
import { adviceText, costText, savedText, settingText } from '../say.ts';
import { endExperiment, type Playing } from '../state/playing.ts';
import { clusterOf, experimentHash, figureOf, type WrittenQuestion } from './question.ts';

interface Props {
  readonly playing: Playing;
  readonly written: WrittenQuestion;
  readonly own: Scenario;
}

/** The size of a saved plot: it fills a slide. */
const SIZE = { width: 960, height: 540 };
/** Of the others, a single run shows nothing that is measured. */
const SHOWN_AS_RUNS: readonly MeasureName[] = ['newLeader', 'newLeaderHeard', 'firstLeader'];
/** Less says nothing yet, and the picture would jump. */
const FEWEST = 3;

/** What the runs have shown so far. */
export function Results({ playing, written, own }: Props) {
  const text = useText();
  const { experiments: words } = text;
  const { experiment, done, isOver } = playing;
  const combinations = useMemo(() => {
    const found = combinationsOf(experiment);
    return found.ok ? found.value : [];
  }, [experiment]);
  const numbers = useMemo(
    () => playing.numbers.map((some) => some.filter((number) => !Number.isNaN(number))),
    [playing],
  );
  const hasSome = numbers.every(({ length }) => length >= Math.min(FEWEST, experiment.runs));
  const advice = written.question === 'timeout' && hasSome ? adviceIn(experiment, numbers.map(summaryOf)) : null;
  const [choice, setChoice] = useState<{ readonly experiment: Experiment; readonly ms: number } | null>(null);
  const chosenMs = choice?.experiment === experiment ? choice.ms : undefined;
  const choose = (ms: number): void => setChoice({ experiment, ms });
  const figure = figureOf(written);
  const published = figure === null ? undefined : FIGURES[figure].published;
  const found: Measured = { experiment, numbers, published, advice, chosenMs };
  const missing = numbers.reduce((sum, some) => sum + some.filter((number) => number === Infinity).length, 0);
  const all = playing.numbers.length * experiment.runs;
  return (
    <section className="experiment-results" aria-label={words.measures[experiment.measure]}>
      {!isOver && (
        <div className="place-row">
          <progress value={done} max={all} aria-label={fillTemplate(words.playing, { done, all })} />
          <Button className="button" onClick={endExperiment}>
            {words.stop}
          </Button>
        </div>
      )}
      {hasSome && <Answer advice={advice} saved={savedByPreVote(experiment, combinations, numbers)} isOver={isOver} />}
      {hasSome && (
        <>
          <PlotView plot={experimentPlot(found, text)} onChoice={choose} />
          {advice !== null && <Costs advice={advice} chosenMs={chosenMs} onChoice={choose} />}
          {missing > 0 && <p>{fillTemplate(words.missing, { missing, runs: done })}</p>}
          <ResultsTable {...found} combinations={combinations} />
          <Ways found={found} playing={playing} combinations={combinations} written={written} own={own} />
        </>
      )}
    </section>
  );
}

/** The answer in two sentences, for the questions that have one. */
function Answer(props: { readonly advice: Advice | null; readonly saved: Saved | null; readonly isOver: boolean }) {
  const { advice, saved, isOver } = props;
  const text = useText();
  const [answer, why] = (advice && adviceText(advice, text)) ?? (saved && savedText(saved, text)) ?? [];
  if (answer === undefined) return null;
  return (
    <div className="experiment-advice" role={isOver ? 'status' : undefined}>
      <p className="place-large">{answer}</p>
      <p>{why}</p>
      {!isOver && advice !== null && <p>{text.experiments.notFinal}</p>}
    </div>
  );
}

interface CostsProps {
  readonly advice: Advice;
  readonly chosenMs: number | undefined;
  readonly onChoice: (ms: number) => void;
}

/** What the recommended timeout costs, or another one that somebody has chosen here or in the plot. */
function Costs({ advice: { tried, recommended }, chosenMs, onChoice }: CostsProps) {
  const text = useText();
  const { experiments: words } = text;
  const shown = tried.find(({ timeoutMs }) => timeoutMs === chosenMs) ?? recommended;
  return (
    <>
      <div className="experiment-form">
        <SelectField
          label={words.tryAnother}
          value={String(shown.timeoutMs)}
          options={tried.map(({ timeoutMs }) => ({ value: String(timeoutMs), label: `${timeoutMs} ms` }))}
          onChange={(value) => onChoice(Number(value))}
        />
      </div>
      <p>{costText(shown, text)}</p>
      <p>{fillTemplate(words.pauses, { low: shown.timeoutMs })}</p>
    </>
  );
}

/** Ways to take the results along. */
function Ways(props: Props & { readonly found: Measured; readonly combinations: readonly Combination[] }) {
  const { found, playing, combinations, written, own } = props;
  const text = useText();
  const { experiments: words } = text;
  const { experiment } = found;
  const name = `raftlight-${experiment.measure}`;
  const svgNow = (): string => figureToSvg(enlarged(experimentPlot(found, text), SIZE, 1.4), 'light');
  const savePng = async (): Promise<void> => downloadFile(`${name}.png`, await svgTextToPng(svgNow()), 'image/png');
  const copy = () => experimentHash({ ...written, cluster: 'own' }, clusterOf(written, own)).then(copyLinkToClipboard);
  return (
    <div className="place-row">
      <Button
        className="button"
        onClick={() =>
          downloadFile(`${name}.csv`, csvOf(experiment, combinations, playing.numbers, getCsvSeparator()), 'text/csv')
        }
      >
        {words.saveCsv}
      </Button>
      <Button className="button" onClick={() => downloadFile(`${name}.svg`, svgNow(), 'image/svg+xml')}>
        {words.saveSvg}
      </Button>
      <Button className="button" onClick={() => void savePng()}>
        {words.savePng}
      </Button>
      <Button className="button" onClick={() => void copy()}>
        {words.copyLink}
      </Button>
      {SHOWN_AS_RUNS.includes(experiment.measure) && (
        <Button className="button" onClick={() => showSlowest(playing, combinations)}>
          {words.showSlowest}
        </Button>
      )}
    </div>
  );
}

/** Opens the run that gave the largest number, right before it is measured. */
function showSlowest({ experiment, numbers }: Playing, combinations: readonly Combination[]): void {
  let slowest = { number: -1, place: 0, run: 0 };
  for (const [place, some] of numbers.entries()) {
    for (const [run, number] of some.entries()) if (number > slowest.number) slowest = { number, place, run };
  }
  const combination = combinations[slowest.place];
  if (combination === undefined) return;
  const { scenario, atUs } = oneRun(combination, experiment.measure, slowest.run);
  closeRoute();
  appStore.getState().openScenario(scenario, { kind: 'link' });
  appStore.getState().seekTime(atUs);
}

/** The numbers of the plot, to be read out and copied. */
function ResultsTable({
  experiment,
  numbers,
  combinations,
}: Measured & { readonly combinations: readonly Combination[] }) {
  const text = useText();
  const { columns, table } = text.experiments;
  const shown = columnsFor(experiment.measure);
  return (
    <details>
      <summary>{table}</summary>
      <div className="place-table">
        <table>
          <thead>
            <tr>
              {experiment.vary.map(({ setting }) => (
                <th key={setting} scope="col">
                  {settingText(setting, text)}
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
            {combinations.map(({ values }, place) => {
              const summary = summaryOf(numbers[place] ?? new Float64Array());
              return (
                <tr key={values.map(valueText).join(' ')}>
                  {values.map((value, nth) => (
                    <th key={experiment.vary[nth]?.setting} scope="row">
                      {valueText(value)}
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

/** From this width on a plot is drawn larger, so that it can be read from the back row. */
const WIDE = 1000;
const LARGER = 1.4;

/** A plot as wide as its place, in the colours of the page. */
function PlotView({ plot, onChoice }: { readonly plot: Plot; readonly onChoice: (value: number) => void }) {
  const [place, { width }] = useElementSize<HTMLDivElement>();
  const height = Math.max(300, Math.min(innerHeight * 0.5, Math.round(width * 0.6)));
  const figure = width === 0 ? null : enlarged(plot, { width, height }, width >= WIDE ? LARGER : 1);
  const click = ({ target }: MouseEvent): void => {
    const value = target instanceof Element ? target.getAttribute('data-value') : null;
    if (value !== null) onChoice(Number(value));
  };
  return (
    <div ref={place} className="experiment-plot">
      <SvgCanvas width="100%" height={height} role="img" aria-label={figure?.title} onClick={click}>
        <SvgMarks marks={figure?.marks ?? []} />
      </SvgCanvas>
    </div>
  );
}
