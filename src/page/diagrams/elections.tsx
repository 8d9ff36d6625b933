import { type KeyboardEvent, useCallback, useState } from 'react';
import { weakMemoize } from '#base/memoize.ts';
import { isServerHost } from '#engine/cluster/hosts.ts';
import type { ClusterSpec, World } from '#engine/cluster/types.ts';
import {
  computeElectionStats,
  ELECTION_SAMPLE_COUNT,
  ElectionSeries,
  type ElectionTiming,
  type ElectionTrialResult,
  electionTimeLimitUs,
} from '#engine/safety/elections.ts';
import { layOutElectionHistogram } from '#picture/layout/elections.ts';
import { getTermCssVariables, getTermPatternFill } from '#picture/marks/term-pattern.ts';
import { useSvgPatterns } from '#picture/svg/patterns.ts';
import { Button } from '../controls/button.tsx';
import { useJob } from '../hooks/use-job.ts';
import { useElementSize } from '../hooks/use-size.ts';
import type { SceneDiagramProps } from '../scene/diagram-options.ts';
import { getWorldAtCursor, useAppState, useCurrentTimeline } from '../store/hooks.ts';
import { useFeatureTexts } from '../store/texts.ts';
import { getDiagramTexts } from './texts/index.ts';

/** The slider's values for the timeout T, in ms. The scenario's own value is added. */
const TIMEOUTS_MS: readonly number[] = [15, 20, 30, 45, 60, 90, 120, 150, 225, 300, 450, 600];
const LATENCIES_MS: readonly number[] = [15, 150];

/** Histogram of how long 200 starts of this cluster take to elect a leader, for an adjustable timeout and latency. */
export default function ElectionTimesDiagram({ isAsking }: SceneDiagramProps) {
  const { spec } = useCurrentTimeline();
  const latencyUs = useAppState((state) => findCommonLatencyUs(getWorldAtCursor(state))) ?? spec.newcomer.link.highUs;
  // The key resets the controls to the values of the cluster that is shown.
  const key = `${spec.servers} ${spec.electionTimeout.lowUs} ${latencyUs}`;
  return <ElectionExperiment key={key} spec={spec} ownLatencyUs={latencyUs} isAsking={isAsking} />;
}

/** Returns the latency between the servers, or null if their connections differ. */
function findCommonLatencyUs({ hosts, links }: World): number | null {
  const servers = hosts.flatMap((host, index) => (isServerHost(host) ? [index] : []));
  const latencies = servers.flatMap((from) =>
    servers.filter((to) => to !== from).map((to) => links[from * hosts.length + to]?.highUs),
  );
  return new Set(latencies).size === 1 ? (latencies[0] ?? null) : null;
}

const getSeriesCache = weakMemoize((_: ClusterSpec) => new Map<string, ElectionSeries>());

/** Returns the election series for these settings, cached so that earlier results reappear immediately. */
function getSeries(spec: ClusterSpec, times: ElectionTiming): ElectionSeries {
  const cache = getSeriesCache(spec);
  const key = `${times.timeoutUs} ${times.latencyUs}`;
  const series = cache.get(key) ?? new ElectionSeries(spec, times);
  cache.set(key, series);
  return series;
}

/** Simulates the rest of the series in time slices. */
function useSimulation(series: ElectionSeries, isPaused: boolean): void {
  const simulate = useCallback(() => series.simulate(), [series]);
  useJob(simulate, { isPaused, renderSliceMs: 0 });
}

function withScenarioValue(choices: readonly number[], ownUs: number): readonly number[] {
  return [...new Set([...choices, ownUs / 1000])].sort((a, b) => a - b);
}

interface ExperimentProps extends SceneDiagramProps {
  readonly spec: ClusterSpec;
  readonly ownLatencyUs: number;
}

