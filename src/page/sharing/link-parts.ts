import type { MismatchCause } from '#scenario/links/link.ts';
import type {
  LinkDebug,
  LinkMomentDetails,
  LinkNote,
  LinkOriginal,
  LinkRuns,
  LinkScreen,
} from '#scenario/links/link-screen.ts';
import type { LinkViewOptions } from '#scenario/links/scene-link.ts';
import type { Disclosed, LinkContext } from '../store/link-types.ts';
import type { Place } from '../store/types.ts';
import type { LinkFlaw } from './link-result.ts';

/** What a link holds besides its run, its position and its options (docs/reference/links.md). */
export interface LinkParts {
  readonly details?: LinkMomentDetails | undefined;
  readonly notes?: readonly LinkNote[] | undefined;
  readonly runs?: LinkRuns | undefined;
  readonly debug?: LinkDebug | undefined;
  readonly original?: LinkOriginal | undefined;
  readonly screen?: LinkScreen | undefined;
}

export interface ReadContext extends LinkContext {
  readonly report: (flaw: LinkFlaw) => void;
  /** Why a fingerprint of this link would not match. */
  readonly cause: MismatchCause;
}

/** Returns the members of the parts that carry a field. `view` has the options of the link, and not of the page. */
export type FieldWriter = (content: Disclosed, view: LinkViewOptions) => LinkParts | Promise<LinkParts>;

/** Returns the place with a field as the parts have it. The place's cursor is at the link's moment. */
export type FieldReader = (place: Place, parts: LinkParts, context: ReadContext) => Place | Promise<Place>;
