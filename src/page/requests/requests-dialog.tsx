import { useEffect, useMemo, useState } from 'react';
import { type RequestRow, toRequestRow } from '#picture/requests/request-row.ts';
import { drawRequestHeadings, drawRequestRows, layOutRequestTable } from '#picture/requests/request-table.ts';
import { REQUEST_HEIGHTS } from '#picture/requests/row-count.ts';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import { judgeRequest, listCalls } from '#story/commands/outcome.ts';
import { fillTemplate } from '#texts/template.ts';
import { Button } from '../controls/button.tsx';
import { ModalDialog } from '../controls/modal-dialog.tsx';
import { useElementSize } from '../hooks/use-size.ts';
import { ariaRoleProps } from '../input/pointing.ts';
import { focusInSight } from '../input/scrolling.ts';
import { useLayout } from '../layout/use-layout.ts';
import { getHiddenValues } from '../scene/focus.ts';
import { useAppState, useCurrentTimeline } from '../store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '../store/texts.ts';
import CommandHistoryList from './command-history.tsx';
import { DrawnButton } from './request-button.tsx';
import { getRequestTexts } from './texts/index.ts';

const PAGE_SIZE = 50;
const ROW_HEIGHT = 32;
const ENLARGED_ZOOM = 1.5;

/** All requests up to the current moment. The selected one has its deciding steps below it. */
export default function RequestsDialog() {
  const texts = useFeatureTexts(getRequestTexts);
  return (
    <ModalDialog title={texts.requests.title} wide>
      <RequestList />
    </ModalDialog>
  );
}

function RequestList() {
  const texts = useFeatureTexts(getRequestTexts);
  const name = useHostNamer();
  const timeline = useCurrentTimeline();
  const step = useAppState((state) => state.cursor.step);
  const hidden = useAppState(getHiddenValues);
  const { isEnlarged } = useLayout();
  const [box, size] = useElementSize<HTMLDivElement>({ width: 600, height: 0 });
  const [maxRows, setMaxRows] = useState(PAGE_SIZE);
  const [selected, setSelected] = useState<{ readonly sentStep: number } | null>(null);

  const input = useMemo(() => ({ timeline, step, hidden, name, texts }), [timeline, step, hidden, name, texts]);
  const calls = listCalls(timeline.worldAt(step));
  const rows = useMemo(
    () => calls.slice(-maxRows).map((call) => toRequestRow(judgeRequest(input.timeline, call, input.step), input)),
    [calls, maxRows, input],
  );

  // A row that is selected below the open one moves into the upper drawing, and so loses the focus.
  useEffect(() => {
    if (selected !== null) focusInSight(box.current?.querySelector<SVGElement>('[aria-expanded="true"]') ?? null);
  }, [box, selected]);

  const zoom = isEnlarged && size.width > 900 ? ENLARGED_ZOOM : 1;
  const layout = layOutRequestTable(rows, size.width / zoom, input, true);
  const renderRows = (part: readonly RequestRow[], hasHeadings: boolean) => {
    const top = hasHeadings ? REQUEST_HEIGHTS.header : 0;
    const drawing = drawRequestRows(part, layout, top, layout.isStacked ? undefined : ROW_HEIGHT);
    return (
      <SvgCanvas
        width={size.width}
        height={drawing.height * zoom}
        viewBox={`0 0 ${layout.width} ${drawing.height}`}
        {...ariaRoleProps('group', texts.requests.title)}
      >
        {drawing.rows.map(({ row: { sentStep, sentence }, box: area, marks }) => (
          <DrawnButton
            key={sentStep}
            label={sentence}
            box={area}
            aria-expanded={selected?.sentStep === sentStep}
            onPress={() => setSelected(selected?.sentStep === sentStep ? null : { sentStep })}
          >
            <SvgMarks marks={marks} />
          </DrawnButton>
        ))}
        <g pointerEvents="none">
          <SvgMarks marks={hasHeadings ? [...drawRequestHeadings(layout), ...drawing.marks] : drawing.marks} />
        </g>
      </SvgCanvas>
    );
  };

  const splitAt = rows.findIndex(({ sentStep }) => sentStep === selected?.sentStep) + 1 || rows.length;
  const earlierCount = Math.min(PAGE_SIZE, calls.length - rows.length);
  return (
    <div ref={box} className="request-list">
      {earlierCount > 0 && (
        <Button variant="quiet" onClick={() => setMaxRows(maxRows + PAGE_SIZE)}>
          {fillTemplate(texts.requestCard.earlier, { count: earlierCount })}
        </Button>
      )}
      {renderRows(rows.slice(0, splitAt), true)}
      {selected !== null && <CommandHistoryList key={selected.sentStep} subject={selected} />}
      {splitAt < rows.length && renderRows(rows.slice(splitAt), false)}
    </div>
  );
}
