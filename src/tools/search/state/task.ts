import type { BrokenRuleName } from '../../../engine/broken-rules/broken-rules.ts';
import type { InvariantName } from '../../../engine/safety/invariants.ts';
import type { SearchGoal } from '../../../run/query/goal.ts';
import type { Scenario } from '../../../run/scenario/types.ts';
import type { SearchMethodName } from '../model/methods.ts';
import type { MinimizationTarget } from '../model/minimize-run.ts';
import type { ClientVisibleHarm } from '../model/moves.ts';
import type { SearchProgress } from '../model/search.ts';

/** A run that goes wrong, or the run on show up to this moment without all that its last event or its state does not need. */
export type SearchObjective = SearchGoal | { readonly kind: MinimizationTarget };

export function isMinimizationObjective(aim: SearchObjective): aim is { readonly kind: MinimizationTarget } {
  return aim.kind === 'event' || aim.kind === 'state';
}

/** The ways to reach an aim. */
export type SearchStrategyName = SearchMethodName | 'needed';

/** What to look for, and from where on. Plain data, because it goes to a worker. */
export interface SearchTask {
  readonly aim: SearchObjective;
  /** The run, with all that was done in it, and the event after which it is to go on in another way. */
  readonly scenario: Scenario;
  readonly step: number;
  /** The rule to break in a new cluster; null if the run is searched with the rules that it has. */
  readonly breaking: BrokenRuleName | null;
  /** A cluster in which this broken rule has done other harm already. Most likely it does more there. */
  readonly known?: Scenario;
  /** Another seed leads to other random runs. */
  readonly seed: number;
}

/** A run that was found. */
export interface FoundScenario {
  readonly scenario: Scenario;
  /** The event that decides, and how many there are from the start of the search up to it. */
  readonly step: number;
  readonly length: number;
  readonly broken: readonly InvariantName[];
  readonly harm?: ClientVisibleHarm | undefined;
  /** How many actions of the scenario come after the event that decides, and show the harm. */
  readonly later: number;
}

/** How far a search is. */
export interface SearchProgressReport extends Omit<SearchProgress, 'foundRun'> {
  readonly spentMs: number;
  /** Bytes, where the browser tells. */
  readonly memory: number | null;
  readonly found: FoundScenario | null;
}
