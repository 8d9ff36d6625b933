import type { ProgressYield } from '../../run/scenario/packed-choices.ts';
import type { Playhead } from './playhead.ts';
import type { App } from './store.ts';

/** Work may keep the page from drawing and listening for so long, in real milliseconds. */
const MAX_BLOCKING_MS = 15;

/** Pauses for work that nobody waits for. */
export function createBackgroundYielder(): ProgressYield {
  let sinceMs = performance.now();
  return async () => {
    if (performance.now() - sinceMs < MAX_BLOCKING_MS) return true;
    await new Promise((resolve) => setTimeout(resolve));
    sinceMs = performance.now();
    return true;
  };
}

/** Does work that a person waits for: if it is long, the page shows how far it is, and a way to stop it. */
export async function runWithProgress<T>({ playhead }: App, work: (pause: ProgressYield) => Promise<T>): Promise<T> {
  const yielder = new ProgressYielder(playhead);
  const outcome = await work((done) => yielder.next(done));
  yielder.end();
  return outcome;
}

/** One pause in each frame, as long as somebody waits. */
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
