import { type CSSProperties, type KeyboardEvent, type ReactNode, useRef } from 'react';
import type { Line } from '#languages/code/model/language/lines.ts';
import { Button } from '#page/controls/button.tsx';
import { useCodeView } from './code-context.ts';
import { CodeText, getChangeMark } from './code-text.tsx';
import { isPartlySelected } from './copy-lines.ts';
import { toggleLineBreakpoint } from './line-breakpoints.ts';

interface Props {
  readonly line: Line;
  readonly row: string;
  readonly depth: number;
  readonly mark?: 'ran' | 'decisive' | 'failed' | undefined;
  /** Stands at the end of the line, or below it. */
  readonly note?: ReactNode;
  readonly isTabStop?: boolean;
  /** Whether the listing scrolls to this row. */
  readonly isKey?: boolean;
  /** A folded row stays in the document, so that a copy of the code around it is whole. */
  readonly isFolded?: boolean | undefined;
  readonly children?: ReactNode;
}

export function canRun({ statement, removedBy }: Line): boolean {
  return statement.kind !== 'declaration' && removedBy === undefined;
}

/** A row of the listing. Its margin toggles a breakpoint, and the rest its card. The arrow keys lead from row to row. */
export function CodeLine(props: Props) {
  const { line, row, depth, mark, note, isTabStop = false, isKey = false, isFolded, children } = props;
  const { texts, breakpointIds, openRow, toggleRow, announce } = useCodeView();
  const labels = texts.listing;
  // After a click, Space keeps playing and pausing the run.
  const hasPointerFocus = useRef(false);
  const canBreak = breakpointIds !== null && canRun(line);
  const hasBreakpoint = canBreak && breakpointIds.has(line.id);

  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'F9' && canBreak) {
      toggleLineBreakpoint(line.id);
      announce?.(hasBreakpoint ? labels.breakpointRemoved : labels.breakpointSet);
    } else if (event.key === 'Enter' || (event.key === ' ' && !hasPointerFocus.current)) {
      event.preventDefault();
      toggleRow(row);
    }
  };

  return (
    <div
      className="code-line"
      style={{ '--depth': depth } as CSSProperties}
      hidden={isFolded}
      data-row={row}
      data-depth={line.depth}
      data-key={isKey || undefined}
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
      {/* biome-ignore lint/a11y/useSemanticElements: browsers do not let a selection begin in a button. */}
      <div
        role="button"
        className="code-text"
        tabIndex={isTabStop ? 0 : -1}
        aria-expanded={openRow === row}
        aria-keyshortcuts={canBreak ? 'F9' : undefined}
        onClick={({ currentTarget }) => {
          hasPointerFocus.current = true;
          if (!isPartlySelected(currentTarget)) toggleRow(row);
        }}
        onBlur={() => {
          hasPointerFocus.current = false;
        }}
        onKeyDown={onKeyDown}
      >
        <CodeText line={line} />
        {mark !== undefined && <span className="visually-hidden">{labels.ran}</span>}
        {hasBreakpoint && <span className="visually-hidden">{labels.hasBreakpoint}</span>}
        {note}
      </div>
      {children}
    </div>
  );
}
