import { NO_ROUNDS } from '#raft/extensions/state.ts';
import { followersOf, type Server } from '#raft/server.ts';
import { createSet, createTable, toHost, type Value } from '../language/values.ts';
import type { Listing } from '../listing.ts';

/** Returns a server's waiting reads and its heartbeat rounds, as the variables that the listing declares. */
export function toReadVariables(raft: Server, listing: Listing): Map<string, Value> {
  const reads = raft.reads.toArray().map((read, position) => ({ ...read, type: 'read', position }) as const);
  const tabulate = (field: 'readIndex' | 'round'): Value =>
    createTable(
      0,
      reads.map((value) => [value, value[field] ?? 0]),
    );

  return new Map([
    ['reads', createSet(reads)],
    ['unconfirmed', createSet(reads.filter(({ confirmed }) => !confirmed))],
    ['readIndex', tabulate('readIndex')],
    ['neededRound', tabulate('round')],
    ...toRoundVariables(raft, listing),
  ]);
}

/**
 * Returns the program's variables for rounds of heartbeats. Only a leader has rounds. For another server, these are the
 * first values.
 */
export function toRoundVariables(raft: Server, { readSwitches }: Listing): Map<string, Value> {
  const variables = new Map<string, Value>();
  const rounds = raft.role === 'leader' ? raft.rounds : NO_ROUNDS;

  if (readSwitches.includes('readIndex')) {
    const followers = raft.role === 'leader' ? followersOf(raft) : [];
    const answered = followers.map((id) => [toHost(id), rounds.answered[id] ?? 0] as const);
    variables.set('currentRound', rounds.started);
    variables.set('confirmedRound', rounds.confirmed);
    variables.set('answeredRound', createTable(0, answered));
  }
  if (readSwitches.includes('lease')) {
    variables.set('roundStart', rounds.startedUs);
    variables.set('leaseEnd', rounds.leaseUntilUs);
  }
  return variables;
}
