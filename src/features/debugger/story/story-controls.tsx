import { type ComponentProps, type KeyboardEvent, type MouseEvent, memo, type PointerEvent, useState } from 'react';
import { US_PER_MS } from '#base/time.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import { listEditCommands } from '#page/commands/edit-commands.ts';
import { Button } from '#page/controls/button.tsx';
import { getElementCentre, openClickedMark } from '#page/input/pointing.ts';
import { focusInSight } from '#page/input/scrolling.ts';
import { playStep } from '#page/scene/played-step.ts';
import { createCommandContext, hasKey, isEnabled } from '#page/store/command.ts';
import { getWorldAtCursor } from '#page/store/hooks.ts';
import { appStore, pointAtStep } from '#page/store/store.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { openMenu } from '#page/store/view/open-menu.ts';
import type { MenuTarget } from '#page/store/view/view-types.ts';
import { findMarkAt } from '#picture/marks/drawn-marks.ts';
import { getLaneX } from '#picture/story/layout.ts';
import { listRowsOf } from '#story/story.ts';
import { describeEvent } from '#texts/describe/events/events.ts';
import { describeEventInRun, withRole } from '#texts/describe/story/event-in-run.ts';
import { StepMark } from '#timeline/step-index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getDebuggerTexts } from '../texts/index.ts';
import { getPrincipalEvents } from './principal-events.ts';
import { findClickedLogStep, isVisible, toSheetPoint, type VisibleRange } from './story-canvas.tsx';
import { type EventLine, findStepAbove, type StorySheet, wrapsEventLines } from './story-sheet.ts';
import { canDragStep } from './use-story-drag.ts';

/** The controls that lie over a story: its lanes, its marks, and its lines of events. */

interface Props {
  readonly sheet: StorySheet;
  readonly current: number;
  /** The cursor's step. */
  readonly step: number;
  readonly visible: VisibleRange;
  readonly onPress: (step: number, event: PointerEvent) => void;
}

export function goToStep(step: number): void {
  appStore.getState().seekStep(step);
  // A selected server or client stays, so that its state can be followed from event to event.
  const kind = appStore.getState().selection?.kind;
  if (kind !== undefined && kind !== 'server' && kind !== 'client') appStore.getState().select(null);
}

/**
 * Opens the menu of a mark in the story. Most commands redraw the story, so the focus returns to the story and not to
 * the mark.
 */
function openStoryMenu(target: MenuTarget, click: MouseEvent<HTMLElement>): void {
  const { currentTarget, clientX, clientY, detail, type } = click;
  const at = detail === 0 && type === 'click' ? getElementCentre(currentTarget) : { x: clientX, y: clientY };
  click.preventDefault();
  openMenu(target, { x: at.x + 14, y: at.y - 14 }, target.kind === 'event' && type === 'click', {
    mark: findMarkAt({ target: currentTarget, clientX: at.x, clientY: at.y }),
    opener: currentTarget.closest('.story-scroll'),
  });
}

function showEventMenu(timeline: Timeline, step: number, click: MouseEvent<HTMLElement>): void {
  goToStep(step);
  const [event] = getPrincipalEvents(timeline, [step]);
  openStoryMenu({ kind: 'event', step, i: event?.i ?? 0 }, click);
}

function deleteOnKey(step: number, event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== 'Delete' && event.key !== 'Backspace') return;
  event.preventDefault();
  focusInSight(event.currentTarget.closest<HTMLElement>('.story-scroll'));
  goToStep(step);
  const context = createCommandContext(getWorldAtCursor(appStore.getState()), appStore.getState());
  listEditCommands(step, context)
    .find((command) => hasKey(command, 'Delete') && isEnabled(command))
    ?.run();
}

interface MarkProps extends ComponentProps<typeof Button>, Pick<Props, 'onPress'> {
  readonly timeline: Timeline;
  readonly step: number;
}

/** The button over a mark, which opens its event's menu. Most can be dragged and deleted. */
function Mark({ timeline, step, onPress, ...props }: MarkProps) {
  const { markHelp, fixedMarkHelp } = useFeatureTexts(getDebuggerTexts).workbench;
  // Finding out costs a replay, so it waits for the pointer.
  const [isFixed, setFixed] = useState(false);
  const showMenu = (click: MouseEvent<HTMLElement>): void => showEventMenu(timeline, step, click);

  return (
    <Button
      {...props}
      data-hint={isFixed ? fixedMarkHelp : markHelp}
      aria-haspopup="menu"
      data-fixed={isFixed || undefined}
      onClick={showMenu}
      onContextMenu={showMenu}
      onPointerEnter={() => setFixed(!canDragStep(timeline, step))}
      onPointerDown={(event) => onPress(step, event)}
      onKeyDown={(event) => deleteOnKey(step, event)}
    />
  );
}

