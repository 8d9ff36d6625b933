import { assert } from '#base/assert.ts';
import type * as Speech from './describe.ts';

let loaded: typeof Speech | null = null;

/** Loads the small protocol formatters on demand, so that Raft-only pages do not download them. */
export async function loadProtocolFormatters(): Promise<void> {
  loaded = await import('./describe.ts');
}

export function getProtocolFormatters(): typeof Speech {
  assert(loaded !== null, 'the lesson texts must be loaded before a lesson is shown');
  return loaded;
}
