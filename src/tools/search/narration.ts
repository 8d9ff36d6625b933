import type { TraceEvent, World } from '../../engine/cluster/types.ts';
import type { InvariantName } from '../../engine/safety/invariants.ts';
import { type Configuration, membersOf, type ServerId, votersOf } from '../../raft/configuration.ts';
import type { Server } from '../../raft/server.ts';
import type { SearchGoal } from '../../run/query/goal.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { formatListWithAnd } from '../../texts/describe/event-context.ts';
import { pickPrincipalEvent } from '../../texts/principal.ts';
import { fillTemplate, fillTemplateUnchecked } from '../../texts/text.ts';
import type { HostNamer } from '../../texts/types.ts';
import { describeDecisiveEvent, type FoundRunOutcome, getLostValuePlaceholders } from './describe.ts';
import type { SearchTexts } from './texts/index.ts';

/** One step of a found run, with what its narration needs. */

export interface NarratedStep {
  readonly step: number;
  /** The step's main event, or null if there is nothing to narrate. */
  readonly event: TraceEvent | null;
  /** Side effects on the step's server that are needed to understand the run. */
  readonly remarks: readonly Remark[];
  /** The invariants first violated in this step, unless it is the last step. */
  readonly falls: readonly InvariantName[];
}

interface Remark {
  readonly kind: keyof SearchTexts['findRun']['remarks'];
  readonly server: ServerId;
  readonly others: readonly ServerId[];
}

/** Narrates the last `length` steps up to `step`, which are the part of the run that the search chose. */
export function narrateSteps(timeline: Timeline, step: number, length: number): readonly NarratedStep[] {
  const { violations } = timeline;
  const firstViolations = violations.filter(
    (violation) => violation === violations.find(({ invariant }) => invariant === violation.invariant),
  );
  return Array.from({ length }, (_, nth) => step - length + 1 + nth).map((narratedStep) => {
    const events = timeline.eventsOf(narratedStep);
    const before = timeline.worldAt(narratedStep - 1);
    const after = timeline.worldAt(narratedStep);
    return {
      step: narratedStep,
      event: pickPrincipalEvent(events),
      remarks: events.flatMap((event) => collectRemarks(event, before, after)),
      falls: firstViolations
        .filter((first) => first.step === narratedStep && narratedStep < step)
        .map(({ invariant }) => invariant),
    };
  });
}

function findServer({ hosts }: World, id: number | null): Server | null {
  const state = hosts.find(({ address }) => address === id)?.state;
  return state?.kind === 'server' ? state.raft : null;
}

function collectRemarks({ fact, server: id }: TraceEvent, before: World, after: World): readonly Remark[] {
  const was = findServer(before, id);
  if (was === null) return [];
  if (fact.type === 'ConfigurationAdopted') return describeMembershipChanges(was, fact.configuration);
  if (fact.type !== 'RoleChanged' || fact.from !== 'leader') return [];
  if (fact.edge !== 'stepsDown') return [{ kind: 'newerTerm', server: was.id, others: [] }];
  if (fact.decision?.rule !== 'checkQuorumRule') return [{ kind: 'noVoter', server: was.id, others: [] }];
  return [{ kind: 'noMajority', server: was.id, others: [] }, ...explainMissingResponses(was, after)];
}

/** Returns remarks on added and removed servers. A joint configuration is described by its target. */
function describeMembershipChanges({ id: server, configuration: old }: Server, next: Configuration): readonly Remark[] {
  // A joining server has no previous configuration, so all members would appear new.
  if (old.voters.length === 0) return [];
  const members = membersOf({ ...next, old: null });
  const voters = next.voters;
  const remarks: readonly Remark[] = [
    { kind: 'removed', server, others: membersOf({ ...old, old: null }).filter((id) => !members.includes(id)) },
    { kind: 'added', server, others: voters.filter((id) => !old.voters.includes(id)) },
    { kind: 'learners', server, others: next.learners.filter((id) => !old.learners.includes(id)) },
    {
      kind: 'jointEnds',
      server,
      others: next.old === null ? (old.old ?? []).filter((id) => !voters.includes(id)) : [],
    },
  ];
  return remarks.filter(({ others }) => others.length > 0);
}

/** Explains why the other voters did not answer a leader. In a found run, their messages are usually just delayed. */
function explainMissingResponses(
  { id: server, configuration }: Server,
  { hosts, links, queue }: World,
): readonly Remark[] {
  const isCut = (from: ServerId, to: ServerId): boolean => links[(from - 1) * hosts.length + to - 1]?.cut === true;
  const getReason = (id: ServerId): Remark['kind'] | null => {
    if (hosts[id - 1]?.up === false) return 'crashed';
    if (isCut(server, id) || isCut(id, server)) return 'cut';
    const ends = [server, id];
    const isLate = queue.some((item) => item.kind === 'envelope' && ends.includes(item.from) && ends.includes(item.to));
    return isLate ? 'late' : null;
  };
  const voters = votersOf(configuration).filter((id) => id !== server);
  return (['crashed', 'cut', 'late'] as const)
    .map((kind) => ({ kind, server, others: voters.filter((id) => getReason(id) === kind) }))
    .filter(({ others }) => others.length > 0);
}

