import type { ProgressYield } from '../../run/scenario/packed-choices.ts';
import type { Playhead } from './playhead.ts';
import type { App } from './store.ts';

/** Work may keep the page from drawing and listening for so long, in real milliseconds. */
const PATIENCE_MS = 15;

/** Pauses for work that nobody waits for. */
export function quietPauses(): ProgressYield {
  let sinceMs = performance.now();
  return async () => {
    if (performance.now() - sinceMs < PATIENCE_MS) return true;
    await new Promise((resolve) => setTimeout(resolve));
    sinceMs = performance.now();
    return true;
  };
}

/** Does work that a person waits for: if it is long, the page shows how far it is, and a way to stop it. */
export async function withProgress<T>({ playhead }: App, work: (pause: ProgressYield) => Promise<T>): Promise<T> {
  const pauses = new ShownPauses(playhead);
  const outcome = await work((done) => pauses.next(done));
  pauses.end();
  return outcome;
}

/** One pause in each frame, as long as somebody waits. */
class ShownPauses {
  private readonly playhead: Playhead;
  private sinceMs = performance.now();
  private done = 0;
  private isShown = false;
  private isWanted = true;
  private goOn: (isWanted: boolean) => void = () => undefined;

  constructor(playhead: Playhead) {
    this.playhead = playhead;
  }

  next(done: number): Promise<boolean> {
    if (!this.isWanted || performance.now() - this.sinceMs < PATIENCE_MS) return Promise.resolve(this.isWanted);
    this.done = done;
    const answer = new Promise<boolean>((resolve) => {
      this.goOn = resolve;
    });
    const stop = (): void => this.stop();
    if (!this.isShown) this.playhead.begin({ slice: () => this.slice(), stop, drop: stop });
    this.isShown = true;
    return answer;
  }

  end(): void {
    if (this.isShown && this.isWanted) this.playhead.stopWork();
  }

  private slice(): number {
    this.sinceMs = performance.now();
    this.goOn(true);
    return this.done;
  }

  private stop(): void {
    this.isWanted = false;
    this.goOn(false);
  }
}
