import { useMemo } from 'react';
import type { ClusterPlacedAction } from '#engine/cluster/types.ts';
import { getActionTimeUs, listActionsInRunOrder } from '#timeline/editing/edit.ts';
import { isScaffoldingAction, isWithinScript } from '#timeline/source-map.ts';
import { findSteeringCommand } from '#timeline/steering.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { useLayout } from '../layout/use-layout.ts';
import { findOriginalSceneBranch, getCurrentRun, isSceneDraft } from '../store/current-run.ts';
import { useAppState, useAppStateShallow } from '../store/hooks.ts';
import { currentTimeline } from '../store/selectors.ts';

/** What the user did at one moment: one action, one change of a connection in both directions, or a steering command. */
export interface Pin {
  /** The index of its first action in the run's list. Moving a pin keeps it. */
  readonly id: number;
  readonly atUs: number;
  readonly actions: readonly [ClusterPlacedAction, ...ClusterPlacedAction[]];
}

/** Lists the pins of the actions that have a time, in the order of their times. */
function listPins(timeline: Timeline): Pin[] {
  const ids = new Map(timeline.spec.actions.map((placed, index) => [placed, index]));
  const pins: Pin[] = [];
  for (const planned of listActionsInRunOrder(timeline)) {
    const { placed } = planned;
    const atUs = getActionTimeUs(timeline, planned);
    if (atUs === null || placed.off === true) continue;
    // The actions of a script are edited through its text.
    if ('afterStep' in placed.place && isWithinScript(timeline.spec, placed.place.afterStep + 1)) continue;

    const command = findSteeringCommand(timeline.spec, placed.action);
    if (command !== undefined) {
      // A command that was cut short may have done nothing but freeze the timers.
      const hasEffect =
        command.actions[0] === placed && !command.actions.every(({ action }) => isScaffoldingAction(action));
      if (hasEffect) pins.push({ id: ids.get(placed) ?? 0, atUs, actions: command.actions });
      continue;
    }

    const last = pins.at(-1);
    if (last?.atUs === atUs && 'from' in placed.action && last.actions[0].action.do === placed.action.do)
      pins[pins.length - 1] = { ...last, actions: [...last.actions, placed] };
    else pins.push({ id: ids.get(placed) ?? 0, atUs, actions: [placed] });
  }
  return pins.sort((a, b) => a.atUs - b.atUs);
}

/**
 * Returns the pins to show up to `untilUs`. A scene's script would clutter its timeline and give away what comes, so it
 * is shown only in the debugger, to its author, or if the scene asks for it.
 */
export function usePins(untilUs: number): readonly Pin[] {
  // The timeline grows in place, and an action that waits for a step or an event gets its time when it is applied.
  const run = useAppStateShallow((state) => {
    const timeline = currentTimeline(state);
    return { timeline, appliedCount: state.playing ? -1 : timeline.appliedActions.length };
  });
  const isScriptShown = useLayout().isDebugging;
  const scene = useAppState((state) => {
    if (isScriptShown || isSceneDraft(state) || state.scenario.view?.pins === true) return undefined;
    return getCurrentRun(state).kind === 'scene' ? currentTimeline(state) : findOriginalSceneBranch(state)?.timeline;
  });
  return useMemo(() => {
    const { timeline } = run;
    if (timeline.spec.recorded !== undefined || timeline === scene) return [];
    const script = new Set(scene?.spec.actions.map(({ action }) => action));
    return listPins(timeline).filter(({ atUs, actions }) => atUs <= untilUs && !script.has(actions[0].action));
  }, [run, scene, untilUs]);
}
