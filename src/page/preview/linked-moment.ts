import { US_PER_MS } from '#base/time.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import type { RunPosition } from '#picture/figure-input.ts';
import type { HandwrittenLink } from '#scenario/links/handwritten-link.ts';
import type { PageLink, RunLink } from '#scenario/links/link.ts';
import type { LinkNote } from '#scenario/links/link-screen.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getStops, isSmallProtocol, type Scenario } from '#scenario/types.ts';
import { Timeline } from '#timeline/timeline.ts';

/**
 * The most steps that are simulated for a preview. The simulation blocks the page's start, so a later moment gets none.
 */
const MAX_STEPS = 5000;

export interface LinkedMoment extends RunPosition {
  readonly scenario: Scenario;
  readonly timeline: Timeline;
}

/**
 * Simulates the moment at which a link opens, which is that of `note` if it has one. Null unless the page is sure to open
 * it in free play, with nothing hidden. The reader covers the sender's panes.
 */
export function findLinkedMoment(link: PageLink, note: LinkNote | undefined, isReader: boolean): LinkedMoment | null {
  if (link.kind !== 'run' && link.kind !== 'written') return null;
  if (!hasPlainScreen(link, isReader)) return null;
  return link.kind === 'run' ? simulateRunLink(link, note) : simulateHandwrittenLink(link);
}

function hasPlainScreen(
  { view, screen = {} }: Extract<PageLink, RunLink | HandwrittenLink>,
  isReader: boolean,
): boolean {
  const hasOnly = (value: object, ...names: string[]): boolean =>
    Object.keys(value).every((name) => names.includes(name));
  const covered = isReader ? ['panes', 'whyNot'] : [];
  return hasOnly(view, 'language') && screen !== 'damaged' && hasOnly(screen, 'selection', 'columns', ...covered);
}

/** Stops can hide values, and the rest have another layout or another picture. */
function isFreePlay(scenario: Scenario): boolean {
  const { script, code, secret, view } = scenario;
  const isPlain = script === undefined && code === undefined && secret !== true && view === undefined;
  return isPlain && getStops(scenario).length === 0 && !isSmallProtocol(scenario);
}

/** Whether the run that a link's what-if has left, if any, is free play. A what-if has the layout of that run. */
function hasFreePlayOriginal({ original }: RunLink): boolean {
  if (original === undefined) return true;
  if (original === 'damaged' || 'scene' in original.run) return false;

  const { members } = original.run;
  return ['beats', 'script', 'secret'].every((name) => !(name in members));
}

function simulateRunLink(link: RunLink, note: LinkNote | undefined): LinkedMoment | null {
  const { scenario, position } = link;
  const { fingerprint } = note ?? link;
  const { step } = note?.cursor ?? position;
  if (!isFreePlay(scenario) || !hasFreePlayOriginal(link) || step > MAX_STEPS) return null;

  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: step });
  // The page warns of a state that is not the sender's, which a preview cannot.
  if (timeline.steps < step || !stateHash(timeline.worldAt(step)).startsWith(fingerprint)) return null;
  return { scenario, timeline, step, atUs: note?.cursor.atUs ?? timeline.index.atUs(step) + position.offsetUs };
}

/**
 * Simulates a handwritten link up to its time. Null if it gets no preview, as one without a time, which plays from the
 * start.
 */
function simulateHandwrittenLink({ opens, moment, request, slips }: HandwrittenLink): LinkedMoment | null {
  if (opens === null || 'kind' in opens || !isFreePlay(opens) || request !== null || slips.length > 0) return null;
  if (moment === null || !('atMs' in moment)) return null;

  const atUs = Math.round(moment.atMs * US_PER_MS);
  const timeline = Timeline.of(scenarioToSpec(opens));
  timeline.extendTo({ atUs, maxSteps: MAX_STEPS });
  if (timeline.nextAtUs <= atUs) return null;
  return { scenario: opens, timeline, step: timeline.index.stepAt(atUs), atUs };
}
