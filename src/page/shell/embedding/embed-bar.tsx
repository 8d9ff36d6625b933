import { type MouseEvent, useEffect, useState, useSyncExternalStore } from 'react';
import { Icon } from '#picture/svg/icons.tsx';
import { Button } from '../../controls/button.tsx';
import { useLayout } from '../../layout/use-layout.ts';
import { toggleFullScreen } from '../../scene/presentation-exit.ts';
import { buildShareUrl } from '../../sharing/share.ts';
import { useAppState } from '../../store/hooks.ts';
import { usePageTitle, useTexts } from '../../store/texts.ts';
import { openDialog } from '../../store/view/open-dialog.ts';
import { getPageBaseUrl, isSandboxed } from '../../store/view/page-url.ts';
import { NotRaftWarning } from '../not-raft.tsx';
import { WorkspaceSwitch } from '../workspace-switch.tsx';

/** Replaces the top bar in an embedded page (docs/guides/embedding.md) with the title and a link to the full page. */
export default function EmbedBar() {
  const { embed } = useTexts();
  const { hasSwitch } = useLayout();
  const hasFocus = useSyncExternalStore(subscribeFocus, () => document.hasFocus());
  return (
    <header className="embed-bar">
      <div>
        <h1>{usePageTitle()}</h1>
        <NotRaftWarning />
        {!hasFocus && <p className="embed-hint">{embed.clickForKeys}</p>}
      </div>
      {hasSwitch && <WorkspaceSwitch />}
      <OpenFullPageLink />
      <FullScreenButton />
    </header>
  );
}

function subscribeFocus(onChange: () => void): () => void {
  // Take the focus explicitly: if a gesture handles the pointer event, the browser leaves the focus in the host page.
  const listening = new AbortController();
  addEventListener('pointerdown', () => window.focus(), { signal: listening.signal });
  for (const change of ['focus', 'blur']) addEventListener(change, onChange, { signal: listening.signal });
  return () => listening.abort();
}

/** Links to the current moment on the full page. If the sandbox blocks popups, opens the share dialog instead. */
function OpenFullPageLink() {
  const { embed } = useTexts();
  const [url, setUrl] = useState(() => getPageBaseUrl().url);
  const cursor = useAppState((state) => (state.playing ? null : state.cursor));
  const branch = useAppState((state) => state.branchId);

  const refresh = (): void => void buildShareUrl(getPageBaseUrl().url).then((made) => setUrl(made.url));
  // biome-ignore lint/correctness/useExhaustiveDependencies: the URL depends on the cursor and the branch.
  useEffect(refresh, [cursor, branch]);
  const open = (event: MouseEvent): void => {
    if (!isSandboxed()) return;
    event.preventDefault();
    if (window.open(url, '_blank') === null) openDialog({ kind: 'share' });
  };

  return (
    <a
      className="quiet"
      href={url}
      target="_blank"
      rel="noopener"
      onPointerEnter={refresh}
      onFocus={refresh}
      onClick={open}
    >
      {embed.openWhole}
    </a>
  );
}

/** Toggles full screen. Hidden if the host page does not allow it. */
function FullScreenButton() {
  const { embed } = useTexts();
  const isFull = useSyncExternalStore(subscribe, () => document.fullscreenElement !== null);
  if (!document.fullscreenEnabled) return null;
  return (
    <Button variant="quiet" aria-label={isFull ? embed.leaveFullScreen : embed.fullScreen} onClick={toggleFullScreen}>
      <Icon name={isFull ? 'notFull' : 'full'} />
    </Button>
  );
}

function subscribe(onChange: () => void): () => void {
  document.addEventListener('fullscreenchange', onChange);
  return () => document.removeEventListener('fullscreenchange', onChange);
}
