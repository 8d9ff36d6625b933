import type { RunStop } from '#analysis/questions/answer.ts';
import { isDeepEqual } from '#base/deep-equal.ts';
import { getStopId } from '#page/store/scene/stop-ids.ts';
import { type ClassWhatIf, type SceneItem, withSelection } from '#scenario/library/playlist.ts';
import type { LectureEntry } from '../saved-lectures.ts';

/** A range and a what-if name their stops by number. This keeps them at those stops when the scene is edited. */

export interface StopChange {
  readonly before: readonly RunStop[];
  readonly after: readonly RunStop[];
  /** Whether the run is the same as before up to this step. */
  readonly keepsPast: (step: number) => boolean;
}

const getWords = ({ text, question }: RunStop) => [text, question];
const getMoment = ({ at, afterStep, when }: RunStop) => [at, afterStep, when];

/** Returns a stop's new number, or null if it is gone. */
function followStop(number: number, change: StopChange): number | null {
  const stop = change.before[number - 1];
  if (stop === undefined) return number === 0 ? 0 : null;
  if (stop.line !== undefined) return followScriptStop(stop, number, change);

  const index = change.after.findIndex((other) => getStopId(other) === getStopId(stop));
  return index < 0 ? null : index + 1;
}

/** A script's stops come from its text and have no IDs. An edit changes one's words, its moment or their number. */
function followScriptStop(stop: RunStop, number: number, { before, after }: StopChange): number | null {
  const findNearest = (isSame: (other: RunStop) => boolean): number | undefined =>
    after
      .flatMap((other, index) => (isSame(other) ? index + 1 : []))
      .sort((a, b) => Math.abs(a - number) - Math.abs(b - number))[0];

  const hasSameCount = before.length === after.length;
  if (hasSameCount && isDeepEqual(before.map(getMoment), after.map(getMoment))) return number;

  const hasSameWords = (other: RunStop): boolean => isDeepEqual(getWords(other), getWords(stop));
  const isUnchanged = (other: RunStop): boolean =>
    hasSameWords(other) && isDeepEqual(getMoment(other), getMoment(stop));
  return findNearest(isUnchanged) ?? findNearest(hasSameWords) ?? (hasSameCount ? number : null);
}

function followWhatIf(whatIf: ClassWhatIf, change: StopChange): ClassWhatIf {
  const found = followStop(whatIf.stop, change);
  const stop = found ?? Math.min(whatIf.stop - 1, change.after.length);
  const isLost = found === null || !change.keepsPast(whatIf.startStep);
  if (isLost) return { ...whatIf, stop: Math.max(0, stop), stopLost: true };
  return stop === whatIf.stop ? whatIf : { ...whatIf, stop };
}

/** Adapts an item's range to a change of its stops. An end whose stop is gone moves inwards. */
function followRange(item: SceneItem, change: StopChange): SceneItem {
  const { from = 1, to, questions = true } = item.selection ?? {};
  const count = change.after.length;
  const first = from === 1 ? 1 : Math.min(followStop(from, change) ?? from, count);
  const last = to === undefined ? count : Math.max(first, followStop(to, change) ?? to - 1);
  return withSelection(item, { from: first, to: last < count ? last : undefined, questions });
}

export function followStops(entry: LectureEntry & { readonly item: SceneItem }, change: StopChange): LectureEntry {
  const item = followRange(entry.item, change);
  const whatIfs = item.whatIfs?.map((whatIf) => followWhatIf(whatIf, change));
  const waiting = entry.waiting.map((whatIf) => followWhatIf(whatIf, change));
  return {
    ...entry,
    item: whatIfs === undefined ? item : { ...item, whatIfs },
    // An unchanged list keeps its identity, so that undo leaves a what-if alone that has arrived since.
    waiting: isDeepEqual(waiting, entry.waiting) ? entry.waiting : waiting,
  };
}