/** Formats a step as a list item: just its title, or full sentences if it has remarks. */
export function describeNarratedStep(narrated: NarratedStep, name: HostNamer, texts: SearchTexts): string {
  if (narrated.event === null) return '';
  const more = describeRemarks(narrated, name, texts);
  const { title } = texts.describe(narrated.event, name);
  return more.length === 0 ? title : [`${title}${texts.fullStop}`, ...more].join(texts.betweenSentences);
}

function describeRemarks({ remarks, falls }: NarratedStep, name: HostNamer, texts: SearchTexts): readonly string[] {
  const { findRun: messages, invariants } = texts;
  const sentences = remarks.map(({ kind, server, others }) =>
    fillTemplateUnchecked(messages.remarks[kind], {
      who: name(server),
      others: formatListWithAnd(others.map(name), texts),
      count: others.length,
    }),
  );
  return falls.length === 0
    ? sentences
    : [...sentences, messages.fallsHere(falls.map((rule) => invariants[rule].title))];
}

/** A found run from the start of the search to the decisive step. */
export interface NarratedFoundRun extends FoundRunOutcome {
  readonly goal: SearchGoal;
  readonly steps: readonly NarratedStep[];
  readonly name: HostNamer;
}

/** The texts of each language in which the stops are written. */
export type NarrationTextsByLanguage = { readonly en: SearchTexts } & {
  readonly [language: string]: SearchTexts;
};

/** A scenario stop right after this step, with its text in each language. */
interface NarrationStop {
  readonly afterStep: number;
  readonly text: { readonly en: string } & { readonly [language: string]: string };
}

/** A stop narrates at most this many events, so that its card stays small. */
const MAX_EVENTS_PER_STOP = 5;
/** Only the end of a long run is narrated, so that its link stays short enough to share. */
const MAX_STOPS = 8;

/**
 * Builds stops that narrate a found run. Each describes the events since the previous stop. The last one comes just
 * before the decisive event and announces it.
 */
export function buildNarrationStops(
  found: NarratedFoundRun,
  textsByLanguage: NarrationTextsByLanguage,
): readonly NarrationStop[] {
  const last = found.steps.at(-1);
  if (last === undefined) return [];
  const chapters = splitIntoChapters(found.steps.slice(0, -1)).slice(-MAX_STOPS);
  const stopAt = (afterStep: number, getSentences: (texts: SearchTexts) => readonly string[]): NarrationStop => {
    const text = Object.entries(textsByLanguage).map(([language, texts]) => [
      language,
      getSentences(texts).join(texts.betweenSentences),
    ]);
    return { afterStep, text: Object.fromEntries(text) as NarrationStop['text'] };
  };
  const { name, harm } = found;
  const stops = chapters.map((chapter, nth) => {
    const isLast = nth === chapters.length - 1;
    return stopAt(isLast ? last.step - 1 : (chapter.at(-1)?.step ?? 0), (texts) => [
      ...chapter.flatMap((narrated) => [
        `${texts.describe(narrated.event, name).title}${texts.fullStop}`,
        ...describeRemarks(narrated, name, texts),
      ]),
      ...(isLast ? describeDecisiveStep(found, last, texts) : []),
    ]);
  });
  if (harm?.kind !== 'lostValue') return stops;
  return [
    ...stops,
    stopAt(harm.step, (texts) => [fillTemplate(texts.findRun.readAgain, getLostValuePlaceholders(harm, name, texts))]),
  ];
}

interface StepWithEvent extends NarratedStep {
  readonly event: TraceEvent;
}

/**
 * Groups steps into chapters, starting a new one at each election or crash. Always returns at least one, possibly
 * empty.
 */
function splitIntoChapters(steps: readonly NarratedStep[]): readonly (readonly StepWithEvent[])[] {
  let chapter: StepWithEvent[] = [];
  const chapters = [chapter];
  for (const narrated of steps) {
    const { event } = narrated;
    if (event === null) continue;
    if (chapter.length === MAX_EVENTS_PER_STOP || (chapter.length > 0 && startsChapter(event))) {
      chapter = [];
      chapters.push(chapter);
    }
    chapter.push({ ...narrated, event });
  }
  return chapters;
}

function startsChapter({ fact }: TraceEvent): boolean {
  if (fact.type !== 'RoleChanged') return fact.type === 'Crashed';
  // With PreVote, an election begins when the server becomes a pre-candidate.
  return fact.to === 'pre-candidate' || (fact.to === 'candidate' && fact.from !== 'pre-candidate');
}

/** Describes which invariant the next event violates, and what happens in it. */
function describeDecisiveStep(found: NarratedFoundRun, { event }: NarratedStep, texts: SearchTexts): readonly string[] {
  const what = describeDecisiveEvent(found.goal, found, found.name, texts, true);
  return event === null ? [what] : [what, texts.describe(event, found.name).sentence];
}
