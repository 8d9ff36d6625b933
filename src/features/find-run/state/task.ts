import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import type { InvariantName } from '#engine/safety/invariants.ts';
import type { SearchGoal } from '#scenario/conditions/goal.ts';
import { getHostLabel, type Scenario, serverCount } from '#scenario/types.ts';
import type { SearchMethodName } from '../model/methods.ts';
import type { MinimizationTarget } from '../model/minimize-run.ts';
import type { ClientVisibleHarm } from '../model/moves.ts';
import type { SearchProgress } from '../model/search.ts';

/**
 * What a search does: find a run that reaches a goal, or minimise the current run while preserving its last event or
 * state.
 */
export type SearchObjective = SearchGoal | { readonly kind: MinimizationTarget };

export function isMinimizationObjective(aim: SearchObjective): aim is { readonly kind: MinimizationTarget } {
  return aim.kind === 'event' || aim.kind === 'state';
}

/** Returns the names by which a property refers to the servers of a script. Undefined without a script. */
export function getScriptServerNames(scenario: Scenario): readonly string[] | undefined {
  if (scenario.script === undefined) return undefined;
  return Array.from({ length: serverCount(scenario) }, (_, index) => getHostLabel(scenario, index + 1));
}

/** A search method, or `needed` for minimisation. */
export type SearchStrategyName = SearchMethodName | 'needed';

/** What to search for and where to start. It is plain data, because it is sent to a worker. */
export interface SearchTask {
  readonly aim: SearchObjective;
  /** The run with all its actions, and the step after which the search diverges from it. */
  readonly scenario: Scenario;
  readonly step: number;
  /** The rule to break in a new cluster, or null to search the run with its own rules. */
  readonly breaking: BrokenRuleName | null;
  /** A cluster in which this broken rule already caused another violation, and is therefore likely to cause more. */
  readonly known?: Scenario;
  /** Whether the first violated guarantee is enough, even if no client can see it. */
  readonly endsAtHarm?: boolean;
  /** The seed of the random runs. */
  readonly seed: number;
}

/** A found run, as a scenario. */
export interface FoundScenario {
  readonly scenario: Scenario;
  /** The step of the decisive event, and the number of events from the search's start up to it. */
  readonly step: number;
  readonly length: number;
  readonly broken: readonly InvariantName[];
  readonly harm?: ClientVisibleHarm | undefined;
  /** The number of actions after the decisive event, which demonstrate the harm. */
  readonly later: number;
  /** Whether it shows the harm at which its search ends. */
  readonly isFinal?: boolean;
}

/** A search's progress and best result so far. */
export interface SearchProgressReport extends Omit<SearchProgress, 'foundRun'> {
  readonly spentMs: number;
  /** The heap size in bytes, or null if the browser does not report it. */
  readonly memory: number | null;
  readonly found: FoundScenario | null;
}
