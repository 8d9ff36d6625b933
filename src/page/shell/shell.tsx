import './shell.css';
import { type MouseEvent, useState } from 'react';
import { useStore } from 'zustand';
import { findCurrentLeader } from '../../engine/cluster/leader.ts';
import { ClusterView } from '../../picture/cluster/cluster-view.tsx';
import { Button } from '../shared/button.tsx';
import { later, soon } from '../shared/later.ts';
import { Missing, Part, TROUBLES } from '../shared/part.tsx';
import { ToolParts } from '../shared/tool-parts.tsx';
import { display, useDisplay } from '../state/display.ts';
import { appStore, useApp, useMoment } from '../state/hooks.ts';
import { type Thing, useMissing } from '../state/missing.ts';
import { closeDialog, openedDialog } from '../state/open-dialog.ts';
import { closeMenu, openedMenu } from '../state/open-menu.ts';
import { usePlace } from '../state/place.ts';
import { useNames, useText } from '../state/text.ts';
import type { AppState } from '../state/types.ts';
import { TransportBar } from '../timeline-bar/timeline-bar.tsx';
import { TopBar } from './top-bar.tsx';

const ContextMenu = later(async () => ({ default: (await import('../menus/context-menu.tsx')).ContextMenu }), 'menu');
const Dialogs = later(async () => ({ default: (await import('../windows/dialogs.tsx')).Dialogs }), 'window');
const LivePicture = soon(later(() => import('./live-picture.tsx')));
const PlacePage = soon(later(() => import('./place-page.tsx')));
const FrameBar = later(() => import('./frame-bar.tsx'));
const Room = later(() => import('./room.tsx'));
const FirstSteps = later(() => import('./first-steps.tsx'), 'simulator', FirstHint);

function kindOf({ view: { mode }, firstVisit }: AppState) {
  if (mode === 'stage' || mode === 'speaker' || mode === 'embed') return mode;
  return firstVisit ? 'first' : 'desk';
}

/** The page: the picture with what stands around it at a desk, in a room or in a frame; or one of the four places. */
export function Shell() {
  const ofPicture = useApp(kindOf);
  const kind = usePlace() === null ? ofPicture : 'place';
  const hadPlace = useHasBeen(kind === 'place');
  return (
    <div
      className={kind === 'place' ? 'shell-place' : `shell shell-${kind}`}
      onClickCapture={kind === 'place' ? rememberCard : undefined}
    >
      <Part>{kind === 'embed' ? <FrameBar /> : kind !== 'stage' && kind !== 'speaker' && <TopBar />}</Part>
      {kind === 'place' && <PlacePage />}
      {kind === 'stage' && <Room />}
      {kind === 'speaker' && <ToolParts at="speaker" />}
      {(kind === 'first' || kind === 'desk' || kind === 'embed') && (
        <>
          <main className="work">{kind === 'first' ? <FirstVisit /> : <LivePicture isAfterPlace={hadPlace} />}</main>
          <Part>
            <TransportBar />
          </Part>
        </>
      )}
      {kind !== 'speaker' && <Blank />}
      <ContextMenu />
      <Dialogs />
      <div id={TROUBLES} className="troubles">
        <Progress />
        <NotLoaded />
        <Notice />
      </div>
    </div>
  );
}

function useHasBeen(isSo: boolean): boolean {
  const [hasBeen, setHasBeen] = useState(isSo);
  if (isSo && !hasBeen) setHasBeen(true);
  return hasBeen;
}

function rememberCard({ target }: MouseEvent): void {
  const card = target instanceof Element ? target.closest('main :is(a, button)') : null;
  display.setState({ card: card?.getBoundingClientRect() ?? null });
}

/** The cluster, and what to try. */
function FirstVisit() {
  return (
    <>
      <section className="region region-cluster" aria-label={useText().shell.cluster}>
        <div className="region-content">
          <Part>
            <ClusterView />
          </Part>
        </div>
      </section>
      <FirstSteps />
    </>
  );
}

/** The first second: the question of the bet. */
function FirstHint() {
  const text = useText().shell;
  const name = useNames();
  const leader = findCurrentLeader(useMoment().world)?.host.address;
  return (
    <div className="first-words">
      <p className="first-hint" role="status">
        {leader === undefined ? text.hintNoLeader : text.hint(name(leader))}
      </p>
      <div className="ways">{leader !== undefined && <p>{text.howToBet}</p>}</div>
    </div>
  );
}

/** A black screen, so that the room looks at the speaker. */
function Blank() {
  const { blank } = useText().shell;
  if (!useDisplay((state) => state.blank)) return null;
  return <Button className="blank" aria-label={blank} onClick={() => display.setState({ blank: false })} />;
}

/** A long way is being played: how far it is, and a way out. */
function Progress() {
  const text = useText().shell;
  const progress = useApp((state) => state.progress);
  if (progress === null) return null;
  const said = text.progress(Math.floor(progress * 100));
  return (
    <p className="trouble shell-progress" role="status">
      <progress value={progress} aria-label={said} /> <span>{said}</span>
      <Button onClick={() => appStore.getState().stopProgress()}>{text.stop}</Button>
    </p>
  );
}

function Notice() {
  const { dismiss } = useText().shell;
  const notice = useApp((state) => state.notice);
  if (notice === null) return null;
  return (
    <p className="trouble">
      <span className="notice" role={notice.kind === 'problem' ? 'alert' : 'status'}>
        {notice.text}
      </span>
      <Button onClick={() => appStore.getState().setNotice(null)}>{dismiss}</Button>
    </p>
  );
}

/** What is missing and has no place of its own: a window or a menu when somebody asks for it, the simulator, a language. */
function NotLoaded() {
  const text = useText().missing;
  const all = [...useMissing((state) => state.things).values()];
  const isAsked: { readonly [T in Thing]?: boolean } = {
    part: false,
    window: useStore(openedDialog) !== null,
    menu: useStore(openedMenu) !== null,
  };
  const thing = (Object.keys(text.things) as Thing[]).find((one) => all.includes(one) && isAsked[one] !== false);
  const giveUp = (): void => {
    closeDialog();
    closeMenu();
  };
  if (thing === undefined) return null;
  return <Missing thing={thing}>{isAsked[thing] === true && <Button onClick={giveUp}>{text.letBe}</Button>}</Missing>;
}
