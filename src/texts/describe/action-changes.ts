import { isDeepEqual } from '#base/deep-equal.ts';
import { formatWholeMs, usToMs } from '#base/time.ts';
import { type ActionChanges, getRepeatIntervalUs, type TimedAction } from '#timeline/editing/action-changes.ts';
import type { TextContext } from '../types.ts';
import { type NamedChange, nameChanges } from './action-groups.ts';

interface Context extends TextContext {
  /** The kind of run that the what-if branched from. */
  readonly base: 'free' | 'scene' | 'script';
  /** The last line of the script that the what-if has begun, if any. */
  readonly line: number | null;
  readonly serverCount: number;
}

/** A list names this many actions, and counts the others. */
const MAX_NAMED_ACTIONS = 3;

/** Returns sentences about the actions that a what-if has moved, added and removed. */
export function describeActionChanges(changes: ActionChanges, context: Context): string[] {
  const { texts, base, line } = context;
  const labels = texts.branches.received;
  const addTime = ({ text, first }: NamedChange<TimedAction>): string => {
    if (base === 'script' || first.atUs === null) return text;
    const everyUs = getRepeatIntervalUs(first);
    const ms = formatWholeMs(first.atUs);
    return everyUs === null ? texts.pins.at(text, ms) : labels.repeated(text, ms, usToMs(everyUs));
  };
  const list = (actions: readonly TimedAction[]): string => {
    const named = nameChanges(actions, context);
    return labels.list(named.slice(0, MAX_NAMED_ACTIONS).map(addTime), named.length - MAX_NAMED_ACTIONS);
  };

  const move = base === 'script' ? null : findMove(changes);
  if (move !== null) {
    const moved = nameChanges(changes.added, context).map(({ text }) => text);
    // Decimals only where whole milliseconds would hide the move.
    const isSlight = formatWholeMs(move.fromUs) === formatWholeMs(move.toUs);
    const toMs = (us: number): number => (isSlight ? usToMs(us) : Math.round(usToMs(us)));
    return [labels.moved(labels.list(moved, 0), toMs(move.fromUs), toMs(move.toUs))];
  }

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
