import { type KeyboardEvent, type MouseEvent, useEffect, useMemo, useRef, useState } from 'react';
import { toMessageRef } from '../../engine/simulation/world.ts';
import { Button } from '../../page/shared/button.tsx';
import { useDrawnCluster } from '../../page/shared/drawn.ts';
import { later } from '../../page/shared/later.ts';
import { useSize } from '../../page/shared/use-size.ts';
import { appStore } from '../../page/state/hooks.ts';
import { keepTrying } from '../../page/state/missing.ts';
import { type MenuTarget, openMenu } from '../../page/state/open-menu.ts';
import { useText } from '../../page/state/text.ts';
import type { Selection } from '../../page/state/types.ts';
import type { ServerDrag } from '../gestures/drag-server.ts';
import { clickThing, isMenuKey, middleOf, openMenuHere, roleProps, selectionAt } from '../gestures/pointing.ts';
import type { Zooming } from '../gestures/zoom.ts';
import type { ClusterScene } from '../layout/cluster-scene.ts';
import type { Point } from '../layout/point.ts';
import { Drawing } from '../marks/drawing.tsx';
import { usePatterns } from '../marks/patterns.ts';
import { MovingParts } from './moving-parts.ts';
import { Ring, useScene } from './ring.tsx';
import { tryClick } from './try-on.ts';

const Dragging = later(() => import('./dragging.tsx'), 'picture');

/** In a box that is larger than this, the whole picture grows, with its words and messages. */
const ROOMY = { width: 640, height: 540 };

/** Every server, client and message at the moment on show, in the box that the page gives. */
export function ClusterView() {
  const text = useText();
  const [box, size] = useSize<HTMLDivElement>();
  const zoom = Math.max(1, Math.min(size.width / ROOMY.width, size.height / ROOMY.height));
  const drawn = useDrawnCluster();
  const atRest = useScene(drawn, { width: size.width / zoom, height: size.height / zoom });
  const svg = useRef<SVGSVGElement>(null);
  const drawing = useRef<SVGGElement>(null);
  const [drag, setDrag] = useState<ServerDrag | null>(null);
  const scene = useMemo(
    () => (drag === null ? atRest : { ...atRest, places: new Map(atRest.places).set(drag.server, drag.point) }),
    [atRest, drag],
  );
  const [parts] = useState(() => new MovingParts());
  useEffect(() => parts.start(), [parts]);
  const { isAway, reset } = useFingers(svg, drawing);
  usePatterns();
  return (
    <div className="cluster-view" ref={box}>
      <Drawing
        ref={svg}
        className="cluster-drawing"
        {...size}
        viewBox={`0 0 ${scene.ring.width} ${scene.ring.height}`}
        {...roleProps('group', text.cluster.ring)}
        aria-description={text.cluster.keys}
        onMouseDown={leaveFocus}
        onClick={({ target, clientX, clientY }) => choose(target as Element, parts, { x: clientX, y: clientY })}
        onContextMenu={(event) => openMenuHere(event, thingAt(event.target, parts) ?? { kind: 'cluster' })}
        onKeyDown={(event) => onKeyDown(event, scene, parts)}
      >
        {size.width > 0 && (
          <g ref={drawing}>
            <Dragging svg={svg} drawing={drawing} scene={atRest} moved={scene} drag={drag} onDrag={setDrag} />
            <Ring drawn={drawn} scene={scene} parts={parts} isDragging={drag !== null} />
          </g>
        )}
      </Drawing>
      {isAway && (
        <Button className="zoom-reset" onClick={reset}>
          {text.cluster.resetZoom}
        </Button>
      )}
    </div>
  );
}

/** Zoom and long presses come after the first picture: nobody needs them in the first second. */
function useFingers(svg: React.RefObject<SVGSVGElement | null>, drawing: React.RefObject<SVGGElement | null>) {
  const [isAway, setAway] = useState(false);
  const zooming = useRef<Zooming | null>(null);
  useEffect(() => {
    let isGone = false;
    let stopPresses = (): void => undefined;
    void keepTrying('picture', () => import('../gestures/zoom.ts')).then(({ watchZoom, watchLongPress }) => {
      if (isGone || svg.current === null) return;
      stopPresses = watchLongPress(svg.current);
      zooming.current = watchZoom(svg.current, (transform, away) => {
        drawing.current?.setAttribute('transform', transform);
        setAway(away);
      });
    });
    return () => {
      isGone = true;
      stopPresses();
      zooming.current?.destroy();
    };
  }, [svg, drawing]);
  return { isAway, reset: () => zooming.current?.reset() };
}

/** What an element stands for. A mark with a count stands for all its messages. */
function thingAt(target: EventTarget, parts: MovingParts): MenuTarget | null {
  const thing = selectionAt(target);
  const messages = thing?.kind === 'message' ? parts.messagesIn(thing.ref) : [];
  return messages.length > 1 ? { kind: 'messages', refs: messages.map(toMessageRef) } : thing;
}

/** Answers a click. On a first visit, a click on a server or client tries something out. */
function choose(target: Element, parts: MovingParts, point?: Point): void {
  const thing = thingAt(target, parts);
  const isHost = thing?.kind === 'server' || thing?.kind === 'client';
  if (isHost && appStore.getState().firstVisit) tryClick(thing.id);
  else clickThing(thing, target, point);
}

/** A click on a server, client or connection leaves the focus to the page, so that the arrows go on stepping through the events. */
function leaveFocus(event: MouseEvent<SVGSVGElement>): void {
  const kind = selectionAt(event.target)?.kind;
  if (kind !== 'server' && kind !== 'client' && kind !== 'link') return;
  event.preventDefault();
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
}

function onKeyDown(event: KeyboardEvent<SVGSVGElement>, scene: ClusterScene, parts: MovingParts): void {
  const target = event.target as SVGElement;
  const thing = selectionAt(target);
  if (thing === null) return;
  if (thing.kind === 'server') parts.focusedServer = thing.id;
  const { key } = event;
  const { act } = appStore.getState();
  const [message] = thing.kind === 'message' ? parts.messagesIn(thing.ref) : [];
  const next = nextInFocus(event, thing, scene, parts);
  if (isMenuKey(event)) openMenu(thingAt(target, parts) ?? thing, middleOf(target));
  else if (key === 'Enter' || key === ' ') choose(target, parts);
  else if (message && (key === 'Delete' || key === 'Backspace')) act({ do: 'drop', message: toMessageRef(message) });
  else if (message && key.toLowerCase() === 'h')
    act({ do: message.held ? 'release' : 'hold', message: toMessageRef(message) });
  else if (next) next.focus();
  else return;
  event.preventDefault();
  event.stopPropagation();
}

const TURNS: { readonly [key: string]: number } = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/** Arrows go around the ring, or around the messages of a server. Tab goes from a server through its messages. */
function nextInFocus(
  { key, shiftKey, target }: KeyboardEvent,
  thing: Selection,
  scene: ClusterScene,
  parts: MovingParts,
) {
  const messages = parts.messagesAt(parts.focusedServer);
  if (key === 'Tab' && (thing.kind === 'server' || thing.kind === 'message')) {
    const row = [parts.hostElement(parts.focusedServer), ...messages];
    return row[row.indexOf(target as SVGElement) + (shiftKey ? -1 : 1)];
  }
  const turn = TURNS[key];
  if (turn === undefined) return null;
  const around =
    thing.kind === 'message' ? messages : [...scene.order, ...scene.clients].map((one) => parts.hostElement(one));
  return around.at((around.indexOf(target as SVGElement) + turn) % around.length);
}
