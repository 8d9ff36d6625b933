import { parseAddressOrThrow } from '#engine/cluster/names.ts';
import type { World } from '#engine/cluster/types.ts';
import { type Address, isClient, LEADER_PLACEHOLDER } from '#engine/simulation/types.ts';
import type { RunStop } from './answer.ts';
import type { InstructionKind } from './instructions.ts';

export type ServerValue = 'role' | 'term' | 'votedFor' | 'log';

/** What would give an open question's answer away. The values of servers are hidden for the listed ones. */
export interface HiddenValues extends Readonly<Record<ServerValue, readonly Address[]>> {
  /** The results of counts and comparisons, the trail and the future. Every question hides these. */
  readonly outcomes: boolean;
  /** Commit indexes, locks, state machines and the answers to clients. */
  readonly commitment: boolean;
}

export const NOTHING_HIDDEN: HiddenValues = {
  outcomes: false,
  commitment: false,
  role: [],
  term: [],
  votedFor: [],
  log: [],
};

/** The questions of a script whose answer could simply be read off the table of servers. */
const ASKED_VALUES: Partial<Record<InstructionKind, readonly ServerValue[]>> = {
  hasRole: ['role', 'term', 'votedFor'],
  whoLeads: ['role', 'term', 'votedFor'],
  hasTerm: ['term', 'votedFor'],
  hasEntry: ['log'],
  isLost: ['log'],
  showLog: ['log'],
};

/** The same for the variables that the table shows. */
const ASKED_VARIABLES: Readonly<Record<string, readonly ServerValue[]>> = {
  votedFor: ['votedFor'],
  lastLogIndex: ['log'],
  lastLogTerm: ['log'],
};

/** Returns what a stop's question hides, on the page and on paper: what its focus says, and what its line asks for. */
export function findHiddenValues({ question, focus, parts }: RunStop, { hosts }: World): HiddenValues {
  if (question === undefined) return NOTHING_HIDDEN;

  const servers = hosts.map(({ address }) => address).filter((address) => !isClient(address));
  const hidden = { ...NOTHING_HIDDEN, outcomes: true };
  const hides = focus?.hides ?? 'commitment';

  if (hides === 'votedFor') hidden.votedFor = servers;
  else if (hides !== 'nothing') hidden.commitment = true;
  if (hides === 'logs') {
    const focused = (focus?.servers ?? []).map(parseAddressOrThrow);
    hidden.log = servers.filter((server) => !focused.includes(server));
  }

  for (const instruction of parts?.asked ?? []) {
    const isAboutOne = 'server' in instruction && instruction.server !== LEADER_PLACEHOLDER;
    const subjects = isAboutOne ? [instruction.server] : servers;
    const asked =
      instruction.kind === 'showVariable' ? ASKED_VARIABLES[instruction.variable] : ASKED_VALUES[instruction.kind];
    for (const value of asked ?? []) hidden[value] = [...hidden[value], ...subjects];
  }
  return hidden;
}

/** Whether more is hidden than the commitment, which is all that a diagram or a list of messages can leave out. */
export function hidesServerState({ role, term, votedFor, log }: HiddenValues): boolean {
  return [role, term, votedFor, log].some((servers) => servers.length > 0);
}
