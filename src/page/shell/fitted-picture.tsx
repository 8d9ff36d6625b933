import { type CSSProperties, type ReactNode, useState } from 'react';
import { Button } from '../controls/button.tsx';
import { useElementSize } from '../hooks/use-size.ts';
import type { Layout, PaneSlot } from '../layout/layout.ts';
import { choosePaneForMark, fitPicture } from '../layout/picture-split.ts';
import { getLayout } from '../layout/use-layout.ts';
import { findPointedMark } from '../scene/note-moments.ts';
import { getSceneSurvey } from '../scene/survey.ts';
import { getWorldAtCursor, useAppState } from '../store/hooks.ts';
import { useTexts } from '../store/texts.ts';
import type { AppState } from '../store/types.ts';
import { PaneRegion, usePaneTitles } from './panels.tsx';
import { countTableRows } from './picture-column.tsx';

/** Whether the words are about the main drawing rather than the table. Without words about either, the ring gives way. */
function isMainDrawingNeeded(state: AppState): boolean {
  const { main, stage } = getLayout(state);
  const mark = findPointedMark(state);
  if (mark !== undefined) return choosePaneForMark(mark) === 'cluster';
  return main.active !== 'cluster' || stage?.subject === 'cluster';
}

interface Props {
  readonly layout: Layout;
  readonly table: PaneSlot;
  /** Stands below the table if that is alone, and says what the ring would show. */
  readonly premises?: ReactNode;
}

/** The main drawing and the table, in the room that the words leave. If only one fits, a button leads to the other. */
export function FittedPicture({ layout, table, premises }: Props) {
  const { showDrawing } = useTexts().actionBar;
  const titles = usePaneTitles();
  const [box, space] = useElementSize<HTMLDivElement>();
  // A scene counts its rows once, so that a server that joins does not rearrange the panes.
  const rows = useAppState((state) => countTableRows(getSceneSurvey(state)?.fullestWorld ?? getWorldAtCursor(state)));
  const needsMain = useAppState(isMainDrawingNeeded);
  // The user's choice lasts until the words are about the other drawing.
  const [choice, setChoice] = useState<{ readonly needsMain: boolean; readonly showsMain: boolean } | null>(null);

  const { direction, share } = fitPicture(space, rows, layout);
  const showsMain = choice?.needsMain === needsMain ? choice.showsMain : needsMain;
  const hasBoth = share !== null;
  const style = { '--share': `${100 * (share ?? 1)}%` } as CSSProperties;

  return (
    <div ref={box} className="picture-column fitted-picture" data-direction={direction} style={style}>
      {(hasBoth || showsMain) && <PaneRegion slot={layout.main} isMain />}
      {(hasBoth || !showsMain) && <PaneRegion slot={table} isMain note={!hasBoth && premises} />}
      {!hasBoth && (
        <Button
          variant="quiet"
          className="other-drawing"
          onClick={() => setChoice({ needsMain, showsMain: !showsMain })}
        >
          {showDrawing(titles[showsMain ? table.active : layout.main.active])}
        </Button>
      )}
    </div>
  );
}
