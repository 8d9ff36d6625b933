import './timeline-bar.css';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { US_PER_MS } from '#base/time.ts';
import { Icon } from '#picture/svg/icons.tsx';
import { formatScriptLine } from '#texts/describe/phrases.ts';
import { goToNextStopOrEvent, goToPreviousStopOrEvent } from '../commands/arrow-keys.ts';
import { Button } from '../controls/button.tsx';
import { useSceneControls } from '../headline/use-scene-controls.ts';
import { useDisplayedStep } from '../hooks/displayed-step.ts';
import { isContinueInBar } from '../layout/continue-in-bar.ts';
import { useLayout } from '../layout/use-layout.ts';
import { isLargeScreen } from '../layout/viewport.ts';
import { BackButton, NextButton } from '../reader/reader-buttons.tsx';
import { getCurrentBranch, isShownToOthers } from '../store/current-run.ts';
import { useAppState } from '../store/hooks.ts';
import { subscribeFrame } from '../store/playback/frame.ts';
import { formatPlaybackSpeed, getFixedSpeed } from '../store/playback/playback-speed.ts';
import { findVisibleStep } from '../store/playback/stepping.ts';
import { countScriptLines, getReachedLine } from '../store/script/script.ts';
import { appStore } from '../store/store.ts';
import { useTextContext, useTexts } from '../store/texts.ts';
import { openDialog } from '../store/view/open-dialog.ts';
import { openMenu } from '../store/view/open-menu.ts';
import { type SceneProgress, TimelineScrubber, useSceneProgress } from './scrubber.tsx';

/** Wall-clock ms between clock updates during playback. Faster would be unreadable, and each update forces a layout. */
const CLOCK_UPDATE_INTERVAL_MS = 60;

/** The playback controls and timeline at the bottom of the page. Their positions and widths never depend on the run. */
export function PlaybackBar({ children }: { readonly children?: ReactNode }) {
  const { transport } = useTexts();
  const plan = useSceneProgress();
  const playing = useAppState((state) => state.playing);
  const hasStops = plan?.isLeft === false;
  const atStart = useAppState((state) => state.cursor.step === 0 && !state.playing) && !hasStops;
  const { hasLowTimeline, isReader, screen } = useLayout();
  const controls = useSceneControls();
  const hasContinue = useAppState(isContinueInBar);

  if (hasContinue)
    return (
      <section className="transport transport-reader" aria-label={transport.region}>
        <Button
          variant="secondary"
          className="reader-back"
          aria-label={transport.previousStop}
          onClick={() => goToPreviousStopOrEvent()}
        >
          <Icon name="previous" size={16} />
        </Button>
        <PlayButton />
        <Position plan={plan} />
        <TimelineScrubber plan={plan} />
        {controls !== null && <controls.NextButton fallback={<ContinuePlaceholder />} />}
      </section>
    );

  // A laptop has Back and Next below its column of notes.
  if (isReader && !isLargeScreen(screen))
    return (
      <section className="transport transport-reader" aria-label={transport.region}>
        <BackButton />
        <PlayButton />
        <Position plan={plan} />
        <TimelineScrubber plan={plan} />
        <NextButton />
      </section>
    );

  return (
    <section className={hasLowTimeline ? 'transport transport-low' : 'transport'} aria-label={transport.region}>
      <Button
        aria-label={hasStops ? transport.previousStop : transport.stepBack}
        aria-disabled={atStart}
        onClick={() => goToPreviousStopOrEvent()}
      >
        <Icon name="back" />
      </Button>
      <PlayButton />
      <Button aria-label={hasStops ? transport.nextStop : transport.stepForward} onClick={() => goToNextStopOrEvent()}>
        <Icon name="forward" />
      </Button>
      <Position plan={plan} />
      <TimelineScrubber plan={plan} />
      <SpeedButton />
      {children}
      <p className="visually-hidden" aria-live="polite">
        {!hasStops && (playing ? transport.isPlaying : transport.isPaused)}
      </p>
    </section>
  );
}

/** Keeps the timeline's width while there is no way on. */
function ContinuePlaceholder() {
  return (
    <span className="button transport-waiting" aria-disabled="true" aria-hidden="true">
      {useTexts().scenePlayback.goOn}
    </span>
  );
}

