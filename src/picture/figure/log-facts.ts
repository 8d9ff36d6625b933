import { listSortedKeyValues, type StateMachine } from '../../engine/cluster/machine.ts';
import type { ServerMember, TraceEvent, World } from '../../engine/cluster/types.ts';
import type { Address } from '../../engine/simulation/types.ts';
import { type FlowState, flowOf } from '../../raft/extensions/state.ts';
import type { Entry, Log } from '../../raft/log.ts';
import { logIsUpToDate } from '../../raft/rules/basic.ts';
import { type ComparisonName, explainComparisons } from '../../raft/rules/explain.ts';
import { followersOf, type Leader } from '../../raft/server.ts';
import type { Switches } from '../../raft/switches.ts';
import type { Messages } from '../../texts/index.ts';

/** A server as its row shows it. */
export interface LogRowData {
  readonly address: Address;
  readonly member: ServerMember;
  readonly isUp: boolean;
  readonly disk: Log;
}

/** What a state machine holds, keys in order: `x=3 y=9`. */
export function formatStateMachine(machine: StateMachine): string {
  return listSortedKeyValues(machine)
    .map(([key, value]) => `${key}=${value}`)
    .join(' ');
}

export function listLogRows(world: World): LogRowData[] {
  return world.hosts.flatMap(({ address, state, up, disk }) =>
    state.kind === 'server' ? [{ address, member: state, isUp: up, disk: disk?.log ?? state.raft.log }] : [],
  );
}

/** What is committed in fact: the log that vouches for it, and up to where. */
export interface CommittedPrefix {
  readonly log: Log;
  readonly index: number;
  /** What was committed before a snapshot took the place of the first entries of this log. */
  readonly before: CommittedPrefix | null;
  /** No server knows it yet. */
  readonly isUnknown?: true;
}

/** Whether the entry of this term at this index can no longer vanish. */
export function isEntryCommitted(fact: CommittedPrefix | null, index: number, term: number): boolean {
  if (fact === null || index > fact.index) return false;
  return index > fact.log.baseIndex ? fact.log.termAt(index) === term : isEntryCommitted(fact.before, index, term);
}

/** On how many disks the last committed entry lies. */
export function countDisksWithLastCommit(fact: CommittedPrefix, rows: readonly LogRowData[]): number {
  const term = fact.log.termAt(fact.index);
  return rows.filter(({ disk }) => disk.termAt(fact.index) === term).length;
}

/** The leader whose view is shown: the selected one, else the one of the highest term that is up. */
export function pickDisplayedLeader(rows: readonly LogRowData[], selected: Address | null): Leader | null {
  const leaders = rows.flatMap(({ member: { raft }, isUp }) => (isUp && raft.role === 'leader' ? [raft] : []));
  return leaders.find(({ id }) => id === selected) ?? leaders.sort((a, b) => b.currentTerm - a.currentTerm)[0] ?? null;
}

/** Whether the server with the one log could get the vote of the server with the other. */
function isUpToDate(log: Log, voter: Log): boolean {
  return logIsUpToDate({
    candidateLastLogTerm: log.lastTerm,
    lastLogTerm: voter.lastTerm,
    candidateLastLogIndex: log.lastIndex,
    lastLogIndex: voter.lastIndex,
  });
}

/** The log that the others are measured by: the leader's, else the most up-to-date one. */
export function pickReferenceLog(rows: readonly LogRowData[], leader: Leader | null): Log | null {
  if (leader !== null) return leader.log;
  let best: Log | null = null;
  for (const { member } of rows) {
    const { log } = member.raft;
    if (best === null || !isUpToDate(best, log)) best = log;
  }
  return best;
}

/** The first index at which a log holds another term than the reference; null where they agree as far as both go. */
export function findFirstConflictIndex(log: Log, reference: Log | null): number | null {
  if (reference === null || reference === log) return null;
  let index = Math.min(log.lastIndex, reference.lastIndex);
  const shared = Math.max(log.baseIndex, reference.baseIndex);
  if (index <= shared || log.termAt(index) === reference.termAt(index)) return null;
  // Where index and term agree, everything before agrees too (logMatching), so the last agreement is the border.
  while (index > shared && log.termAt(index) !== reference.termAt(index)) index--;
  return index + 1;
}

/** Entries that the step on show removed from a log, still to be seen as ghosts. */
export interface TruncatedEntries {
  readonly address: Address;
  readonly fromIndex: number;
  readonly entries: readonly Entry[];
}

/** Two places in logs that a decision compared, and what came of it. */
export interface LogComparison {
  readonly theirs: { readonly address: Address; readonly index: number };
  readonly own: { readonly address: Address; readonly index: number };
  readonly label: string;
}

type VerdictTexts = Messages['logs']['verdicts'];

