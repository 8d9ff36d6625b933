import { extendMessages } from '#texts/feature-texts.ts';
import type { Messages } from '#texts/index.ts';
import type { messages } from './en/index.ts';

export type PicturesTexts = Messages & typeof messages;

/** Returns the tool's texts together with those of the page. */
export const getPicturesTexts = extendMessages(
  import.meta.glob<typeof messages>('./*/index.ts', { eager: true, import: 'messages' }),
);
