import { Fragment } from 'react';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { useHostNamer, useTexts } from '#page/store/texts.ts';
import { getTermCssVariables } from '#picture/marks/term-pattern.ts';
import type { EntrySpan } from '#story/story-step.ts';

/** Of a longer span, only the first and the last entry are drawn. */
const MAX_DRAWN_ENTRIES = 3;

/** Draws entries within a line of text, as the table does: the term on its tab, and then the command. */
export function EntryCells({ span: { log, first, last } }: { readonly span: EntrySpan }) {
  const { cluster } = useTexts();
  const name = useHostNamer();
  const count = last - first + 1;
  const isAbridged = count > MAX_DRAWN_ENTRIES;
  const indexes = isAbridged ? [first, last] : Array.from({ length: count }, (_, offset) => first + offset);

  return indexes.map((index) => {
    const term = log.termAt(index) ?? 0;
    const command = log.entryAt(index)?.command;
    return (
      <Fragment key={index}>
        {isAbridged && index === last && <span>…</span>}
        <span className="event-entry" style={getTermCssVariables(term)} title={cluster.term(term)} translate="no">
          <b>{term}</b> {command === undefined ? '…' : formatCommandLabel(command, name)}
        </span>
      </Fragment>
    );
  });
}
