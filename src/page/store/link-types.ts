import type { LinkFeatureRequest } from '#scenario/links/handwritten-link.ts';
import type { LinkDebug } from '#scenario/links/link-screen.ts';
import type { FieldName } from './fields.ts';
import type { AppState, Place } from './types.ts';

/** What the code that writes and reads links gets in place of the store. */

/** Fields that an audience or a recipient may see on the screen, but that hold the user's unsent text or earlier places. */
export const WITHHELD_FIELDS = [
  'scriptDraft',
  'chosenLine',
  'wayBack',
  'guesses',
  'firstGuesses',
  'followedServers',
  'linkedQueries',
] as const satisfies readonly (keyof Place)[];

export type DisclosedField = Exclude<
  FieldName<'document' | 'view', 'projector' | 'recipient'>,
  (typeof WITHHELD_FIELDS)[number]
>;

/** What an audience may see of the place (sharing/disclosure.ts). Links are built from this alone. */
export interface Disclosed {
  readonly state: Pick<Place, DisclosedField>;
  /** The line that the script editor is at. Null while that is closed. */
  readonly scriptLine: number | null;
  /** Whether the sender reads the run stop by stop. */
  readonly hasStops: boolean;
  readonly debug: LinkDebug | undefined;
  /** Whether a what-if may lead back to its original. */
  readonly hasOriginal: boolean;
}

/** What comes with a place while a link is being read into it. */
export interface LinkContext {
  /** The page before the link, with the link's options and language. It is a snapshot. */
  readonly page: AppState;
  readonly request: LinkFeatureRequest | null;
  /** Tells the user about something in the link that was not understood. Null says nothing. */
  readonly remark: (message: string | null) => void;
  /** Schedules what no place holds, such as playback, a dialog or a search, for when the place is on the screen. */
  readonly afterOpen: (effect: () => unknown) => void;
}
