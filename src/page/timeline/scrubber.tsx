import { type KeyboardEvent, type PointerEvent, useEffect, useId, useMemo, useRef, useState } from 'react';
import { clamp } from '#base/clamp.ts';
import type { Job } from '#base/job.ts';
import { US_PER_MS, US_PER_SECOND } from '#base/time.ts';
import { findLeaderPeriods, listPatternSpans, placeTermLabel } from '#picture/layout/term-band.ts';
import { getTermCssVariables, getTermPatternFill } from '#picture/marks/term-pattern.ts';
import { meaningProps } from '#picture/svg/drawing.tsx';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import type { StopJson } from '#scenario/types.ts';
import type { SceneStop } from '#timeline/stop-finder.ts';
import { hasReachedStop, StopFinder } from '#timeline/stop-finder.ts';
import type { TermChange, Timeline } from '#timeline/timeline.ts';
import { goToNextStopOrEvent, goToPreviousStopOrEvent } from '../commands/arrow-keys.ts';
import { useDisplayedStep } from '../hooks/displayed-step.ts';
import { useJob } from '../hooks/use-job.ts';
import { useElementSize } from '../hooks/use-size.ts';
import { lazyComponent } from '../loading/lazy-component.ts';
import { goToNote } from '../scene/note-navigation.ts';
import { playNextEvent, playPreviousEvent } from '../scene/played-step.ts';
import { findOriginalSceneBranch, getCurrentBranch, hasStops, listLineage } from '../store/current-run.ts';
import { useHasStarted } from '../store/feature.ts';
import { useAppState, useAppStateShallow } from '../store/hooks.ts';
import { subscribeFrame } from '../store/playback/frame.ts';
import { simulateUntilFound } from '../store/playback/look-ahead.ts';
import { getRunStops } from '../store/scene/scene-stops.ts';
import { getStopSelection, selectStops } from '../store/scene/stop-selection.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore, seekToCursor } from '../store/store.ts';
import { formatStepPosition, useHostNamer, useTexts } from '../store/texts.ts';
import { findCurrentPin, type NotePin, useNotePins } from './note-pins.ts';
import { usePins } from './pin-list.ts';
import './pins.css';

export const Pins = lazyComponent(
  () => import('./pins.tsx'),
  'picture',
  () => null,
);

/** Vertical layout in px: the total height, the centre of the stop markers and the centre of the term band. */
const HEIGHT = 44;
const STOPS_Y = 11;
const TERMS_Y = 30;
/** The y at which a violation's line begins: below the event counter, which lies over the scrubber on a phone. */
const VIOLATION_TOP = 17;
const STOP_WIDTH = 16;
const NOTE_WIDTH = 22;
const PAGE_STEPS = 20;

/** The stops of a scene and the user's progress through them. */
export interface SceneProgress {
  /** A copy of the scene's run, simulated up to its last stop. */
  readonly run: Timeline;
  readonly stops: readonly SceneStop[];
  readonly branchId: number;
  /** True if the user has left the scene for a branch. */
  readonly isLeft: boolean;
  /** Number of stops reached at the cursor, or at the point where the branch left the scene. */
  readonly passed: number;
  readonly isAtStop: boolean;
  /** Time of the next unanswered question. Anything later is hidden, since it would give away the answer. */
  readonly shownUs: number;
}

/**
 * Returns the progress through the current scene, or through the one that this branch left. Null if it has no stops.
 */
export function useSceneProgress(): SceneProgress | null {
  // A detour is another run, in which the scene's stops have no place.
  const original = useAppState((state) =>
    listLineage(state).some(({ isDetour }) => isDetour) ? null : findOriginalSceneBranch(state),
  );
  const current = useAppState(getCurrentBranch);
  const { id: branchId, timeline } = original ?? current;
  const stops = useAppState((state) => {
    if (original?.stops !== undefined)
      return selectStops(original.stops, getStopSelection((original.setup ?? state).source));
    return hasStops(state) ? getRunStops(state) : undefined;
  });
  const ahead = useJob(
    useMemo(() => (stops === undefined ? null : () => locateStops(timeline, stops)), [timeline, stops]),
  );

  return useAppStateShallow(({ cursor, guesses }) => {
    if (ahead === null || ahead.stops.length === 0) return null;
    const position = original?.cursor ?? cursor;
    const { step, atUs } = position;
    const passed = ahead.stops.filter((stop) => hasReachedStop(position, stop)).length;
    const last = ahead.stops[passed - 1];
    const isAtStop = last?.atUs === atUs && last.step >= step;
    const coming = original === null ? ahead.stops.slice(isAtStop ? passed - 1 : passed) : [];
    const open = coming.find(
      ({ stopIndex }) => stops?.[stopIndex]?.question !== undefined && guesses[stopIndex] === undefined,
    );
    return { ...ahead, branchId, isLeft: original !== null, passed, isAtStop, shownUs: open?.atUs ?? Infinity };
  });
}

