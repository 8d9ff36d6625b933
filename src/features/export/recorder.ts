import type { AsyncJob } from '#base/job.ts';
import { formatFixedMs } from '#base/time.ts';
import type { FigureInput, RunPosition } from '#picture/figure-input.ts';
import type { Size } from '#picture/layout/point.ts';
import { listLogRows } from '#picture/logs/log-facts.ts';
import type { Figure, FigureMark, FigureTheme } from '#picture/marks/mark.ts';
import { figureToSvg } from '#picture/svg/svg.ts';
import { loadSvgImage } from '#picture/svg/svg-file.ts';
import { runJob } from '#scheduler/run-job.ts';
import { FIGURE_BUILDERS, type FigureName } from './formats/picture.ts';

/** What an exported animation shows, and at what speed. */
export interface AnimationSpec {
  /** The time range to record, which ends at the subject's moment. */
  readonly subject: FigureInput;
  readonly view: FigureName;
  readonly theme: FigureTheme;
  /** The virtual time that passes per second of the animation. */
  readonly paceUs: number;
}

/** Encodes an animation file. Each added frame is the canvas's current content. */
export interface AnimationEncoder {
  readonly add: (frame: number) => Promise<void>;
  readonly finish: () => Promise<Blob>;
  readonly drop: () => Promise<void>;
}

/** An animation's frames per second and its width in pixels. */
export interface AnimationFrameFormat {
  readonly perSecond: number;
  readonly width: number;
}

/** The last frame is held for this long, so that viewers can read it. */
const END_HOLD_SECONDS = 1.5;

export function getAnimationSeconds({
  subject: { atUs, fromUs },
  paceUs,
}: Pick<AnimationSpec, 'subject' | 'paceUs'>): number {
  return (atUs - fromUs) / paceUs + END_HOLD_SECONDS;
}

/** Lets the page render and handle input. Unlike a timer, a message is not throttled in a background tab. */
function yieldToEventLoop(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  port2.postMessage(null);
  return new Promise((resolve) => {
    port1.onmessage = resolve;
  }).then(() => port1.close());
}

/**
 * Renders and encodes an animation frame by frame, yielding between frames. `onProgress` receives the fraction done.
 * `createEncoder` returns null if the browser lacks support.
 */
export async function recordAnimation(
  recording: AnimationSpec,
  { perSecond, width }: AnimationFrameFormat,
  createEncoder: (canvas: HTMLCanvasElement) => Promise<AnimationEncoder | null>,
  onProgress: (progress: number) => void,
  signal: AbortSignal,
): Promise<Blob | 'stopped' | 'impossible'> {
  const { subject, view, theme, paceUs } = recording;
  const layout = computeAnimationLayout({ ...subject, pace: () => paceUs / 1000 }, view);
  const { size } = layout;

  const canvas = document.createElement('canvas');
  // Video codecs require even dimensions.
  canvas.width = width;
  canvas.height = 2 * Math.round((size.height * width) / size.width / 2);
  const context = canvas.getContext('2d', { willReadFrequently: true });
  const encoder = await createEncoder(canvas);
  if (encoder === null) return 'impossible';

  const frames = Math.ceil(getAnimationSeconds(recording) * perSecond);
  async function* encodeFrames(output: AnimationEncoder): AsyncJob<void, number> {
    for (let frame = 0; frame < frames; frame++) {
      const atUs = Math.min(subject.atUs, subject.fromUs + Math.round((frame * paceUs) / perSecond));
      const image = await loadSvgImage(figureToSvg(renderAnimationFrame(layout, atUs), theme));
      context?.drawImage(image, 0, 0, canvas.width, canvas.height);
      await output.add(frame);
      yield (frame + 1) / frames;
    }
  }

  await runJob(encodeFrames(encoder), { signal, sliceMs: 0, pause: yieldToEventLoop, onProgress });
  if (!signal.aborted) return encoder.finish();
  await encoder.drop();
  return 'stopped';
}

/** The space below the picture for the progress bar and the time. */
const FOOTER_HEIGHT = 34;

/** A run changes slowly enough that this many samples determine the size needed for all frames. */
const SAMPLES = 60;

/** An animation's time range, and the size shared by all its frames. */
export interface AnimationLayout {
  readonly subject: FigureInput;
  readonly view: FigureName;
  readonly size: Size;
}

/** Computes a frame size that fits the whole time range leading to the subject's moment. */
export function computeAnimationLayout(whole: FigureInput, view: FigureName): AnimationLayout {
  const { timeline, fromUs, atUs } = whole;
  const moments = Array.from({ length: SAMPLES + 1 }, (_, index) =>
    momentAt(whole, Math.round(fromUs + ((atUs - fromUs) * index) / SAMPLES)),
  );
  const lengthAt = ({ step }: RunPosition): number =>
    Math.max(0, ...listLogRows(timeline.worldAt(step)).map(({ member }) => member.raft.log.lastIndex));
  const longest = moments.reduce((best, moment) => (lengthAt(moment) > lengthAt(best) ? moment : best));
  const subject = { ...whole, recording: { last: whole, longest } };
  const figures = moments.map((moment) => FIGURE_BUILDERS[view]({ ...subject, ...moment }));
  const width = Math.max(...figures.map((figure) => figure.width));
  return {
    subject,
    view,
    size: { width, height: Math.max(...figures.map((figure) => figure.height)) + FOOTER_HEIGHT },
  };
}

/** Returns the animation's frame at a given virtual time. */
export function renderAnimationFrame(
  { subject, view, size: { width, height } }: AnimationLayout,
  atUs: number,
): Figure {
  // The last frame is held, so it is drawn at rest.
  const pace = atUs < subject.atUs ? subject.pace : undefined;
  const figure = FIGURE_BUILDERS[view]({ ...subject, ...momentAt(subject, atUs), pace });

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
  const time = subject.texts.spacetime.now(formatFixedMs(Math.floor(atUs / 1000) * 1000).replace(/\.000$/, ''));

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
