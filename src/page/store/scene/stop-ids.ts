import type { StopJson } from '#scenario/types.ts';

/** A stop has an ID while it is edited, so that ranges, what-ifs and undo steps can follow it. No file or link has it. */

const ids = new WeakMap<StopJson, number>();
let lastId = 0;

export function getStopId(stop: StopJson): number {
  const id = ids.get(stop) ?? ++lastId;
  ids.set(stop, id);
  return id;
}

/** Gives an edited copy of a stop the ID of its original, if there is one, and returns the copy. */
export function keepStopId(copy: StopJson, original: StopJson | undefined): StopJson {
  if (original !== undefined) ids.set(copy, getStopId(original));
  return copy;
}