/**
 * Finds all of a scene's stops by simulating a copy of the run. Extending the original would let the panels show events
 * that the user has not reached yet.
 */
function* locateStops(timeline: Timeline, stops: readonly StopJson[]): Job<Pick<SceneProgress, 'run' | 'stops'>> {
  const run = timeline.branchWithActionList(timeline.steps, timeline.spec.actions);
  const finder = new StopFinder(run, stops.map(triggerFromJson), () => true);
  yield* simulateUntilFound(run, () => finder.all()[stops.length - 1] ?? null);
  return { run, stops: finder.all() };
}

/** The factor by which the track's time span grows. It leaves at most a fifth of the track empty. */
const SPAN_GROWTH = 1.25;

/** Returns the scrubber's time range in µs. It grows in steps, so that marks rarely move. */
function useSpan(timeline: Timeline, plan: SceneProgress | null, lastPinUs: number): number {
  const run = plan?.run ?? timeline;
  const [widest, setWidest] = useState({ run, span: 0 });
  const last = plan?.stops.at(-1);
  let span = last === undefined ? US_PER_SECOND : Math.round(last.atUs * 1.06) + 10 * US_PER_MS;
  // In a scene, ignore how far the run is simulated, because the search for the next stop runs ahead of the user.
  const endUs = Math.max(plan?.isLeft === false ? 0 : timeline.endUs, appStore.getState().cursor.atUs, lastPinUs);
  while (span < endUs) span = Math.round(span * SPAN_GROWTH);
  if (plan?.isLeft !== false) return span;
  if (widest.run === run && widest.span >= span) return widest.span;
  setWidest({ run, span });
  return span;
}

/** Slider that shows the run's terms and stops over time and seeks within it. */
export function TimelineScrubber({ plan }: { readonly plan: SceneProgress | null }) {
  const texts = useTexts();
  const { transport } = texts;
  const name = useHostNamer();
  const [trackRef, { width }] = useElementSize<HTMLDivElement>({ width: 600, height: HEIGHT });
  // During playback the terms re-render a few times per second; only the thumb moves on every frame.
  const { timeline, step } = useDisplayedStep();
  // The timeline grows in place, so subscribe to its revision.
  useAppState((state) => (state.playing ? -1 : state.revision));
  const hasStarted = useHasStarted();
  const pins = usePins(plan?.shownUs ?? Infinity);
  const notes = useNotePins();
  const span = useSpan(timeline, plan, Math.max(pins.at(-1)?.atUs ?? 0, notes.at(-1)?.note.cursor.atUs ?? 0));

  const xOf = (us: number): number => Math.round(Math.min(1, us / span) * width * 10) / 10;
  const move = ({ clientX, currentTarget }: PointerEvent): void => {
    const box = currentTarget.getBoundingClientRect();
    appStore.getState().seekTime(Math.round(clamp((clientX - box.left) / box.width, 0, 1) * span));
  };

  const noteDots = spreadDots(
    notes.map(({ note }) => xOf(note.cursor.atUs)),
    NOTE_WIDTH,
    width,
  );
  const shownUs = Math.min(span, plan?.shownUs ?? span);
  const broken = timeline.violations.filter(({ atUs }) => atUs <= shownUs);
  const run = plan?.isLeft === false && plan.run.endUs > timeline.endUs ? plan.run : timeline;
  const slider = (
    <div
      className="scrubber"
      role="slider"
      tabIndex={0}
      aria-label={transport.scrubber}
      aria-valuemin={0}
      aria-valuemax={timeline.steps}
      aria-valuenow={step}
      aria-valuetext={transport.position(step, timeline.steps, formatStepPosition(timeline, step, name, texts))}
      onKeyDown={onKey}
      // Do not take the focus, or the next key press would show a focus ring to the audience. The keys still work,
      // through the global shortcuts.
      onMouseDown={(event) => {
        event.preventDefault();
        if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
      }}
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        move(event);
      }}
      onPointerMove={(event) => {
        if (event.currentTarget.hasPointerCapture(event.pointerId)) move(event);
      }}
    >
      <svg width="100%" height={HEIGHT} data-picture="current" aria-hidden="true">
        <path
          className="scrub-violation"
          {...meaningProps(broken.length > 0 ? { kind: 'violationTime' } : 'decoration')}
          d={broken.map(({ atUs }) => `M${xOf(atUs)} ${VIOLATION_TOP}V${HEIGHT}`).join('')}
        />
        <Forks xOf={xOf} />
        <FirstDifferenceMark xOf={xOf} />
        <Terms
          run={run}
          endUs={Math.min(shownUs, Math.max(run.endUs, appStore.getState().cursor.atUs))}
          span={span}
          width={width}
          xOf={xOf}
          noteXs={noteDots.xs}
        />
        {plan !== null && <Stops plan={plan} width={width} xOf={xOf} />}
        <Notes notes={notes} {...noteDots} />
      </svg>
    </div>
  );

  return (
    <div ref={trackRef} className="track">
      {slider}
      {hasStarted && pins.length > 0 && <Pins pins={pins} span={span} width={width} />}
    </div>
  );
}

