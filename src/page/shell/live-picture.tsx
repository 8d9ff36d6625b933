import './live-picture.css';
import { Fragment, type TouchEvent, useRef, useSyncExternalStore } from 'react';
import { Answers } from '../headline/answers.tsx';
import { Headline } from '../headline/headline.tsx';
import { SafetyRules } from '../headline/safety-rules.tsx';
import { Ways, WhatIf } from '../headline/ways.tsx';
import { Part } from '../shared/part.tsx';
import { ToolParts } from '../shared/tool-parts.tsx';
import { appStore, useApp, worldOf } from '../state/hooks.ts';
import { turn } from '../state/presenting.ts';
import { isEmbedded, isInRoom } from '../state/store.ts';
import { useTools } from '../state/tool.ts';
import type { AppStore } from '../state/types.ts';
import { type Layout, PanelRow, Slot, useSlots, ViewTabs } from './panels.tsx';

const fits = (query: string): boolean => matchMedia(query).matches;

function layoutOfWindow(): Layout {
  if (!fits('(min-height: 440px)') && fits('(min-width: 560px)')) return 'sideways';
  if (!fits('(min-width: 700px)')) return 'phone';
  return fits('(min-width: 1600px)') ? 'wide' : fits('(min-width: 1200px)') ? 'laptop' : 'tablet';
}

/** More entries than this need the whole width of a projector that is 4:3. */
const LONG_LOG = 8;

function hasLongLogs(app: AppStore): boolean {
  return (
    app.scenario.beats !== undefined &&
    worldOf(app).hosts.some(({ state }) => state.kind === 'server' && state.raft.log.lastIndex > LONG_LOG)
  );
}

function onResize(listener: () => void): () => void {
  addEventListener('resize', listener);
  return () => removeEventListener('resize', listener);
}

interface Props {
  readonly layout?: Layout;
  /** The whole picture is drawn anew then, which is too much for one task. */
  readonly isAfterPlace?: boolean;
}

/**
 * The one picture: a headline, the cluster, and beside it panels and answers. A desk, a room, a phone and a frame differ
 * only in the size of its letters and in where its parts stand.
 */
export default function LivePicture({ layout: given, isAfterPlace = false }: Props) {
  const ofWindow = useSyncExternalStore(onResize, layoutOfWindow);
  const layout = given ?? ofWindow;
  const isRoom = useApp(isInRoom);
  const areViewsGiven = useApp((state) => isEmbedded(state) && state.view.panels !== undefined);
  const [main = [], ...slots] = useSlots(layout);
  const areLogsLong = useApp(hasLongLogs);
  const isSmall = layout === 'phone' || layout === 'sideways';
  return (
    <div className={`live live-${layout}`} data-slots={slots.length} data-long-logs={areLogsLong} {...useSwipe()}>
      <div className="live-head">
        <Part>
          <Headline />
          {!isRoom && !isSmall && <Ways />}
          <ToolParts at="head" />
        </Part>
      </div>
      <Slot views={main} isMain waits={isAfterPlace} />
      <div className="live-asks">
        <Part>
          <AnswersOrTool />
          <WhatIf />
          <ToolParts at="card" />
          {!isRoom && isSmall && (
            <div className="live-more">
              <SafetyRules />
              <Ways />
            </div>
          )}
        </Part>
      </div>
      {slots.length > 0 && (
        <div className="live-panels">
          {slots.map((views) => (
            <Slot key={views[0]} views={views} waits={isAfterPlace || slots.length > 1} />
          ))}
        </div>
      )}
      {isSmall && main.length > 1 && <ViewTabs views={main} isMain />}
      {!isRoom && !isSmall && (
        <div className="live-foot">
          <SafetyRules />
          {!areViewsGiven && <PanelRow />}
        </div>
      )}
    </div>
  );
}

function AnswersOrTool() {
  const Around = useTools().find(({ parts }) => parts?.answers)?.parts?.answers ?? Fragment;
  return (
    <Around>
      <Answers />
    </Around>
  );
}

/** A finger that goes so many px to the side swipes. */
const SWIPE_PX = 60;

/** A swipe goes to the next or the previous stop. Servers are dragged, and panels and a magnified cluster scroll. */
function useSwipe() {
  const start = useRef<{ readonly clientX: number; readonly clientY: number } | null>(null);
  return {
    onTouchStartCapture: ({ touches, target }: TouchEvent): void => {
      const taken = '[data-server], .tab-list, .region:not(.region-cluster), .region:has(.zoom-reset)';
      const isFree = touches.length === 1 && target instanceof Element && target.closest(taken) === null;
      start.current = isFree ? (touches[0] ?? null) : null;
    },
    onTouchEndCapture: ({ changedTouches }: TouchEvent): void => {
      const [from, to] = [start.current, changedTouches[0]];
      if (from === null || to === undefined) return;
      const across = from.clientX - to.clientX;
      if (Math.abs(across) > Math.max(SWIPE_PX, 2 * Math.abs(from.clientY - to.clientY)))
        turn(appStore, across > 0 ? 1 : -1);
    },
  };
}
