import type { Work } from '#base/work.ts';
import type { Place } from '../store/types.ts';

export interface ReaderOptions {
  /** The index of the note at which the link asks the reader to open. */
  readonly openingNote: number | undefined;
  readonly isPhone: boolean;
}

/** Returns a link's place as it opens for its recipient. The place comes with its sender's moment and panes. */
export function* enterReader(place: Place, _options: ReaderOptions): Work<Place> {
  yield;
  return place;
}
