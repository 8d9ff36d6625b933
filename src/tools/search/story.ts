import type { TraceEvent, World } from '../../engine/cluster/types.ts';
import type { InvariantName } from '../../engine/safety/invariants.ts';
import { type Configuration, membersOf, type ServerId, votersOf } from '../../raft/configuration.ts';
import type { Server } from '../../raft/server.ts';
import type { SearchGoal } from '../../run/query/goal.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import type { createTextFormatters } from '../../texts/formatters.ts';
import { pickPrincipalEvent } from '../../texts/principal.ts';
import { formatListWithAnd } from '../../texts/say/event-context.ts';
import { fillTemplate, fillTemplateUnchecked } from '../../texts/text.ts';
import type { TextTemplates } from '../../texts/texts.ts';
import type { HostNamer } from '../../texts/types.ts';
import { decisiveText, type Ending, lostValues, type Words } from './say.ts';

/** A run that was found, told event by event. */

export interface ToldStep {
  readonly step: number;
  /** What the step is told by; null if it says nothing. */
  readonly event: TraceEvent | null;
  /** What else has happened to its server, without which nobody would understand the run. */
  readonly remarks: readonly Remark[];
  /** The safety rules that fall for the first time, if that is before the last event. */
  readonly falls: readonly InvariantName[];
}

interface Remark {
  readonly kind: keyof TextTemplates['findRun']['remarks'];
  readonly server: ServerId;
  readonly others: readonly ServerId[];
}

/** What happens in the last `length` steps up to this one: the part of the run that the search has chosen. */
export function toldSteps(timeline: Timeline, step: number, length: number): readonly ToldStep[] {
  const { violations } = timeline;
  const firsts = violations.filter((one) => one === violations.find(({ invariant }) => invariant === one.invariant));
  return Array.from({ length }, (_, nth) => step - length + 1 + nth).map((one) => {
    const events = timeline.eventsOf(one);
    const [before, after] = [timeline.worldAt(one - 1), timeline.worldAt(one)];
    return {
      step: one,
      event: pickPrincipalEvent(events),
      remarks: events.flatMap((event) => remarksOn(event, before, after)),
      falls: firsts.filter((first) => first.step === one && one < step).map(({ invariant }) => invariant),
    };
  });
}

function serverIn({ hosts }: World, id: number | null): Server | null {
  const state = hosts.find(({ address }) => address === id)?.state;
  return state?.kind === 'server' ? state.raft : null;
}

function remarksOn({ fact, server: id }: TraceEvent, before: World, after: World): readonly Remark[] {
  const was = serverIn(before, id);
  if (was === null) return [];
  if (fact.type === 'ConfigurationAdopted') return changesIn(was, fact.configuration);
  if (fact.type !== 'RoleChanged' || fact.from !== 'leader') return [];
  if (fact.edge !== 'stepsDown') return [{ kind: 'newerTerm', server: was.id, others: [] }];
  if (fact.decision?.rule !== 'checkQuorumRule') return [{ kind: 'noVoter', server: was.id, others: [] }];
  return [{ kind: 'noMajority', server: was.id, others: [] }, ...whyUnheard(was, after)];
}

/** Who comes and who goes. A joint configuration is told by what it leads to. */
function changesIn({ id: server, configuration: old }: Server, now: Configuration): readonly Remark[] {
  // A server that joins knows nobody before, and to it all would be new.
  if (old.voters.length === 0) return [];
  const [members, voters] = [membersOf({ ...now, old: null }), now.voters];
  const remarks: readonly Remark[] = [
    { kind: 'removed', server, others: membersOf({ ...old, old: null }).filter((id) => !members.includes(id)) },
    { kind: 'added', server, others: voters.filter((id) => !old.voters.includes(id)) },
    { kind: 'learners', server, others: now.learners.filter((id) => !old.learners.includes(id)) },
    { kind: 'jointEnds', server, others: now.old === null ? (old.old ?? []).filter((id) => !voters.includes(id)) : [] },
  ];
  return remarks.filter(({ others }) => others.length > 0);
}