/** The buttons over the lanes. A click opens the server's menu at that height. By keyboard, it acts at the cursor. */
export function Lanes({ sheet, step }: Pick<Props, 'sheet' | 'step'>) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { layout, drawing } = sheet;

  const act = (server: number, click: MouseEvent<HTMLElement>): void => {
    const logStep = findClickedLogStep(sheet, click);
    if (logStep !== undefined) {
      goToStep(logStep);
      openClickedMark(click);
      return;
    }

    const y = drawing.top + toSheetPoint(click.currentTarget, click).y;
    const above = findStepAbove(sheet, y);
    // The cursor may be in the quiet after the last row.
    const isByKeyboard = click.detail === 0;
    const clickedStep = y > drawing.bottom ? Math.max(step, above) : above;
    pointAtStep(isByKeyboard ? step : clickedStep);
    openStoryMenu({ kind: 'server', id: server }, click);
  };

  return layout.servers.map((server) => (
    <Button
      key={server}
      className="story-lane"
      style={{ left: getLaneX(layout, server), top: drawing.top, maxWidth: layout.laneWidth }}
      aria-label={texts.workbench.actHere(name(server))}
      aria-haspopup="menu"
      onClick={(click) => act(server, click)}
      onPointerMove={(move) =>
        move.currentTarget.style.setProperty('--y', `${toSheetPoint(move.currentTarget, move).y}px`)
      }
    />
  ));
}

/** The ticks, diamonds and tags. Only those of the current row are tab stops. */
export function Handles({ sheet, current, visible, onPress }: Props) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const shown = [...sheet.drawing.items.entries()]
    .filter(([, item]) => isVisible(item, visible) && listRowsOf(item.item).length > 0)
    .flatMap(([position, { handles }]) =>
      handles.filter((handle) => handle.kind !== 'log').map((handle) => ({ position, handle })),
    );
  const steps = [...new Set(shown.map(({ handle }) => handle.step))].sort((a, b) => a - b);
  const events = getPrincipalEvents(sheet.story.timeline, steps);

  return shown.map(({ position, handle: { step, x, y, width, height } }) => {
    const event = events[steps.indexOf(step)] ?? null;
    const label = texts.workbench.change(
      event === null
        ? texts.workbench.event(step)
        : describeEvent(withRole(sheet.story.timeline, event), name, texts, null).title,
    );
    return (
      <Mark
        key={`${position} ${x} ${y}`}
        className="story-handle"
        style={{ left: x + width / 2, top: y + height / 2, width }}
        tabIndex={position === current ? 0 : -1}
        aria-label={label}
        timeline={sheet.story.timeline}
        step={step}
        onPress={onPress}
      />
    );
  });
}

/** The listed events in the visible range. */
export function EventLines({ sheet, step: cursorStep, visible, onPress }: Props) {
  const { shell } = useFeatureTexts(getDebuggerTexts);
  const { timeline } = sheet.story;
  const lines = sheet.lines.filter((line) => isVisible(line, visible));
  const steps = lines.map(({ step }) => step).sort((a, b) => a - b);
  const principals = getPrincipalEvents(timeline, steps);
  if (lines.length === 0) return null;

  return (
    <ol
      className="story-lines row-buttons"
      aria-label={shell.events}
      data-wraps={wrapsEventLines(sheet.layout) || undefined}
    >
      {lines.map(({ step, i, top, bottom }) => (
        <Line
          key={`${step}.${i}`}
          {...{ timeline, step, i, top, bottom, onPress }}
          event={(i < 0 ? principals[steps.indexOf(step)] : timeline.eventsOf(step)[i]) ?? null}
          isCurrent={step === cursorStep}
        />
      ))}
    </ol>
  );
}

interface LineProps extends EventLine, Pick<Props, 'onPress'> {
  readonly timeline: Timeline;
  readonly event: TraceEvent | null;
  readonly isCurrent: boolean;
}

/**
 * One event's line in the story. A click goes to the event, and its grip works like a mark. Memoized, so that scrolling
 * describes only the events that come into range.
 */
const Line = memo(function Line({ timeline, step, i, top, bottom, event, isCurrent, onPress }: LineProps) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { title = '', sentence = '' } = event === null ? {} : describeEventInRun(timeline, event, name, texts);
  const isViolation = (timeline.index.marks(step) & StepMark.violation) !== 0;

  const go = (): void => {
    const isNeighbour = Math.abs(step - appStore.getState().cursor.step) <= 1;
    if (isNeighbour) playStep(() => goToStep(step));
    else goToStep(step);

    if (i >= 0) appStore.getState().select({ kind: 'event', step, i });
  };

  return (
    <li style={{ top, height: bottom - top }}>
      <Button tabIndex={-1} aria-current={isCurrent ? 'step' : undefined} title={sentence} onClick={go}>
        <b>#{step}</b> <i>{Math.floor(timeline.index.atUs(step) / US_PER_MS)} ms</i>{' '}
        {/* A search matches the sentence, so a hit shows it. */}
        <span className={isViolation ? 'story-event against-raft' : 'story-event'}>{i < 0 ? title : sentence}</span>
      </Button>
      {step > 0 && (
        <Mark
          className="story-grip"
          tabIndex={isCurrent ? 0 : -1}
          aria-label={texts.workbench.change(`#${step}`)}
          {...{ timeline, step, onPress }}
        >
          ⋮
        </Mark>
      )}
    </li>
  );
});
