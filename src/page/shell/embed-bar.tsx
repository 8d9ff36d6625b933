import { type MouseEvent, useEffect, useState, useSyncExternalStore } from 'react';
import { Icon } from '../../picture/marks/icons.tsx';
import { Button } from '../shared/button.tsx';
import { enableSandboxedFormSubmit, getPageBaseUrl, isSandboxed } from '../shared/page-url.ts';
import { appStore, useAppState } from '../state/hooks.ts';
import { openDialog } from '../state/open-dialog.ts';
import { toggleFullScreen } from '../state/presenting.ts';
import { buildShareUrl } from '../state/share.ts';
import { useScenarioTitle, useText } from '../state/text.ts';
import NotRaft from './not-raft.tsx';

/** In a frame of another page (docs/embedding.md), one low line stands for the bar: the title, and a way to the whole page. */
export default function EmbedBar() {
  const { embed } = useText();
  const hasFocus = useSyncExternalStore(subscribeFocus, () => document.hasFocus());
  useEffect(enableSandboxedFormSubmit, []);
  return (
    <header className="frame-bar">
      <div>
        <h1>{useScenarioTitle()}</h1>
        <NotRaft />
        {!hasFocus && <p className="frame-hint">{embed.clickForKeys}</p>}
      </div>
      <OpenFullPageLink />
      <FullScreenButton />
    </header>
  );
}

function subscribeFocus(onChange: () => void): () => void {
  // Where a gesture takes the press for itself, the browser would leave the keys with the page around this one.
  const listening = new AbortController();
  addEventListener('pointerdown', () => window.focus(), { signal: listening.signal });
  for (const change of ['focus', 'blur']) addEventListener(change, onChange, { signal: listening.signal });
  return () => listening.abort();
}

/** A link to the same moment in the whole page; where the frame may not open it, the link to copy. */
function OpenFullPageLink() {
  const { embed } = useText();
  const [url, setUrl] = useState(() => getPageBaseUrl().url);
  const cursor = useAppState((state) => (state.playing ? null : state.cursor));
  const branch = useAppState((state) => state.branchId);
  const refresh = (): void => void buildShareUrl(appStore, getPageBaseUrl().url).then((made) => setUrl(made.url));
  // biome-ignore lint/correctness/useExhaustiveDependencies: the address is that of the moment on show.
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

/** Fills the screen with the frame, where the page around it allows that. */
function FullScreenButton() {
  const { embed } = useText();
  const isFull = useSyncExternalStore(subscribe, () => document.fullscreenElement !== null);
  if (!document.fullscreenEnabled) return null;
  return (
    <Button className="quiet" aria-label={isFull ? embed.leaveFullScreen : embed.fullScreen} onClick={toggleFullScreen}>
      <Icon name={isFull ? 'notFull' : 'full'} />
    </Button>
  );
}

function subscribe(onChange: () => void): () => void {
  document.addEventListener('fullscreenchange', onChange);
  return () => document.removeEventListener('fullscreenchange', onChange);
}
