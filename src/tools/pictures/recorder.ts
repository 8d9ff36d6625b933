import { formatMs } from '../../base/time.ts';
import { listLogRows } from '../../picture/figure/log-facts.ts';
import type { Figure, FigureMark, FigureTheme } from '../../picture/figure/mark.ts';
import { FIGURE_BUILDERS, type FigureName } from '../../picture/figure/picture.ts';
import type { FigureInput, RunPosition } from '../../picture/figure/subject.ts';
import { figureToSvg } from '../../picture/figure/svg.ts';
import type { Size } from '../../picture/layout/point.ts';
import { loadSvgImage } from '../../picture/marks/svg-file.ts';

/** What is recorded, and how. */
export interface AnimationSpec {
  /** The stretch that leads to its moment. */
  readonly subject: FigureInput;
  readonly view: FigureName;
  readonly theme: FigureTheme;
  /** How much virtual time passes in a second. */
  readonly paceUs: number;
}

/** A file in the making: each frame is what is on the canvas then. */
export interface AnimationEncoder {
  readonly add: (frame: number) => Promise<void>;
  readonly finish: () => Promise<Blob>;
  readonly drop: () => Promise<void>;
}

/** Frames of a second, and the width of the picture in px. */
export interface AnimationFrameFormat {
  readonly perSecond: number;
  readonly width: number;
}

/** Whoever watches reads the last picture for so long. */
const END_HOLD_SECONDS = 1.5;

export function getAnimationSeconds({
  subject: { atUs, fromUs },
  paceUs,
}: Pick<AnimationSpec, 'subject' | 'paceUs'>): number {
  return (atUs - fromUs) / paceUs + END_HOLD_SECONDS;
}

/** Lets the page draw itself and hear clicks. Unlike a timer, a message also comes at once to a page in the background. */
function yieldToEventLoop(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  port2.postMessage(null);
  return new Promise((resolve) => {
    port1.onmessage = resolve;
  }).then(() => port1.close());
}

/**
 * Draws one frame after the other into a film. Between them the page lives on: `onShare` hears how much is drawn, and ends the
 * work by saying false. `open` gives null where the browser cannot make such a film.
 */
export async function recordAnimation(
  recording: AnimationSpec,
  { perSecond, width }: AnimationFrameFormat,
  createEncoder: (canvas: HTMLCanvasElement) => Promise<AnimationEncoder | null>,
  onProgress: (progress: number) => boolean,
): Promise<Blob | 'stopped' | 'impossible'> {
  const { subject, view, theme, paceUs } = recording;
  const layout = computeAnimationLayout(subject, view);
  const { size } = layout;
  const canvas = document.createElement('canvas');
  // Videos need even numbers.
  canvas.width = width;
  canvas.height = 2 * Math.round((size.height * width) / size.width / 2);
  const context = canvas.getContext('2d', { willReadFrequently: true });
  const encoder = await createEncoder(canvas);
  if (encoder === null) return 'impossible';
  const frames = Math.ceil(getAnimationSeconds(recording) * perSecond);
  for (let frame = 0; frame < frames; frame++) {
    const atUs = Math.min(subject.atUs, subject.fromUs + Math.round((frame * paceUs) / perSecond));
    const image = await loadSvgImage(figureToSvg(renderAnimationFrame(layout, atUs), theme));
    context?.drawImage(image, 0, 0, canvas.width, canvas.height);
    await encoder.add(frame);
    if (!onProgress((frame + 1) / frames)) {
      await encoder.drop();
      return 'stopped';
    }
    await yieldToEventLoop();
  }
  return encoder.finish();
}

/** Below the picture, for the line that shows how far the recording is, and the time. */
const FOOTER_HEIGHT = 34;

/** A run changes slowly enough that so many moments tell how much room all frames need. */
const SAMPLES = 60;

/** A recording: where it ends and begins, and the size that all its frames have. */
export interface AnimationLayout {
  readonly subject: FigureInput;
  readonly view: FigureName;
  readonly size: Size;
}

/** The stretch that leads to the moment of `subject`. */
export function computeAnimationLayout(whole: FigureInput, view: FigureName): AnimationLayout {
  const { timeline, fromUs, atUs } = whole;
  const moments = Array.from({ length: SAMPLES + 1 }, (_, nth) =>
    momentAt(whole, Math.round(fromUs + ((atUs - fromUs) * nth) / SAMPLES)),
  );
  const lengthAt = ({ step }: RunPosition): number =>
    Math.max(0, ...listLogRows(timeline.worldAt(step)).map(({ member }) => member.raft.log.lastIndex));
  const longest = moments.reduce((one, other) => (lengthAt(other) > lengthAt(one) ? other : one));
  const subject = { ...whole, recording: { last: whole, longest } };
  const figures = moments.map((moment) => FIGURE_BUILDERS[view]({ ...subject, ...moment }));
  const width = Math.max(...figures.map((figure) => figure.width));
  return {
    subject,
    view,
    size: { width, height: Math.max(...figures.map((figure) => figure.height)) + FOOTER_HEIGHT },
  };
}

/** What there is to be seen at a time of a recording. */
export function renderAnimationFrame(
  { subject, view, size: { width, height } }: AnimationLayout,
  atUs: number,
): Figure {
  const figure = FIGURE_BUILDERS[view]({ ...subject, ...momentAt(subject, atUs) });
  const { fromUs } = subject;
  const progress = (atUs - fromUs) / Math.max(1, subject.atUs - fromUs);
  const y = height - 8;
  const line = (end: number): Pick<FigureMark & { kind: 'line' }, 'kind' | 'points'> => ({
    kind: 'line',
    points: [
      { x: 0, y },
      { x: end, y },
    ],
  });
  const time = subject.text.spacetime.now(formatMs(Math.floor(atUs / 1000) * 1000).replace(/\.000$/, ''));
  const marks: FigureMark[] = [
    ...figure.marks,
    { ...line(width), stroke: 'line', thickness: 3 },
    { ...line(width * progress), stroke: 'text', thickness: 3 },
    { kind: 'text', x: width - 12, y: height - 18, text: time, size: 13, anchor: 'end', ink: 'text-2' },
  ];
  return { title: figure.title, width, height, marks };
}

function momentAt({ timeline, step }: FigureInput, atUs: number): RunPosition {
  return { atUs, step: Math.min(step, timeline.index.stepAt(atUs)) };
}
