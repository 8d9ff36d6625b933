import { extendTexts } from '#texts/feature-texts.ts';
import { messages } from './en/deviations.ts';

/** The sentences about deviations from the paper, which load with edited code. */
export const getDeviationTexts = extendTexts(messages, import.meta.glob(['./*/deviations.ts', '!./en/*']));
