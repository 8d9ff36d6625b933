import { listLogs } from '#analysis/logs/entry-name.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import type { World } from '#engine/cluster/types.ts';
import { WORD } from '#picture/layout/mentions.ts';
import type { LinkNote } from '#scenario/links/link-screen.ts';
import { Consequence } from '#story/consequence.ts';
import { compareFacts, getConsequence, isTurningFact } from '#story/facts/importance.ts';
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

function getFaultKind(fact: StoryFact): string {
  return fact.kind === 'hostFault' ? fact.type : fact.kind;
}

/** Whether later facts make this one not worth a sentence. */
function isOldNews(fact: StoryFact, later: readonly StoryFact[]): boolean {
  const own = later.filter(({ hosts }) => hosts[0] === fact.hosts[0]);
  if (fact.kind === 'wins' && getConsequence(fact) === Consequence.leadership)
    return later.some((other) => other.kind === 'wins' && other.term !== fact.term);

  switch (getFaultKind(fact)) {
    case 'healed':
      return later.some(({ kind }) => kind === 'partition');
    case 'Restarted':
    case 'Resumed':
      return later.some(isTurningFact);
    case 'Paused':
      return own.some(
        (other) => getFaultKind(other) === 'Resumed' && isOldNews(other, later.slice(later.indexOf(other) + 1)),
      );
    case 'Crashed':
      return own.some((other) => ['DiskWiped', 'wins'].includes(getFaultKind(other)));
    default:
      return false;
  }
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
  const facts = listLeadUpFacts(timeline, afterStep, note.cursor.step)
    .slice(-MAX_CANDIDATES)
    .filter((fact, position, all) => !isOldNews(fact, all.slice(position + 1)));

  const candidates = facts.map((fact) => {
    const sentence = describeHeadline(fact, { ...context, timeline, logsInSight: listLogs(world) }).main;
    const named = sentence.split(WORD).filter((word) => subjects.has(word));
    const command = named.find((word) => /[=+]/.test(word));
    const namesServer = named.some((word) => servers.has(word));
    const isOtherFault = getConsequence(fact) === Consequence.fault && !namesServer;
    return { fact, sentence, command, namesServer, topic: command ?? (isOtherFault ? getFaultKind(fact) : undefined) };
  });

  // What names a command of the note comes first, and of equal facts the latest.
  const ranked = candidates
    .toSorted(
      (a, b) =>
        Number(a.command !== undefined) - Number(b.command !== undefined) ||
        compareFacts(a.fact, b.fact) ||
        Number(a.namesServer) - Number(b.namesServer),
    )
    .reverse();

  // One sentence about each command, and one about each kind of fault, leaves room for the other things.
  const chosen: typeof candidates = [];
  let length = 0;
  for (const candidate of ranked) {
    const { sentence, topic } = candidate;
    const isTold = chosen.some(
      (other) => other.sentence === sentence || (topic !== undefined && other.topic === topic),
    );
    if (isTold || (chosen.length > 0 && length + sentence.length > maxLength)) continue;

    length += sentence.length;
    if (chosen.push(candidate) === MAX_SENTENCES) break;
  }
  return candidates.filter((candidate) => chosen.includes(candidate)).map(({ sentence }) => sentence);
}
