import type { InvariantName } from '../../engine/safety/invariants.ts';
import type { SearchGoal } from '../../run/query/goal.ts';
import { formatListWithAnd } from '../../texts/say/event-context.ts';
import { fillTemplate } from '../../texts/text.ts';
import type { TextTemplates } from '../../texts/texts.ts';
import type { HostNamer } from '../../texts/types.ts';
import type { MinimizationTarget } from './model/minimize-run.ts';
import type { ClientVisibleHarm } from './model/moves.ts';
import { type findDecisiveStep, getRolloutHitRate } from './model/outcome-probability.ts';
import type { ExhaustiveSearchCoverage, StepRolloutCounts } from './model/search.ts';

/** The page offers this property, and tells it in words. */
export const TWO_LEADERS_PROPERTY = 'sometimes count(up && role == "leader") >= 2';

/** How a run ends that was found: the safety rules that its last event breaks, and what the users of the cluster notice. */
export interface FoundRunOutcome {
  readonly broken: readonly InvariantName[];
  readonly harm?: ClientVisibleHarm | undefined;
}

export type SearchTexts = Pick<
  TextTemplates,
  'findRun' | 'invariants' | 'results' | 'and' | 'betweenNames' | 'betweenSentences'
>;

/** What the event does for which a run was found: the last one of that run or, with `isNext`, the next one of the run on show. */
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

export function getLostValuePlaceholders(
  harm: Extract<ClientVisibleHarm, { readonly kind: 'lostValue' }>,
  name: HostNamer,
  { results }: SearchTexts,
) {
  const [value, instead] = [harm.value ?? results.nothing, harm.instead ?? results.nothing];
  return { client: name(harm.client), key: harm.key, value, instead };
}

/** The name of the branch with the run that was found. */
export function getFoundRunBranchName(
  goal: SearchGoal | { readonly kind: MinimizationTarget },
  broken: readonly InvariantName[],
  { findRun, invariants }: Pick<TextTemplates, 'findRun' | 'invariants'>,
): string {
  if (goal.kind === 'event' || goal.kind === 'state') return findRun.branchNeeded;
  if ('source' in goal && goal.source === TWO_LEADERS_PROPERTY) return findRun.aims.twoLeaders;
  if (goal.kind === 'sometimes') return findRun.branchShows(goal.source);
  return findRun.branch(goal.kind === 'always' ? goal.source : broken.map((name) => invariants[name].title).join(', '));
}

/** What was tried where every run was tried, and what was not. */
export function describeExhaustiveCoverage(
  { lateMessages, states, servers, ...limits }: ExhaustiveSearchCoverage,
  { findRun, ...texts }: Pick<TextTemplates, 'findRun' | 'and' | 'betweenNames'>,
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

/** How much more likely an event has made it that a safety rule falls. */
export function describeProbabilityJump(
  { before, after }: NonNullable<ReturnType<typeof findDecisiveStep>>,
  rule: InvariantName,
  { findRun, invariants }: Pick<TextTemplates, 'findRun' | 'invariants'>,
): string {
  const percent = (chance: StepRolloutCounts): number => Math.round(getRolloutHitRate(chance) * 100);
  return fillTemplate(findRun.decidedBy, {
    rule: invariants[rule].title,
    before: percent(before),
    after: percent(after),
  });
}
