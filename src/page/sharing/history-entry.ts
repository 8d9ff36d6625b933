import { type StoredQueries, serializeQueries, setClaims, setQueries } from '../store/breakpoints/debug-queries.ts';
import { loadQueryParser } from '../store/breakpoints/load-query-parser.ts';
import { type FieldName, listFields, pickFields } from '../store/fields.ts';
import { selectQueries, toPlace } from '../store/place.ts';
import { appStore } from '../store/store.ts';
import { type StoredPlace, serializePlace } from '../store/stored-place.ts';
import type { AppState, DebugQueries, RunCursor } from '../store/types.ts';
import { restoreTabFields } from '../store/view/page-actions.ts';

/** What the page stores in an entry of the browser's history. entry-migrations.ts reads those of older versions. */

/**
 * The version of the entries' format. Raise it, and add a migration, when a stored field changes its name or meaning.
 */
export const ENTRY_VERSION = 3;

export interface HistoryEntry {
  readonly version: typeof ENTRY_VERSION;
  /** Absent while the entry's link has yet to open. */
  readonly place?: StoredPlace | undefined;
  /** Restored only when the page loads, so Back and Forward within it leave these fields alone. */
  readonly tab?: StoredTab | undefined;
  /** The language that the link requested. */
  readonly language?: string | undefined;
}

/** The breakpoints and watches are the user's own. Those of a link belong to the place. */
interface StoredTab
  extends StoredQueries,
    Partial<Omit<Pick<AppState, FieldName<'tab'>>, keyof DebugQueries | 'claims'>> {
  readonly claims: readonly string[];
}

const TAB_FIELDS = listFields(['tab']);

export function serializeTab(state: AppState): StoredTab {
  const claims = state.claims.map(({ source }) => source);
  return { ...pickFields(state, TAB_FIELDS), ...serializeQueries(selectQueries(state, 'own')), claims };
}

/** Skips the queries that this version cannot parse. */
export async function restoreTab({ breakpoints, watches, claims, ...fields }: StoredTab): Promise<void> {
  restoreTabFields(fields);
  if (breakpoints.length + watches.length + claims.length === 0) return;

  const { parseQueries, parseClaims } = await loadQueryParser();
  const state = appStore.getState();
  setQueries(parseQueries({ breakpoints, watches }, state).queries, selectQueries(state, 'linked'));
  setClaims(parseClaims(claims, state));
}

export function createHistoryEntry(
  state: AppState = appStore.getState(),
  cursor: RunCursor = appStore.playhead.position(),
): HistoryEntry {
  return {
    version: ENTRY_VERSION,
    place: serializePlace(toPlace(state, cursor)),
    tab: serializeTab(state),
    language: state.languageOfLink ? state.language : undefined,
  };
}
