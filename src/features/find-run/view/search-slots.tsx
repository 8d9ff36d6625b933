import { RECOVERY_LIMIT_IN_TIMEOUTS } from '#engine/safety/healing.ts';
import { Button } from '#page/controls/button.tsx';
import { focusInSight } from '#page/input/scrolling.ts';
import { playNextEvent } from '#page/scene/played-step.ts';
import type { FeatureSlotProps } from '#page/store/feature.ts';
import { useAppState, useCurrentTimeline } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import type { SearchGoal } from '#scenario/conditions/goal.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { ClientVisibleHarm } from '../model/moves.ts';
import { openDemonstration, openSearchPage } from '../state/search-store.ts';
import { getSearchTexts, type SearchTexts } from '../texts/index.ts';

/** A button next to a rule or property that shows a matching run. `what` names the rule for screen readers. */
export function FindRunButton({ goal, breaking, what, isShort = false }: FeatureSlotProps['rule']) {
  const { findRun: messages } = useFeatureTexts(getSearchTexts);
  const { label, named } = getButtonLabels(goal, messages);
  const { recorded, code } = useCurrentTimeline().spec;
  if ((recorded !== undefined || code !== undefined) && breaking === undefined) return null;

  const open = (): void => (breaking === undefined ? openSearchPage({ aim: goal }) : openDemonstration(breaking));
  return (
    <Button variant="quiet" aria-label={named(what)} onClick={open}>
      {isShort ? messages.buttonShort : label}
    </Button>
  );
}

/** Picks the label: find the harm of a broken rule, find an example of a "sometimes" property, or find a violation. */
function getButtonLabels({ kind }: SearchGoal, messages: SearchTexts['findRun']) {
  if (kind === 'anyRule') return { label: messages.buttonHarm, named: messages.buttonHarmFor };
  if (kind === 'sometimes') return { label: messages.buttonShow, named: messages.buttonShowFor };
  return { label: messages.button, named: messages.buttonFor };
}

/** The decisive event of the run that the last search found. */
interface UpcomingFoundEvent {
  readonly harm: ClientVisibleHarm | undefined;
  readonly timeline: Timeline;
  readonly step: number;
}

declare module '#page/store/view/view.ts' {
  interface ViewState {
    readonly foundEvent?: UpcomingFoundEvent;
  }
}

/**
 * A button shown just before the found run's decisive event, which plays that event. A stop describes what it will do.
 */
export function ShowFoundEventButton({ timeline, step }: FeatureSlotProps['event']) {
  const { findRun: messages } = useFeatureTexts(getSearchTexts);
  const last = useAppState((state) => state.foundEvent);
  if (last?.timeline !== timeline || last.step !== step + 1) return null;

  const kind = last.harm?.kind;
  const isPermanent = kind === 'standstill' || kind === 'leftOut';
  const show = (): void => {
    const { seekTime } = appStore.getState();
    // A single event cannot show a stall, so skip ahead in time.
    if (isPermanent)
      seekTime(timeline.index.atUs(last.step) + RECOVERY_LIMIT_IN_TIMEOUTS * timeline.spec.electionTimeout.highUs);
    else playNextEvent();
  };

  return (
    <Button
      variant="quiet"
      // Take the focus: the search page has just closed, and this is the button that the user will press next.
      ref={(button) => focusInSight(button)}
      onClick={show}
    >
      {isPermanent ? messages.showLasting[kind] : messages.showEvent}
    </Button>
  );
}
