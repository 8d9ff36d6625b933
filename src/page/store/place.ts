import { isDeepEqual } from '#base/deep-equal.ts';
import { omit } from '#base/omit.ts';
import { listFields, pickFields, readInitialFields } from './fields.ts';
import type { AppState, DebugQueries, Place, RunCursor, RunDocument } from './types.ts';
import { PLAIN_PICTURE } from './view/pane-choice.ts';

/** A place is where the user is, as one value. These functions derive from the table of fields, and change nothing. */

export const PLACE_FIELDS = listFields(['document', 'view']);
const DOCUMENT_FIELDS = listFields(['document']);

/** A place with every field at its initial value. It has no branch yet. */
export const EMPTY_PLACE: Place = readInitialFields('document', 'view');

export function pickDocument(snapshot: RunDocument): RunDocument {
  return pickFields(snapshot, DOCUMENT_FIELDS);
}

/** Returns the ID under which a place saves its script, its scene or its link's draft. New work is named after its run. */
export function getRecordId({ recordIds, runId }: Place, kind: keyof Place['recordIds']): string {
  return recordIds[kind] ?? `run-${runId}`;
}

/** Returns what the user has typed into *Share*, and not sent yet. */
export function pickShareDrafts(place: Place): Partial<Place> {
  return pickFields(place, ['noteDrafts', 'titleDraft']);
}

/** Returns the place of a state. `cursor` is exact, while the state's own lags behind playback. */
export function toPlace(state: AppState, cursor: RunCursor): Place {
  // The saved panes may be others by the time the user returns.
  const panes = state.panes ?? (state.linkOptions.mode === 'embed' || state.firstVisit ? null : state.savedPanes);
  return { ...pickFields(state, PLACE_FIELDS), cursor, panes, linkedQueries: selectQueries(state, 'linked') };
}

/** Returns the update that puts a place into the store. It writes every field of the place, so none is left over. */
export function toPlaceUpdate(state: AppState, place: Place): Place & DebugQueries {
  return { ...pickFields(place, PLACE_FIELDS), ...combineQueries(selectQueries(state, 'own'), place.linkedQueries) };
}

/** Returns a place with its own playlist, in the mode that the page is in: presenting, embedded or neither. */
export function inCurrentMode(place: Place, { linkOptions }: Pick<AppState, 'linkOptions'>): Place {
  return { ...place, linkOptions: { ...withoutPlaylist(linkOptions), ...pickPlaylist(place.linkOptions) } };
}

export function pickPlaylist({ list, item }: Place['linkOptions']): Place['linkOptions'] {
  if (list === undefined) return {};
  return item === undefined ? { list } : { list, item };
}

export function withoutPlaylist(view: Place['linkOptions']): Place['linkOptions'] {
  return omit(view, 'list', 'item');
}

/** Returns the `panes` that keep a debugger, which the user once left open, out of a place. The saved choice stays. */
export function withoutSavedDebugger({ savedPanes }: Pick<AppState, 'savedPanes'>): Place['panes'] {
  return savedPanes.isDebuggerOpen ? PLAIN_PICTURE : null;
}

/** Returns the user's own breakpoints and watches, or those that a link has brought. */
export function selectQueries(
  { breakpoints, watches, linkedQueries }: DebugQueries & Pick<Place, 'linkedQueries'>,
  owner: 'own' | 'linked',
): DebugQueries {
  const wantsLinked = owner === 'linked';
  // Switching a breakpoint off replaces it, but keeps its trigger.
  const linkedTriggers = linkedQueries.breakpoints.map(({ trigger }) => trigger);
  return {
    breakpoints: breakpoints.filter(({ trigger }) => linkedTriggers.includes(trigger) === wantsLinked),
    watches: watches.filter((watch) => linkedQueries.watches.includes(watch) === wantsLinked),
  };
}

/** Merges the user's breakpoints and watches with those of a link. One that both have stays the user's. */
export function combineQueries(own: DebugQueries, linked: DebugQueries): DebugQueries & Pick<Place, 'linkedQueries'> {
  const breakpoints = linked.breakpoints.filter(
    ({ trigger }) => !own.breakpoints.some((other) => isDeepEqual(other.trigger.stored, trigger.stored)),
  );
  const watches = linked.watches.filter(({ source }) => !own.watches.some((other) => other.source === source));

  return {
    breakpoints: [...breakpoints, ...own.breakpoints],
    watches: [...watches, ...own.watches],
    linkedQueries: { breakpoints, watches },
  };
}
