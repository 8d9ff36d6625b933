import { US_PER_MS } from '#base/time.ts';
import { RAMP_MS } from '#timeline/playback/speed-limits.ts';
import { getMoment } from '../figure-run.ts';
import { evaluate, type FigureRun, getCaption, runFigure, toggleServer } from '../model/figure.ts';
import type { FigureFile } from '../model/figure-file.ts';
import { drawPanels } from '../pictures/draw.ts';
import { type FigureView, prefersReducedMotion } from './figure-view.ts';

/** Virtual milliseconds per real millisecond. It is faster without a leader, so that an election follows a crash soon. */
const SPEEDS = { led: 0.04, leaderless: 0.09 };
/** A cluster that does not play skips this much time after a click, which is enough for an election. */
const SETTLE_MS = 1000;

/** The cluster that opens the article. It runs while it is in view, and a click crashes or restarts a server. */
export class LiveToy {
  private readonly view: FigureView;
  private readonly buttons: readonly HTMLButtonElement[];
  private run: FigureRun;
  private atMs: number;
  private step = -1;
  private speed = SPEEDS.led;
  private targetSpeed = SPEEDS.led;
  private isPaused = prefersReducedMotion();

  constructor(view: FigureView, file: FigureFile) {
    this.view = view;
    this.run = runFigure(file);
    this.atMs = file.figure.endMs;
    this.buttons = [...view.element.querySelectorAll<HTMLButtonElement>('.figure-server')];
    for (const button of this.buttons) button.addEventListener('click', () => this.toggle(Number(button.value)));
    view.find('.figure-play').addEventListener('click', () => {
      this.isPaused = view.isPlaying;
      this.setVisible(true);
      this.advance(0);
    });
    this.advance(0);
  }

  setVisible(isVisible: boolean): void {
    if (isVisible && !this.isPaused) this.view.play((elapsedMs) => this.playFrame(elapsedMs));
    else this.view.stop();
  }

  private playFrame(elapsedMs: number): void {
    this.speed += (this.targetSpeed - this.speed) * Math.min(1, elapsedMs / RAMP_MS);
    this.advance(elapsedMs * this.speed);
  }

  private toggle(server: number): void {
    this.atMs = Math.floor(this.atMs) + 1;
    this.run = toggleServer(this.run, server, this.atMs);
    this.view.linkTo(this.run);
    this.advance(this.isPaused ? SETTLE_MS : 0);
  }

  private advance(byMs: number): void {
    const { run, view } = this;
    this.atMs += byMs;
    run.timeline.extendTo({ atUs: Math.round(this.atMs * 1000) });
    const pace = this.isPaused ? undefined : () => SPEEDS.led * US_PER_MS;
    view.showPanels(drawPanels(run, { atMs: this.atMs, pace }));

    const { step } = getMoment(run, this.atMs);
    if (step === this.step) return;
    this.step = step;
    view.showCaption(getCaption(run, step));
    this.targetSpeed = evaluate(run, 'any(up && role != "follower")', step) === true ? SPEEDS.led : SPEEDS.leaderless;
    for (const button of this.buttons) {
      const name = `S${button.value}`;
      button.setAttribute('aria-label', `${evaluate(run, `${name}.up`, step) === true ? 'Crash' : 'Restart'} ${name}`);
    }
  }
}
