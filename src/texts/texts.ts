import type { texts as english } from './en/texts.ts';

/** The text templates of a language. The English ones define which exist and which placeholders each has. */
export type TextTemplates = typeof english;
