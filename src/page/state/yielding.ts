import type { ProgressYield } from '../../run/scenario/packed-choices.ts';
import type { Playhead } from './playhead.ts';
import { appStore } from './store.ts';

/** Maximum time for which work may block rendering and input, in wall-clock milliseconds. */
const MAX_BLOCKING_MS = 15;

/** Returns a function that periodically yields to the event loop, for background work without a progress display. */
export function createBackgroundYielder(): ProgressYield {
  let sinceMs = performance.now();
  return async () => {
    if (performance.now() - sinceMs < MAX_BLOCKING_MS) return true;
    await new Promise((resolve) => setTimeout(resolve));
    sinceMs = performance.now();
    return true;
  };
}

/** Runs work that the user is waiting for. If it takes long, shows its progress and a button to cancel it. */
export async function runWithProgress<T>(work: (pause: ProgressYield) => Promise<T>): Promise<T> {
  const yielder = new ProgressYielder(appStore.playhead);
  const outcome = await work((done) => yielder.next(done));
  yielder.end();
  return outcome;
}

/** Yields once per frame and reports progress, until the work ends or is cancelled. */
class ProgressYielder {
  private readonly playhead: Playhead;
  private sinceMs = performance.now();
  private done = 0;
  private isShown = false;
  private isWanted = true;
  private resume: (isWanted: boolean) => void = () => undefined;

  constructor(playhead: Playhead) {
    this.playhead = playhead;
  }

  next(done: number): Promise<boolean> {
    if (!this.isWanted || performance.now() - this.sinceMs < MAX_BLOCKING_MS) return Promise.resolve(this.isWanted);
    this.done = done;
    const answer = new Promise<boolean>((resolve) => {
      this.resume = resolve;
    });
    const stop = (): void => this.stop();
    if (!this.isShown) this.playhead.startTask({ runSlice: () => this.slice(), stop, onSuperseded: stop });
    this.isShown = true;
    return answer;
  }

  end(): void {
    if (this.isShown && this.isWanted) this.playhead.stopTask();
  }

  private slice(): number {
    this.sinceMs = performance.now();
    this.resume(true);
    return this.done;
  }

  private stop(): void {
    this.isWanted = false;
    this.resume(false);
  }
}