function PlayButton() {
  const { transport } = useTexts();
  const playing = useAppState((state) => state.playing);
  const { play, pause } = appStore.getState();

  return (
    <Button
      className="transport-play"
      aria-label={playing ? transport.pause : transport.play}
      onClick={playing ? pause : play}
    >
      <Icon name={playing ? 'pause' : 'play'} />
    </Button>
  );
}

/** How long the speed button is highlighted after a change. A presentation hides the button at other times. */
const SPEED_CHANGE_MS = 2000;

function SpeedButton() {
  const { transport } = useTexts();
  const speed = useAppState(getFixedSpeed);
  const [isNew, setNew] = useState(false);

  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const unsubscribe = appStore.subscribe((state, before) => {
      if (state.speed === before.speed || state.scenario !== before.scenario) return;
      setNew(true);
      clearTimeout(timer);
      timer = setTimeout(setNew, SPEED_CHANGE_MS, false);
    });
    return () => {
      unsubscribe();
      clearTimeout(timer);
    };
  }, []);

  return (
    <Button
      className={isNew ? 'transport-speed changed' : 'transport-speed'}
      aria-haspopup="menu"
      onClick={({ currentTarget }) => {
        const { right, top } = currentTarget.getBoundingClientRect();
        openMenu({ kind: 'speed' }, { x: right, y: top });
      }}
    >
      <b>{speed === null ? transport.automatic : formatPlaybackSpeed(speed)}</b> {transport.speed}
    </Button>
  );
}

/** Names the run or its position, and opens the list of all runs. */
function RunsButton({ title }: { readonly title: string }) {
  const { branches } = useTexts();

  return (
    <Button
      className="transport-runs"
      aria-haspopup="dialog"
      aria-label={branches.choose(title)}
      title={title}
      onClick={() => openDialog({ kind: 'branches' })}
    >
      <b>{title}</b>
      <Icon name="up" size={14} />
    </Button>
  );
}

function Position({ plan }: { readonly plan: SceneProgress | null }) {
  const { transport, actionBar } = useTexts();
  const linePosition = useAppState((state) => {
    const line = getReachedLine(state);
    return line === null ? null : actionBar.lineOf(line, Math.max(line, countScriptLines(state)));
  });
  const { step: cursorStep, timeline } = useDisplayedStep('controls');
  const step = useAppState((state) => findVisibleStep(state, cursorStep, -1));
  const lastStep = useAppState((state) => findVisibleStep(state, timeline.steps, -1));
  // Re-render as a long-running task progresses, so that the event count includes the steps that it simulates.
  useAppState((state) => state.progress);
  const { name, parent } = useAppState(getCurrentBranch);
  const hasOtherRuns = useAppState((state) => state.branches.length > 1 && !isShownToOthers(state));
  const context = useTextContext();
  const { script } = context.name;
  const line = script?.findLine(step) ?? null;
  // A script that only sets up logs has lines, but no steps for the namer to locate.
  const isScripted = script !== undefined || linePosition !== null;
  const time = useRef<HTMLSpanElement>(null);

  useEffect(() => {
    let shownAt = -Infinity;
    return subscribeFrame(({ displayUs }) => {
      const now = performance.now();
      if (appStore.getState().playing && now - shownAt < CLOCK_UPDATE_INTERVAL_MS) return;
      shownAt = now;
      // Reuse the text node, because replacing it would trigger style recalculation and layout.
      if (time.current?.firstChild instanceof Text)
        time.current.firstChild.data = `${Math.round(displayUs / US_PER_MS)} ms`;
    });
  }, []);

  const runTitle = parent === null ? (linePosition ?? (hasOtherRuns ? name : null)) : name;
  const title = plan?.isLeft === false ? transport.stop(plan.passed, plan.stops.length, plan.isAtStop) : runTitle;
  return (
    <div className="transport-position">
      {hasOtherRuns && title !== null ? (
        <RunsButton title={title} />
      ) : (
        <b>{title ?? transport.eventOf(step, lastStep)}</b>
      )}
      {isScripted && (
        <div className="transport-time">
          {title === null && line !== null ? formatScriptLine(line, context) : '\u00a0'}
        </div>
      )}
      <div className="transport-time" hidden={isScripted}>
        {title !== null && <span className="transport-event">{transport.event(step)}</span>}
        <span ref={time} translate="no">
          0 ms
        </span>
      </div>
    </div>
  );
}
