import type { texts as english } from './en/texts.ts';

/** The sentences of a language: the English ones say which there are, and which values each needs. */
export type TextTemplates = typeof english;
