import { extendTexts } from '#texts/feature-texts.ts';
import type { messages } from './en/index.ts';

/** Returns the feature's texts together with those of the page. */
export const getLectureTexts = extendTexts(
  import.meta.glob<typeof messages>('./*/index.ts', { eager: true, import: 'messages' }),
);
