import { formatCommandLabel } from '../../engine/cluster/command-text.ts';
import type { World } from '../../engine/cluster/types.ts';
import type { Address } from '../../engine/simulation/types.ts';
import type { HostNamer } from '../../texts/types.ts';

/** A word of a sentence that names something in the picture. */
export type Mention = { readonly text: string; readonly term: number } & (
  | { readonly kind: 'server'; readonly id: Address; readonly look: 'leader' | 'candidate' | 'follower' | 'down' }
  | { readonly kind: 'entry'; readonly index: number; readonly look: 'committed' | 'uncommitted' | 'neutral' }
);

/** Sentences are about recent entries, so only the end of each log is searched. */
const SEARCHED_ENTRIES = 32;
/** Scenes use these as names of servers and commands, but in a sentence they are usually ordinary words. */
const ORDINARY_WORDS = ['a', 'A', 'I', 'add'];

/** Returns the servers and entries of a world by the words that name them. A word that names two entries is left out. */
export function listMentions(
  { hosts }: World,
  name: HostNamer,
  isCommitmentHidden: boolean,
): ReadonlyMap<string, Mention> {
  const mentions = new Map<string, Mention>();
  const ambiguous = new Set(ORDINARY_WORDS);
  const servers = hosts.flatMap(({ state, up }) => (state.kind === 'server' ? [{ server: state.raft, up }] : []));
  for (const { log, commitIndex } of servers.map(({ server }) => server)) {
    for (let index = Math.max(log.baseIndex, log.lastIndex - SEARCHED_ENTRIES) + 1; index <= log.lastIndex; index++) {
      const entry = log.entryAt(index);
      if (entry?.command.kind !== 'client') continue;
      const { term } = entry;
      const text = formatCommandLabel(entry.command);
      const known = mentions.get(text);
      if (known?.kind === 'entry' && (known.index !== index || known.term !== term)) ambiguous.add(text);
      const isCommitted = index <= commitIndex || known?.look === 'committed';
      const look = isCommitmentHidden ? 'neutral' : isCommitted ? 'committed' : 'uncommitted';
      mentions.set(text, { kind: 'entry', text, index, term, look });
    }
  }
  for (const { server, up } of servers) {
    const { id, role, currentTerm: term } = server;
    const look = !up ? 'down' : role === 'pre-candidate' ? 'candidate' : role;
    mentions.set(name(id), { kind: 'server', text: name(id), id, term, look });
  }
  for (const word of ambiguous) mentions.delete(word);
  return mentions;
}

/** A run of the characters that names and command labels consist of. A possessive stays part of it, and so stays plain. */
const WORD = /([\p{Script=Latin}\d_](?:[\p{Script=Latin}\d_=+→-]|[:.’'](?=[\p{Script=Latin}\d]))*)/u;

/** Splits a text into plain parts and mentions. Joined again, their texts give the original. */
export function splitMentions(text: string, mentions: ReadonlyMap<string, Mention>): (string | Mention)[] {
  const parts: (string | Mention)[] = [];
  for (const piece of text.split(WORD)) {
    const part = mentions.get(piece) ?? piece;
    const last = parts.at(-1);
    if (typeof part === 'string' && typeof last === 'string') parts[parts.length - 1] = last + part;
    else if (part !== '') parts.push(part);
  }
  return parts;
}
