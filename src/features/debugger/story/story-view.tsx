import {
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
  useDeferredValue,
  useLayoutEffect,
  useMemo,
  useState,
} from 'react';
import { Button } from '#page/controls/button.tsx';
import { useElementSize } from '#page/hooks/use-size.ts';
import { openClickedMark } from '#page/input/pointing.ts';
import { useLayout } from '#page/layout/use-layout.ts';
import { playStep } from '#page/scene/played-step.ts';
import { goToAdjacentRow } from '#page/scene/row-stepping.ts';
import { useAppState } from '#page/store/hooks.ts';
import { findMovableLine } from '#page/store/script/script.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { computeStoryLayout, MARGIN } from '#picture/story/layout.ts';
import { drawStickyHeader } from '#picture/story/painter.ts';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import { listStepNumbers, type Story, type StoryItem, sliceStory } from '#story/story.ts';
import { getDebuggerTexts } from '../texts/index.ts';
import { StoryCanvas, type VisibleRange } from './story-canvas.tsx';
import { EventLines, goToStep, Handles, Lanes } from './story-controls.tsx';
import { findCurrentPosition, LINE_HEIGHT, type ListedEvent, type StorySheet, useStorySheet } from './story-sheet.ts';
import { useLineDrag } from './use-line-drag.ts';
import { useStoryDrag } from './use-story-drag.ts';

interface Props {
  readonly story: Story;
  /** The cursor's step. */
  readonly step: number;
  readonly events: readonly ListedEvent[];
  /** A step of each item that the search has found. */
  readonly foundSteps: ReadonlySet<number>;
  /** Opens a fold, or lists the events of another item or hides them again. */
  readonly onOpen: (item: StoryItem) => void;
  readonly isOpen: (item: StoryItem) => boolean;
  /** What scrolls with the story, above and below it. */
  readonly before: ReactNode;
  readonly after: ReactNode;
}

/** The lanes need this width. A narrower pane scrolls sideways. */
const MIN_WIDTH = 280;

/** A story that scrolls with the cursor, and in which the run is edited. */
export function StoryView({ story, step, events, foundSteps, onOpen, isOpen, before, after }: Props) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const { hasPaneControls } = useLayout();
  const [scroller, size] = useElementSize<HTMLElement>();
  const layout = useMemo(
    () => computeStoryLayout([story], Math.max(MIN_WIDTH, size.width), false, true),
    [story, size.width],
  );
  // The first render only measures the pane, so its rows would be painted for nothing.
  const isMeasured = size.width > 0;
  const painted = useMemo(() => (isMeasured ? story : sliceStory(story, 0, 0)), [story, isMeasured]);
  const sheet = useStorySheet(painted, layout, events);
  const isScript = useAppState((state) => findMovableLine(state, 1) !== null);
  const lineDrag = useLineDrag(sheet);
  const timeDrag = useStoryDrag(sheet);
  const { pointer, onPress, handlers } = isScript ? lineDrag : timeDrag;

  const [scrollTop, setScrollTop] = useState(0);
  const current = findCurrentPosition(sheet, step);
  useScrollIntoView(scroller, pointer === null ? findCursorRange(sheet, current, step) : null, size.height, step);

  // A drag redraws the rows in every frame, so it leaves out those that are rendered ahead for scrolling.
  const overscan = pointer === null ? size.height : 2 * LINE_HEIGHT;
  const visible = { top: scrollTop - overscan, bottom: scrollTop + size.height + overscan };
  const controls = { sheet, current, step, visible, onPress };
  const drawn = sheet.drawing.items[current];
  // The handles are transparent buttons over the drawing, so the paint need not wait for them.
  const handles = useDeferredValue(<Handles {...controls} />, null);

  const goToRow = (target: number): void => {
    const isOnTheWay = (other: number | null): boolean =>
      other !== null && Math.min(step, target) < other && other < Math.max(step, target);
    if (sheet.targets.some(isOnTheWay)) goToStep(target);
    else playStep(() => goToStep(target));
  };

  return (
    <section
      ref={scroller}
      className="story-scroll"
      aria-label={texts.workbench.rows}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, and takes the arrow keys for its rows.
      tabIndex={0}
      data-dragging={pointer !== null || undefined}
      onScroll={({ currentTarget }) => setScrollTop(currentTarget.scrollTop)}
      onClick={({ currentTarget, target }) => {
        if (target instanceof Element && target.matches('.story-row')) currentTarget.focus({ preventScroll: true });
      }}
      onKeyDown={(event) => stepByKey(event, sheet, step)}
      {...handlers}
    >
      {scrollTop > MARGIN && <StickyHeader sheet={sheet} scrollTop={scrollTop} />}
      {before}
      <StoryCanvas
        sheet={sheet}
        current={current}
        step={step}
        visible={visible}
        foundSteps={foundSteps}
        onGo={goToRow}
        onOpen={onOpen}
        onPress={isScript && hasPaneControls ? onPress : undefined}
      >
        {hasPaneControls && (
          <>
            <Lanes sheet={sheet} step={step} />
            {drawn !== undefined && (
              <Button
                className="story-open"
                style={{ top: drawn.top, width: layout.textLeft }}
                aria-label={drawn.item.kind === 'fold' ? texts.workbench.openFold : texts.workbench.eventsOfRow}
                aria-expanded={isOpen(drawn.item)}
                onClick={() => onOpen(drawn.item)}
              />
            )}
            {/* Their labels cost a replay, and the scroll container has the pointer anyway. */}
            {pointer === null && handles}
            <EventLines {...controls} />
          </>
        )}
        {pointer !== null && (
          <p className="story-drop" style={{ top: pointer.y }}>
            {pointer.label !== null && <span>{pointer.label}</span>}
          </p>
        )}
      </StoryCanvas>
      {after}
      {pointer !== null && <div className="story-spacer" style={{ height: pointer.scrollHeight }} />}
    </section>
  );
}

