import { createWeakCache } from '#base/memoize.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { formatAddress, formatMessageRef } from '#engine/cluster/names.ts';
import type { World } from '#engine/cluster/types.ts';
import type { NoteMark } from '#scenario/links/link-screen.ts';
import type { FocusJson, StopJson } from '#scenario/types.ts';
import { getWorldAtCursor } from '../store/hooks.ts';
import type { AppState } from '../store/types.ts';
import { findPointedMark } from './note-moments.ts';

/** The picture stresses what a note points at in the same way as what a stop is about. */

/** An empty list of messages leaves the accent to the servers. */
function toFocus(mark: NoteMark, world: World): FocusJson {
  switch (mark.kind) {
    case 'server':
      return { servers: [formatAddress(mark.id)], messages: [] };
    case 'value':
      return { servers: [formatAddress(mark.server)], messages: [] };
    case 'message':
      return { messages: [formatMessageRef(mark.ref)] };
    case 'entry': {
      // The column alone does not tell this entry from others at its index.
      const { index, term } = mark;
      const holders = listRaftStates(world).filter(({ log }) => log.entryAt(index)?.term === term);
      const ranges = holders.map(({ id }) => ({ server: formatAddress(id), first: index, last: index }));
      return { entries: [{ index, term }], ranges, messages: [] };
    }
  }
}

const cacheStop = createWeakCache<NoteMark, StopJson>();

/** Returns a stop without a text, as a stable object, while the run is at the moment of a note with a mark. */
export function findPointedStop(state: AppState): StopJson | undefined {
  const mark = findPointedMark(state);
  return (
    mark && cacheStop(mark, [], () => ({ at: 0, text: { en: '' }, focus: toFocus(mark, getWorldAtCursor(state)) }))
  );
}
