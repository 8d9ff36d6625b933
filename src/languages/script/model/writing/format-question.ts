import type { Instruction } from '#analysis/questions/instructions.ts';
import { LEADER_PLACEHOLDER } from '#engine/simulation/types.ts';
import { formatEntryReference, formatTerm } from './format-instructions.ts';

/** Writes the question that a check answers when it ends in a question mark. Null for any other instruction. */
export function formatCheckAsQuestion(instructions: readonly Instruction[], names: readonly string[]): string | null {
  const [first] = instructions;
  if (first === undefined) return null;

  const servers = instructions.flatMap((each) => ('server' in each ? each.server : []));
  const subjects = servers.map((server) => (server === LEADER_PLACEHOLDER ? 'the leader' : (names[server - 1] ?? '')));
  const entries = 'entries' in first ? first.entries.map(formatEntryReference) : [];

  switch (first.kind) {
    case 'isCommitted':
      return `${askWithBe(entries)} committed?`;
    case 'isLost':
      return `${askWithBe(entries)} lost?`;
    case 'hasEntry':
      return `${subjects.length > 1 ? 'Do' : 'Does'} ${subjects.join(' and ')} have ${entries.join(' and ')}?`;
    case 'hasRole': {
      if (first.role === null) return null;
      const role = subjects.length > 1 ? `${first.role}s` : `a ${first.role}`;
      return `${askWithBe(subjects)} ${role}${formatTerm(first.term)}?`;
    }
    case 'hasTerm':
      return first.term === null ? null : `${askWithBe(subjects)}${formatTerm(first.term)}?`;
    default:
      return null;
  }
}

function askWithBe(subjects: readonly string[]): string {
  return `${subjects.length > 1 ? 'Are' : 'Is'} ${subjects.join(' and ')}`;
}
