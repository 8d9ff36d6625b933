import { US_PER_MS } from '#base/time.ts';
import type { Point } from '#picture/layout/point.ts';
import { getAllowedSpeed, listFlightLimits, type Pace } from '#timeline/playback/speed-limits.ts';
import { buildRuleLink, formatValue, getControlId, getMoment, loadFigure } from '../figure-run.ts';
import { type FigureRun, findSurvivingRule, getCaption, runFigure, tryRunFigure } from '../model/figure.ts';
import type { DragControl, FigureFile } from '../model/figure-file.ts';
import { drawPanels } from '../pictures/draw.ts';
import { makeDraggable } from './drag.ts';
import { FigureView, prefersReducedMotion } from './figure-view.ts';
import { LiveToy } from './live-toy.ts';
import { installTips } from './tips.ts';

export interface AwakeFigure {
  setVisible(isVisible: boolean): void;
}

export async function startFigure(element: HTMLElement): Promise<AwakeFigure> {
  const file = await loadFigure(element.dataset['figure'] ?? '');
  const view = new FigureView(element);
  return file.figure.picture.kind === 'toy' ? new LiveToy(view, file) : new LiveFigure(view, file);
}

installTips();

/** Virtual milliseconds per real millisecond: a message takes about half a second. */
const SPEED = 0.035;

/** Connects the controls of a figure to its run. It works only on input and while it plays. */
class LiveFigure implements AwakeFigure {
  private readonly view: FigureView;
  private readonly file: FigureFile;
  private readonly form: HTMLFormElement;
  private run: FigureRun;
  private atMs: number;

  constructor(view: FigureView, file: FigureFile) {
    this.view = view;
    this.file = file;
    this.form = view.find('form') as HTMLFormElement;
    this.run = runFigure(file);
    this.atMs = file.figure.endMs;

    this.form.addEventListener('input', () => this.update());
    this.form
      .querySelector('.figure-play')
      ?.addEventListener('click', () => (view.isPlaying ? this.pause() : this.play()));
    for (const example of this.listExamples()) {
      example.addEventListener('click', () => {
        (view.find('textarea') as HTMLTextAreaElement).value = example.value;
        this.update();
      });
    }
    for (const [index, control] of (file.figure.controls ?? []).entries()) {
      if (control.kind === 'drag') this.connectHandles(control, index);
    }

    this.draw(this.atMs);
  }

  /** A figure that scrolls out of view returns to rest. */
  setVisible(isVisible: boolean): void {
    if (!isVisible && this.atMs < this.file.figure.endMs) this.rest();
  }

  private connectHandles(control: DragControl, index: number): void {
    const { values, unit } = control;
    const field = this.view.find(`[name="${this.getFieldName(index)}"]`) as HTMLInputElement;
    const handles = [...this.form.querySelectorAll<HTMLElement>('.figure-handle')];

    const moveTo = (position: number): void => {
      field.value = String(values[position]);
      for (const handle of handles) {
        handle.setAttribute('aria-valuenow', field.value);
        handle.setAttribute('aria-valuetext', formatValue(field.value, unit));
      }
      this.update();
    };

    for (const handle of handles) {
      const panel = this.view.drawings.findIndex(({ parentElement }) => parentElement === handle.parentElement);
      makeDraggable(handle, {
        count: values.length,
        getPosition: () => values.indexOf(Number(field.value)),
        moveTo,
        locate: () => values.map((value) => this.locateHandle(panel, this.run.setting.with(index, String(value)))),
      });
    }
  }

  private locateHandle(panel: number, setting: readonly string[]): Point {
    const { x = 0, y = 0 } = drawPanels(runFigure(this.file, setting))[panel]?.handle ?? {};
    return new DOMPoint(x, y).matrixTransform(this.view.drawings[panel]?.getScreenCTM() ?? undefined);
  }

  private getFieldName(index: number): string {
    return getControlId(this.view.element.dataset['figure'] ?? '', index);
  }

  private listExamples(): HTMLButtonElement[] {
    return [...this.form.querySelectorAll<HTMLButtonElement>('.figure-example')];
  }

  /** Simulates the run for the controls' values. While a typed rule has a mistake, the last run stays. */
  private update(): void {
    const { view, file } = this;
    const { controls = [] } = file.figure;
    const fields = new FormData(this.form);
    const setting = controls.map((_, index) => (fields.getAll(this.getFieldName(index)) as string[]).join());
    const result = tryRunFigure(file, setting);
    if (result.ok) this.run = result.value;
    for (const [index, control] of controls.entries()) {
      const value = setting[index] ?? '';
      if (control.kind === 'range') view.find('.figure-value').textContent = formatValue(value, control.unit);
      if (control.kind === 'rule') this.showRule(value, result.ok ? null : result.error);
    }
    // The prediction was about the first run.
    this.form.querySelector('.figure-verdict')?.replaceChildren();
    view.showCaption(getCaption(this.run));
    view.linkTo(this.run);
    this.rest();
  }

  private showRule(source: string, problem: string | null): void {
    const { view, run } = this;
    for (const example of this.listExamples()) example.setAttribute('aria-pressed', String(example.value === source));
    view.find('.figure-problem').textContent = problem === null ? '' : `Not a rule yet, ${problem}`;
    view.find('textarea').setAttribute('aria-invalid', String(problem !== null));
    // One run proves nothing, so a rule that merely survives it is handed to the search.
    const rule = problem === null ? findSurvivingRule(run) : null;
    view.find('.figure-untested').toggleAttribute('hidden', rule === null);
    if (rule === null) return;
    void buildRuleLink(rule.name, rule.source).then((link) => {
      if (run === this.run) view.find('.figure-untested a').setAttribute('href', link);
    });
  }

  private play(): void {
    const { endMs } = this.file.figure;
    const isStepwise = prefersReducedMotion();
    if (this.atMs === endMs) this.atMs = 0;

    const limits = listFlightLimits(this.run.timeline, 1, this.run.timeline.steps);
    const pace: Pace = (atUs) => Math.min(SPEED * US_PER_MS, getAllowedSpeed(limits, atUs));
    this.view.play((elapsedMs) => {
      this.atMs += (elapsedMs * pace(this.atMs * US_PER_MS)) / US_PER_MS;
      if (this.atMs >= endMs) return this.rest();
      if (isStepwise) this.draw(this.run.timeline.index.atUs(getMoment(this.run, this.atMs).step) / US_PER_MS);
      else this.draw(this.atMs, pace);
    });
  }

  private pause(): void {
    this.view.stop();
    this.draw(this.atMs);
  }

  private rest(): void {
    this.view.stop();
    this.atMs = this.file.figure.endMs;
    this.draw(this.atMs);
  }

  private draw(atMs: number, pace?: Pace): void {
    this.view.showPanels(drawPanels(this.run, { atMs, pace, heights: this.view.heights }));
  }
}
