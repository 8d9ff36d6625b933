import { type RefObject, useCallback, useLayoutEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { Listing } from '#languages/code/model/listing.ts';
import { findClauseForRule } from '#languages/code/model/paths/clauses.ts';
import { useAppState } from '#page/store/hooks.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { requestRule } from '#page/store/view/view-actions.ts';
import type { RuleName } from '#raft/rules/catalog.ts';
import { getRowKey } from './code-block.tsx';
import { editStore } from './editing/edit-store.ts';
import { getClauseRowKey } from './extension-rules.tsx';
import { findLineOfRule } from './find-lines.ts';
import { scrollToEvent, scrollToRow } from './navigation.ts';

/** The user reads the event's path, the results of a search, or the card of a row. */
interface Position {
  readonly query: string;
  readonly openRow: string | null;
}

interface ReadingPosition extends Position {
  /** For the element that scrolls. */
  readonly view: RefObject<HTMLElement | null>;
  readonly search: (query: string) => void;
  readonly toggleRow: (row: string) => void;
}

const AT_EVENT: Position = { query: '', openRow: null };

/** Keeps what the user reads in sight. Each new `moment` returns to its event. It is null during playback. */
export function useReadingPosition(listing: Listing, moment: object | null): ReadingPosition {
  const view = useRef<HTMLElement>(null);
  const [{ query, openRow }, setPosition] = useState(AT_EVENT);

  const [shownMoment, setShownMoment] = useState(moment);
  if (moment !== null && moment !== shownMoment) {
    setShownMoment(moment);
    setPosition(AT_EVENT);
  }

  const requestedRule = useAppState((state) => state.requestedRule);
  const requestedRow = requestedRule === null ? null : findRowOfRule(listing, requestedRule);
  if (requestedRow !== null && requestedRow !== openRow) setPosition({ query: '', openRow: requestedRow });

  // biome-ignore lint/correctness/useExhaustiveDependencies: these change the rows that are measured.
  useLayoutEffect(() => {
    if (view.current !== null) scrollToEvent(view.current);
  }, [shownMoment, query]);

  useLayoutEffect(() => {
    if (view.current !== null && openRow !== null) scrollToRow(view.current, openRow);
    if (requestedRule !== null) requestRule(null);
  }, [openRow, requestedRule]);

  // Edited code that opens without a path, as from a link, opens at its first change.
  useLayoutEffect(() => {
    const firstChange = listing.lines.find(({ addedBy, removedBy }) => (removedBy ?? addedBy)?.kind === 'edit');
    if (firstChange !== undefined && view.current?.querySelector('.code-path') === null)
      scrollToRow(view.current, getRowKey(firstChange));
  }, [listing]);

  // An edit that changes no event leaves the user at its line.
  const lastEdit = useStore(editStore, (state) => state.lastEdit);
  useLayoutEffect(() => {
    if (view.current === null || lastEdit?.lineId === undefined || lastEdit.differs) return;
    if (lastEdit.spec !== currentTimeline(appStore.getState()).spec) return;

    const line = listing.lines.find(({ id }) => id === lastEdit.lineId);
    if (line !== undefined) scrollToRow(view.current, getRowKey(line));
  }, [lastEdit, listing]);

  const search = (text: string): void => setPosition({ query: text, openRow: null });
  const toggleRow = useCallback(
    (row: string) => setPosition({ query: '', openRow: row === openRow ? null : row }),
    [openRow],
  );
  return { view, query, openRow, search, toggleRow };
}

function findRowOfRule(listing: Listing, rule: RuleName): string | null {
  const line = findLineOfRule(listing, rule);
  if (line !== undefined) return getRowKey(line);

  const clause = findClauseForRule(rule);
  return clause === undefined ? null : getClauseRowKey(clause);
}