function onKey(event: KeyboardEvent): void {
  const store = appStore.getState();
  const { step } = store.cursor;
  const moves: { readonly [key: string]: () => void } = {
    ArrowRight: event.shiftKey ? playNextEvent : () => goToNextStopOrEvent(),
    ArrowLeft: event.shiftKey ? playPreviousEvent : () => goToPreviousStopOrEvent(),
    ArrowUp: playNextEvent,
    ArrowDown: playPreviousEvent,
    Home: () => store.seekStep(0),
    End: () => store.seekStep(Number.MAX_SAFE_INTEGER),
    // In a scene, leave PageUp and PageDown to the global shortcuts, because presentation clickers send them.
    ...(!hasStops(store) && {
      PageUp: () => store.seekStep(step + PAGE_STEPS),
      PageDown: () => store.seekStep(Math.max(0, step - PAGE_STEPS)),
    }),
  };

  const handler = moves[event.key];
  if (handler === undefined || event.defaultPrevented || event.ctrlKey || event.altKey || event.metaKey) return;
  event.preventDefault();
  handler();
}

interface Scale {
  readonly width: number;
  readonly xOf: (us: number) => number;
}

/** If not all terms fit, only the last term that starts within each bucket of this many px is drawn. */
const MIN_TERM_WIDTH = 8;
/** A term that has just begun reaches out from under the thumb. */
const MIN_LATEST_TERM_WIDTH = 44;

interface TermsProps extends Scale {
  readonly run: Timeline;
  readonly endUs: number;
  readonly span: number;
  /** The notes' dots, for which the labels make way as they do for the thumb. */
  readonly noteXs: readonly number[];
}

