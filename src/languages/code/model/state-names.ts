import type { Program } from './listing.ts';

/** The variables from which the page and the checks learn a server's state. */
const STATE_NAMES = ['role', 'currentTerm', 'votedFor', 'log', 'commitIndex', 'lastApplied'] as const;

export type StateName = (typeof STATE_NAMES)[number];

/** Lists the state variables that a program does not declare. It still runs, but they say nothing about it. */
export function listMissingNames({ listing }: Pick<Program, 'listing'>): StateName[] {
  return STATE_NAMES.filter((name) => !listing.variables.some((variable) => variable.name === name));
}
