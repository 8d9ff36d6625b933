import './claims.css';
import { getTruthIntervals } from '#picture/layout/truth-strip.ts';
import type { Query } from '#scenario/conditions/compile.ts';
import { describeClaimVerdict } from '#texts/describe/query-problems.ts';
import { type ClaimScan, getClaimScan } from '#timeline/query-scan.ts';
import { useDisplayedStep } from '../hooks/displayed-step.ts';
import { useAppState, useCurrentTimeline } from '../store/hooks.ts';
import { appStore } from '../store/store.ts';
import { useTexts } from '../store/texts.ts';
import { Button } from './button.tsx';
import { ScanProgressBar, useScans } from './scan-progress.tsx';

const STRIP_SIZE = { width: 240, height: 14 };

interface Props {
  readonly claim: Query;
}

/** Returns whether a claim's strip highlights where its condition holds. For `always`, it highlights where it fails. */
export function highlightsWhereClaimHolds({ claim }: Query): boolean {
  return claim !== 'always';
}

/**
 * Shows a claim's verdict so far, buttons to seek to it, and a strip of where in the run its condition holds or fails.
 */
export function ClaimStatus({ claim }: Props) {
  const texts = useTexts();
  const { claims: labels } = texts;
  const { timeline } = useDisplayedStep();
  const scan = getClaimScan(timeline, claim);
  const scanning = useScans([scan], timeline.steps);

  const { verdict } = scan;
  const verdictLabel = describeClaimVerdict(verdict, texts);
  const go = appStore.getState().seekStep;

  return (
    <div className="claim-state">
      {'step' in verdict ? (
        <Button
          className="claim-verdict"
          aria-label={labels.toVerdict(claim.source, verdictLabel)}
          onClick={() => go(verdict.step)}
        >
          {verdictLabel}
        </Button>
      ) : (
        <output className="claim-verdict">{verdictLabel}</output>
      )}
      <StepButtons scan={scan} onSeek={go} />
      <Strip scan={scan} />
      <ScanProgressBar scanning={scanning} />
    </div>
  );
}

/** Buttons that seek to the start of the previous or next highlighted interval. */
function StepButtons({ scan, onSeek }: { readonly scan: ClaimScan; readonly onSeek: (step: number) => void }) {
  const labels = useTexts().claims;
  const currentStep = useAppState((state) => state.cursor.step);

  const { query, truths } = scan;
  const marked = truths.filter(({ holds }) => holds === highlightsWhereClaimHolds(query));
  const next = marked.find(({ step }) => step > currentStep)?.step;
  const previous = marked.findLast(({ step }) => step < currentStep)?.step;

  const renderButton = (label: string, sign: string, step: number | undefined) => (
    <Button
      variant="icon"
      className="claim-way"
      aria-label={label}
      aria-disabled={step === undefined}
      onClick={() => {
        if (step !== undefined) onSeek(step);
      }}
    >
      {sign}
    </Button>
  );

  return (
    <span className="claim-ways">
      {renderButton(labels.previous(query.source), '‹', previous)}
      {renderButton(labels.next(query.source), '›', next)}
    </span>
  );
}

function Strip({ scan }: { readonly scan: ClaimScan }) {
  const labels = useTexts().claims;
  const timeline = useCurrentTimeline();

  const { query, truths } = scan;
  const endUs = Math.max(1, timeline.endUs);
  const x = (step: number): number => (timeline.index.atUs(step) / endUs) * STRIP_SIZE.width;
  const holds = highlightsWhereClaimHolds(query);
  const intervals = getTruthIntervals(truths, timeline.steps, holds, x, { left: 0, right: STRIP_SIZE.width });

  return (
    <svg
      className="claim-strip"
      viewBox={`0 0 ${STRIP_SIZE.width} ${STRIP_SIZE.height}`}
      preserveAspectRatio="none"
      role="img"
      aria-label={labels.strip(query.source, intervals.length, holds)}
    >
      <path className="claim-road" d={`M0 ${STRIP_SIZE.height - 1.5}H${STRIP_SIZE.width}`} />
      <path
        className="claim-marks"
        d={intervals.map(({ from, to }) => `M${from} 1H${to}V${STRIP_SIZE.height - 1}H${from}Z`).join('')}
      />
    </svg>
  );
}