/** Draws the terms twice: pale for the future, and stronger up to the thumb. The thumb is moved through a ref. */
function Terms({ run, endUs, span, width, xOf, noteXs }: TermsProps) {
  const { cluster } = useTexts();
  const cursorStep = useDisplayedStep().step;
  // During playback, the labels make way for the thumb as often as the terms are rendered.
  const pausedUs = useAppState(({ playing, cursor }) => (playing ? null : cursor.atUs));
  const thumbX = xOf(pausedUs ?? appStore.playhead.displayUs);
  const obstacles = [thumbX, ...noteXs];
  const clip = useId();
  const past = useRef<SVGRectElement>(null);
  const thumb = useRef<SVGGElement>(null);

  useEffect(() => {
    let last = -1;
    return subscribeFrame(({ displayUs }) => {
      const x = Math.round(Math.min(1, displayUs / span) * width * 2) / 2;
      if (x === last) return;
      last = x;
      past.current?.setAttribute('width', String(x));
      thumb.current?.setAttribute('transform', `translate(${x} 0)`);
    });
  }, [span, width]);

  const getBucket = (change?: TermChange): number =>
    change ? Math.floor(xOf(change.atUs) / MIN_TERM_WIDTH) : Infinity;
  const { termChanges } = run;
  const isCrowded = termChanges.length * MIN_TERM_WIDTH > width;
  const shown = termChanges.filter(
    (change, index) => !isCrowded || getBucket(change) < getBucket(termChanges[index + 1]),
  );
  // Leave gaps, so that two terms of the same colour with omitted terms between them do not look like one.
  const gap = isCrowded ? 1.5 : 0;
  const leaderPeriods = isCrowded ? null : findLeaderPeriods(run.laneChanges);

  const terms = shown.map(({ term, atUs, step }, index, all) => {
    const x = xOf(atUs);
    const nextUs = all[index + 1]?.atUs ?? Infinity;
    let right = xOf(Math.min(endUs, nextUs));
    if (step <= cursorStep && (all[index + 1]?.step ?? Infinity) > cursorStep && nextUs >= endUs)
      right = Math.max(right, Math.min(width, x + MIN_LATEST_TERM_WIDTH));
    const band = { x, y: TERMS_Y - 7, width: right - x - gap, height: 14 };
    if (term === 0 || band.width < 1) return null;

    // A band that stands for several terms is filled throughout. What happens after `endUs` must not show.
    const led = leaderPeriods === null ? { fromUs: atUs, untilUs: Infinity } : leaderPeriods.get(term);
    const toBandX = (us = Infinity): number => Math.min(us > endUs ? Infinity : xOf(us), x + band.width);
    const filled = { ...band, x: toBandX(led?.fromUs), width: toBandX(led?.untilUs) - toBandX(led?.fromUs) };

    const pattern = getTermPatternFill(term);
    // A label stands on the filled part if it fits there, and never across an edge of that part.
    // A bare number would pass for that of a note.
    const labels = noteXs.length > 0 ? [cluster.term(term)] : [cluster.term(term), String(term)];
    const filledEnd = filled.x + filled.width;
    const label =
      placeTermLabel(labels, filled.x, filledEnd, obstacles) ??
      placeTermLabel(labels, x, filled.x, obstacles) ??
      placeTermLabel(labels, filledEnd, x + band.width, obstacles);
    return (
      <g key={`${term} ${atUs}`} style={getTermCssVariables(term)} {...meaningProps({ kind: 'termBand', term })}>
        <rect className="scrub-leaderless" {...band} y={band.y + 0.5} />
        <rect className="scrub-term" {...filled} />
        <rect className="scrub-edge" {...band} y={band.y + band.height} height={1.5} />
        {pattern !== null &&
          listPatternSpans(x, x + band.width, label).map(({ from, to }) => (
            <rect key={from} {...band} x={from} width={to - from} fill={pattern} />
          ))}
        {label !== null && (
          <text x={label.x} y={TERMS_Y + 4.3}>
            {label.text}
          </text>
        )}
      </g>
    );
  });

  return (
    <>
      <path className="scrub-road" d={`M0 ${TERMS_Y}H${width}`} />
      <g className="scrub-future">{terms}</g>
      <clipPath id={clip}>
        <rect ref={past} height={HEIGHT} />
      </clipPath>
      <g className="scrub-past" clipPath={`url(#${clip})`}>
        {terms}
      </g>
      <g ref={thumb} className="scrub-thumb">
        <path d={`M0 ${TERMS_Y - 13}v26`} />
        <circle cy={TERMS_Y} r="8" />
      </g>
    </>
  );
}

interface Dots {
  readonly xs: readonly number[];
  /** The least distance between two of them. */
  readonly pitch: number;
}

/** Moves dots that would overlap apart, so that each stays clickable. Their positions are in ascending order. */
function spreadDots(wanted: readonly number[], dotWidth: number, width: number): Dots {
  const pitch = Math.min(dotWidth, width / wanted.length);
  const xs: number[] = [];
  for (const x of wanted) {
    const maxX = width - (wanted.length - 1 - xs.length) * pitch;
    xs.push(Math.min(maxX, Math.max(x, (xs.at(-1) ?? -pitch) + pitch)));
  }
  return { xs, pitch };
}

