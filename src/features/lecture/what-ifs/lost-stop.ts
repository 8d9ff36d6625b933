import { clamp } from '#base/clamp.ts';
import type { ClassWhatIf, StopSelection } from '#scenario/library/playlist.ts';

/** Returns the nearest stop that a range keeps. Only a range from the first stop has the opening, which is 0. */
export function clampToRange(stop: number, { from = 0, to = Infinity }: StopSelection = {}): number {
  return clamp(stop, from, to);
}

/** Whether a what-if's stop has been deleted or changed, or lies outside its item's range. */
export function hasLostStop({ stop, stopLost }: ClassWhatIf, selection: StopSelection | undefined): boolean {
  return stopLost === true || clampToRange(stop, selection) !== stop;
}
