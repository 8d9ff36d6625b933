import './stop-figure.css';
import { type CSSProperties, type Ref, useId, useMemo } from 'react';
import type { Size } from '#picture/layout/point.ts';
import {
  arrangePanels,
  getPanelScale,
  MIN_HEIGHT_SHARE,
  type PanelDirection,
  prepareStopFigure,
  type StopFigure,
  type StopPanel,
} from '#picture/panels/stop-figure.ts';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import { useSvgPatterns } from '#picture/svg/patterns.ts';
import { useElementSize } from '../hooks/use-size.ts';
import { UNTRANSLATED } from '../jsx/translatable.ts';
import { useLayout } from '../layout/use-layout.ts';
import { useAppState } from '../store/hooks.ts';
import { getStopAtCursor } from '../store/scene/scene-stops.ts';
import { currentTimeline } from '../store/selectors.ts';
import { seekToCursor } from '../store/store.ts';
import { useSceneTextLocalizer, useTexts } from '../store/texts.ts';

/** The space between two panels of a row, with the divider, in px. */
const GAPS = { wide: 24, narrow: 12 };
const MIN_WIDTH_FOR_WIDE_GAP = 800;
/** The height of a line of a caption on a small screen, with its margins. */
const CAPTION_LINE_HEIGHT = 24;
/** The space above and below a panel's picture. */
const PICTURE_PADDINGS = { row: 7, column: 2 };
const DIVIDER_HEIGHT = 3;

/** Shows the figure of the stop at the cursor. Each panel is a button that goes to its moment. */
export default function StopFigureView() {
  const texts = useTexts();
  const localize = useSceneTextLocalizer();
  const scenario = useAppState((state) => state.scenario);
  const timeline = useAppState(currentTimeline);
  const stop = useAppState((state) => state.cursor);
  const json = useAppState((state) => getStopAtCursor(state)?.figure);
  const [box, space] = useElementSize<HTMLDivElement>();
  const { isEnlarged } = useLayout();
  useSvgPatterns();

  const figure = useMemo(
    () => json && prepareStopFigure({ scenario, timeline, stop, figure: json, texts, localize }),
    [scenario, timeline, stop, json, texts, localize],
  );
  const gap = space.width < MIN_WIDTH_FOR_WIDE_GAP ? GAPS.narrow : GAPS.wide;
  const direction = figure && arrangePanels(figure, space, { gap, caption: CAPTION_LINE_HEIGHT }, isEnlarged);

  // The key gives another set of captions new observers.
  return (
    <div className="stop-figure" ref={box}>
      {direction && <Panels key={figure.panels.length} {...{ figure, space, gap, direction }} />}
    </div>
  );
}

interface PanelsProps {
  readonly direction: PanelDirection;
  readonly figure: StopFigure;
  readonly space: Size;
  readonly gap: number;
}

function Panels({ figure, space, gap, direction }: PanelsProps) {
  const { panels } = figure;
  const { isEnlarged } = useLayout();
  const captions = [useElementSize<HTMLElement>(), useElementSize<HTMLElement>(), useElementSize<HTMLElement>()];
  const captionHeights = captions.map(([, { height }]) => height + 1);

  // All pictures get the same room, and so the same grid. What does not fit scrolls.
  const isRow = direction === 'row';
  const padding = PICTURE_PADDINGS[direction];
  const width = isRow ? (space.width + gap) / panels.length - gap : space.width;
  const height = isRow
    ? space.height - Math.max(...captionHeights)
    : (space.height - captionHeights.reduce((sum, each) => sum + each)) / panels.length - DIVIDER_HEIGHT;
  const room = {
    width: Math.floor(width > 0 ? width : figure.minSize.width),
    height: Math.floor(Math.max(MIN_HEIGHT_SHARE * figure.minSize.height, height - 2 * padding)),
  };

  return (
    <ol data-direction={direction} style={{ '--gap': `${gap}px`, '--padding': `${padding}px` } as CSSProperties}>
      {panels.map((panel, index) => (
        <li key={panel.order}>
          <Panel
            panel={panel}
            room={room}
            isStacked={!isRow}
            scale={getPanelScale(figure, room, isEnlarged)}
            captionRef={captions[index]?.[0]}
          />
        </li>
      ))}
    </ol>
  );
}

interface PanelProps {
  readonly panel: StopPanel;
  readonly room: Size;
  readonly isStacked: boolean;
  readonly scale: number;
  readonly captionRef: Ref<HTMLElement> | undefined;
}

function Panel({ panel: { order, caption, picture }, room, isStacked, scale, captionRef }: PanelProps) {
  const { goThere, unreached } = useTexts().scenePlayback.figure;
  const descriptionId = useId();
  const drawn = picture?.draw({ width: room.width / scale, height: room.height / scale }, isStacked);

  return (
    <button
      type="button"
      title={picture === null ? undefined : goThere}
      disabled={picture === null}
      aria-describedby={descriptionId}
      onClick={() => picture !== null && seekToCursor(picture.moment)}
    >
      <span className="panel-caption" ref={captionRef}>
        <small>{order}</small> {caption}
      </span>
      {drawn !== undefined && (
        <SvgCanvas
          aria-hidden
          {...UNTRANSLATED}
          width={drawn.width * scale}
          height={drawn.height * scale}
          viewBox={`0 0 ${drawn.width} ${drawn.height}`}
        >
          <SvgMarks marks={drawn.marks} />
        </SvgCanvas>
      )}
      <span id={descriptionId} hidden={drawn !== undefined}>
        {drawn?.description ?? unreached}
      </span>
    </button>
  );
}
