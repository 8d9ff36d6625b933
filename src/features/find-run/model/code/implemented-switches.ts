import { type Block, listKept, listStatements } from '#languages/code/model/language/lines.ts';
import { listCalls, listReadNames } from '#languages/code/model/language/syntax.ts';
import type { Listing, Program } from '#languages/code/model/listing.ts';
import { toServerProgram } from '#scenario/code.ts';
import type { CodeSubject } from './subject.ts';

/** Recognizes the lines of a switch by the provided names that they need, so that it works for any design. */
const DETECTORS = {
  noOpOnElection: ({ blocks }) =>
    listKept(blocks)
      .flatMap(listStatements)
      .flatMap(listReadNames)
      .some(({ name }) => name === 'noOp'),
  conflictHint: (listing) => callsProvided(listing, [...listing.handlers.keys()], 'Hint'),
  preVote: (listing) => callsProvided(listing, [...listing.handlers.keys()], 'PreVote'),
  // A server that answers a vote request may ask for its contact too.
  checkQuorum: (listing) => callsProvided(listing, ['heartbeatTimeout', 'electionTimeout'], 'hasRecentContact'),
} satisfies Record<string, (listing: Listing) => boolean>;

type DetectedSwitch = keyof typeof DETECTORS;

export const DETECTED_SWITCHES = Object.keys(DETECTORS) as readonly DetectedSwitch[];

/** Lists the switches that are off, although the code seems to implement them. An exercise has no switches to turn on. */
export function listSuggestedSwitches(subject: CodeSubject): DetectedSwitch[] {
  if (subject.suite !== undefined) return [];

  const { listing } = toServerProgram(subject).code as Program;
  return DETECTED_SWITCHES.filter((name) => !subject.raft[name] && DETECTORS[name](listing));
}

/** Whether one of these handlers can call a provided function, directly or through the program's own functions. */
function callsProvided({ handlers, functions }: Listing, handlerNames: readonly string[], provided: string): boolean {
  // A set visits what is added to it during the iteration.
  const reachable = new Set<Block>(handlerNames.flatMap((name) => handlers.get(name) ?? []));

  for (const block of reachable) {
    for (const { name } of listStatements(block).flatMap(listCalls)) {
      const callee = functions.get(name);
      if (callee !== undefined) reachable.add(callee);
      else if (name === provided) return true;
    }
  }
  return false;
}
