import { patchMarksIntoElement } from '#picture/svg/drawing.tsx';
import { buildDebuggerLink, toPanelPosition } from '../figure-run.ts';
import type { FigureRun } from '../model/figure.ts';
import type { Caption } from '../model/figure-file.ts';
import type { Panel } from '../pictures/panel.ts';
import { hideOutdatedTip } from './tips.ts';

/** Updates the elements that build/figure.tsx has written, and runs the frames of a figure that plays. */
export class FigureView {
  readonly element: HTMLElement;
  readonly drawings: readonly SVGSVGElement[];
  /** The heights that the page has reserved for the panels. */
  readonly heights: readonly number[];
  private linkedRun: FigureRun | null = null;
  private frame: number | null = null;

  constructor(element: HTMLElement) {
    this.element = element;
    this.drawings = [...element.querySelectorAll<SVGSVGElement>('.panel > svg')];
    this.heights = this.drawings.map(({ viewBox }) => viewBox.baseVal.height);
    // Patching tracks only the attributes that it has set itself, so it starts from empty drawings.
    for (const drawing of this.drawings) {
      drawing.replaceChildren();
      drawing.dataset['picture'] = 'other';
    }
    for (const fieldset of element.querySelectorAll('fieldset')) fieldset.disabled = false;
    element.addEventListener('submit', (event) => event.preventDefault());
  }

  find(selector: string): HTMLElement {
    const found = this.element.querySelector<HTMLElement>(selector);
    if (found === null) throw new Error(`The figure has no ${selector}`);
    return found;
  }

  showPanels(panels: readonly Panel[]): void {
    for (const [index, panel] of panels.entries()) {
      const drawing = this.drawings[index] as SVGSVGElement;
      // A typed rule can give a story that is longer than the space for it, which then shrinks to fit.
      drawing.setAttribute('viewBox', `0 0 ${panel.width} ${panel.height}`);
      drawing.setAttribute('aria-label', panel.title);
      patchMarksIntoElement(drawing, panel.marks);
      const handle = drawing.parentElement?.querySelector<HTMLElement>('.figure-handle');
      if (handle && panel.handle) Object.assign(handle.style, toPanelPosition(panel.handle, panel));
    }
    hideOutdatedTip();
  }

  showCaption({ says, isHarm = false }: Caption): void {
    const caption = this.find('.figure-caption');
    // The caption is a live region, which must not announce the same sentence twice.
    if (caption.textContent !== says) caption.textContent = says;
    caption.classList.toggle('harm', isHarm);
  }

  linkTo(run: FigureRun): void {
    this.linkedRun = run;
    void buildDebuggerLink(run).then((link) => {
      if (run === this.linkedRun) this.element.querySelector('.figure-link')?.setAttribute('href', link);
    });
  }

  get isPlaying(): boolean {
    return this.frame !== null;
  }

  /** Calls `onFrame` with the real milliseconds since the last frame, until `stop`. */
  play(onFrame: (elapsedMs: number) => void): void {
    if (this.isPlaying) return;
    let last = performance.now();
    const advance = (): void => {
      const now = performance.now();
      this.frame = requestAnimationFrame(advance);
      onFrame(Math.min(MAX_FRAME_MS, now - last));
      last = now;
    };
    this.find('.figure-play').setAttribute('aria-label', 'Pause');
    advance();
  }

  stop(): void {
    if (this.frame === null) return;
    cancelAnimationFrame(this.frame);
    this.frame = null;
    this.find('.figure-play').setAttribute('aria-label', 'Play');
  }
}

/** A hidden tab gets no frames, and must not skip that time when it returns. */
const MAX_FRAME_MS = 200;

export function prefersReducedMotion(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}
