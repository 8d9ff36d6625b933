import type { TraceEvent } from '../../engine/cluster/types.ts';
import type { InvariantName } from '../../engine/safety/invariants.ts';
import type { Goal } from '../../run/query/goal.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { principalOf } from '../../texts/principal.ts';
import { listText } from '../../texts/say/scene.ts';
import type { speechOf } from '../../texts/speech.ts';
import { fill } from '../../texts/text.ts';
import type { Texts } from '../../texts/texts.ts';
import type { NameOf } from '../../texts/types.ts';
import { type decisionIn, shareOf } from './model/chances.ts';
import type { WhatStays } from './model/needed.ts';
import type { AllRuns, Chance } from './model/search.ts';

/** The page offers this property, and tells it in words. */
export const TWO_LEADERS = 'sometimes count(up && role == "leader") >= 2';

/**
 * What the event does for which a run was found: the last one of that run or, with `isNext`, the next one of the run on show.
 * `broken`: the safety rules that it breaks. A rule that breaks none can bring the cluster to a standstill.
 */
export function decisiveText(
  goal: Goal,
  broken: readonly InvariantName[],
  { findRun, invariants }: Pick<Texts, 'findRun' | 'invariants'>,
  isNext = false,
): string {
  const words = isNext ? findRun.next : findRun.last;
  if ('source' in goal) return goal.source === TWO_LEADERS ? words.twoLeaders : words[goal.kind](goal.source);
  if (broken.length === 0) return words.standstill;
  return words.rules(broken.map((name) => invariants[name].title));
}

/** The name of the branch with the run that was found. */
export function branchText(
  goal: Goal | { readonly kind: WhatStays },
  broken: readonly InvariantName[],
  { findRun, invariants }: Pick<Texts, 'findRun' | 'invariants'>,
): string {
  if (goal.kind === 'event' || goal.kind === 'state') return findRun.branchNeeded;
  if ('source' in goal && goal.source === TWO_LEADERS) return findRun.aims.twoLeaders;
  if (goal.kind === 'sometimes') return findRun.branchShows(goal.source);
  if (goal.kind !== 'always' && broken.length === 0) return findRun.branchStill;
  return findRun.branch(goal.kind === 'always' ? goal.source : broken.map((name) => invariants[name].title).join(', '));
}

/** What was tried where every run was tried, and what was not. */
export function triedAllText(
  { lateMessages, states, servers, ...most }: AllRuns,
  { findRun, ...texts }: Pick<Texts, 'findRun' | 'and' | 'betweenNames'>,
): string {
  const names = Object.keys(findRun.bounds) as (keyof typeof findRun.bounds)[];
  const allowed = names.filter((name) => most[name] > 0);
  const bounds = listText(
    allowed.map((name) => fill(findRun.bounds[name], { count: most[name] })),
    texts,
  );
  const tried = fill(findRun.triedAll, { servers, bounds, states: states.toLocaleString('en') });
  return lateMessages ? tried : `${tried} ${findRun.lateLeftOut}`;
}

/** How much more likely an event has made it that a safety rule falls. */
export function decisionText(
  { before, after }: NonNullable<ReturnType<typeof decisionIn>>,
  rule: InvariantName,
  { findRun, invariants }: Pick<Texts, 'findRun' | 'invariants'>,
): string {
  const percent = (chance: Chance): number => Math.round(shareOf(chance) * 100);
  return fill(findRun.decidedBy, { rule: invariants[rule].title, before: percent(before), after: percent(after) });
}

/** What a step is told by; null if it says nothing. */
export interface ToldStep {
  readonly step: number;
  readonly event: TraceEvent | null;
}

/** What happens in the last `length` steps up to this one: the part of the run that the search has chosen. */
export function toldSteps(timeline: Timeline, step: number, length: number): readonly ToldStep[] {
  return Array.from({ length }, (_, nth) => step - length + 1 + nth).map((one) => ({
    step: one,
    event: principalOf(timeline.eventsOf(one)),
  }));
}

/** A run that a search has found, from the start of the search to the step that decides. */
export interface FoundSteps {
  readonly goal: Goal;
  readonly broken: readonly InvariantName[];
  readonly steps: readonly ToldStep[];
  readonly name: NameOf;
}

type Speaker = Pick<Texts, 'findRun' | 'invariants' | 'fullStop' | 'betweenSentences'> &
  Pick<ReturnType<typeof speechOf>, 'describe'>;

/** The languages that the stops are written in. */
export type Speakers = { readonly en: Speaker } & { readonly [language: string]: Speaker };

/** A stop of a scenario: right after this step, with its text in each language. */
interface ToldStop {
  readonly afterStep: number;
  readonly text: { readonly en: string } & { readonly [language: string]: string };
}

/** A stop tells of at most so many events, so that its card stays small. */
const EVENTS_OF_STOP = 5;
/** Of a long run only the end is told, so that its link can be sent. */
const MOST_STOPS = 8;

/**
 * Stops that tell the run to whoever opens it. Each tells what has happened since the one before it, and the last one, right
 * before the event that decides, also what this event will do.
 */
export function foundStops(found: FoundSteps, speakers: Speakers): readonly ToldStop[] {
  const last = found.steps.at(-1);
  if (last === undefined) return [];
  const parts = partsOf(found.steps.slice(0, -1)).slice(-MOST_STOPS);
  return parts.map((part, nth) => {
    const isLast = nth === parts.length - 1;
    const textIn = (speaker: Speaker): string => {
      const told = part.map(({ event }) => `${speaker.describe(event, found.name).title}${speaker.fullStop}`);
      return [...told, ...(isLast ? decision(found, last, speaker) : [])].join(speaker.betweenSentences);
    };
    const text = Object.entries(speakers).map(([language, speaker]) => [language, textIn(speaker)]);
    const step = isLast ? last.step - 1 : (part.at(-1)?.step ?? 0);
    return { afterStep: step, text: Object.fromEntries(text) as ToldStop['text'] };
  });
}

interface Telling extends ToldStep {
  readonly event: TraceEvent;
}

/** An election or a crash begins another part. There is one even if nothing happens before the event that decides. */
function partsOf(steps: readonly ToldStep[]): readonly (readonly Telling[])[] {
  let part: Telling[] = [];
  const parts = [part];
  for (const { step, event } of steps) {
    if (event === null) continue;
    if (part.length === EVENTS_OF_STOP || (part.length > 0 && isTurn(event))) {
      part = [];
      parts.push(part);
    }
    part.push({ step, event });
  }
  return parts;
}

function isTurn({ fact }: TraceEvent): boolean {
  if (fact.type !== 'RoleChanged') return fact.type === 'Crashed';
  // With PreVote, an election begins when the server asks whether it could win.
  return fact.to === 'pre-candidate' || (fact.to === 'candidate' && fact.from !== 'pre-candidate');
}

/** Which rule the next event breaks, and what happens in it. */
function decision({ goal, broken, name }: FoundSteps, { event }: ToldStep, speaker: Speaker): readonly string[] {
  const what = decisiveText(goal, broken, speaker, true);
  return event === null ? [what] : [what, speaker.describe(event, name).sentence];
}
