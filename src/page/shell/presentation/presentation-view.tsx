import { type PointerEvent, useEffect, useRef } from 'react';
import { isSmallProtocol } from '#scenario/types.ts';
import { navigateByArrowKey } from '../../commands/arrow-keys.ts';
import { Button } from '../../controls/button.tsx';
import { useElementSize } from '../../hooks/use-size.ts';
import { usePointerRest } from '../../input/use-pointer-rest.ts';
import { togglePresentedCode } from '../../layout/panes.ts';
import { useLayout } from '../../layout/use-layout.ts';
import { FeatureSlot } from '../../loading/feature-slot.tsx';
import { exitPresentationMode } from '../../scene/presentation-exit.ts';
import { syncPresentationWindows } from '../../scene/projector.ts';
import { isAwaitingAnswer } from '../../scene/quiz.ts';
import { toggleScriptEditor } from '../../script/open.ts';
import { getOpenSlide } from '../../store/current-run.ts';
import { useAppState } from '../../store/hooks.ts';
import { isEditorShown } from '../../store/script/script.ts';
import { isProjectorWindow } from '../../store/selectors.ts';
import { appStore } from '../../store/store.ts';
import { useScenarioTitle, useTexts } from '../../store/texts.ts';
import type { AppState } from '../../store/types.ts';
import { openDialog } from '../../store/view/open-dialog.ts';
import { clearPenStrokes, updateOverlay } from '../../store/view/presentation-overlay.ts';
import type { OverlayPoint } from '../../store/view/view-types.ts';
import { PlaybackBar } from '../../timeline/timeline-bar.tsx';
import LivePicture from '../live-picture.tsx';
import { SidePanes } from '../side-panes.tsx';
import { SlideView } from '../slide/slide-view.tsx';
import { PresenterTools } from './presenter-tools.tsx';
// Must be imported after the live picture's styles, some of which it overrides.
import './presentation.css';

/** Presentation mode: the picture fills the window. Touch devices get buttons in place of the keys. */
export default function PresentationView() {
  const { actionBar, presentation, shell, topbar } = useTexts();
  const { fullScreen, leave, next } = presentation;
  const hasScript = useAppState(({ scenario }) => scenario.script !== undefined);
  const showsEditor = useAppState(isEditorShown);
  const showsCode = useLayout().column === 'code';
  const hasRun = useAppState(showsRun);
  const offersCode = useAppState((state) => !isSmallProtocol(state.scenario) && !isAwaitingAnswer(state)) && hasRun;
  const isSecond = useAppState(isProjectorWindow);
  const isFrozen = useAppState((state) => state.overlay.frozen);
  const hasHand = useAppState((state) => state.overlay.hand !== 'none');
  const hasPicture = useAppState((state) => getOpenSlide(state)?.picture !== undefined);
  const isPointerResting = usePointerRest(!isSecond);
  useEffect(() => (isSecond ? syncPresentationWindows() : undefined), [isSecond]);

  return (
    <main
      className="presentation"
      inert={isFrozen}
      data-pointer-active={!isSecond && !isPointerResting}
      data-hand={hasHand}
      data-picture={hasPicture}
    >
      <h1 className="visually-hidden">{useScenarioTitle()}</h1>
      <SidePanes />
      <PresentationPicture />
      {hasRun && <PlaybackBar>{!isSecond && <PresenterTools offersReplay />}</PlaybackBar>}
      {!hasRun && !isSecond && (
        <div className="slide-tools">
          <PresenterTools offersReplay={false} />
        </div>
      )}
      <div className="live-buttons presentation-foot">
        {document.fullscreenEnabled && <p>{fullScreen}</p>}
        <Button variant="quiet" className="presentation-touch" onClick={() => navigateByArrowKey(1)}>
          {next}
        </Button>
        {!isSecond && showsCode && (
          <Button variant="quiet" onClick={() => openDialog({ kind: 'share' })}>
            {topbar.share}
          </Button>
        )}
        {!isSecond && offersCode && (
          <Button
            variant="quiet"
            aria-pressed={showsCode}
            aria-keyshortcuts="S"
            onMouseDown={(event) => event.preventDefault()}
            onClick={togglePresentedCode}
          >
            {shell.code}
          </Button>
        )}
        {!isSecond && hasScript && hasRun && (
          <Button variant="quiet" aria-pressed={showsEditor} aria-keyshortcuts="J" onClick={toggleScriptEditor}>
            {actionBar.script}
          </Button>
        )}
        {!isSecond && (
          <Button variant="quiet" onClick={() => exitPresentationMode()}>
            {leave}
          </Button>
        )}
      </div>
    </main>
  );
}

/** Whether neither a slide nor the closing screen has taken the picture's place. */
function showsRun(state: AppState): boolean {
  return getOpenSlide(state) === null && !state.isAtClosingScreen;
}

