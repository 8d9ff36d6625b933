import './shell.css';
import { leaderIn } from '../../engine/cluster/leader.ts';
import { ClusterView } from '../../picture/cluster/cluster-view.tsx';
import { Button } from '../shared/button.tsx';
import { later } from '../shared/later.ts';
import { Part } from '../shared/part.tsx';
import { ToolParts } from '../shared/tool-parts.tsx';
import { planOf } from '../state/branching.ts';
import { appStore, useApp, useMoment } from '../state/hooks.ts';
import { usePlace } from '../state/place.ts';
import { isEmbedded } from '../state/store.ts';
import { useNames, useText } from '../state/text.ts';
import { TransportBar } from '../timeline-bar/timeline-bar.tsx';
import { useShellLayout } from './page-size.ts';
import { TopBar } from './top-bar.tsx';
import { Troubles } from './troubles.tsx';

const NarrationStrip = later(
  async () => ({ default: (await import('../narration/narration-strip.tsx')).NarrationStrip }),
  'part',
  // Keeps the strip's row.
  () => <div data-coming="" />,
);
const ContextMenu = later(async () => ({ default: (await import('../menus/context-menu.tsx')).ContextMenu }), 'menu');
const Dialogs = later(async () => ({ default: (await import('../windows/dialogs.tsx')).Dialogs }), 'window');
const PlacePage = later(() => import('./place-page.tsx'));
const Work = later(() => import('./work.tsx'));
const EmbedShell = later(() => import('../embed/embed-shell.tsx'));
const StageShell = later(() => import('../room/presenting-shell.tsx'));
const FirstSteps = later(() => import('./first-steps.tsx'), 'rest', FirstHint);
const BeatCard = later(() => import('../narration/beat-card.tsx'), 'story');
const WhatIfCard = later(() => import('../narration/what-if-card.tsx'), 'story');

/** The page: what is on the screen at which size, or in a frame of another page. Every panel finds its own size. */
export function Shell() {
  const firstVisit = useApp((state) => state.firstVisit);
  const broken = useApp((state) => (state.scenario.broken ?? []).length > 0);
  const embedded = useApp(isEmbedded);
  const mode = useApp(({ view }) => view.mode);
  const layout = useShellLayout();
  if (usePlace() !== null) {
    return (
      <div className="shell-place">
        <TopBar />
        <PlacePage />
        <ContextMenu />
        <Dialogs />
        <Troubles />
      </div>
    );
  }
  if (mode === 'stage' || mode === 'speaker') {
    return (
      <div className={`shell shell-${mode}`}>
        {mode === 'stage' ? <StageShell /> : <ToolParts at="speaker" />}
        <ContextMenu />
        <Dialogs />
        <Troubles />
      </div>
    );
  }
  const kind = embedded ? 'embed' : layout;
  const className = ['shell', `shell-${kind}`, firstVisit && 'shell-first', broken && 'shell-not-raft'];
  return (
    <div className={className.filter(Boolean).join(' ')}>
      {embedded ? <EmbedShell /> : <WholePage />}
      <Part>
        <TransportBar />
      </Part>
      <Progress />
      <ContextMenu />
      <Dialogs />
      <Troubles />
    </div>
  );
}

function WholePage() {
  const firstVisit = useApp((state) => state.firstVisit);
  const hasBeats = useApp((state) => (state.scenario.beats ?? []).length > 0);
  const isWhatIf = useApp((state) => planOf(state) !== null);
  return (
    <>
      <Part>
        <TopBar />
      </Part>
      <main className="work">
        {firstVisit ? <FirstVisit /> : <Work />}
        {hasBeats && <BeatCard />}
        {isWhatIf && <WhatIfCard />}
        <ToolParts at="card" />
      </main>
      {firstVisit ? null : <NarrationStrip />}
    </>
  );
}

/** A long way is being played: how far it is, and a way out. */
function Progress() {
  const text = useText().shell;
  const progress = useApp((state) => state.progress);
  if (progress === null) return null;
  const percent = Math.floor(progress * 100);
  return (
    <div className="shell-progress" role="status">
      <progress value={progress} aria-label={text.progress(percent)} />
      <span>{text.progress(percent)}</span>
      <Button onClick={() => appStore.getState().stopProgress()}>{text.stop}</Button>
    </div>
  );
}

/** The ring, and what to try. */
function FirstVisit() {
  const text = useText();
  const notice = useApp((state) => state.notice);
  return (
    <>
      <section className="region region-cluster" aria-label={text.shell.cluster}>
        <Part>
          <ClusterView />
        </Part>
      </section>
      {notice !== null && (
        <p className="first-notice" role="alert">
          {notice.text}
        </p>
      )}
      <FirstSteps />
    </>
  );
}

/** The first second: one line that says what to try. */
function FirstHint() {
  const text = useText().shell;
  const name = useNames();
  const leader = leaderIn(useMoment().world)?.host.address;
  return (
    <div className="first-words">
      <p className="first-hint" role="status">
        {leader === undefined ? text.hintNoLeader : text.hint(name(leader))}
      </p>
      <div className="first-ways" />
    </div>
  );
}
