import type { en } from './en/index.ts';

/** All texts of the page in one language. English defines the shape that every other language must implement. */
export type Messages = typeof en;
