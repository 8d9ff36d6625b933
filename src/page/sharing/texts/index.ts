import { extendTexts } from '#texts/feature-texts.ts';
import { messages } from './en/index.ts';

export const getSharingTexts = extendTexts(messages, import.meta.glob(['./*/index.ts', '!./en/*']));
