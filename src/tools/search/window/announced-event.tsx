import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { HEALING_TIMEOUTS } from '../../../engine/safety/healing.ts';
import { appStore } from '../../../page/state/hooks.ts';
import { useText } from '../../../page/state/text.ts';
import type { Slots } from '../../../page/state/tool.ts';
import type { Goal } from '../../../run/query/goal.ts';
import type { Timeline } from '../../../run/timeline/timeline.ts';

/** The event that the last search was for, in the run that it found. */
interface Announced {
  readonly goal: Goal;
  readonly timeline: Timeline;
  readonly step: number;
}

const announced = createStore<{ readonly last: Announced | null }>()(() => ({ last: null }));

export function announce(last: Announced): void {
  announced.setState({ last });
}

/** The way to this event, right before it. A stop of the run says what it will do. */
export default function AnnouncedEvent({ timeline, step }: Slots['event']) {
  const { findRun: words } = useText();
  const { last } = useStore(announced);
  if (last?.timeline !== timeline || last.step !== step + 1) return null;
  const isStandstill = !('source' in last.goal) && !timeline.violations.some((other) => other.step === last.step);
  const show = (): void => {
    const { stepForward, seekTime } = appStore.getState();
    // A single event does not show that nothing happens after it.
    if (isStandstill)
      seekTime(timeline.index.atUs(last.step) + HEALING_TIMEOUTS * timeline.spec.electionTimeout.highUs);
    else stepForward();
  };
  return (
    <button
      type="button"
      className="narration-go"
      // The window with the search has closed, and this is what its user wants to press next.
      ref={(button) => button?.focus()}
      onClick={show}
    >
      {isStandstill ? words.showStandstill : words.showEvent}
    </button>
  );
}
