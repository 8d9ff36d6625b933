import { US_PER_SECOND } from '../../base/time.ts';
import { parseCondition } from '../../run/query/compile.ts';
import { findLogDivergence } from '../../run/query/values.ts';
import { findFirstCausalReply } from '../../run/timeline/cones.ts';
import type { StepIndex } from '../../run/timeline/step-index.ts';
import { getMessages } from '../../texts/index.ts';
import { BreakpointSearch, createBreakpoint } from './breakpoints.ts';
import { openPanel } from './panels.ts';
import { type App, currentTimeline, searchRunAhead } from './store.ts';
import { getHostNamer } from './text.ts';

/** To the next event of the selected server or client, else of the one whose event is on show: over what others do. */
export function stepOver(app: App): void {
  const { step } = app.playhead.settle();
  const { selection } = app.getState();
  const { index } = currentTimeline(app.getState());
  const isHost = selection?.kind === 'server' || selection?.kind === 'client';
  const host = isHost ? selection.id : index.server(step);
  // What happens to the network is nobody's: the next event, then.
  seekAhead(app, (lastChecked) => findNextStepOfHost(index, host, lastChecked + 1));
}

/** Out of what this event began: to where word of it first comes back to its host, as an answer to what it sent. */
export function stepOut(app: App): void {
  const { step } = app.playhead.settle();
  const { index } = currentTimeline(app.getState());
  seekAhead(app, () => findFirstCausalReply(index, step));
}

function seekAhead(app: App, find: (lastChecked: number) => number | null): void {
  const { seekStep, language } = app.getState();
  const { noSuchEventAhead: text } = getMessages(language).shell;
  searchRunAhead(app, find, (found) => {
    if (found !== null) seekStep(found);
    else app.setState({ playing: false, notice: { kind: 'info', text } });
  });
}

function findNextStepOfHost(index: StepIndex, host: number | null, from: number): number | null {
  for (let step = from; step <= index.steps; step++) if (host === null || index.server(step) === host) return step;
  return null;
}

/** How far a run is played in search of a hit: so much virtual time, and so many steps. */
const BREAKPOINT_SEARCH_LIMIT = { us: 60 * US_PER_SECOND, steps: 200_000 };
/** A search goes on for so many real milliseconds at once; if that is not enough, it goes on with every frame. */
const SLICE_MS = 15;

/** To the next or previous hit of a breakpoint; forward it plays on until one comes (at most 60 virtual seconds). */
export function runToBreakpointHit(app: App, direction: 1 | -1): void {
  const { step } = app.playhead.settle();
  const { breakpoints, language } = app.getState();
  const labels = getMessages(language).dialogs.breakpoints;
  const notify = (text: string): void => app.setState({ playing: false, notice: { kind: 'info', text } });
  if (!breakpoints.some(({ isOn }) => isOn)) return notify(labels.noneOn);
  const search = new BreakpointSearch(currentTimeline(app.getState()), breakpoints, step, BREAKPOINT_SEARCH_LIMIT);
  runSearch(app, search, direction, (found) => {
    if (found !== null) app.getState().seekStep(found);
    else notify(direction === 1 ? labels.noneAhead : labels.noneBefore);
  });
}

/** To the first event after which two servers have different entries at one index. The newer entry is selected. */
export function runToFirstLogDivergence(app: App): void {
  app.playhead.settle();
  const { scenario, language, seekStep, select, pause, setNotice } = app.getState();
  const timeline = currentTimeline(app.getState());
  const parsed = parseCondition('logsDiffer');
  const labels = getMessages(language).logs;
  const onDone = (step: number | null): void => {
    const entry = step === null ? null : findLogDivergence(timeline.worldAt(step).hosts);
    if (step === null || entry === null) return setNotice({ kind: 'info', text: labels.neverDiffer });
    seekStep(step);
    const { index, term, servers } = entry;
    const name = getHostNamer(scenario);
    select({ kind: 'entry', index, term });
    openPanel('logs');
    setNotice({ kind: 'info', text: labels.differSince(step, index, name(servers[0]), name(servers[1])) });
  };
  pause();
  if ('problem' in parsed || findLogDivergence(timeline.worldAt(0).hosts) !== null) return onDone(0);
  // What is planned belongs to the run, with the second that follows it, also where it has not been played yet.
  const plannedUs = (scenario.actions ?? []).reduce((last, { at = 0 }) => Math.max(last, at * 1000), 0) + US_PER_SECOND;
  const whole = { us: Math.max(timeline.endUs, plannedUs), steps: timeline.steps + BREAKPOINT_SEARCH_LIMIT.steps };
  runSearch(app, new BreakpointSearch(timeline, [createBreakpoint(parsed.query)], 0, whole), 1, onDone);
}

function runSearch(
  app: App,
  search: BreakpointSearch,
  direction: 1 | -1,
  onDone: (found: number | null) => void,
): void {
  const runSlice = (): number | null => {
    const untilMs = performance.now() + SLICE_MS;
    let found = search.runSlice(direction);
    while (found === undefined && performance.now() < untilMs) found = search.runSlice(direction);
    if (found === undefined) return search.progress(direction);
    onDone(found);
    return null;
  };
  if (runSlice() !== null) app.playhead.startTask({ runSlice, stop: () => undefined });
}
