import { createTextFormatters } from '../formatters.ts';
import type { Messages } from '../table.ts';
import { texts } from './texts.ts';
import { titles } from './titles.ts';

export const messages: Messages = { ...texts, ...createTextFormatters(texts), sayings: { ...titles } };
