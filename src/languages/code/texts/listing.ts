import { messages } from './en/listing.ts';
import { extendTexts } from './feature-texts.ts';
import type { Texts } from './texts.ts';

export type ListingTexts = Texts & typeof messages;

/** The comments and sentences of the listing, which load with it. */
export const getListingTexts = extendTexts(messages, import.meta.glob(['./*/listing.ts', '!./en/*']));
