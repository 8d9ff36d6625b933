import { createTextFormatters } from '../formatters.ts';
import type { Messages } from '../table.ts';
import { texts } from './texts.ts';
import { titles } from './titles.ts';

/** Simplified Chinese. */
export const zhHans: Messages = { ...texts, ...createTextFormatters(texts), sayings: { ...titles } };
