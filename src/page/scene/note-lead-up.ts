import { listLogs } from '#analysis/logs/entry-name.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import type { World } from '#engine/cluster/types.ts';
import { WORD } from '#picture/layout/mentions.ts';
import type { LinkNote } from '#scenario/links/link-screen.ts';
import { Consequence } from '#story/consequence.ts';
import { compareFacts, getConsequence, getImportance } from '#story/facts/importance.ts';
import type { StoryFact } from '#story/facts/types.ts';
import { listLeadUpFacts } from '#story/lead-up.ts';
import { describeHeadline } from '#texts/describe/story/headline.ts';
import type { TextContext } from '#texts/types.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** Tells in a few of the story's sentences what has led to a note. */

const MAX_SENTENCES = 4;
/** How many of the latest facts compete for a note's lead-up. Describing a fact is slow. */
const MAX_CANDIDATES = 60;

/** Returns the words of a note, and the name of what it points at. */
function listSubjectWords({ text, mark }: LinkNote, world: World, { name }: TextContext): ReadonlySet<string> {
  const words = text.replaceAll(/ *= */g, '=').split(WORD);
  if (mark?.kind === 'server') words.push(name(mark.id));
  if (mark?.kind === 'value') words.push(name(mark.server));
  if (mark?.kind === 'message') words.push(name(mark.ref.from), name(mark.ref.to));
  if (mark?.kind === 'entry') {
    const entries = listLogs(world).map((log) => log.entryAt(mark.index));
    const entry = entries.find((other) => other?.term === mark.term);
    if (entry !== undefined) words.push(formatCommandLabel(entry.command, name));
  }
  return new Set(words);
}

function getKind(fact: StoryFact): string {
  return fact.kind === 'hostFault' ? fact.type : fact.kind;
}

/** The kinds of fact that end what a fact has begun. They are about the same host, or both about the network. */
const ENDINGS: Readonly<Record<string, readonly string[]>> = {
  Crashed: ['Restarted'],
  DiskWiped: ['Restarted'],
  Paused: ['Resumed', 'Crashed'],
  partition: ['healed', 'partition'],
  wins: ['stepsDown', 'Crashed'],
};
const REPAIRS = ['Restarted', 'Resumed', 'healed'];

/** Returns the fact that has ended this one, the fact that has ended that, and so on. */
function listEndings(fact: StoryFact, facts: readonly StoryFact[]): StoryFact[] {
  const kinds = ENDINGS[getKind(fact)] ?? [];
  const later = facts.slice(facts.indexOf(fact) + 1);
  const ending = later.find((other) => kinds.includes(getKind(other)) && other.hosts[0] === fact.hosts[0]);
  return ending === undefined ? [] : [ending, ...listEndings(ending, facts)];
}

/** A fact, and those without which it would mislead. */
interface FactGroup {
  readonly fact: StoryFact;
  readonly companions: readonly StoryFact[];
}

/** Groups a fault or a win with its end, and a win with its rival. Of harmless changes of leader, the last is enough. */
function groupFacts(facts: readonly StoryFact[]): FactGroup[] {
  const groups = facts.map((fact) => {
    const isRival = (other: StoryFact): boolean =>
      other !== fact && fact.kind === 'wins' && other.kind === 'wins' && other.term === fact.term;
    const rivals = facts.filter(isRival);
    return { fact, companions: rivals.length > 0 ? rivals : listEndings(fact, facts) };
  });

  const lastWin = facts.findLastIndex(({ kind }) => kind === 'wins');
  return groups.filter(({ fact }, position) => {
    if (getConsequence(fact) === Consequence.leadership) return position >= lastWin;
    // A wipe begins with a crash.
    if (getKind(fact) === 'Crashed') return facts[position + 1]?.steps[0] !== fact.steps[0];
    return !REPAIRS.includes(getKind(fact)) || !groups.some(({ companions }) => companions.includes(fact));
  });
}

/** A fault that has passed without a change of leader matters no more than a commit. */
function getRank({ fact, companions: [ending] }: FactGroup, facts: readonly StoryFact[]): number {
  const consequence = getConsequence(fact);
  if (consequence !== Consequence.fault || ending === undefined) return consequence;

  const meanwhile = facts.slice(facts.indexOf(fact), facts.indexOf(ending));
  return meanwhile.some(({ kind }) => kind === 'wins' || kind === 'stepsDown') ? consequence : Consequence.commit;
}

/** One group about each topic leaves room for the other things. Harm and lasting faults have no topic. */
function getTopic({ fact, companions }: FactGroup): string | undefined {
  const consequence = getConsequence(fact);
  if (consequence === Consequence.none) return `importance ${getImportance(fact)}`;
  if (consequence < Consequence.fault) return fact.kind;
  return consequence === Consequence.fault && companions.length > 0 ? 'past fault' : undefined;
}

export interface LeadUpRequest {
  readonly timeline: Timeline;
  readonly note: LinkNote;
  /** The step of the note before, or 0. */
  readonly afterStep: number;
  /** The number of characters that the line has room for. The first sentence may exceed it. */
  readonly maxLength: number;
}

/** Returns the sentences in the order in which things happened. It prefers those about what the note names or points at. */
export function describeLeadUp(
  { timeline, note, afterStep, maxLength }: LeadUpRequest,
  context: TextContext,
): string[] {
  const world = timeline.worldAt(note.cursor.step);
  const subjects = listSubjectWords(note, world, context);
  const servers = new Set(world.hosts.map(({ address }) => context.name(address)));
  const facts = listLeadUpFacts(timeline, afterStep, note.cursor.step).slice(-MAX_CANDIDATES);
  const textContext = { ...context, timeline, logsInSight: listLogs(world) };
  const sentences = new Map(facts.map((fact) => [fact, describeHeadline(fact, textContext).main]));
  const tell = (some: readonly StoryFact[]): string[] =>
    [...sentences].filter(([fact]) => some.includes(fact)).map(([, sentence]) => sentence);

  const candidates = groupFacts(facts).map((group) => {
    const { fact, companions } = group;
    const named = (sentences.get(fact) ?? '').split(WORD).filter((word) => subjects.has(word));
    const command = named.find((word) => /[=+]/.test(word));
    const namesServer = named.some((word) => servers.has(word));
    return {
      told: [fact, ...companions],
      fact,
      command,
      namesServer,
      rank: getRank(group, facts),
      topic: command ?? getTopic(group),
    };
  });

  // What names a command of the note comes first, and of equal facts the latest.
  const ranked = candidates
    .toSorted(
      (a, b) =>
        Number(a.command !== undefined) - Number(b.command !== undefined) ||
        a.rank - b.rank ||
        compareFacts(a.fact, b.fact) ||
        Number(a.namesServer) - Number(b.namesServer),
    )
    .reverse();

  const topics = new Set<string>();
  const chosen: StoryFact[] = [];
  for (const { told, topic } of ranked) {
    const line = tell([...chosen, ...told]);
    const fits = line.length <= MAX_SENTENCES && line.join('').length <= maxLength;
    const isTold = (topic !== undefined && topics.has(topic)) || new Set(line).size < line.length;
    if (chosen.length > 0 && (isTold || !fits)) continue;

    chosen.push(...told);
    if (topic !== undefined) topics.add(topic);
  }
  return tell(chosen);
}
