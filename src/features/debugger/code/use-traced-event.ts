import { createWeakCache } from '#base/memoize.ts';
import { getListing } from '#languages/code/model/listing.ts';
import { type EventPath, findPathAt } from '#languages/code/model/paths/path.ts';
import { findConcealment } from '#languages/code/page/line-trigger.ts';
import { useAppState } from '#page/store/hooks.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { useCurrentEvent } from '../event/current-event.ts';

const NO_PATH: EventPath = { handlers: [] };

/** Caches an event's path, since the code and the card below it ask for the same one. */
const cachePath = createWeakCache<Timeline, EventPath>();

/** Returns the listing to show, and an event's paths through it or the reason why there are none. */
export function useTracedEvent(shownStep?: number) {
  const { timeline, step: currentStep } = useCurrentEvent();
  const step = shownStep ?? currentStep;
  const isPlaying = useAppState((state) => state.playing);
  const concealment = useAppState(findConcealment);

  const isTraced = !isPlaying && concealment === null;
  const path = isTraced ? cachePath(timeline, [step], () => findPathAt(timeline, step)) : NO_PATH;
  const paths = 'handlers' in path ? path.handlers : [];
  const noPathReason = 'reason' in path ? path.reason : null;

  // A server can have switches of its own.
  const switches = paths[0]?.handled.context.config ?? timeline.spec.raft;
  const listing = getListing(switches, concealment === null ? timeline.spec : undefined);
  return { timeline, step, isPlaying, concealment, listing, paths, noPathReason };
}