/** The entries that the events of a step removed. */
export function listTruncatedEntries(events: readonly TraceEvent[]): TruncatedEntries[] {
  return events.flatMap(({ server, fact }) =>
    fact.type === 'LogTruncated' && server !== null
      ? [{ address: server, fromIndex: fact.fromIndex, entries: fact.removed }]
      : [],
  );
}

/** The comparison of log places that decided this step: a conflict first, then a vote, then the consistency check. */
export function findLogComparison(
  events: readonly TraceEvent[],
  world: World,
  labels: VerdictTexts,
): LogComparison | null {
  const found = [findConflictComparison, findVoteComparison, findConsistencyComparison].flatMap((find) =>
    events.map((event) => find(event, labels, world)),
  );
  return found.find((comparison) => comparison !== null) ?? null;
}

/** An entry of the leader against the one that it replaces. */
function findConflictComparison(
  { server, fact }: TraceEvent,
  labels: VerdictTexts,
  world: World,
): LogComparison | null {
  if (fact.type !== 'LogTruncated' || server === null) return null;
  const { existingTerm, newTerm } = fact.decision.values;
  // A broken rule removes entries that differ from nothing.
  if (newTerm === null || newTerm === existingTerm) return null;
  const host = world.hosts.find((other) => other.address === server);
  const leader = host?.state.kind === 'server' ? host.state.raft.leaderId : null;
  if (leader === null || leader === server) return null;
  const label = labels.replaced(Number(newTerm), Number(existingTerm));
  return {
    theirs: { address: leader, index: fact.fromIndex },
    own: { address: server, index: fact.fromIndex },
    label,
  };
}

const LAST_ENTRIES: readonly ComparisonName[] = ['lastEntryIsOfNewerTerm', 'lastEntryIsNotAtSmallerIndex'];

/** The last entry of a candidate against the last entry of the voter, if the vote or pre-vote depended on them. */
function findVoteComparison({ server, fact }: TraceEvent, labels: VerdictTexts): LogComparison | null {
  if ((fact.type !== 'VoteDecided' && fact.type !== 'PreVoteDecided') || server === null) return null;
  const { decision, granted, candidate } = fact;
  const compared = explainComparisons(decision).findLast(
    ({ comparison, weight }) => LAST_ENTRIES.includes(comparison) && weight !== 'notCompared',
  );
  // A pre-vote can also be refused because there is a leader.
  if (compared === undefined || (!granted && compared.weight !== 'decides')) return null;
  const verdict = decision.brokenBy !== undefined ? labels.overruled : granted ? labels.grant : labels.refuse;
  const [theirs, own] = [Number(compared.theirs), Number(compared.own)];
  const byTerm = compared.comparison === 'lastEntryIsOfNewerTerm';
  return {
    theirs: { address: candidate, index: Number(decision.values['candidateLastLogIndex']) },
    own: { address: server, index: Number(decision.values['lastLogIndex']) },
    label: byTerm ? labels.newerTerm(theirs, own, verdict) : labels.sameTerm(theirs, own, verdict),
  };
}

/** The entry before the new ones: what the leader says about it, and what the follower has there. */
function findConsistencyComparison({ server, fact }: TraceEvent, labels: VerdictTexts): LogComparison | null {
  if (fact.type !== 'ConsistencyChecked' || server === null) return null;
  const { prevLogIndex, prevLogTerm, termAtPrevLogIndex } = fact.decision.values;
  const index = Number(prevLogIndex);
  if (index === 0) return null;
  const verdict = fact.decision.brokenBy !== undefined ? labels.overruled : fact.matched ? labels.fits : labels.refuse;
  const isThere = typeof termAtPrevLogIndex === 'number';
  const own = isThere ? termAtPrevLogIndex : 0;
  return {
    theirs: { address: fact.leader, index },
    own: { address: server, index },
    label: isThere ? labels.termThere(Number(prevLogTerm), own, verdict) : labels.nothingThere(index),
  };
}

/** How a leader sends to a follower, as it is shown. */
export interface ReplicationFlow {
  readonly state: FlowState;
  /** In a pipeline the requests under way; in a probe whether its answer is awaited, as 0 or 1. */
  readonly underWay: number;
  readonly window: number;
}

/** Null without `pipelining`, when there is nothing to tell, and for servers that the leader does not send to. */
export function getReplicationFlow(
  leader: Leader,
  follower: Address,
  { pipelining, maxInFlight }: Pick<Switches, 'pipelining' | 'maxInFlight'>,
): ReplicationFlow | null {
  if (!pipelining || !followersOf(leader).includes(follower)) return null;
  const state = flowOf(leader, follower);
  const awaited = (leader.awaiting[follower] ?? 0) === 0 ? 0 : 1;
  const underWay = state === 'replicate' ? (leader.inFlight[follower]?.length ?? 0) : awaited;
  return { state, underWay, window: maxInFlight };
}
