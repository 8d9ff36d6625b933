import { weakMemoize } from '#base/memoize.ts';
import { formatAddress, formatMessageRef } from '#engine/cluster/names.ts';
import type { NoteMark } from '#scenario/links/link-screen.ts';
import type { FocusJson, StopJson } from '#scenario/types.ts';
import type { AppState } from '../store/types.ts';
import { findPointedMark } from './note-moments.ts';

/** The picture stresses what a note points at in the same way as what a stop is about. */

/** An empty list of messages leaves the accent to the servers. */
function toFocus(mark: NoteMark): FocusJson {
  switch (mark.kind) {
    case 'server':
      return { servers: [formatAddress(mark.id)], messages: [] };
    case 'value':
      return { servers: [formatAddress(mark.server)], messages: [] };
    case 'message':
      return { messages: [formatMessageRef(mark.ref)] };
    case 'entry':
      return { entries: [{ index: mark.index, term: mark.term }], messages: [] };
  }
}

const toStop = weakMemoize((mark: NoteMark): StopJson => ({ at: 0, text: { en: '' }, focus: toFocus(mark) }));

/** Returns a stop without a text, as a stable object, while the run is at the moment of a note with a mark. */
export function findPointedStop(state: AppState): StopJson | undefined {
  const mark = findPointedMark(state);
  return mark && toStop(mark);
}
