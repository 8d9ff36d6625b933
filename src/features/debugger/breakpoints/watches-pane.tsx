import { Button } from '#page/controls/button.tsx';
import { ClaimStatus } from '#page/controls/claim-state.tsx';
import { ScanProgressBar, useScans } from '#page/controls/scan-progress.tsx';
import { useDisplayedStep } from '#page/hooks/displayed-step.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { isAwaitingAnswer } from '#page/scene/quiz.ts';
import { setClaims, setWatches } from '#page/store/breakpoints/debug-queries.ts';
import { useAppState } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { parseClaim, parseQuery, type Query } from '#scenario/conditions/compile.ts';
import { claimToSearchGoal } from '#scenario/conditions/goal.ts';
import { getWatchScan, type WatchReading } from '#timeline/query-scan.ts';
import { getDebuggerTexts } from '../texts/index.ts';
import { buildStepPlotPath, timeToPlotX } from './plot.ts';
import { QueryList } from './query-list.tsx';

const PLOT_SIZE = { width: 240, height: 28 };
const PLAIN_QUERIES = { toItem: (query: Query) => query, getLabel: ({ source }: Query) => source };

/** Edits the watches, each with its value over time, and the properties of the run, each with its verdict so far. */
export default function WatchesPane() {
  const { watches, claims, workbench } = useFeatureTexts(getDebuggerTexts);
  const hidesValues = useAppState(isAwaitingAnswer);

  return (
    <>
      <div className="watches">
        <QueryList
          kind="watches"
          labels={watches}
          parse={parseQuery}
          refuse={({ usesEvents }) => (usesEvents ? watches.noEvents : null)}
          {...PLAIN_QUERIES}
          items={useAppState((state) => state.watches)}
          onChange={setWatches}
          renderDetails={(query) => (hidesValues ? workbench.hiddenUntilAnswer : <WatchRow query={query} />)}
        />
      </div>
      <section className="claims" aria-label={claims.title}>
        <h3>{claims.title}</h3>
        <QueryList
          labels={claims}
          parse={parseClaim}
          kind="properties"
          {...PLAIN_QUERIES}
          items={useAppState((state) => state.claims)}
          onChange={setClaims}
          renderDetails={(claim) => {
            const goal = claimToSearchGoal(claim);
            return (
              <>
                <ClaimStatus claim={claim} />
                {goal !== null && <FeatureSlot at="rule" goal={goal} what={claim.source} />}
              </>
            );
          }}
        />
      </section>
    </>
  );
}

function WatchRow({ query }: { readonly query: Query }) {
  const { timeline, step } = useDisplayedStep();
  const labels = useFeatureTexts(getDebuggerTexts).watches;
  const watch = getWatchScan(timeline, query);
  const scanning = useScans([watch], timeline.steps);

  const all = watch.readings;
  const past = all.filter((reading) => reading.step <= step);
  const now = past.at(-1);
  if (now === undefined) return null;

  const { seekStep, seekTime } = appStore.getState();
  return (
    <>
      <output>{labels.value(now.value)}</output>
      <Plot
        readings={all}
        endUs={timeline.endUs}
        atUs={timeline.index.atUs(step)}
        label={labels.history(query.source, past.length - 1, labels.since(now.step))}
        onSeek={seekTime}
      />
      {past.length > 1 && (
        <Button
          aria-label={labels.toLast(query.source)}
          onClick={() => seekStep(now.step === step ? (past.at(-2)?.step ?? 0) : now.step)}
        >
          {labels.since(now.step)}
        </Button>
      )}
      <ScanProgressBar scanning={scanning} />
    </>
  );
}

function Plot(props: {
  readonly readings: readonly WatchReading[];
  readonly endUs: number;
  readonly atUs: number;
  readonly label: string;
  readonly onSeek: (atUs: number) => void;
}) {
  const { readings, endUs, atUs, label, onSeek } = props;
  const x = timeToPlotX(PLOT_SIZE, endUs, atUs);

  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the scrubber and the adjacent button offer keyboard access.
    <svg
      className="watch-plot"
      viewBox={`0 0 ${PLOT_SIZE.width} ${PLOT_SIZE.height}`}
      preserveAspectRatio="none"
      role="img"
      aria-label={label}
      onClick={(event) => {
        const box = event.currentTarget.getBoundingClientRect();
        onSeek(Math.round(((event.clientX - box.left) / Math.max(1, box.width)) * endUs));
      }}
    >
      <path d={buildStepPlotPath(readings, PLOT_SIZE, endUs)} />
      <line x1={x} x2={x} y1="0" y2={PLOT_SIZE.height} />
    </svg>
  );
}
