import { type ReactNode, useMemo } from 'react';
import { formatOperation } from '../../engine/cluster/command-text.ts';
import type { ClientMember, ClusterHost, World } from '../../engine/cluster/types.ts';
import { isClient } from '../../engine/simulation/types.ts';
import { useMovingParts, useScene } from '../../picture/cluster/moving-parts.ts';
import { Ring } from '../../picture/cluster/ring.tsx';
import Votes from '../../picture/cluster/votes.tsx';
import { eventsWithStamps } from '../../picture/figure/stamps.ts';
import { roleProps, selectionAt } from '../../picture/gestures/pointing.ts';
import type { ClusterScene } from '../../picture/layout/cluster-scene.ts';
import type { Size } from '../../picture/layout/point.ts';
import { ringForRoom, ringForWords } from '../../picture/layout/ring.ts';
import { LogsView } from '../../picture/logs/logs-view.tsx';
import { Drawing } from '../../picture/marks/drawing.tsx';
import SpaceTimeView from '../../picture/space-time/space-time-view.tsx';
import type { Server } from '../../raft/server.ts';
import type { Messages } from '../../texts/index.ts';
import type { NameOf } from '../../texts/types.ts';
import { useDrawnCluster, useDrawnLogs } from '../shared/drawn.ts';
import { appStore, useApp } from '../state/hooks.ts';
import { openMenu } from '../state/open-menu.ts';
import { usePicture } from '../state/picture.ts';
import { useStamps } from '../state/stamps.ts';
import { useNames, useText } from '../state/text.ts';

interface Props {
  readonly size: Size;
  /** The size of the smallest text. */
  readonly text: number;
}

/** The smallest text in the views of the workbench. */
export const LEAST_TEXT = 12;

interface EnlargedProps extends Props {
  /** What a screen reader says of it. */
  readonly told: string;
  /** Whether a click opens the menu of the thing under it. */
  readonly isLive?: boolean;
  readonly children: ReactNode;
}

/** A view of the workbench for the back row: as large as its smallest text has to be. */
function Enlarged({ size, text, told, isLive = false, children }: EnlargedProps) {
  const isFollowing = useApp(({ view }) => view.panels?.includes('follow') === true);
  const zoom = text / LEAST_TEXT;
  const style = { width: size.width / zoom, height: size.height / zoom, transform: `scale(${zoom})` };
  return (
    <div className="stage-enlarged" style={size} {...roleProps(isLive ? 'group' : 'img', told)}>
      <div ref={isLive && !isFollowing ? listenToClicks : undefined} inert={!isLive || isFollowing} style={style}>
        {children}
      </div>
    </div>
  );
}

/** What can be done with the thing that was clicked, for somebody who is asked "what if?" in front of everybody. */
function listenToClicks(picture: HTMLElement | null): () => void {
  const open = ({ target }: MouseEvent): void => {
    const thing = selectionAt(target);
    if (thing === null || !(target instanceof Element)) return;
    appStore.getState().pause();
    // Beside the thing, which stays in sight.
    const { right, top } = (target.closest('[role="button"]') ?? target).getBoundingClientRect();
    openMenu(thing, { x: right, y: top }, true);
  };
  picture?.addEventListener('click', open);
  return () => picture?.removeEventListener('click', open);
}

/** The ring, without its clients. */
export function PresentedRing({ size, text }: Props) {
  const { world } = useDrawnCluster();
  const zoom = text / LEAST_TEXT;
  const own = useMemo(() => ({ width: size.width / zoom, height: size.height / zoom }), [size, zoom]);
  // What processes remember, and which configuration a server uses, is written below them.
  const hasWords = useApp(
    ({ scenario }) => scenario.lesson !== undefined || (scenario.raft?.membership ?? 'off') !== 'off',
  );
  const whole = useScene(world, own, hasWords ? ringForWords : ringForRoom);
  const scene = useMemo(() => withoutClients(whole), [whole]);
  const parts = useMovingParts(scene, true);
  return (
    <Enlarged size={size} text={text} told={useTold(world)} isLive>
      <Drawing {...own}>
        <Ring world={world} scene={scene} parts={parts} />
        <Votes world={world} scene={scene} parts={parts} />
      </Drawing>
    </Enlarged>
  );
}

