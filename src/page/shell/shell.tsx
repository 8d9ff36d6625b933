import './shell.css';
import type { MouseEvent } from 'react';
import { Button } from '../controls/button.tsx';
import { useLayout } from '../layout/use-layout.ts';
import { ErrorBoundary, LoadErrorNotice, LoadingPlaceholder, NOTICE_AREA_ID } from '../loading/error-boundary.tsx';
import { FeatureSlot } from '../loading/feature-slot.tsx';
import { lazyComponent, preload } from '../loading/lazy-component.ts';
import { useHasStarted } from '../store/feature.ts';
import { useAppState } from '../store/hooks.ts';
import { type LoadableResource, useLoadFailures } from '../store/resource-loading.ts';
import { appStore } from '../store/store.ts';
import { useTexts } from '../store/texts.ts';
import { closeDialog } from '../store/view/open-dialog.ts';
import { closeMenu } from '../store/view/open-menu.ts';
import { rememberClickedCard } from '../store/view/page-actions.ts';
import { updateOverlay } from '../store/view/presentation-overlay.ts';
import { PlaybackBar } from '../timeline/timeline-bar.tsx';
import { useDocumentTitle } from './document-title.ts';
import LivePicture from './live-picture.tsx';
import { SidePanes } from './side-panes.tsx';
import { TopBar } from './top-bar.tsx';

const ContextMenu = lazyComponent(
  async () => ({ default: (await import('../menus/context-menu.tsx')).ContextMenu }),
  'menu',
);
const Dialogs = lazyComponent(async () => ({ default: (await import('./dialog-host.tsx')).DialogHost }), 'dialog');
const RoutePage = preload(lazyComponent(() => import('./route-page.tsx')));
const Legend = lazyComponent(() => import('../legend/legend.tsx'));
const EmbedBar = lazyComponent(() => import('./embedding/embed-bar.tsx'));
const PresentationView = lazyComponent(() => import('./presentation/presentation-view.tsx'));

/** Root component. Shows the picture in desktop, presentation or embedded mode, or a route page. */
export function AppShell() {
  useDocumentTitle();
  const { shell: kind, screen } = useLayout();
  const isLegendOpen = useAppState((state) => state.isLegendOpen);
  const hasNoticesInTopBar = kind === 'app' && screen !== 'phone';

  return (
    <div
      className={kind === 'place' ? 'shell-place' : `shell shell-${kind}`}
      onClickCapture={kind === 'place' ? rememberCard : undefined}
    >
      {kind === 'app' && <SkipLink />}
      <ErrorBoundary>
        {kind === 'embed' ? (
          <EmbedBar />
        ) : (
          (kind === 'app' || kind === 'place') && <TopBar>{hasNoticesInTopBar && <NoticeArea />}</TopBar>
        )}
      </ErrorBoundary>
      {!hasNoticesInTopBar && <NoticeArea />}
      {kind === 'opening' && <LoadingPlaceholder />}
      {kind === 'place' && <RoutePage />}
      {kind === 'presentation' && <PresentationView />}
      {kind === 'speaker' && <FeatureSlot at="speaker" />}
      {(kind === 'app' || kind === 'embed') && (
        <>
          <main className="work">
            <SidePanes />
            <LivePicture />
          </main>
          <ErrorBoundary>
            <PlaybackBar />
          </ErrorBoundary>
        </>
      )}
      {isLegendOpen && ['app', 'embed', 'place'].includes(kind) && <Legend />}
      {kind !== 'speaker' && <BlankScreen />}
      <MenusAndDialogs />
    </div>
  );
}

/** The first tab stop. It is a button, because the address's hash belongs to the run. */
function SkipLink() {
  return (
    <Button className="skip-link" onClick={focusActions}>
      {useTexts().shell.skipToActions}
    </Button>
  );
}

/** The action bar precedes the playback controls, which stand in for it on a screen that has none. */
function focusActions(): void {
  document.querySelector<HTMLElement>('.action-bar button, .transport-play')?.focus();
}

function NoticeArea() {
  return (
    <div id={NOTICE_AREA_ID} className="notice-area">
      <Progress />
      <GlobalLoadError />
      <Notice />
    </div>
  );
}

/** These load once the picture is there and the page has started, or earlier if the user opens one. */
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

/** Shows the progress of a long seek, with a button to cancel it. */
function Progress() {
  const text = useTexts().shell;
  const progress = useAppState((state) => state.progress);
  if (progress === null) return null;
  const status = text.progress(Math.floor(progress * 100));
  return (
    <p className="notice-box shell-progress" role="status">
      <progress value={progress} aria-label={status} /> <span>{status}</span>
      <Button onClick={() => appStore.getState().stopProgress()}>{text.stop}</Button>
    </p>
  );
}

function Notice() {
  const { dismiss } = useTexts().shell;
  const notice = useAppState((state) => state.notice);
  if (notice === null) return null;
  return (
    <p className="notice-box">
      <span className="notice" role={notice.kind === 'problem' ? 'alert' : 'status'}>
        {notice.text}
      </span>
      {notice.action && <Button onClick={notice.action.run}>{notice.action.label}</Button>}
      <Button onClick={() => appStore.getState().setNotice(null)}>{dismiss}</Button>
    </p>
  );
}

/** Reports load failures that cannot be shown inline: a requested dialog or menu, a link, or a language. */
function GlobalLoadError() {
  const text = useTexts().missing;
  const all = [...useLoadFailures((state) => state.resources).values()];
  const isRequested: { readonly [T in LoadableResource]?: boolean } = {
    component: false,
    dialog: useAppState((state) => state.dialog) !== null,
    menu: useAppState((state) => state.menu) !== null,
  };

  const reportable = (Object.keys(text.things) as LoadableResource[])
    .filter((candidate) => isRequested[candidate] !== false)
    .flatMap((candidate) => all.filter(({ resource }) => resource === candidate));
  const missing = reportable.find(({ hasFailed }) => hasFailed) ?? reportable[0];
  const cancel = (): void => {
    closeDialog();
    closeMenu();
  };

  if (missing === undefined) return null;
  return (
    <LoadErrorNotice {...missing}>
      {isRequested[missing.resource] === true && <Button onClick={cancel}>{text.letBe}</Button>}
    </LoadErrorNotice>
  );
}
