import type { InvariantName } from '../../engine/safety/invariants.ts';
import type { SearchGoal } from '../../run/query/goal.ts';
import { formatListWithAnd } from '../../texts/say/event-context.ts';
import { fillTemplate } from '../../texts/text.ts';
import type { TextTemplates } from '../../texts/texts.ts';
import type { HostNamer } from '../../texts/types.ts';
import { type decisionIn, shareOf } from './model/chances.ts';
import type { Harm } from './model/moves.ts';
import type { WhatStays } from './model/needed.ts';
import type { AllRuns, Chance } from './model/search.ts';

/** The page offers this property, and tells it in words. */
export const TWO_LEADERS = 'sometimes count(up && role == "leader") >= 2';

/** How a run ends that was found: the safety rules that its last event breaks, and what the users of the cluster notice. */
export interface Ending {
  readonly broken: readonly InvariantName[];
  readonly harm?: Harm | undefined;
}

export type Words = Pick<
  TextTemplates,
  'findRun' | 'invariants' | 'results' | 'and' | 'betweenNames' | 'betweenSentences'
>;

/** What the event does for which a run was found: the last one of that run or, with `isNext`, the next one of the run on show. */
export function decisiveText(
  goal: SearchGoal,
  { broken, harm }: Ending,
  name: HostNamer,
  texts: Words,
  isNext = false,
): string {
  const { findRun, invariants } = texts;
  const words = isNext ? findRun.next : findRun.last;
  if ('source' in goal) return goal.source === TWO_LEADERS ? words.twoLeaders : words[goal.kind](goal.source);
  if (harm?.kind === 'standstill') return words.standstill;
  if (harm?.kind === 'leftOut') {
    return fillTemplate(words.leftOut, {
      servers: formatListWithAnd(harm.servers.map(name), texts),
      count: harm.servers.length,
    });
  }
  if (harm?.kind !== 'lostValue') return words.rules(broken.map((rule) => invariants[rule].title));
  return fillTemplate(words.lostValue, lostValues(harm, name, texts));
}

export function lostValues(harm: Extract<Harm, { readonly kind: 'lostValue' }>, name: HostNamer, { results }: Words) {
  const [value, instead] = [harm.value ?? results.nothing, harm.instead ?? results.nothing];
  return { client: name(harm.client), key: harm.key, value, instead };
}

/** The name of the branch with the run that was found. */
export function branchText(
  goal: SearchGoal | { readonly kind: WhatStays },
  broken: readonly InvariantName[],
  { findRun, invariants }: Pick<TextTemplates, 'findRun' | 'invariants'>,
): string {
  if (goal.kind === 'event' || goal.kind === 'state') return findRun.branchNeeded;
  if ('source' in goal && goal.source === TWO_LEADERS) return findRun.aims.twoLeaders;
  if (goal.kind === 'sometimes') return findRun.branchShows(goal.source);
  return findRun.branch(goal.kind === 'always' ? goal.source : broken.map((name) => invariants[name].title).join(', '));
}

/** What was tried where every run was tried, and what was not. */
export function triedAllText(
  { lateMessages, states, servers, ...most }: AllRuns,
  { findRun, ...texts }: Pick<TextTemplates, 'findRun' | 'and' | 'betweenNames'>,
): string {
  const names = Object.keys(findRun.bounds) as (keyof typeof findRun.bounds)[];
  const allowed = names.filter((name) => most[name] > 0);
  const bounds = formatListWithAnd(
    allowed.map((name) => fillTemplate(findRun.bounds[name], { count: most[name] })),
    texts,
  );
  const tried = fillTemplate(findRun.triedAll, { servers, bounds, states: states.toLocaleString('en') });
  return lateMessages ? tried : `${tried} ${findRun.lateLeftOut}`;
}

/** How much more likely an event has made it that a safety rule falls. */
export function decisionText(
  { before, after }: NonNullable<ReturnType<typeof decisionIn>>,
  rule: InvariantName,
  { findRun, invariants }: Pick<TextTemplates, 'findRun' | 'invariants'>,
): string {
  const percent = (chance: Chance): number => Math.round(shareOf(chance) * 100);
  return fillTemplate(findRun.decidedBy, {
    rule: invariants[rule].title,
    before: percent(before),
    after: percent(after),
  });
}
