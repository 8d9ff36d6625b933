import { getOpenSlide, hasReceivedNotes, isPlainRun } from '../store/current-run.ts';
import './shell.css';
// A link's preview needs these before any script has loaded them.
import '../preview/preview.css';
import '../reader/reader.css';
import type { MouseEvent } from 'react';
import { Button } from '../controls/button.tsx';
import { FirstSteps } from '../headline/first-steps.tsx';
import { getLayout, useLayout } from '../layout/use-layout.ts';
import { ErrorBoundary, LoadingPlaceholder } from '../loading/error-boundary.tsx';
import { FeatureSlot } from '../loading/feature-slot.tsx';
import { lazyComponent, preload } from '../loading/lazy-component.ts';
import { useHasStarted } from '../store/feature.ts';
import { useAppState } from '../store/hooks.ts';
import { useTexts } from '../store/texts.ts';
import type { AppState } from '../store/types.ts';
import { rememberClickedCard } from '../store/view/page-actions.ts';
import { updateOverlay } from '../store/view/presentation-overlay.ts';
import { PlaybackBar } from '../timeline/timeline-bar.tsx';
import { useDocumentTitle } from './document-title.ts';
import LivePicture from './live-picture.tsx';
import { NoticeArea } from './notice-area.tsx';
import { SidePanes } from './side-panes.tsx';
import { TopBar } from './top-bar.tsx';

const ContextMenu = lazyComponent(
  async () => ({ default: (await import('../menus/context-menu.tsx')).ContextMenu }),
  'menu',
);
const Dialogs = lazyComponent(async () => ({ default: (await import('./dialog-host.tsx')).DialogHost }), 'dialog');
const RoutePage = preload(lazyComponent(() => import('./route-page.tsx')));
const Legend = lazyComponent(() => import('../legend/legend.tsx'));
const SharePane = lazyComponent(
  async () => ({ default: (await import('../sharing/share-dialog.tsx')).SharePane }),
  'rest',
  () => null,
);
const MomentNote = lazyComponent(
  () => import('../reader/moment-note.tsx'),
  'rest',
  () => null,
);
const EmbedBar = lazyComponent(() => import('./embedding/embed-bar.tsx'));
const LinkFailure = lazyComponent(() => import('./link-failure.tsx'));
const SlideScreen = lazyComponent(() => import('./slide/slide-screen.tsx'));
const PresentationView = lazyComponent(() => import('./presentation/presentation-view.tsx'));

/** Root component. Shows the picture in desktop, presentation or embedded mode, or a route page. */
export function AppShell() {
  useDocumentTitle();
  const kind = useLayout().shell;
  const linkFailure = useAppState(({ notice }) => (notice?.hidesRun === true ? notice.text : null));
  if (linkFailure === null || (kind !== 'app' && kind !== 'embed')) return <Screen />;

  return (
    <div className={`shell shell-${kind}`}>
      <ErrorBoundary>{kind === 'app' && <TopBar />}</ErrorBoundary>
      <LinkFailure reason={linkFailure} />
      <MenusAndDialogs />
    </div>
  );
}

function Screen() {
  const { shell: kind, side, verdicts, isScriptDominant, screen, hasDockedShare } = useLayout();
  const isFirstVisit = useAppState((state) => state.firstVisit);
  const hasMomentNotes = useAppState(showsNotesAtMoments);
  const isLegendOpen = useAppState((state) => state.isLegendOpen);
  const slide = useAppState(getOpenSlide);
  const isForReader = kind === 'app' || kind === 'embed';

  return (
    <div
      className={kind === 'place' ? 'shell-place' : `shell shell-${kind}`}
      data-side={side}
      data-share={hasDockedShare || undefined}
      onClickCapture={kind === 'place' ? rememberCard : undefined}
    >
      {kind === 'app' && <SkipLink />}
      <ErrorBoundary>{kind === 'embed' ? <EmbedBar /> : ['app', 'place'].includes(kind) && <TopBar />}</ErrorBoundary>
      {kind === 'app' && isFirstVisit && (
        <ErrorBoundary>
          <FirstSteps />
        </ErrorBoundary>
      )}
      {hasMomentNotes && <MomentNote />}
      {kind === 'feature' && <FeatureSlot at="screen" />}
      <NoticeArea at="page" />
      {kind === 'opening' && <LoadingPlaceholder />}
      {kind === 'place' && <RoutePage />}
      {kind === 'presentation' && <PresentationView />}
      {kind === 'speaker' && <FeatureSlot at="speaker" />}
      {isForReader && slide !== null && <SlideScreen slide={slide} />}
      {isForReader && slide === null && (
        <>
          <main className="work" data-script-dominant={isScriptDominant ? screen : undefined} data-verdicts={verdicts}>
            <SidePanes />
            <LivePicture />
            {hasDockedShare && <SharePane />}
          </main>
          <ErrorBoundary>
            <PlaybackBar />
          </ErrorBoundary>
        </>
      )}
      {isLegendOpen && ['app', 'embed', 'place', 'feature'].includes(kind) && <Legend />}
      {kind !== 'speaker' && <BlankScreen />}
      <MenusAndDialogs />
    </div>
  );
}

/** Whether a link's notes show above the screen of their run, each at its moment. */
function showsNotesAtMoments(state: AppState): boolean {
  const { shell, isReader, isDebugging } = getLayout(state);
  // A note that came and went would move the debugger's rows, and *Watch* leads back to the reader.
  const hasReader = isReader || (isDebugging && isPlainRun(state));
  return shell === 'app' && hasReceivedNotes(state) && !hasReader;
}

/** The first tab stop. It is a button, because the address's hash belongs to the run. */
function SkipLink() {
  return (
    <Button className="skip-link" onClick={focusActions}>
      {useTexts().shell.skipToActions}
    </Button>
  );
}

/** Focuses the action bar, or the playback controls on a screen that has none. */
function focusActions(): void {
  document.querySelector<HTMLElement>('.action-bar button, .transport-play')?.focus({ preventScroll: true });
}

/**
 * Mounts the menus and dialogs. They load once the picture is there and the page has started, or earlier if the user
 * opens one.
 */
function MenusAndDialogs() {
  const hasStarted = useHasStarted();
  const isOpening = useLayout().shell === 'opening';
  const isRequested = useAppState(({ menu, dialog }) => menu !== null || dialog !== null);
  if (!isRequested && (!hasStarted || isOpening)) return null;

  return (
    <>
      <ContextMenu />
      <Dialogs />
    </>
  );
}

function rememberCard({ target }: MouseEvent): void {
  const card = target instanceof Element ? target.closest('main :is(a, button)') : null;
  rememberClickedCard(card?.getBoundingClientRect() ?? null);
}

/** A black screen that directs the audience's attention to the speaker. */
function BlankScreen() {
  const { blank } = useTexts().shell;
  if (!useAppState((state) => state.overlay.blank)) return null;
  return <Button className="blank" aria-label={blank} onClick={() => updateOverlay({ blank: false })} />;
}
