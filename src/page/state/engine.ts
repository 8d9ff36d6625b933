import { assert } from '../../base/assert.ts';
import { defaultScenario } from '../../run/scenario/defaults.ts';
import type { Scenario } from '../../run/scenario/types.ts';
import { StepIndex } from '../../run/timeline/step-index.ts';
import type { StopFinder } from '../../run/timeline/stop-finder.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { firstMoment, type PrerecordedRunStart } from './first-moment.ts';
import type { AppState } from './types.ts';

/** The engine functions that the store needs. They are loaded lazily, during the first render. */
interface Engine {
  readonly createTimeline: (scenario: Scenario) => Timeline;
  /** Locates the current scenario's stops in its run. */
  readonly findStops: (state: AppState) => StopFinder;
  /** Computes the per-step data that the views need. */
  readonly precomputeStepData: (run: Timeline) => void;
}

let engine: Engine | null = null;

export function provideEngine(loaded: Engine): void {
  engine = loaded;
}

/**
 * Creates the timeline of a scenario. Until the engine has loaded, only the prerecorded first-visit run is available.
 */
export function createTimeline(scenario: Scenario): Timeline {
  if (engine !== null) return engine.createTimeline(scenario);
  assert(scenario === defaultScenario, 'the engine must be loaded before any scenario but the default one is opened');
  return createPrerecordedTimeline(JSON.parse(firstMoment) as PrerecordedRunStart);
}

export function getStopFinderFromEngine(state: AppState): StopFinder {
  assert(engine !== null, 'the engine must be loaded before a scene is opened');
  return engine.findStops(state);
}

/** Call periodically during a long seek, because computing everything at the end would block for too long. */
export function precomputeStepData(run: Timeline): void {
  engine?.precomputeStepData(run);
}

/** A shared instance, because returning a new array each time would make React re-render endlessly. */
const NO_EVENTS: readonly never[] = [];

/** A stub timeline with only what the first render needs. It stays at its last recorded step and never grows. */
function createPrerecordedTimeline({ steps, termChanges, spec, world }: PrerecordedRunStart): Timeline {
  const index = StepIndex.empty();
  for (const [atUs, server, kind, marks] of steps) index.push(atUs, server, kind, marks);
  const run = {
    index,
    steps: index.steps,
    endUs: index.atUs(index.steps),
    nextAtUs: Infinity,
    termChanges,
    violations: [],
    staleReads: [],
    spec: { ...spec, actions: [] },
    worldAt: () => world,
    eventsOf: () => NO_EVENTS,
    actionsUntil: () => NO_EVENTS,
    extendTo: () => 0,
  };
  return run as unknown as Timeline;
}