/** Clients would take the room of servers: what they ask and are told stands below. */
function withoutClients(scene: ClusterScene): ClusterScene {
  const places = new Map([...scene.places].filter(([address]) => !isClient(address)));
  return { ...scene, clients: [], places };
}

function useTold(world: World): string {
  const words = useText();
  const name = useNames();
  return words.stage.picture(world.hosts.flatMap((host) => sentenceFor(host, words, name)));
}

/** What a screen reader says of a server or process; nothing of a client. */
function sentenceFor({ address, up, state }: ClusterHost, words: Messages, name: NameOf): string[] {
  if (state.kind === 'client') return [];
  if (state.kind === 'process') {
    const word = up ? words.headlineOf(state.values, state.leads, name) : words.stage.down;
    return [word === '' ? name(address) : `${name(address)}: ${word}`];
  }
  return [serverSentence(address, state.raft, up, words, name)];
}

/** Name, role, term and log of a server. */
function serverSentence(
  address: number,
  { role, currentTerm, log }: Server,
  isUp: boolean,
  { common, stage }: Messages,
  name: NameOf,
): string {
  const terms = log.toArray().map(({ term }) => term);
  const shownRole = isUp ? common.roles[role] : stage.down;
  return stage.server(name(address), shownRole, stage.term(currentTerm), stage.log(terms.join(' ')));
}

export function PresentedLogs(props: Props) {
  return (
    <Enlarged {...props} told={useTold(useDrawnLogs().world)}>
      <LogsView />
    </Enlarged>
  );
}

/** The diagram, with the events up to now. */
export function PresentedDiagram(props: Props) {
  const { timeline, step, world } = useDrawnCluster();
  const { stage } = useText();
  const name = useNames();
  const stamps = useStamps();
  const told = useMemo(() => {
    const addresses = world.hosts.map(({ address }) => address);
    const events = eventsWithStamps(timeline, 1, step, stamps, addresses);
    return addresses.map((address) => {
      const own = events.filter((event) => event.address === address);
      return `${name(address)}: ${own.map((event) => [event.name, event.stamp].filter(Boolean).join(' ')).join(', ')}`;
    });
  }, [timeline, step, world, stamps, name]);
  return (
    <Enlarged {...props} told={stage.picture(told)}>
      <SpaceTimeView />
    </Enlarged>
  );
}

/** The servers in words, where a picture of another kind stands in the place of ring and logs. */
export function StageServers() {
  const { world } = useDrawnLogs();
  const words = useText();
  const name = useNames();
  if (usePicture() === 'none') return null;
  return (
    <ul className="stage-list">
      {world.hosts.flatMap((host) =>
        sentenceFor(host, words, name).map((sentence) => <li key={host.address}>{sentence}</li>),
      )}
    </ul>
  );
}

/** What each client waits for, or was told last, for the back row. Nothing of those that have asked nothing. */
export function StageClients() {
  const { world } = useDrawnLogs();
  const words = useText();
  const name = useNames();
  const lines = world.hosts.flatMap(({ address, state }) =>
    state.kind === 'client' ? [lineOf(state, name(address), words)].filter((line) => line !== null) : [],
  );
  if (lines.length === 0) return null;
  return (
    <ul className="stage-list" aria-label={words.stage.clients}>
      {lines.map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );
}

function lineOf({ pending, finished }: ClientMember, name: string, words: Messages): string | null {
  const [waiting] = pending;
  if (waiting !== undefined) return words.stage.waits(name, formatOperation(waiting.operation));
  const last = finished.get(finished.length - 1);
  if (last === undefined) return null;
  const { outcome, result, reason } = last;
  const answer = outcome === 'ok' && result !== null ? words.resultOf(result) : words.reasonOf(reason);
  return words.stage.told(name, formatOperation(last.operation), answer);
}
