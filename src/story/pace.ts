import {
  getAllowedSpeed,
  listFlightLimits,
  MIN_FLIGHT_MS,
  type Pace,
  RAMP_MS,
  type SpeedLimit,
  stretchTo,
} from '#timeline/playback/speed-limits.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { type Headline, listHeadlines } from './headlines.ts';

/** Wall-clock ms for which a headline stands at least. */
const READING_MS: Readonly<Record<Headline['urgency'], number>> = { action: 2200, routine: 2200, outcome: 3200 };
/** Wall-clock ms that a message takes if its arrival is a headline. */
const FLIGHT_MS = 1000;
/** Wall-clock ms that the longest election timeout takes while a headline is coming, and while none is. */
const HURRIED_TIMEOUT_MS = 4500;
const IDLE_TIMEOUT_MS = 20_000;
/** The lookahead in election timeouts. It must outlast the longest reading time at the hurried pace. */
const LOOKAHEAD_TIMEOUTS = 1.25;
/** Bounds the cost of a frame in a run with very many events. */
const MAX_LOOKAHEAD_STEPS = 600;

/**
 * Chooses the playback speed for each moment of a run, so that every headline can be read and little time is spent waiting.
 * The pace follows from the run and the moment alone, so two windows that play the same run stay together.
 */
export class Pacer {
  private readonly timeline: Timeline;
  /** Looking ahead in the run itself would give it a future, and the user's next action would start a branch. */
  private copy: Timeline | null = null;
  private cached: { readonly first: number; readonly last: number; readonly pace: Pace } | null = null;

  constructor(timeline: Timeline) {
    this.timeline = timeline;
  }

  /** `step` is the last step at or before `atUs`. */
  getPace(step: number, atUs: number): Pace {
    const lookaheadUs = LOOKAHEAD_TIMEOUTS * this.timeline.spec.electionTimeout.highUs;
    const run = this.lookAhead(step, atUs + lookaheadUs);
    const first = Math.max(step - MAX_LOOKAHEAD_STEPS, run.index.stepAt(atUs - lookaheadUs));
    const last = Math.min(step + MAX_LOOKAHEAD_STEPS, run.index.stepAt(atUs + lookaheadUs));

    if (this.cached?.first !== first || this.cached.last !== last)
      this.cached = { first, last, pace: createPace(run, first, last) };
    return this.cached.pace;
  }

  private lookAhead(step: number, atUs: number): Timeline {
    const { timeline } = this;
    if (this.copy === null || this.copy.steps < step)
      this.copy = timeline.branchWithActionList(timeline.steps, timeline.spec.actions);
    this.copy.extendTo({ atUs, steps: step + MAX_LOOKAHEAD_STEPS });
    return this.copy;
  }
}

function createPace(run: Timeline, firstStep: number, lastStep: number): Pace {
  const timeoutUs = run.spec.electionTimeout.highUs;
  const headlines = listHeadlines(run, firstStep, lastStep);
  const limits = [
    ...listFlightLimits(run, firstStep, lastStep),
    ...headlines.flatMap((headline, index) => listHeadlineLimits(headline, headlines[index + 1])),
  ];

  // Playback hurries towards a headline that is in sight, and until the last planned action.
  const hurried = headlines.map(({ atUs }) => ({ fromUs: atUs - LOOKAHEAD_TIMEOUTS * timeoutUs, toUs: atUs }));
  hurried.push({ fromUs: -Infinity, toUs: getLastPlannedUs(run.spec) });

  return (atUs) => {
    const depthUs = Math.max(0, ...hurried.map(({ fromUs, toUs }) => Math.min(atUs - fromUs, toUs - atUs)));
    const cruising = Math.min(timeoutUs / HURRIED_TIMEOUT_MS, timeoutUs / IDLE_TIMEOUT_MS + depthUs / RAMP_MS);
    return Math.min(cruising, getAllowedSpeed(limits, atUs));
  };
}

function getLastPlannedUs({ actions }: Timeline['spec']): number {
  return actions.reduce(
    (last, { place, off }) => (off !== true && 'atUs' in place ? Math.max(last, place.atUs) : last),
    0,
  );
}

/** Leaves time to read a headline, and to see the message that causes it and those that it sends, even if they are lost. */
function listHeadlineLimits({ fact, urgency, atUs }: Headline, next?: Headline): SpeedLimit[] {
  const [step] = fact.steps;
  const limits = next === undefined ? [] : stretchTo(READING_MS[urgency], atUs, next.atUs);

  if (step.transit !== null) limits.push(...stretchTo(FLIGHT_MS, step.transit.envelope.sentAtUs, step.atUs));

  const sent = step.facts.flatMap((event) =>
    event.type === 'MessageSent' && !event.envelope.held ? event.envelope : [],
  );
  const firstEndUs = Math.min(...sent.map(({ dueAtUs }) => dueAtUs));
  const areAllLost = sent.length > 0 && sent.every(({ doomed }) => doomed);
  if (areAllLost) limits.push(...stretchTo(MIN_FLIGHT_MS, step.atUs, firstEndUs));
  return limits;
}
