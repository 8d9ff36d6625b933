import type { HiddenValues } from '#analysis/questions/hidden-values.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { isServerHost } from '#engine/cluster/hosts.ts';
import type { World } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { entriesOf } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import type { HostNamer } from '#texts/types.ts';

/** A word of a sentence that names something in the picture. */
export type Mention = { readonly text: string } & (
  | { readonly kind: 'server'; readonly id: Address }
  | {
      readonly kind: 'entry';
      readonly index: number;
      readonly term: number;
      readonly look: 'committed' | 'uncommitted' | 'neutral';
    }
);

/** Sentences are about recent entries, so only the end of each log is searched. */
const SEARCHED_ENTRIES = 32;
/** Scenes use these as names of servers and commands, but in a sentence they are usually ordinary words. */
const ORDINARY_WORDS = ['I', 'add'];

/** Returns the servers and entries of a world by the words that name them. A word that names two entries is left out. */
export function listMentions({ hosts }: World, name: HostNamer, hidden: HiddenValues): ReadonlyMap<string, Mention> {
  const servers = hosts.filter(isServerHost).map(({ state }) => state.raft);
  const mentions = new Map<string, Mention>();
  const ambiguous = new Set(ORDINARY_WORDS);

  for (const entry of servers.flatMap((server) => (hidden.log.includes(server.id) ? [] : listRecentEntries(server)))) {
    const known = mentions.get(entry.text);
    if (known?.kind === 'entry' && (known.index !== entry.index || known.term !== entry.term))
      ambiguous.add(entry.text);
    // An entry is solid as soon as one server knows that it is committed.
    if (known?.kind !== 'entry' || known.look !== 'committed')
      mentions.set(entry.text, hidden.commitment ? { ...entry, look: 'neutral' } : entry);
  }

  for (const { id } of servers) mentions.set(name(id), { kind: 'server', text: name(id), id });

  for (const word of ambiguous) mentions.delete(word);
  return mentions;
}

function listRecentEntries({ log, commitIndex }: Server): Extract<Mention, { readonly kind: 'entry' }>[] {
  const first = Math.max(log.baseIndex, log.lastIndex - SEARCHED_ENTRIES) + 1;
  return entriesOf(log.range(first, SEARCHED_ENTRIES)).flatMap(({ term, command }, offset) => {
    const index = first + offset;
    const look = index <= commitIndex ? 'committed' : 'uncommitted';
    return command.kind === 'client' ? [{ kind: 'entry', text: formatCommandLabel(command), index, term, look }] : [];
  });
}

/**
 * A run of the characters that names and command labels consist of. A possessive stays part of it, and so stays plain.
 * So does a set in braces, such as a configuration.
 */
export const WORD = /(\{[^{}]*\}|[\p{Script=Latin}\d_](?:[\p{Script=Latin}\d_=+→-]|[:.’'](?=[\p{Script=Latin}\d]))*)/u;

const SENTENCE_START = /(?:^|[.?!:] |[“(])$/;
/** An article is followed by an English word or a number, but not by a conjunction or a verb such as "has" or "wins". */
const NOUN_PHRASE = /^ (?!(?:and|or|can|cannot|have|\w*[^\Wsu]s)\b)[\w“]/;

/** Tells the article from a server named "a", as in Figure 7, or "A", as in many scripts. In doubt, it is the article. */
function isArticle(word: string, text: string, offset: number): boolean {
  if (word !== 'a' && word !== 'A') return false;

  const before = text.slice(0, offset);
  const isName = word === 'A' ? !SENTENCE_START.test(before) : /(?:^|Follower |Server )$/.test(before);
  return !isName && NOUN_PHRASE.test(text.slice(offset + 1));
}

/** Splits a text into plain parts and mentions. Joined again, their texts give the original. */
export function splitMentions(text: string, mentions: ReadonlyMap<string, Mention>): (string | Mention)[] {
  const parts: (string | Mention)[] = [];
  let offset = 0;
  for (const piece of text.split(WORD)) {
    const mention = isArticle(piece, text, offset) ? undefined : mentions.get(piece);
    const part = mention ?? piece;
    offset += piece.length;

    const last = parts.at(-1);
    if (typeof part === 'string' && typeof last === 'string') parts[parts.length - 1] = last + part;
    else if (part !== '') parts.push(part);
  }
  return parts;
}
