import { getMarkTexts } from '#picture/legend/texts/index.ts';
import '../styles/card.css';
import { type ComponentProps, type RefObject, useEffect, useLayoutEffect } from 'react';
import { usToMs } from '#base/time.ts';
import { getElectionTimerRemainingUs } from '#picture/cluster/hosts.ts';
import { describeMark } from '#picture/legend/describe-mark.ts';
import { describeObstacle } from '#picture/legend/describe-obstacle.ts';
import { moveCard, placeCard } from '#picture/marks/card-placement.ts';
import { type DrawnMark, getViewportBox } from '#picture/marks/drawn-marks.ts';
import { getNamerOfMark, isOfCurrentRun } from '../commands/mark-subject.ts';
import { useDismissal } from '../commands/menu-lifecycle.ts';
import { useLayout } from '../layout/use-layout.ts';
import { getHiddenValues } from '../scene/focus.ts';
import { getWorldAtCursor, useAppState } from '../store/hooks.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { getCurrentNamer, useFeatureTexts, useTextContext } from '../store/texts.ts';
import type { AppStore } from '../store/types.ts';
import { cancelMenu, closeMenu } from '../store/view/open-menu.ts';
import type { MenuRequest } from '../store/view/view-types.ts';

interface Props extends Omit<ComponentProps<'div'>, 'ref'> {
  readonly ref: RefObject<HTMLDivElement | null>;
  readonly request: MenuRequest;
}

/** The container of a tip, a menu or a message's fields. It positions itself, and closes when the user turns away. */
export function Card({ ref, request, className = '', ...props }: Props) {
  const { isEnlarged } = useLayout();
  useDismissal(ref);
  useExpiry(request);

  // Submenus, paging and a history that arrives later all change the card's size, and the window's may change too.
  useLayoutEffect(() => {
    const card = ref.current;
    if (card === null) return;
    position(card, request);

    const observer = new ResizeObserver(() => position(card, request));
    observer.observe(card);
    observer.observe(document.documentElement);
    return () => observer.disconnect();
  }, [ref, request]);

  const { target, isPreview } = request;
  const outline = target.kind === 'mark' && isPreview !== true ? request.mark?.box : undefined;
  return (
    <>
      {outline && (
        <div
          className="card-outline"
          style={{ left: outline.x, top: outline.y, width: outline.width, height: outline.height }}
        />
      )}
      <div {...props} ref={ref} className={`card ${isEnlarged ? 'card-large ' : ''}${className}`} />
    </>
  );
}

function position(card: HTMLElement, { target, at, isSmall, beside, mark }: MenuRequest): void {
  if (isSmall || mark !== null || target.kind === 'message' || target.kind === 'messages') {
    const anchor = beside === null ? mark?.box : getViewportBox(beside);
    // The audience watches the logs for what the speaker does to a server.
    const logs = target.kind === 'server' ? [...document.querySelectorAll('.presentation .log-table')] : [];
    placeCard(card, anchor ?? { ...at, width: 1, height: 1 }, mark, logs.map(getViewportBox));
    return;
  }

  // The menus of the bars open towards the middle of the page.
  const opensLeft = target.kind === 'page' || target.kind === 'speed';
  const opensUp = target.kind === 'speed' || target.kind === 'actions';
  moveCard(card, { x: at.x - (opensLeft ? card.offsetWidth : 0), y: at.y - (opensUp ? card.offsetHeight : 0) });
}

/** Closes a card that describes a moment once that has passed. A tip stays during playback, while its mark does. */
function useExpiry({ target, mark, isPreview }: MenuRequest): void {
  const isTip = target.kind === 'mark' && isPreview === true;
  const isAboutMoment = mark !== null || target.kind === 'message' || target.kind === 'messages';

  useEffect(() => {
    if (!isAboutMoment) return;
    return appStore.subscribe((state, before) => {
      if (state.menu === null) return;
      if (currentTimeline(state) !== currentTimeline(before) || state.route !== before.route) cancelMenu();
      else if (!isTip && (state.playing || state.cursor.step !== before.cursor.step)) closeMenu();
    });
  }, [isAboutMoment, isTip]);
}

/** The two lines with which a card begins: the mark's name with its values, and its sentence. */
export function MarkHeading({ mark, id }: { readonly mark: DrawnMark; readonly id?: string }) {
  const texts = useFeatureTexts(getMarkTexts);
  const { name } = useTextContext();
  const { title, sentence } = describeMark(mark.meaning, texts, getNamerOfMark(mark, name));
  const remainingMs = useAppState((state) => getTimerRemainingMs(mark, state));
  const obstacle = useAppState((state) =>
    isOfCurrentRun(mark) && !getHiddenValues(state).outcomes && currentTimeline(state).spec.recorded === undefined
      ? describeObstacle(mark.meaning, currentTimeline(state).spec, getWorldAtCursor(state), { texts, name })
      : null,
  );

  return (
    <div id={id} className="card-heading">
      <strong>{remainingMs === null ? title : texts.markCard.timeLeft(title, remainingMs)}</strong>{' '}
      <span>{obstacle === null ? sentence : sentence + texts.betweenSentences + obstacle}</span>
    </div>
  );
}

/**
 * Returns the time left on the election timer that a mark shows, or null. The value changes between events, so the mark
 * cannot carry it. A script has no times.
 */
function getTimerRemainingMs(mark: DrawnMark, state: AppStore): number | null {
  const { kind, server } = mark.meaning;
  if (kind !== 'timer' || !isOfCurrentRun(mark) || state.playing) return null;
  if (getHiddenValues(state).outcomes || getCurrentNamer(state).script !== undefined) return null;

  const world = getWorldAtCursor(state);
  const position = world.hosts.findIndex(({ address }) => address === server);
  const remainingUs = getElectionTimerRemainingUs(world, position, state.cursor.atUs);
  return remainingUs > 0 ? Math.ceil(usToMs(remainingUs)) : null;
}
