import { assert } from '#base/assert.ts';
import type * as Speech from './describe.ts';

let loaded: typeof Speech | null = null;

/** Loads the lesson formatters on demand, so that Raft-only pages do not download them. */
export async function loadLessonFormatters(): Promise<void> {
  loaded = await import('./describe.ts');
}

export function getLessonFormatters(): typeof Speech {
  assert(loaded !== null, 'the lesson texts must be loaded before a lesson is shown');
  return loaded;
}
