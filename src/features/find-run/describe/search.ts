import { assert } from '#base/assert.ts';
import type { InvariantName } from '#engine/safety/invariants.ts';
import type { SearchGoal } from '#scenario/conditions/goal.ts';
import { formatListWithAnd } from '#texts/describe/events/event-context.ts';
import { fillTemplate } from '#texts/template.ts';
import type { HostNamer } from '#texts/types.ts';
import type { ScriptedCounterexample } from '../model/counterexample-script.ts';
import type { MinimizationTarget } from '../model/minimize-run.ts';
import type { ClientVisibleHarm } from '../model/moves.ts';
import { countFoundSteps } from '../model/played-counterexample.ts';
import type { ExhaustiveSearchCoverage } from '../model/search.ts';
import type { SearchTexts } from '../texts/index.ts';

/** A predefined property that the page offers and describes in plain words. */
export const TWO_LEADERS_PROPERTY = 'sometimes count(up && role == "leader") >= 2';

/** The outcome of a found run: the invariants that its last event violates, and the harm that clients observe. */
export interface FoundRunOutcome {
  readonly broken: readonly InvariantName[];
  readonly harm?: ClientVisibleHarm | undefined;
}

/** Describes the event that reaches the goal, as the run's last event or, if `isNext` is true, as the upcoming one. */
export function describeDecisiveEvent(
  goal: SearchGoal,
  { broken, harm }: FoundRunOutcome,
  name: HostNamer,
  texts: SearchTexts,
  isNext = false,
): string {
  const { findRun, invariants } = texts;
  const messages = isNext ? findRun.next : findRun.last;
  if ('source' in goal)
    return goal.source === TWO_LEADERS_PROPERTY ? messages.twoLeaders : messages[goal.kind](goal.source);

  if (harm?.kind === 'standstill') return messages.standstill;
  if (harm?.kind === 'leftOut') {
    return fillTemplate(messages.leftOut, {
      servers: formatListWithAnd(harm.servers.map(name), texts),
      count: harm.servers.length,
    });
  }
  if (harm?.kind !== 'lostValue') return messages.rules(broken.map((rule) => invariants[rule].title));
  return fillTemplate(messages.lostValue, getLostValuePlaceholders(harm, name, texts));
}

/** Says how long a found run is. One that continues the user's run counts only the events after `forkStep`. */
export function describeFoundRun(length: number, forkStep: number, ending: string, { findRun }: SearchTexts): string {
  return forkStep === 0 ? findRun.found(length, ending) : findRun.foundAfter(length, forkStep, ending);
}

/** Says how long a counterexample's script is, and which line does the harm. */
export function describeFoundScript(
  script: ScriptedCounterexample,
  isContinued: boolean,
  { findRun, invariants }: SearchTexts,
): string {
  assert(script.invariant !== null, 'a search writes no script for a stall');
  const describe = isContinued ? findRun.script.continued : findRun.script.found;
  return describe(countFoundSteps(script), invariants[script.invariant].title);
}

export function getLostValuePlaceholders(
  harm: Extract<ClientVisibleHarm, { readonly kind: 'lostValue' }>,
  name: HostNamer,
  { results }: SearchTexts,
) {
  const value = harm.value ?? results.nothing;
  const instead = harm.instead ?? results.nothing;
  return { client: name(harm.client), key: harm.key, value, instead };
}

/** Returns the name of the branch that holds a found run. */
export function getFoundRunBranchName(
  goal: SearchGoal | { readonly kind: MinimizationTarget },
  broken: readonly InvariantName[],
  { findRun, invariants }: Pick<SearchTexts, 'findRun' | 'invariants'>,
): string {
  if (goal.kind === 'event' || goal.kind === 'state') return findRun.branchNeeded;
  if ('source' in goal && goal.source === TWO_LEADERS_PROPERTY) return findRun.aims.twoLeaders;
  if (goal.kind === 'sometimes') return findRun.branchShows(goal.source);
  return findRun.branch(goal.kind === 'always' ? goal.source : broken.map((name) => invariants[name].title).join(', '));
}

/** Describes what an exhaustive search has covered, and what it left out. */
export function describeExhaustiveCoverage(
  { lateMessages, states, servers, ...limits }: ExhaustiveSearchCoverage,
  { findRun, ...texts }: Pick<SearchTexts, 'findRun' | 'and' | 'betweenNames'>,
): string {
  const names = Object.keys(findRun.bounds) as (keyof typeof findRun.bounds)[];
  const allowed = names.filter((name) => limits[name] > 0);
  const bounds = formatListWithAnd(
    allowed.map((name) => fillTemplate(findRun.bounds[name], { count: limits[name] })),
    texts,
  );
  const tried = fillTemplate(findRun.triedAll, { servers, bounds, states: states.toLocaleString('en') });
  return lateMessages ? tried : `${tried} ${findRun.lateLeftOut}`;
}
