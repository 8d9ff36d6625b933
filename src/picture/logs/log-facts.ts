import { isServerHost } from '#engine/cluster/hosts.ts';
import { listSortedKeyValues, type StateMachine } from '#engine/cluster/machine.ts';
import type { ServerMember, TraceEvent, World } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { type FlowState, flowOf } from '#raft/extensions/state.ts';
import type { Log } from '#raft/log.ts';
import { type ComparisonName, explainComparisons } from '#raft/rules/explain.ts';
import { isAtLeastAsUpToDate } from '#raft/rules/votes.ts';
import { followersOf, type Leader, type Server } from '#raft/server.ts';
import type { Switches } from '#raft/switches.ts';
import type { Texts } from '#texts/texts.ts';
import type { HostNamer } from '#texts/types.ts';

/** The data of one server that its row in the log view shows. */
export interface LogRowData {
  readonly address: Address;
  readonly member: ServerMember;
  readonly isUp: boolean;
  readonly isPaused: boolean;
  readonly disk: Log;
  readonly diskTerm: number;
  readonly diskVote: Address | null;
}

/** Formats the contents of a state machine in key order, such as `x=3 y=9`. */
export function formatStateMachine(machine: StateMachine): string {
  return listSortedKeyValues(machine)
    .map(([key, value]) => `${key}=${value}`)
    .join(' ');
}

export function listLogRows(world: World): LogRowData[] {
  return world.hosts.flatMap(({ address, state, up, paused, disk }) => {
    if (state.kind !== 'server') return [];
    // A recorded run has no disks.
    const { log, currentTerm, votedFor } = disk ?? state.raft;
    return { address, member: state, isUp: up, isPaused: paused, disk: log, diskTerm: currentTerm, diskVote: votedFor };
  });
}

/** The entries that are actually committed: those of `log` up to `index`. */
export interface CommittedPrefix {
  readonly log: Log;
  readonly index: number;
  /** An earlier committed prefix, whose log still has the entries that a snapshot has replaced in `log`. */
  readonly before: CommittedPrefix | null;
}

/** Returns the term of the committed entry at an index. Null if there is none, or if only snapshots ever had it. */
export function findCommittedTerm(fact: CommittedPrefix | null, index: number): number | null {
  if (fact === null || index > fact.index) return null;
  return index >= fact.log.baseIndex ? (fact.log.termAt(index) ?? null) : findCommittedTerm(fact.before, index);
}

/**
 * Returns the leader whose progress is displayed: the selected one, or else the running leader with the highest term.
 */
export function pickDisplayedLeader(rows: readonly LogRowData[], selected: Address | null): Leader | null {
  const leaders = rows.flatMap(({ member: { raft }, isUp }) => (isUp && raft.role === 'leader' ? [raft] : []));
  return leaders.find(({ id }) => id === selected) ?? leaders.sort((a, b) => b.currentTerm - a.currentTerm)[0] ?? null;
}

function findMostUpToDateRow(rows: readonly LogRowData[]): LogRowData | null {
  let best: LogRowData | null = null;
  for (const row of rows)
    if (best === null || !isAtLeastAsUpToDate(best.member.raft.log, row.member.raft.log)) best = row;
  return best;
}

/** Returns the log that the others are compared with: the leader's, or else the most up-to-date one. */
export function pickReferenceLog(rows: readonly LogRowData[], leader: Leader | null): Log | null {
  return leader?.log ?? findMostUpToDateRow(rows)?.member.raft.log ?? null;
}

/**
 * Returns the row of the newest leader. If that leader has crashed or stepped down, the most up-to-date log stands in
 * for it, even if a leader of an older term is still running.
 */
export function findNewestLeaderRow(rows: readonly LogRowData[]): LogRowData | null {
  const leader = pickDisplayedLeader(rows, null);
  const best = findMostUpToDateRow(rows);
  if (leader === null || leader.currentTerm < (best?.member.raft.log.lastTerm ?? 0)) return best;
  return rows.find(({ address }) => address === leader.id) ?? best;
}

/**
 * Returns the first index at which a log's term differs from the reference's, or null if they agree where both have
 * entries.
 */
export function findFirstConflictIndex(log: Log, reference: Log | null): number | null {
  if (reference === null || reference === log) return null;
  let index = Math.min(log.lastIndex, reference.lastIndex);
  const shared = Math.max(log.baseIndex, reference.baseIndex);
  if (index <= shared || log.termAt(index) === reference.termAt(index)) return null;
  // By logMatching, all entries before a match also match, so search backwards for the last match.
  while (index > shared && log.termAt(index) !== reference.termAt(index)) index--;
  return index + 1;
}

/** The two log positions that a decision compared, and a label with its outcome. */
export interface LogComparison {
  readonly theirs: { readonly address: Address; readonly index: number };
  readonly own: { readonly address: Address; readonly index: number };
  readonly label: string;
  /** The relation alone, in a long and a short form: "term 2 < 3" and "2 < 3". Empty if an entry is missing. */
  readonly relations: readonly string[];
  /** Whether it adds little: a consistency check that passed, as nearly all do, or a conflict, whose cell shows both terms. */
  readonly isRoutine?: boolean;
  /** Whether it is read from the logs, and not from a check that a server has made. */
  readonly isHypothetical?: boolean;
}

