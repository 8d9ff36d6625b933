import type { en } from './en/index.ts';

/** The texts of the core in one language. English defines which exist, and which placeholders each has. */
export type Texts = typeof en;
