import { isDeepEqual } from '#base/deep-equal.ts';
import { usToMs } from '#base/time.ts';
import { type ActionChanges, getRepeatIntervalUs, type TimedAction } from '#timeline/editing/action-changes.ts';
import type { TextContext } from '../types.ts';
import { describeUserAction } from './actions.ts';

interface Context extends TextContext {
  /** The kind of run that the what-if branched from. */
  readonly base: 'free' | 'scene' | 'script';
  /** The last line of the script that the what-if has begun, if any. */
  readonly line: number | null;
}

/** A list names this many actions, and counts the others. */
const MAX_NAMED_ACTIONS = 3;

/** Returns sentences about the actions that a what-if has moved, added and removed. */
export function describeActionChanges(changes: ActionChanges, context: Context): string[] {
  const { texts, name, base, line } = context;
  const labels = texts.branches.received;
  const describe = ({ action, findMessage }: TimedAction): string =>
    describeUserAction(action, name, texts, findMessage());
  const describeWithTime = (timed: TimedAction): string => {
    if (base === 'script' || timed.atUs === null) return describe(timed);
    const everyUs = getRepeatIntervalUs(timed);
    const ms = String(Math.round(usToMs(timed.atUs)));
    return everyUs === null
      ? texts.pins.at(describe(timed), ms)
      : labels.repeated(describe(timed), ms, usToMs(everyUs));
  };
  const list = (actions: readonly TimedAction[]): string =>
    labels.list(actions.slice(0, MAX_NAMED_ACTIONS).map(describeWithTime), actions.length - MAX_NAMED_ACTIONS);

  const move = base === 'script' ? null : findMove(changes);
  if (move !== null)
    return [labels.moved(labels.list(changes.added.map(describe), 0), usToMs(move.fromUs), usToMs(move.toUs))];

  // A script holds the timers back, and leaving it releases them. Nobody has asked for that.
  const added = changes.added.filter(({ action }) => base !== 'script' || action.do !== 'unfreezeTimer');
  const sentences: string[] = [];
  if (added.length > 0)
    sentences.push(line === null ? labels.added(list(added)) : labels.addedAtLine(list(added), line));

  // The actions of a scene or script are many, and would give away how it goes on.
  if (changes.isEndRemoved && added.length > 0 && base !== 'free') sentences.push(labels.withoutRest[base]);
  else if (changes.removed.length > 0) sentences.push(labels.removed(list(changes.removed)));
  return sentences;
}

/** Null unless the only change is that the actions of one moment happen at another. */
function findMove({ added, removed }: ActionChanges): { fromUs: number; toUs: number } | null {
  const fromUs = removed[0]?.atUs ?? null;
  const toUs = added[0]?.atUs ?? null;
  if (fromUs === null || toUs === null || fromUs === toUs || added.length !== removed.length) return null;

  const isMoved = added.every(
    ({ action, atUs }, index) =>
      atUs === toUs && removed[index]?.atUs === fromUs && isDeepEqual(action, removed[index].action),
  );
  return isMoved ? { fromUs, toUs } : null;
}
