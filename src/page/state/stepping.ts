import { US_PER_SECOND } from '../../base/time.ts';
import { parseCondition } from '../../run/query/compile.ts';
import { findLogDivergence } from '../../run/query/values.ts';
import { findFirstCausalReply } from '../../run/timeline/cones.ts';
import type { StepIndex } from '../../run/timeline/step-index.ts';
import { getMessages } from '../../texts/index.ts';
import { breakpointOf, StopSearch } from './breakpoints.ts';
import { openPanel } from './panels.ts';
import { type App, currentTimeline, lookAhead } from './store.ts';
import { namesOf } from './text.ts';

/** To the next event of the selected server or client, else of the one whose event is on show: over what others do. */
export function stepOver(app: App): void {
  const { step } = app.playhead.settle();
  const { selection } = app.getState();
  const { index } = currentTimeline(app.getState());
  const isHost = selection?.kind === 'server' || selection?.kind === 'client';
  const host = isHost ? selection.id : index.server(step);
  // What happens to the network is nobody's: the next event, then.
  go(app, (seen) => nextOf(index, host, seen + 1));
}

/** Out of what this event began: to where word of it first comes back to its host, as an answer to what it sent. */
export function stepOut(app: App): void {
  const { step } = app.playhead.settle();
  const { index } = currentTimeline(app.getState());
  go(app, () => findFirstCausalReply(index, step));
}

function go(app: App, find: (seen: number) => number | null): void {
  const { seekStep, language } = app.getState();
  const { noSuchEventAhead: text } = getMessages(language).shell;
  lookAhead(app, find, (found) => {
    if (found !== null) seekStep(found);
    else app.setState({ playing: false, notice: { kind: 'info', text } });
  });
}

function nextOf(index: StepIndex, host: number | null, from: number): number | null {
  for (let step = from; step <= index.steps; step++) if (host === null || index.server(step) === host) return step;
  return null;
}

/** How far a run is played in search of a hit: so much virtual time, and so many steps. */
const AHEAD = { us: 60 * US_PER_SECOND, steps: 200_000 };
/** A search goes on for so many real milliseconds at once; if that is not enough, it goes on with every frame. */
const SLICE_MS = 15;

/** To the next or previous hit of a breakpoint; forward it plays on until one comes (at most 60 virtual seconds). */
export function runTo(app: App, direction: 1 | -1): void {
  const { step } = app.playhead.settle();
  const { breakpoints, language } = app.getState();
  const words = getMessages(language).dialogs.breakpoints;
  const say = (text: string): void => app.setState({ playing: false, notice: { kind: 'info', text } });
  if (!breakpoints.some(({ isOn }) => isOn)) return say(words.noneOn);
  const search = new StopSearch(currentTimeline(app.getState()), breakpoints, step, AHEAD);
  follow(app, search, direction, (found) => {
    if (found !== null) app.getState().seekStep(found);
    else say(direction === 1 ? words.noneAhead : words.noneBefore);
  });
}

/** To the first event after which two servers have different entries at one index. The newer entry is selected. */
export function runToDifferingLogs(app: App): void {
  app.playhead.settle();
  const { scenario, language, seekStep, select, pause, setNotice } = app.getState();
  const timeline = currentTimeline(app.getState());
  const parsed = parseCondition('logsDiffer');
  const words = getMessages(language).logs;
  const arrive = (step: number | null): void => {
    const entry = step === null ? null : findLogDivergence(timeline.worldAt(step).hosts);
    if (step === null || entry === null) return setNotice({ kind: 'info', text: words.neverDiffer });
    seekStep(step);
    const { index, term, servers } = entry;
    const name = namesOf(scenario);
    select({ kind: 'entry', index, term });
    openPanel('logs');
    setNotice({ kind: 'info', text: words.differSince(step, index, name(servers[0]), name(servers[1])) });
  };
  pause();
  if ('problem' in parsed || findLogDivergence(timeline.worldAt(0).hosts) !== null) return arrive(0);
  // What is planned belongs to the run, with the second that follows it, also where it has not been played yet.
  const plannedUs = (scenario.actions ?? []).reduce((last, { at = 0 }) => Math.max(last, at * 1000), 0) + US_PER_SECOND;
  const whole = { us: Math.max(timeline.endUs, plannedUs), steps: timeline.steps + AHEAD.steps };
  follow(app, new StopSearch(timeline, [breakpointOf(parsed.query)], 0, whole), 1, arrive);
}

function follow(app: App, search: StopSearch, direction: 1 | -1, arrive: (found: number | null) => void): void {
  const slice = (): number | null => {
    const untilMs = performance.now() + SLICE_MS;
    let found = search.slice(direction);
    while (found === undefined && performance.now() < untilMs) found = search.slice(direction);
    if (found === undefined) return search.progress(direction);
    arrive(found);
    return null;
  };
  if (slice() !== null) app.playhead.begin({ slice, stop: () => undefined });
}