function listRelations(noun: string, theirs: number, sign: string, own: number): string[] {
  const relation = `${theirs} ${theirs === own ? '=' : sign} ${own}`;
  return [`${noun} ${relation}`, relation];
}

type VerdictTexts = Texts['logs']['verdicts'];

/**
 * Returns the log comparison that decided this step, preferring a conflict, then a vote, then the consistency check.
 */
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

/** Compares the leader's entry with the one that it replaces. */
function findConflictComparison(
  { server, fact }: TraceEvent,
  labels: VerdictTexts,
  world: World,
): LogComparison | null {
  if (fact.type !== 'LogTruncated' || server === null) return null;
  const { existingTerm, newTerm } = fact.decision.values;
  // A broken rule can truncate entries that conflict with nothing.
  if (newTerm === null || newTerm === existingTerm) return null;
  const host = world.hosts.find((other) => other.address === server);
  const leader = isServerHost(host) ? host.state.raft.leaderId : null;
  if (leader === null || leader === server) return null;
  const label = labels.replaced(newTerm, existingTerm);
  return {
    theirs: { address: leader, index: fact.fromIndex },
    own: { address: server, index: fact.fromIndex },
    label,
    relations: listRelations(labels.term, existingTerm, '≠', newTerm),
    isRoutine: true,
  };
}

const LAST_ENTRIES: readonly ComparisonName[] = ['lastEntryIsOfNewerTerm', 'lastEntryIsNotAtSmallerIndex'];

/** Compares the candidate's last entry with the voter's, if the vote or pre-vote depended on them. */
function findVoteComparison({ server, fact }: TraceEvent, labels: VerdictTexts): LogComparison | null {
  if ((fact.type !== 'VoteDecided' && fact.type !== 'PreVoteDecided') || server === null) return null;
  const { decision, granted, candidate } = fact;
  const compared = explainComparisons(decision).findLast(
    ({ comparison, weight }) => LAST_ENTRIES.includes(comparison) && weight !== 'notCompared',
  );
  // Show nothing unless the logs decided a refusal. A pre-vote can also be refused because a leader exists.
  if (compared === undefined || (!granted && compared.weight !== 'decides')) return null;
  const verdict = decision.brokenBy !== undefined ? labels.overruled : granted ? labels.grant : labels.refuse;
  const theirs = Number(compared.theirs);
  const own = Number(compared.own);
  const byTerm = compared.comparison === 'lastEntryIsOfNewerTerm';
  return {
    theirs: { address: candidate, index: decision.values.candidateLastLogIndex },
    own: { address: server, index: decision.values.lastLogIndex },
    ...describeLastEntries(byTerm, theirs, own, verdict, labels),
  };
}

/** Compares two servers' last entries as the vote rule would. It does not say how the voter votes. */
export function compareLastEntries(candidate: Server, voter: Server, name: HostNamer, texts: Texts): LogComparison {
  const labels = texts.logs.verdicts;
  const byTerm = candidate.log.lastTerm !== voter.log.lastTerm;
  const theirs = byTerm ? candidate.log.lastTerm : candidate.log.lastIndex;
  const own = byTerm ? voter.log.lastTerm : voter.log.lastIndex;
  const verdict = texts.logs[isAtLeastAsUpToDate(candidate.log, voter.log) ? 'upToDate' : 'behind'](name(candidate.id));
  return {
    theirs: { address: candidate.id, index: candidate.log.lastIndex },
    own: { address: voter.id, index: voter.log.lastIndex },
    isHypothetical: true,
    ...describeLastEntries(byTerm, theirs, own, verdict, labels),
  };
}

function describeLastEntries(
  byTerm: boolean,
  theirs: number,
  own: number,
  verdict: string,
  labels: VerdictTexts,
): Pick<LogComparison, 'label' | 'relations'> {
  return {
    label: byTerm ? labels.newerTerm(theirs, own, verdict) : labels.sameTerm(theirs, own, verdict),
    relations: listRelations(byTerm ? labels.lastTerm : labels.index, theirs, theirs < own ? '<' : '>', own),
  };
}

/** Compares the leader's prevLogTerm with the follower's entry at prevLogIndex. */
function findConsistencyComparison({ server, fact }: TraceEvent, labels: VerdictTexts): LogComparison | null {
  if (fact.type !== 'ConsistencyChecked' || server === null) return null;
  const { prevLogIndex: index, prevLogTerm, termAtPrevLogIndex: own } = fact.decision.values;
  if (index === 0) return null;
  const verdict = fact.decision.brokenBy !== undefined ? labels.overruled : fact.matched ? labels.fits : labels.refuse;
  return {
    theirs: { address: fact.leader, index },
    own: { address: server, index },
    label: own === null ? labels.nothingThere(index) : labels.termThere(prevLogTerm, own, verdict),
    relations: own === null ? [] : listRelations(labels.term, prevLogTerm, '≠', own),
    isRoutine: own === prevLogTerm,
  };
}

/** The flow-control state of a leader's replication to one follower. */
export interface ReplicationFlow {
  readonly state: FlowState;
  /** The number of in-flight requests when pipelining. When probing, 1 if a response is awaited and 0 otherwise. */
  readonly underWay: number;
  readonly window: number;
}

/** Returns null if `pipelining` is off or the leader does not replicate to this server. */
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
