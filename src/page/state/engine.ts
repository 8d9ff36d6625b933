import { assert } from '../../base/assert.ts';
import { defaultScenario } from '../../run/scenario/defaults.ts';
import type { Scenario } from '../../run/scenario/types.ts';
import { StepIndex } from '../../run/timeline/step-index.ts';
import type { StopFinder } from '../../run/timeline/stop-finder.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { firstMoment, type PrerecordedRunStart } from './first-moment.ts';
import type { AppState } from './types.ts';

/** What the store needs of the engine. It is loaded while the first picture is drawn. */
interface Engine {
  readonly createTimeline: (scenario: Scenario) => Timeline;
  /** The stops of the scenario on show, in its run. */
  readonly findStops: (state: AppState) => StopFinder;
  /** Works out what the views want to know of every step. */
  readonly precomputeStepData: (run: Timeline) => void;
}

let engine: Engine | null = null;

export function provideEngine(loaded: Engine): void {
  engine = loaded;
}

/** To be waited for before a run is played, branched or explained. */
export async function loadEngine(): Promise<void> {
  await import('./whole-engine.ts');
  for (const callback of loadCallbacks.splice(0)) callback();
}

const loadCallbacks: (() => void)[] = [];

/** Does something when the engine comes, before whoever has loaded it goes on. */
export function onEngineLoaded(callback: () => void): void {
  loadCallbacks.push(callback);
}

/** The run of a scenario. Before the engine is loaded there is only the recorded start of the first visit's run. */
export function createTimeline(scenario: Scenario): Timeline {
  if (engine !== null) return engine.createTimeline(scenario);
  assert(scenario === defaultScenario, 'the engine is loaded before another run than the first visit’s is opened');
  return createPrerecordedTimeline(JSON.parse(firstMoment) as PrerecordedRunStart);
}

export function getStopFinderFromEngine(state: AppState): StopFinder {
  assert(engine !== null, 'the engine is loaded before a scene is opened');
  return engine.findStops(state);
}

/** To be called now and then on a long way: at its end all of it at once would take too long. */
export function precomputeStepData(run: Timeline): void {
  engine?.precomputeStepData(run);
}

/** The same list each time, or React would take it for new ones without end. */
const NO_EVENTS: readonly never[] = [];

/** What the first picture asks of a run. It stands at its last recorded step, and does not grow. */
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