function ClosingScreen() {
  const { end, afterEnd } = useTexts().presentation;
  const isSecond = useAppState(isProjectorWindow);
  return (
    <section className="closing-screen" role="status">
      <h2>{end}</h2>
      <FeatureSlot at="closing" />
      {!isSecond && <p>{afterEnd}</p>}
    </section>
  );
}

function PresentedContent({ screen }: { readonly screen: 'phone' | 'projector' }) {
  const slide = useAppState(getOpenSlide);
  if (useAppState((state) => state.isAtClosingScreen)) return <ClosingScreen />;
  // A class shows its code in the head.
  return slide === null ? (
    <LivePicture screen={screen} />
  ) : (
    <SlideView slide={slide} aside={<FeatureSlot at="head" />} />
  );
}

/** The picture is laid out at this height in px and then scaled, so its smallest text (12 px) is 3 % of the height. */
const LAYOUT_HEIGHT = 400;
/** On a phone in portrait, the width limits the scale instead. */
const MIN_LAYOUT_WIDTH = 390;
/** An upright screen stacks the headline, the ring, the table and the choices, which need this height. */
const UPRIGHT_LAYOUT_HEIGHT = 780;

function computeZoom(width: number, height: number): number {
  const zoom = Math.min(height / LAYOUT_HEIGHT, width / MIN_LAYOUT_WIDTH);
  // Beside an editor, a projector's picture is upright too, but it must stay legible from the back row.
  const isUpright = width < height && window.innerWidth < window.innerHeight;
  return isUpright ? Math.min(zoom, Math.max(1, height / UPRIGHT_LAYOUT_HEIGHT)) : zoom;
}

/** The live picture, scaled up to be legible across a lecture hall. The speaker view shows a smaller copy. */
export function PresentationPicture() {
  const [box, size] = useElementSize<HTMLDivElement>();
  const zoom = computeZoom(size.width, size.height);
  const style = { width: size.width / zoom, height: size.height / zoom, transform: `scale(${zoom})` };
  return (
    <div ref={box} className="presentation-box">
      {zoom > 0 && (
        <div className="presentation-enlarged" style={style}>
          <PresentedContent screen={size.width < size.height ? 'phone' : 'projector'} />
        </div>
      )}
      <InkLayer />
    </div>
  );
}

/**
 * Whether the picture has changed, which clears the pen strokes. The step alone cannot tell, since all slides are at
 * step 0, each in a run of its own.
 */
function isOtherPicture(state: AppState, before: AppState): boolean {
  return (
    state.cursor.step !== before.cursor.step ||
    state.runId !== before.runId ||
    state.isAtClosingScreen !== before.isAtClosingScreen
  );
}

/** Overlay for the speaker's pointer and pen strokes. Accepts mouse, touch and stylus input. */
function InkLayer() {
  const hand = useAppState((state) => state.overlay.hand);
  const pointer = useAppState((state) => state.overlay.pointer);
  const strokes = useAppState((state) => state.overlay.strokes);
  const isDown = useRef(false);
  useEffect(() => appStore.subscribe((state, before) => isOtherPicture(state, before) && clearPenStrokes()), []);

  const toInkPoint = (event: PointerEvent): OverlayPoint => {
    const { left, top, width, height } = event.currentTarget.getBoundingClientRect();
    return [Math.round(((event.clientX - left) / width) * 1000), Math.round(((event.clientY - top) / height) * 1000)];
  };
  const onDown = (event: PointerEvent): void => {
    isDown.current = true;
    const point = toInkPoint(event);
    if (hand === 'pen') updateOverlay({ strokes: [...appStore.getState().overlay.strokes, [point]] });
  };
  const onMove = (event: PointerEvent): void => {
    const point = toInkPoint(event);
    if (hand === 'pointer') updateOverlay({ pointer: point });
    else if (hand === 'pen' && isDown.current) {
      const drawn = appStore.getState().overlay.strokes;
      updateOverlay({ strokes: [...drawn.slice(0, -1), [...(drawn.at(-1) ?? []), point]] });
    }
  };

  return (
    <svg
      className={hand === 'none' ? 'ink' : 'ink active'}
      viewBox="0 0 1000 1000"
      preserveAspectRatio="none"
      aria-hidden="true"
      onPointerDown={onDown}
      onPointerMove={onMove}
      onPointerUp={() => {
        isDown.current = false;
      }}
      onPointerLeave={() => {
        isDown.current = false;
        if (hand === 'pointer') updateOverlay({ pointer: null });
      }}
    >
      {strokes.map((stroke) => (
        <polyline key={stroke.join(' ')} points={stroke.map(([x, y]) => `${x},${y}`).join(' ')} />
      ))}
      {pointer !== null && <ellipse className="ink-pointer" cx={pointer[0]} cy={pointer[1]} rx={9} ry={16} />}
    </svg>
  );
}
