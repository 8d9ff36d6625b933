import { messages } from './en/summary.ts';
import { extendTexts } from './feature-texts.ts';

/** Raft's rules in words, which load with the two features that show them: the debugger and the course. */
export const getSummaryTexts = extendTexts(messages, import.meta.glob(['./*/summary.ts', '!./en/*']));
