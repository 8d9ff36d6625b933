import type { BrokenRuleName } from '../../../engine/broken-rules/broken-rules.ts';
import type { InvariantName } from '../../../engine/safety/invariants.ts';
import type { SearchGoal } from '../../../run/query/goal.ts';
import type { Scenario } from '../../../run/scenario/types.ts';
import type { MethodName } from '../model/methods.ts';
import type { Harm } from '../model/moves.ts';
import type { WhatStays } from '../model/needed.ts';
import type { Progress } from '../model/search.ts';

/** A run that goes wrong, or the run on show up to this moment without all that its last event or its state does not need. */
export type Aim = SearchGoal | { readonly kind: WhatStays };

export function isShortening(aim: Aim): aim is { readonly kind: WhatStays } {
  return aim.kind === 'event' || aim.kind === 'state';
}

/** The ways to reach an aim. */
export type Way = MethodName | 'needed';

/** What to look for, and from where on. Plain data, because it goes to a worker. */
export interface SearchTask {
  readonly aim: Aim;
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
  readonly harm?: Harm | undefined;
  /** How many actions of the scenario come after the event that decides, and show the harm. */
  readonly later: number;
}

/** How far a search is. */
export interface SearchReport extends Omit<Progress, 'foundRun'> {
  readonly spentMs: number;
  /** Bytes, where the browser tells. */
  readonly memory: number | null;
  readonly found: FoundScenario | null;
}
