import { clamp } from '#base/clamp.ts';

/** A pin's position on the timeline and the width of its label, in px. */
export interface PinExtent {
  readonly x: number;
  readonly width: number;
}

/** One label on the timeline. It stands for several pins if theirs would collide. */
export interface PinGroup<Pin> {
  readonly pins: readonly Pin[];
  readonly left: number;
  readonly width: number;
}

const GAP = 3;

/**
 * Places the labels of pins, which are sorted by `x`, in one row. A label slides sideways as long as it still touches its
 * stem. Pins that have no room merge into one label.
 */
export function layOutPins<Pin extends PinExtent>(
  pins: readonly Pin[],
  rowWidth: number,
  getMergedWidth: (pins: readonly Pin[]) => number,
): PinGroup<Pin>[] {
  // The first pass pushes every label as far left as it can go, which leaves the most room for the next one.
  const packed: { pins: Pin[]; x: number; left: number; width: number }[] = [];
  for (const pin of pins) {
    let group = { pins: [pin], x: pin.x, left: 0, width: pin.width };
    for (;;) {
      const previous = packed.at(-1);
      const freeFrom = previous === undefined ? 0 : previous.left + previous.width + GAP;
      group.left = Math.max(freeFrom, group.x - group.width);
      if (previous === undefined || group.left <= Math.min(group.x, rowWidth - group.width)) break;
      packed.pop();
      for (const member of group.pins) previous.pins.push(member);
      group = { ...previous, width: getMergedWidth(previous.pins) };
    }
    packed.push(group);
  }

  // The second pass moves each label back towards the right of its stem, where it reads like a flag.
  let freeUntil = rowWidth;
  for (const group of packed.toReversed()) {
    group.left = clamp(group.x, group.left, freeUntil - group.width);
    freeUntil = group.left - GAP;
  }
  return packed;
}