/** Draws a numbered dot for each note on the band of terms. Where the numbers have no room, only the current note has one. */
function Notes({ notes, xs, pitch }: Dots & { readonly notes: readonly NotePin[] }) {
  const current = useAppState(findCurrentPin);

  const dots = notes.map(({ note, number }, index) => {
    const isHere = note === current;
    const hasNumber = isHere || pitch === NOTE_WIDTH;
    const go = (event: PointerEvent): void => {
      event.stopPropagation();
      goToNote(note);
    };
    const element = (
      <g
        key={number}
        className={isHere ? 'scrub-stop scrub-note here' : 'scrub-stop scrub-note'}
        transform={`translate(${xs[index]} ${TERMS_Y})`}
        // The current dot covers the thumb, which must stay draggable.
        onPointerDown={isHere ? undefined : go}
        {...meaningProps('decoration')}
      >
        <title>{note.text}</title>
        <circle r={hasNumber ? NOTE_WIDTH / 2 - 1 : Math.min(5, pitch / 2)} />
        {hasNumber && <text y={4.3}>{number}</text>}
      </g>
    );
    return { isHere, element };
  });
  return dots.toSorted((a, b) => Number(a.isHere) - Number(b.isHere)).map(({ element }) => element);
}

/** Draws a dot for each stop. */
function Stops({ plan, width, xOf }: Scale & { readonly plan: SceneProgress }) {
  const { transport } = useTexts();
  const { stops, passed, isLeft } = plan;

  const { xs, pitch } = spreadDots(
    stops.map(({ atUs }) => xOf(atUs)),
    STOP_WIDTH,
    width,
  );

  const go = (event: PointerEvent, stop: SceneStop): void => {
    event.stopPropagation();
    appStore.getState().switchBranch(plan.branchId);
    currentTimeline(appStore.getState()).extendTo({ steps: stop.step });
    seekToCursor(stop);
  };

  return (
    <g className="scrub-stops">
      {isLeft && <path className="scrub-plan" d={`M${xs[passed - 1] ?? 0} ${STOPS_Y}H${xs.at(-1)}`} />}
      {stops.map((stop, index) => {
        const isHere = index === passed - 1 && plan.isAtStop;
        const className = `scrub-stop ${isHere ? 'here' : index < passed ? 'passed' : ''}`;
        return (
          <g
            key={stop.stopIndex}
            className={className}
            transform={`translate(${xs[index]} 0)`}
            onPointerDown={(event) => go(event, stop)}
          >
            <title>{transport.stop(index + 1, stops.length, true)}</title>
            <rect x={-pitch / 2} width={pitch} height={2 * STOPS_Y} fill="transparent" />
            <circle cy={STOPS_Y} r={isHere ? 7 : 5} />
          </g>
        );
      })}
    </g>
  );
}

/** Marks where child branches fork from the current run, and where it forks from its parent. */
function Forks({ xOf }: Pick<Scale, 'xOf'>) {
  const { transport } = useTexts();
  const branches = useAppState((state) => state.branches);
  const { id: shown, timeline } = useAppState(getCurrentBranch);
  return branches
    .filter(({ id, parent }) => parent === shown || (id === shown && parent !== null))
    .map(({ id, name, forkStep }) => (
      <path
        key={id}
        className="scrub-fork"
        d={`M${xOf(timeline.index.atUs(Math.min(forkStep, timeline.steps)))} ${TERMS_Y}v7q0 5 5 5h8`}
        {...meaningProps({ kind: 'fork', value: transport.branchHere(name) })}
      />
    ));
}

/** Marks the time at which two compared runs first differ. */
function FirstDifferenceMark({ xOf }: Pick<Scale, 'xOf'>) {
  const { side } = useTexts().branches;
  const atUs = useAppState((state) => state.firstDifferenceUs);
  if (atUs === null) return null;
  return (
    <path className="scrub-difference" d={`M${xOf(atUs)} ${HEIGHT - 2}V18l-5-7h10l-5 7`}>
      <title>{side.mark}</title>
    </path>
  );
}
