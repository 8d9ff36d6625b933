import { type CSSProperties, useState } from 'react';
import { Button } from '../controls/button.tsx';
import { useElementSize } from '../hooks/use-size.ts';
import { choosePaneForMark, splitReaderPicture } from '../layout/picture-split.ts';
import { findPointedMark } from '../scene/note-moments.ts';
import { getWorldAtCursor, useAppState } from '../store/hooks.ts';
import { useTexts } from '../store/texts.ts';
import { countTableRows } from './framed-picture.tsx';
import { createFixedSlot, PaneRegion } from './panels.tsx';

type Drawing = 'cluster' | 'logs';

/** The ring and the table in the room that a link's notes leave. If only one fits, it is the one that the note is about. */
export function ReaderPicture() {
  const { reader } = useTexts();
  const [box, space] = useElementSize<HTMLDivElement>();
  const rows = useAppState((state) => countTableRows(getWorldAtCursor(state)));
  const mark = useAppState(findPointedMark);
  const openNote = useAppState((state) => state.openNote);
  const [choice, setChoice] = useState<{ readonly openNote: number | null; readonly drawing: Drawing } | null>(null);

  const split = splitReaderPicture(space, rows);
  const alone = choice?.openNote === openNote ? choice.drawing : choosePaneForMark(mark);
  const other = alone === 'logs' ? 'cluster' : 'logs';
  const drawings: readonly Drawing[] = split === null ? [alone] : ['cluster', 'logs'];
  const style = { '--share': `${100 * (split?.share ?? 1)}%`, '--rows': rows } as CSSProperties;

  return (
    <>
      <div ref={box} className="frame-picture" data-direction={split?.direction} style={style}>
        {drawings.map((drawing) => (
          <PaneRegion key={drawing} slot={createFixedSlot(drawing)} isMain />
        ))}
      </div>
      {split === null && (
        <Button variant="quiet" className="reader-swap" onClick={() => setChoice({ openNote, drawing: other })}>
          {reader.show[other]}
        </Button>
      )}
    </>
  );
}
