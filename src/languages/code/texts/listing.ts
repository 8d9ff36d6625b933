import { extendTexts } from '#texts/feature-texts.ts';
import type { Texts } from '#texts/texts.ts';
import { messages } from './en/listing.ts';

export type ListingTexts = Texts & typeof messages;

/** The comments and sentences of the listing, which load with it. */
export const getListingTexts = extendTexts(messages, import.meta.glob(['./*/listing.ts', '!./en/*']));
