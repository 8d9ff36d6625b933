import { parseAddressOrThrow } from '../../engine/cluster/names.ts';
import { type Address, LEADER_PLACEHOLDER } from '../../engine/simulation/types.ts';
import type { InstructionKind } from '../driver/instructions.ts';
import type { RunStop } from './answer.ts';

export type ServerValue = 'role' | 'term' | 'votedFor' | 'log' | 'commitment';

/** The servers for which each value would give an answer away. */
export type HiddenValues = Readonly<Record<ServerValue, readonly Address[]>>;

export const NOTHING_HIDDEN: HiddenValues = { role: [], term: [], votedFor: [], log: [], commitment: [] };

/** The questions of a script whose answer could simply be read off the table of servers. */
const ASKED_VALUES: Partial<Record<InstructionKind, readonly ServerValue[]>> = {
  hasRole: ['role', 'term', 'votedFor'],
  whoLeads: ['role', 'term', 'votedFor'],
  hasTerm: ['term', 'votedFor'],
  hasEntry: ['log'],
  isLost: ['log'],
  showLog: ['log'],
};

/** Returns what an exported question leaves out: what its stop hides on the page, and what its line asks for. */
export function findHiddenValues({ focus, parts }: RunStop, servers: readonly Address[]): HiddenValues {
  const hidden = { ...NOTHING_HIDDEN };
  const hides = focus?.hides ?? 'commitment';

  if (hides === 'votedFor') hidden.votedFor = servers;
  else if (hides !== 'nothing') hidden.commitment = servers;
  if (hides === 'logs') {
    const focused = (focus?.servers ?? []).map(parseAddressOrThrow);
    hidden.log = servers.filter((server) => !focused.includes(server));
  }

  for (const instruction of parts?.asked ?? []) {
    const isAboutOne = 'server' in instruction && instruction.server !== LEADER_PLACEHOLDER;
    const subjects = isAboutOne ? [instruction.server] : servers;
    for (const value of ASKED_VALUES[instruction.kind] ?? []) hidden[value] = [...hidden[value], ...subjects];
  }
  return hidden;
}

/** Whether more is hidden than the commitment, which is all that a picture or a list of messages can leave out. */
export function hidesServerState({ role, term, votedFor, log }: HiddenValues): boolean {
  return [role, term, votedFor, log].some((servers) => servers.length > 0);
}
