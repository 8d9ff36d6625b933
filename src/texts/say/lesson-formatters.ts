import { assert } from '../../base/assert.ts';
import type * as Speech from './lessons.ts';

let loaded: typeof Speech | null = null;

/** Whatever chooses among the texts of small protocols comes with them, so that a page with Raft goes without. */
export async function loadLessonFormatters(): Promise<void> {
  loaded = await import('./lessons.ts');
}

export function getLessonFormatters(): typeof Speech {
  assert(loaded !== null, 'a lesson is shown when its words have come');
  return loaded;
}
