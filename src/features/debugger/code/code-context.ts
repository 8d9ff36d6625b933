import { createContext, use } from 'react';
import { assert } from '#base/assert.ts';
import type { Listing } from '#languages/code/model/listing.ts';
import type { ListingTexts } from '#languages/code/texts/listing.ts';

/** What all lines of the code pane share. It does not change from one event to the next. */
interface CodeView {
  readonly listing: Listing;
  /** Hundreds of rows read these here, and so need no subscription to the store. */
  readonly texts: ListingTexts;
  /** The IDs of the lines that have an enabled breakpoint. Null while line breakpoints are off. */
  readonly breakpointIds: ReadonlySet<string> | null;
  readonly canEdit: boolean;
  /** The row whose card is open. A function has rows at its definition, and below each call that ran. */
  readonly openRow: string | null;
  readonly toggleRow: (row: string) => void;
  /** Whether a card below the code shows the message's fields, so that the handler's first line need not. */
  readonly hasEventCard?: boolean;
  /** Tells a screen reader what a key has done. */
  readonly announce?: (text: string) => void;
}

export const CodeContext = createContext<CodeView | null>(null);

export function useCodeView(): CodeView {
  const view = use(CodeContext);
  assert(view !== null, 'a line of code is rendered inside the code pane');
  return view;
}
