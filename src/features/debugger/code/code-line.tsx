import type { CSSProperties, ReactNode } from 'react';
import type { Line } from '#code/language/lines.ts';
import { Button } from '#page/controls/button.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import { getListingTexts } from '#texts/listing.ts';
import { useCodeView } from './code-context.ts';
import { CodeText, getChangeMark } from './code-text.tsx';
import { toggleLineBreakpoint } from './line-breakpoints.ts';

interface Props {
  readonly line: Line;
  readonly row: string;
  readonly depth: number;
  readonly mark?: 'ran' | 'decisive' | 'failed' | undefined;
  /** Stands at the end of the line, or below it. */
  readonly note?: ReactNode;
  readonly children?: ReactNode;
}

export function canRun({ statement, removedBy }: Line): boolean {
  return statement.kind !== 'declaration' && removedBy === undefined;
}

/** A row of the listing. Its margin toggles a breakpoint, and the rest its card. The arrow keys lead from row to row. */
export function CodeLine({ line, row, depth, mark, note, children }: Props) {
  const { listing: labels } = useFeatureTexts(getListingTexts);
  const { breakpointIds, openRow, toggleRow } = useCodeView();
  const canBreak = breakpointIds !== null && canRun(line);
  const hasBreakpoint = canBreak && breakpointIds.has(line.id);

  return (
    <div
      className="code-line"
      style={{ '--depth': depth } as CSSProperties}
      data-row={row}
      data-mark={mark}
      data-outcome={line.isOutcome || undefined}
      data-change={getChangeMark(line)}
      data-breakpoint={hasBreakpoint || undefined}
    >
      {canBreak && (
        <Button
          className="code-margin"
          tabIndex={-1}
          title={hasBreakpoint ? labels.removeBreakpoint : labels.stopHere}
          aria-label={labels.breakpointAt(line.code)}
          aria-pressed={hasBreakpoint}
          onClick={() => toggleLineBreakpoint(line.id)}
        />
      )}
      <Button
        className="code-text"
        tabIndex={-1}
        aria-expanded={openRow === row}
        aria-keyshortcuts={canBreak ? 'F9' : undefined}
        onClick={() => toggleRow(row)}
        onKeyDown={({ key }) => {
          if (key === 'F9' && canBreak) toggleLineBreakpoint(line.id);
        }}
      >
        <CodeText line={line} />
        {mark !== undefined && <span className="visually-hidden">{labels.ran}</span>}
        {note}
      </Button>
      {children}
    </div>
  );
}