/** The names of the lanes, and each log as it is at the top edge. */
function StickyHeader({
  sheet: { story, layout, drawing },
  scrollTop,
}: {
  readonly sheet: StorySheet;
  readonly scrollTop: number;
}) {
  const name = useHostNamer();
  const passed = drawing.items.findLastIndex(({ top }) => top < scrollTop + STICKY_HEIGHT / 2) + 1;
  const { marks, height } = useMemo(
    () => drawStickyHeader(sliceStory(story, passed, passed), layout, name),
    [story, passed, layout, name],
  );

  return (
    <div className="story-sticky">
      <SvgCanvas width={layout.width} height={height} data-picture="other" aria-hidden="true" onClick={openClickedMark}>
        <SvgMarks marks={marks} />
      </SvgCanvas>
    </div>
  );
}

/** The most that the sticky header covers. */
const STICKY_HEIGHT = 58;

function findCursorRange({ drawing, lines }: StorySheet, current: number, step: number): VisibleRange {
  const line = lines.find((other) => other.step === step);
  return line ?? drawing.items[current] ?? { top: 0, bottom: 0 };
}

/** Scrolls a range of the sheet into view when it or the cursor moves, and otherwise keeps the user's position. */
function useScrollIntoView(
  scroller: RefObject<HTMLElement | null>,
  range: VisibleRange | null,
  height: number,
  step: number,
): void {
  const { top = null, bottom = 0 } = range ?? {};
  useLayoutEffect(() => {
    const element = scroller.current;
    const canvas = element?.querySelector<HTMLElement>('.story-canvas');
    if (element === null || canvas === null || canvas === undefined || top === null || height === 0) return;
    // At the start of the run, the story is shown from its beginning.
    const latest = step === 0 ? 0 : canvas.offsetTop + top - STICKY_HEIGHT;
    const earliest = canvas.offsetTop + bottom + LINE_HEIGHT - height;
    element.scrollTo({ top: Math.min(latest, Math.max(earliest, element.scrollTop)) });
  }, [scroller, top, bottom, height, step]);
}

/** ↑ and ↓ go to the previous or next item or line, in the order in which they are drawn. */
function stepByKey(
  event: KeyboardEvent<HTMLElement>,
  { story, targets, lines, locate }: StorySheet,
  step: number,
): void {
  const { key, altKey, ctrlKey, metaKey, currentTarget } = event;
  if ((key !== 'ArrowDown' && key !== 'ArrowUp') || altKey || ctrlKey || metaKey) return;
  event.preventDefault();
  const stops = [...targets.filter((target) => target !== null), ...lines.map((line) => line.step)].sort(
    (a, b) => a - b,
  );
  const item = story.items[locate(step)];
  // From within a row, ↑ leaves it.
  const from = item === undefined || lines.length > 0 ? step : Math.min(step, ...listStepNumbers(item));
  const next = key === 'ArrowDown' ? stops.find((stop) => stop > step) : stops.findLast((stop) => stop < from);
  currentTarget.focus({ preventScroll: true });
  if (next !== undefined) playStep(() => goToStep(next));
  else goToAdjacentRow(key === 'ArrowDown' ? 1 : -1);
}