function ElectionExperiment({ spec, ownLatencyUs, isAsking }: ExperimentProps) {
  const { elections: labels } = useFeatureTexts(getDiagramTexts).pictures;
  const ownTimeoutUs = spec.electionTimeout.lowUs;
  const [timeoutMs, setTimeoutMs] = useState(ownTimeoutUs / 1000);
  const [latencyMs, setLatencyMs] = useState(ownLatencyUs / 1000);

  const timeouts = withScenarioValue(TIMEOUTS_MS, ownTimeoutUs);
  const latencies = withScenarioValue(LATENCIES_MS, ownLatencyUs);
  const times = { timeoutUs: timeoutMs * 1000, latencyUs: latencyMs * 1000 };
  const shown = getSeries(spec, times);

  const [stopped, setStopped] = useState<ElectionSeries | null>(null);
  const isStopped = stopped === shown;
  useSimulation(shown, isStopped || isAsking);
  if (isAsking) return null;

  const range = labels.range(String(timeoutMs), String(2 * timeoutMs));
  return (
    <div className="elections">
      <div className="elections-times">
        <label>
          {labels.timeout}
          <input
            type="range"
            min={0}
            max={timeouts.length - 1}
            value={timeouts.indexOf(timeoutMs)}
            aria-valuetext={range}
            onKeyDown={stopSliderKeys}
            onChange={(event) => setTimeoutMs(timeouts[Number(event.target.value)] ?? timeoutMs)}
          />
          <b>{range}</b>
        </label>
        <fieldset>
          <legend>{labels.latency}</legend>
          {latencies.map((ms) => (
            <Button key={ms} aria-pressed={ms === latencyMs} onClick={() => setLatencyMs(ms)}>
              {labels.ms(String(ms))}
            </Button>
          ))}
        </fieldset>
      </div>
      <ElectionPlotView outcomes={shown.outcomes} times={times} limitUs={electionTimeLimitUs(times)} />
      <div className="elections-said">
        <p>
          <span role="status">
            {shown.isComplete && <Summary outcomes={shown.outcomes} limitUs={electionTimeLimitUs(times)} />}
          </span>
          {!shown.isComplete && (
            <>
              {labels.counting(shown.outcomes.length, ELECTION_SAMPLE_COUNT)}
              <Button onClick={() => setStopped(isStopped ? null : shown)}>
                {isStopped ? labels.goOn : labels.stop}
              </Button>
            </>
          )}
        </p>
        <ElectionTable outcomes={shown.outcomes} />
      </div>
    </div>
  );
}

const SLIDER_KEYS: readonly string[] = ['Arrow', 'Home', 'End', 'Page'];

/** Keeps the keys that move the slider from also moving the cursor. */
function stopSliderKeys(event: KeyboardEvent): void {
  if (SLIDER_KEYS.some((start) => event.key.startsWith(start))) event.stopPropagation();
}

/** Summarizes all runs in one or two sentences. */
function Summary({ outcomes, limitUs }: Pick<PlotProps, 'outcomes' | 'limitUs'>) {
  const { elections: labels } = useFeatureTexts(getDiagramTexts).pictures;
  const { runs, found, split, medianUs } = computeElectionStats(outcomes);
  const limit = wholeMs(limitUs);
  const first =
    found === 0
      ? labels.noneLed(runs, limit)
      : medianUs === null
        ? labels.fewerThanHalf(found, runs, limit)
        : labels.half(runs, wholeMs(medianUs));
  return <>{found === 0 ? first : `${first} ${labels.split(split)}`}</>;
}

function wholeMs(us: number): string {
  return String(Math.round(us / 1000));
}

interface PlotProps {
  readonly outcomes: readonly ElectionTrialResult[];
  readonly times: ElectionTiming;
  readonly limitUs: number;
}

