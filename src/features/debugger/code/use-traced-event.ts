import { useMemo } from 'react';
import { getListing } from '#languages/code/model/listing.ts';
import { findPathAt } from '#languages/code/model/paths/path.ts';
import { findConcealment } from '#languages/code/page/line-trigger.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { useCurrentEvent } from '../event/current-event.ts';
import { listFaults } from '../event/handler-steps.ts';
import { getDebuggerTexts } from '../texts/index.ts';
/** Returns the listing to show, and the current event's paths through it or the reason why there are none. */
export function useTracedEvent() {
  const { timeline, step } = useCurrentEvent();
  const isPlaying = useAppState((state) => state.playing);
  const concealment = useAppState(findConcealment);

  const isTraced = !isPlaying && concealment === null;
  const path = useMemo(() => (isTraced ? findPathAt(timeline, step) : { handlers: [] }), [isTraced, timeline, step]);
  const paths = 'handlers' in path ? path.handlers : [];
  const noPathReason = 'reason' in path ? path.reason : null;

  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const hasPath = paths.length > 0;
  const faults = useMemo(
    () => (hasPath ? listFaults(timeline, step, [], texts, name) : []),
    [hasPath, timeline, step, texts, name],
  );

  // A server can have switches of its own.
  const switches = paths[0]?.handled.context.config ?? timeline.spec.raft;
  const listing = getListing(switches, concealment === null ? timeline.spec : undefined);
  return { timeline, step, isPlaying, concealment, listing, paths, noPathReason, faults };
}
