import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import type { Server } from '#raft/server.ts';
import { type IndexedEntry, listEntries } from '../../texts/describe/truth/history.ts';
import type { Step } from '../../texts/describe/truth/step.ts';

/** No picture shows more of a log. */
const VISIBLE_ENTRIES = 40;

const INDEXES = /[Ee]ntr(?:y|ies) (\d+)(?:(?: and |–)(\d+))?( from terms? \d+(?:–\d+)?)?( \()?/g;
const COMMAND = /\b[a-z]\w*[=+]-?\d+\b/g;

/** Returns the entries of all logs after a step of a replay, and those that its server had before. */
function listEntriesInSight({ hosts, was }: Step): IndexedEntry[] {
  const servers: Server[] = hosts.flatMap(({ state }) => (state.kind === 'server' ? [state.raft] : []));
  if (was !== null && was.log.baseIndex === servers.find(({ id }) => id === was.id)?.log.baseIndex) servers.push(was);
  return servers.flatMap((server) => listEntries(server).slice(-VISIBLE_ENTRIES));
}

function countDistinct(entries: readonly IndexedEntry[]): number {
  return new Set(entries.map(({ index, term, command }) => `${index} ${term} ${formatCommandLabel(command)}`)).size;
}

/** Reads the names of entries in a sentence, and returns those that fit two entries at a step of a replay. */
export function findAmbiguousNames(sentence: string, step: Step): string[] {
  // These name no entry: a reason such as "it has no entry 3", the command in "another x=1" or "x=1 again",
  // and a request, "C1’s x=1".
  const statement = sentence
    .replace(/(: |\. Under standard Raft).*/, '')
    .replace(/another \S+ as|\S+ again, as|C\d’s \S+/, '');
  const inSight = listEntriesInSight(step);
  const ambiguous: string[] = [];

  for (const [name, first, last = first, terms, tieBreaker] of statement.matchAll(INDEXES)) {
    if (tieBreaker !== undefined) continue;
    for (let index = Number(first); index <= Number(last); index++) {
      const there = inSight.filter((entry) => entry.index === index);
      const groups =
        terms === undefined ? [there] : there.map(({ term }) => there.filter((other) => other.term === term));
      const isNamedTerm = (group: IndexedEntry[]): boolean =>
        terms === undefined || terms.endsWith(` ${group[0]?.term}`);
      if (groups.some((group) => isNamedTerm(group) && countDistinct(group) > 1)) ambiguous.push(name);
    }
  }

  for (const [name] of statement.replace(/\(.*?\)/g, '').matchAll(COMMAND)) {
    const fitting = inSight.filter(({ command }) => formatCommandLabel(command) === name);
    if (countDistinct(fitting) > 1) ambiguous.push(name);
  }
  return ambiguous;
}
