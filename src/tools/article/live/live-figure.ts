import { patchMarksIntoElement } from '../../../picture/marks/drawing.tsx';
import { buildDebuggerLink, buildRuleLink, formatValue, getMoment, loadFigure } from '../figure-run.ts';
import { type FigureFile, type FigureRun, findSurvivingRule, getCaption, runFigure } from '../model/figure.ts';
import { drawPanels } from '../panels.ts';

/** Virtual milliseconds per real millisecond: a message takes about half a second. */
const SPEED = 0.035;
/** Longer figures play faster. */
const MAX_PLAY_MS = 14_000;

export async function startFigure(element: HTMLElement): Promise<LiveFigure> {
  return new LiveFigure(element, await loadFigure(element.dataset['figure'] ?? ''));
}

/** Connects the controls of a static figure (build/figure.tsx) to its run. It works only on input and while it plays. */
export class LiveFigure {
  private readonly element: HTMLElement;
  private readonly file: FigureFile;
  private readonly form: HTMLFormElement;
  private readonly time: HTMLInputElement;
  private readonly playButton: HTMLButtonElement;
  private run: FigureRun | null = null;
  private frame: number | null = null;
  private hasChosenTime = false;

  constructor(element: HTMLElement, file: FigureFile) {
    this.element = element;
    this.file = file;
    this.form = this.find('form') as HTMLFormElement;
    this.time = this.find('[name="time"]') as HTMLInputElement;
    this.playButton = this.find('.figure-play') as HTMLButtonElement;
    this.form.addEventListener('submit', (event) => event.preventDefault());
    this.form.addEventListener('input', ({ target }) => {
      if (target === this.time) this.scrub();
      else this.showEffect();
    });
    this.playButton.addEventListener('click', () => (this.frame === null ? this.play() : this.pause()));
    for (const example of this.form.querySelectorAll<HTMLButtonElement>('.figure-example')) {
      example.addEventListener('click', () => {
        (this.find('textarea') as HTMLTextAreaElement).value = example.value;
        this.showEffect();
      });
    }
    // Patching tracks only the attributes that it has set itself, so it starts from empty drawings.
    for (const drawing of this.listDrawings()) drawing.replaceChildren();
    this.replay();
    this.show();
    for (const fieldset of this.form.querySelectorAll('fieldset')) fieldset.disabled = false;
  }

  pause(): void {
    if (this.frame === null) return;
    cancelAnimationFrame(this.frame);
    this.frame = null;
    this.playButton.setAttribute('aria-label', 'Play');
    this.show();
  }

  private scrub(): void {
    this.hasChosenTime = true;
    this.pause();
    this.show();
  }

  /** Shows how the run ends with the control's new value, unless the reader is looking at a moment of their own. */
  private showEffect(): void {
    if (!this.hasChosenTime) this.time.valueAsNumber = this.file.figure.endMs;
    this.replay();
    this.show();
  }

  private play(): void {
    const { endMs } = this.file.figure;
    const speed = Math.max(SPEED, endMs / MAX_PLAY_MS);
    const fromMs = this.hasChosenTime && this.time.valueAsNumber < endMs ? this.time.valueAsNumber : 0;
    const isStepwise = matchMedia('(prefers-reduced-motion: reduce)').matches;
    const startedAt = performance.now();
    const advance = (): void => {
      const atMs = Math.min(endMs, fromMs + (performance.now() - startedAt) * speed);
      this.time.valueAsNumber = atMs;
      if (atMs === endMs) return this.pause();
      this.frame = requestAnimationFrame(advance);
      this.draw(isStepwise ? this.getLastEventMs(atMs) : atMs);
    };
    this.hasChosenTime = true;
    this.playButton.setAttribute('aria-label', 'Pause');
    advance();
  }

  private getLastEventMs(atMs: number): number {
    return this.run === null ? atMs : this.run.timeline.index.atUs(getMoment(this.run, atMs).step) / 1000;
  }

  /** Simulates the run for the control's value. While a typed rule has a mistake, the last run stays. */
  private replay(): void {
    const { control } = this.file.figure;
    const field = this.form.elements.namedItem('value') as HTMLInputElement | RadioNodeList | null;
    const value = field?.value ?? '';
    const result = runFigure(this.file, value);
    if (result.ok) this.run = result.value;
    if (control?.kind === 'range') this.find('.figure-value').textContent = formatValue(value, control.unit);
    if (control?.kind !== 'rule') return;
    this.find('.figure-problem').textContent = result.ok ? '' : `Not a rule yet, ${result.error}`;
    this.find('textarea').setAttribute('aria-invalid', String(!result.ok));
    this.showSurvivingRule(result.ok ? result.value : null);
  }

  /** One run proves nothing, so a rule that merely survives it is handed to the search. */
  private showSurvivingRule(run: FigureRun | null): void {
    const rule = run && findSurvivingRule(this.file, run);
    this.find('.figure-untested').toggleAttribute('hidden', rule === null);
    if (rule === null) return;
    void buildRuleLink(rule.name, rule.source).then((link) => {
      if (run === this.run) this.find('.figure-untested a').setAttribute('href', link);
    });
  }

  /** Draws the slider's moment, and points the link to it. */
  private show(): void {
    const { run } = this;
    const atMs = this.time.valueAsNumber;
    this.draw(atMs);
    if (run === null) return;
    void buildDebuggerLink(run, getMoment(run, atMs)).then((link) => {
      if (run === this.run && atMs === this.time.valueAsNumber) this.find('.figure-link').setAttribute('href', link);
    });
  }

  private draw(atMs: number): void {
    const { file, run } = this;
    if (run === null) return;
    const moment = getMoment(run, atMs);
    const drawings = this.listDrawings();
    for (const [nth, { marks, title }] of drawPanels(file, run, moment).entries()) {
      const drawing = drawings[nth] as Element;
      drawing.setAttribute('aria-label', title);
      patchMarksIntoElement(drawing, marks);
    }
    const { says, isHarm = false } = getCaption(file, run, moment.step);
    const caption = this.find('.figure-caption');
    // The caption is a live region, which must not announce the same sentence on every frame.
    if (caption.textContent !== says) caption.textContent = says;
    caption.classList.toggle('harm', isHarm);
    this.find('.figure-clock').textContent = formatValue(Math.floor(atMs), 'ms');
  }

  private listDrawings(): Element[] {
    return [...this.element.querySelectorAll('.panels > svg')];
  }

  private find(selector: string): Element {
    const found = this.element.querySelector(selector);
    if (found === null) throw new Error(`The figure has no ${selector}`);
    return found;
  }
}