/** The histogram. The table beside it has the same data as numbers. */
function ElectionPlotView({ outcomes, times, limitUs }: PlotProps) {
  const fontSize = 12;
  const { elections: labels } = useFeatureTexts(getDiagramTexts).pictures;
  const [box, size] = useElementSize<HTMLDivElement>({ width: 600, height: 180 });
  useSvgPatterns();

  const plot = layOutElectionHistogram(outcomes, limitUs, size, fontSize);
  const from = plot.xOf(times.timeoutUs);
  const to = plot.xOf(2 * times.timeoutUs);

  return (
    <div ref={box} className="elections-plot">
      <svg {...size} role="img" aria-label={labels.plot} style={{ fontSize }}>
        {plot.counts.map(({ y, runs }) => (
          <g key={runs} className="elections-count">
            <line x1={plot.left} x2={plot.right} y1={y} y2={y} />
            <text x={plot.left - fontSize * 0.4} y={y + fontSize * 0.35}>
              {runs}
            </text>
          </g>
        ))}
        <line className="elections-base" x1={plot.left} x2={plot.right} y1={plot.base} y2={plot.base} />
        {plot.blocks.map(({ bar, term, x, y, width, height }) => {
          const pattern = getTermPatternFill(term);
          return (
            <g key={`${bar} ${term}`} className="elections-block" style={getTermCssVariables(term)}>
              <rect x={x} y={y} width={width} height={height} />
              {pattern !== null && <rect x={x} y={y} width={width} height={height} style={{ fill: pattern }} />}
            </g>
          );
        })}
        {plot.none !== null && (
          <g className="elections-none">
            <rect {...plot.none} />
            <text x={plot.none.x + plot.none.width / 2} y={plot.base + fontSize * 1.3}>
              {labels.nobody}
            </text>
          </g>
        )}
        {plot.times.map(({ x, us }) => (
          <text key={us} className="elections-time" x={x} y={plot.base + fontSize * 1.3}>
            {us / 1000}
          </text>
        ))}
        <g className="elections-first">
          <line x1={from} x2={to} y1={plot.base + fontSize * 2} y2={plot.base + fontSize * 2} />
          <text x={to + fontSize * 0.5} y={plot.base + fontSize * 2.35}>
            {labels.firstTimeouts}
          </text>
        </g>
        <text className="elections-axis" x={plot.right} y={plot.base + fontSize * 3.6}>
          {labels.axis}
        </text>
      </svg>
    </div>
  );
}

/** This term and all later ones share a column. */
const LAST_TERM_COLUMN = 6;

/** Counts the runs by the term in which they elected a leader. Doubles as the histogram's legend. */
function ElectionTable({ outcomes }: { readonly outcomes: readonly ElectionTrialResult[] }) {
  const { elections: labels } = useFeatureTexts(getDiagramTexts).pictures;
  const { byTerm, none } = computeElectionStats(outcomes);

  const countRuns = (term: number): number =>
    byTerm
      .filter(([other]) => other === term || (term === LAST_TERM_COLUMN && other > LAST_TERM_COLUMN))
      .reduce((sum, [, runs]) => sum + runs, 0);
  const columnCount = Math.min(LAST_TERM_COLUMN, Math.max(1, ...byTerm.map(([term]) => term)));
  const terms = Array.from({ length: columnCount }, (_, index) => index + 1);

  return (
    <table className="elections-table">
      <thead>
        <tr>
          <th scope="row">{labels.inTerm}</th>
          {terms.map((term) => (
            <th key={term} scope="col">
              <span className="term-chip" style={getTermCssVariables(term)}>
                {term === LAST_TERM_COLUMN ? labels.andLater(term) : term}
              </span>
            </th>
          ))}
          <th scope="col">{labels.nobody}</th>
        </tr>
      </thead>
      <tbody>
        <tr>
          <th scope="row">{labels.runs}</th>
          {terms.map((term) => (
            <td key={term}>{countRuns(term)}</td>
          ))}
          <td>{none}</td>
        </tr>
      </tbody>
    </table>
  );
}
