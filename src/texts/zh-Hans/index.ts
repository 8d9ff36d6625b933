import { speechOf } from '../speech.ts';
import type { Messages } from '../table.ts';
import { texts } from './texts.ts';
import { titles } from './titles.ts';

/** Simplified Chinese. */
export const zhHans: Messages = { ...texts, ...speechOf(texts), sayings: { ...titles } };
