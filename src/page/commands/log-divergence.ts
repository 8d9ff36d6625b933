import { US_PER_SECOND } from '#base/time.ts';
import { parseCondition } from '#scenario/conditions/compile.ts';
import { findLogDivergence } from '#scenario/conditions/values.ts';
import { getHostNamer } from '#texts/host-namer.ts';
import { getTexts } from '#texts/index.ts';
import { openPane } from '../layout/panes.ts';
import { createBreakpoint, findNextBreakpointHit } from '../store/breakpoints/breakpoints.ts';
import { createConditionTrigger } from '../store/breakpoints/condition-trigger.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { BREAKPOINT_SEARCH_LIMIT } from './stepping.ts';

/**
 * Seeks to the first step at which two servers have different entries at the same index, and selects the newer entry.
 */
export function runToFirstLogDivergence(): void {
  appStore.playhead.settle();
  const { scenario, language, seekStep, select, pause, setNotice } = appStore.getState();
  const timeline = currentTimeline(appStore.getState());
  const parsed = parseCondition('logsDiffer');
  const labels = getTexts(language).logs;

  const onDone = (step: number | null): void => {
    const entry = step === null ? null : findLogDivergence(timeline.worldAt(step).hosts);
    if (step === null || entry === null) return setNotice({ kind: 'info', text: labels.neverDiffer });
    seekStep(step);
    const { index, term, servers } = entry;
    const name = getHostNamer(scenario);
    select({ kind: 'entry', index, term });
    openPane('logs');
    setNotice({ kind: 'info', text: labels.differSince(step, index, name(servers[0]), name(servers[1])) });
  };

  pause();
  if ('problem' in parsed || findLogDivergence(timeline.worldAt(0).hosts) !== null) return onDone(0);

  // Also search up to one second past the last scripted action, even if that has not been simulated yet.
  const plannedUs = (scenario.actions ?? []).reduce((last, { at = 0 }) => Math.max(last, at * 1000), 0) + US_PER_SECOND;
  const whole = { us: Math.max(timeline.endUs, plannedUs), steps: timeline.steps + BREAKPOINT_SEARCH_LIMIT.steps };
  appStore.playhead.runTask(
    findNextBreakpointHit(timeline, [createBreakpoint(createConditionTrigger(parsed.query))], 0, whole),
    onDone,
  );
}
