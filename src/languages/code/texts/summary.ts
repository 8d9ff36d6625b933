import { extendTexts } from '#texts/feature-texts.ts';
import { messages } from './en/summary.ts';

/** Raft's rules in words, which load with the two features that show them: the debugger and the course. */
export const getSummaryTexts = extendTexts(messages, import.meta.glob(['./*/summary.ts', '!./en/*']));