/** Why the other voters have not answered a leader. In a run that a search has found, a message is mostly just late. */
function whyUnheard({ id: server, configuration }: Server, { hosts, links, queue }: World): readonly Remark[] {
  const isCut = (from: ServerId, to: ServerId): boolean => links[(from - 1) * hosts.length + to - 1]?.cut === true;
  const reasonOf = (id: ServerId): Remark['kind'] | null => {
    if (hosts[id - 1]?.up === false) return 'crashed';
    if (isCut(server, id) || isCut(id, server)) return 'cut';
    const ends = [server, id];
    const isLate = queue.some((item) => item.kind === 'envelope' && ends.includes(item.from) && ends.includes(item.to));
    return isLate ? 'late' : null;
  };
  const voters = votersOf(configuration).filter((id) => id !== server);
  return (['crashed', 'cut', 'late'] as const)
    .map((kind) => ({ kind, server, others: voters.filter((id) => reasonOf(id) === kind) }))
    .filter(({ others }) => others.length > 0);
}

/** A step as a line of a list: its title alone, or whole sentences if there is more to say. */
export function stepText(told: ToldStep, name: HostNamer, speaker: Speaker): string {
  if (told.event === null) return '';
  const more = moreAbout(told, name, speaker);
  const { title } = speaker.describe(told.event, name);
  return more.length === 0 ? title : [`${title}${speaker.fullStop}`, ...more].join(speaker.betweenSentences);
}

function moreAbout({ remarks, falls }: ToldStep, name: HostNamer, speaker: Speaker): readonly string[] {
  const { findRun: words, invariants } = speaker;
  const said = remarks.map(({ kind, server, others }) =>
    fillTemplateUnchecked(words.remarks[kind], {
      who: name(server),
      others: formatListWithAnd(others.map(name), speaker),
      count: others.length,
    }),
  );
  return falls.length === 0 ? said : [...said, words.fallsHere(falls.map((rule) => invariants[rule].title))];
}

/** A run that a search has found, from the start of the search to the step that decides. */
export interface FoundSteps extends Ending {
  readonly goal: SearchGoal;
  readonly steps: readonly ToldStep[];
  readonly name: HostNamer;
}

type Speaker = Words & Pick<TextTemplates, 'fullStop'> & Pick<ReturnType<typeof createTextFormatters>, 'describe'>;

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
  const stopAt = (afterStep: number, sentencesIn: (speaker: Speaker) => readonly string[]): ToldStop => {
    const text = Object.entries(speakers).map(([language, speaker]) => [
      language,
      sentencesIn(speaker).join(speaker.betweenSentences),
    ]);
    return { afterStep, text: Object.fromEntries(text) as ToldStop['text'] };
  };
  const { name, harm } = found;
  const stops = parts.map((part, nth) => {
    const isLast = nth === parts.length - 1;
    return stopAt(isLast ? last.step - 1 : (part.at(-1)?.step ?? 0), (speaker) => [
      ...part.flatMap((told) => [
        `${speaker.describe(told.event, name).title}${speaker.fullStop}`,
        ...moreAbout(told, name, speaker),
      ]),
      ...(isLast ? decision(found, last, speaker) : []),
    ]);
  });
  if (harm?.kind !== 'lostValue') return stops;
  return [
    ...stops,
    stopAt(harm.step, (speaker) => [fillTemplate(speaker.findRun.readAgain, lostValues(harm, name, speaker))]),
  ];
}

interface Telling extends ToldStep {
  readonly event: TraceEvent;
}

/** An election or a crash begins another part. There is one even if nothing happens before the event that decides. */
function partsOf(steps: readonly ToldStep[]): readonly (readonly Telling[])[] {
  let part: Telling[] = [];
  const parts = [part];
  for (const told of steps) {
    const { event } = told;
    if (event === null) continue;
    if (part.length === EVENTS_OF_STOP || (part.length > 0 && isTurn(event))) {
      part = [];
      parts.push(part);
    }
    part.push({ ...told, event });
  }
  return parts;
}

function isTurn({ fact }: TraceEvent): boolean {
  if (fact.type !== 'RoleChanged') return fact.type === 'Crashed';
  // With PreVote, an election begins when the server asks whether it could win.
  return fact.to === 'pre-candidate' || (fact.to === 'candidate' && fact.from !== 'pre-candidate');
}

/** Which rule the next event breaks, and what happens in it. */
function decision(found: FoundSteps, { event }: ToldStep, speaker: Speaker): readonly string[] {
  const what = decisiveText(found.goal, found, found.name, speaker, true);
  return event === null ? [what] : [what, speaker.describe(event, found.name).sentence];
}
