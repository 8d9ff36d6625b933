import { messages } from './en/summary.ts';
import { extendTexts } from './feature-texts.ts';

/** Raft on one page, which loads with the two features that show it: the debugger and the course. */
export const getSummaryTexts = extendTexts(messages, import.meta.glob(['./*/summary.ts', '!./en/*']));
