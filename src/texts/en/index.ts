import { createTextFormatters } from '../formatters.ts';
import { texts } from './texts.ts';

/** The English table. Its type is what every other language has to fill. */
export const en = { ...texts, ...createTextFormatters(texts) };
