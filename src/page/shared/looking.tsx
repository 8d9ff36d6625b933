import { useEffect, useReducer, useState } from 'react';
import type { IncrementalScan } from '../../run/query/scan.ts';
import { useText } from '../state/text.ts';
import { Button } from './button.tsx';
import { SHOWN_EVERY_MS, workForASlice } from './slices.ts';

/** How far a run has been looked through, and a way out; nothing when all of it has. */
export function Looking({ scanning }: { readonly scanning: Scanning }) {
  const words = useText().dialogs.breakpoints;
  const { progress, isStopped, stop, goOn } = scanning;
  if (progress === 1) return null;
  const said = words.looking(Math.floor(progress * 100));
  return (
    <p className="looking" role="status">
      <progress value={progress} aria-label={said} /> <span>{said}</span>{' '}
      <Button className="button" onClick={isStopped ? goOn : stop}>
        {isStopped ? words.goOnLooking : words.stopLooking}
      </Button>
    </p>
  );
}

/** So many steps take a few milliseconds, and a run that has grown by no more is looked at without a rest. */
function stepsAtOnce({ query }: IncrementalScan): number {
  return query.usesEvents ? 64 : 512;
}

export interface Scanning {
  /** 0 to 1; 1 when all of them are there. */
  readonly progress: number;
  readonly isStopped: boolean;
  readonly stop: () => void;
  readonly goOn: () => void;
}

/** Brings scans up to a step, a slice at a time with rests in between, so that the page stays alive. */
export function useScans(scans: readonly IncrementalScan[], step: number): Scanning {
  const [, showMore] = useReducer((count: number) => count + 1, 0);
  const [isStopped, setStopped] = useState(false);
  for (const scan of scans) if (!isStopped && step - scan.step <= 4 * stepsAtOnce(scan)) scan.scanTo(step, Infinity);
  const behind = scans.find((scan) => scan.step < step);
  const least = Math.min(step, ...scans.map((scan) => scan.step));
  useEffect(() => {
    if (behind === undefined || isStopped) return;
    const showAtMs = performance.now() + SHOWN_EVERY_MS;
    const slice = (): void => {
      workForASlice(() => behind.scanTo(step, stepsAtOnce(behind)));
      if (behind.step >= step || performance.now() > showAtMs) showMore();
      else timer = setTimeout(slice);
    };
    let timer = setTimeout(slice);
    return () => clearTimeout(timer);
  });
  const progress = step <= 0 || behind === undefined ? 1 : (least + 1) / (step + 1);
  return { progress, isStopped, stop: () => setStopped(true), goOn: () => setStopped(false) };
}
