import { useMemo, useState } from 'react';
import type { RunScan } from '#timeline/query-scan.ts';
import { useJob } from '../hooks/use-job.ts';
import { useTexts } from '../store/texts.ts';
import { Button } from './button.tsx';

/** Shows the progress of a scan over the run, with a stop/resume button. Renders nothing once it is complete. */
export function ScanProgressBar({ scanning }: { readonly scanning: ScanProgress }) {
  const labels = useTexts().dialogs.breakpoints;
  const { progress, isStopped, stop, resume } = scanning;
  if (progress === 1) return null;
  const status = (isStopped ? labels.stoppedLooking : labels.looking)(Math.floor(progress * 100));
  return (
    <p className="looking" role="status">
      <progress value={progress} aria-label={status} /> <span>{status}</span>{' '}
      <Button variant="secondary" onClick={isStopped ? resume : stop}>
        {isStopped ? labels.goOnLooking : labels.stopLooking}
      </Button>
    </p>
  );
}

export interface ScanProgress {
  /** Fraction from 0 to 1. Equals 1 when all scans have reached the target step. */
  readonly progress: number;
  readonly isStopped: boolean;
  readonly stop: () => void;
  readonly resume: () => void;
}

/** Advances scans to a step in time slices, so that the page stays responsive. */
export function useScans(scans: readonly RunScan[], step: number): ScanProgress {
  const [isStopped, setStopped] = useState(false);
  // Catch up synchronously during render if a scan is only a few batches behind.
  for (const scan of scans) if (!isStopped && step - scan.step <= 4 * scan.batchSize) scan.scanTo(step);
  const behind = scans.find((scan) => scan.step < step);
  const minStep = Math.min(step, ...scans.map((scan) => scan.step));
  const catchUp = useMemo(() => (behind === undefined ? null : () => behind.scanIncrementally(step)), [behind, step]);
  useJob(catchUp, { isPaused: isStopped, renderSliceMs: 0, isUrgent: true });
  const progress = step <= 0 || behind === undefined ? 1 : (minStep + 1) / (step + 1);
  return { progress, isStopped, stop: () => setStopped(true), resume: () => setStopped(false) };
}
