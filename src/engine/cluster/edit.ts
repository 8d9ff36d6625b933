import { replacedAt } from '#base/arrays.ts';
import { asLeader } from '#raft/basic/leader.ts';
import type { Value } from '#raft/command.ts';
import type { ServerId } from '#raft/configuration.ts';
import { supersededFrom } from '#raft/extensions/disk.ts';
import { type Entry, Log, latestConfiguration } from '#raft/log.ts';
import {
  cloneServer,
  isReplicationTarget,
  MutableCandidate,
  MutableFollower,
  MutablePreCandidate,
  type Role,
  type Server,
} from '#raft/server.ts';
import type { StateMachine } from './machine.ts';

/**
 * A manual change to one value of a running server. Raft never does this, so invariants may be violated afterwards,
 * which is the purpose. Only impossible values are rejected, such as an index beyond the log or a follower's nextIndex.
 */
export type ServerEdit =
  | { readonly field: 'currentTerm' | 'commitIndex' | 'lastApplied'; readonly value: number }
  | { readonly field: 'votedFor' | 'leaderId'; readonly value: ServerId | null }
  | { readonly field: 'role'; readonly value: Role }
  | { readonly field: 'votes'; readonly value: readonly ServerId[] }
  | { readonly field: 'nextIndex' | 'matchIndex'; readonly of: ServerId; readonly value: number }
  /** Sets the entry at an index, or appends one after the last. Null removes the entry and all that follow. */
  | { readonly field: 'log'; readonly index: number; readonly value: Entry | null }
  /** Sets a key of the state machine. Null removes it. */
  | { readonly field: 'contents'; readonly key: string; readonly value: Value | null };

export interface EditOrder {
  readonly type: 'Edit';
  readonly edit: ServerEdit;
}

/** Why a value cannot be set, and what is allowed. */
export type EditProblem =
  | { readonly reason: 'outside'; readonly low: number; readonly high: number }
  /** Only entries in this range can be removed. Earlier ones are committed or applied. */
  | { readonly reason: 'committed'; readonly low: number; readonly high: number }
  | { readonly reason: 'notLeader' | 'notFollowed' | 'noVotes' | 'noTerm' };

/**
 * Returns whether the edit can complete a majority. False for commitIndex, so that a value set by the user is left
 * alone.
 */
export function editAffectsMajority({ field }: ServerEdit): boolean {
  return ['currentTerm', 'role', 'votes', 'matchIndex', 'log'].includes(field);
}

interface Editable {
  readonly raft: Server;
  readonly machine: StateMachine;
}

const MAX_TERM = 1_000_000_000;

/** Returns why the edit is not allowed, or null if it is. */
export function validateEdit({ raft }: Pick<Editable, 'raft'>, edit: ServerEdit): EditProblem | null {
  const { log } = raft;
  switch (edit.field) {
    case 'currentTerm':
      return checkRange(edit.value, raft.role === 'candidate' || raft.role === 'leader' ? 1 : 0, MAX_TERM);
    case 'commitIndex':
    case 'lastApplied':
      return checkRange(edit.value, log.baseIndex, log.lastIndex);
    case 'role':
      return edit.value !== 'follower' && edit.value !== 'pre-candidate' && raft.currentTerm < 1
        ? { reason: 'noTerm' }
        : null;
    case 'votes':
      return raft.role === 'follower' ? { reason: 'noVotes' } : null;
    case 'nextIndex':
    case 'matchIndex': {
      if (raft.role !== 'leader') return { reason: 'notLeader' };
      if (edit.of === raft.id || !isReplicationTarget(raft, edit.of)) return { reason: 'notFollowed' };
      return edit.field === 'nextIndex'
        ? checkRange(edit.value, 1, log.lastIndex + 1)
        : checkRange(edit.value, 0, log.lastIndex);
    }
    case 'log':
      return validateEntryEdit(raft, edit.index, edit.value);
    case 'votedFor':
    case 'leaderId':
    case 'contents':
      return null;
  }
}

function checkRange(value: number, low: number, high: number): EditProblem | null {
  return value >= low && value <= high ? null : { reason: 'outside', low, high };
}

function validateEntryEdit({ log, commitIndex, lastApplied }: Server, index: number, entry: Entry | null) {
  if (entry !== null) return checkRange(index, log.baseIndex + 1, log.lastIndex + 1);
  const low = Math.max(commitIndex, lastApplied, log.baseIndex) + 1;
  if (low <= index && index <= log.lastIndex) return null;
  return { reason: 'committed', low, high: log.lastIndex } as const;
}

/**
 * Returns a copy of the member with the edit applied. The edit must be valid. `localUs` is the server's clock reading.
 */
export function applyEdit<M extends Editable>(member: M, edit: ServerEdit, localUs: number): M {
  if (edit.field === 'contents') {
    const contents = new Map(member.machine.contents);
    if (edit.value === null) contents.delete(edit.key);
    else contents.set(edit.key, edit.value);
    return { ...member, machine: { ...member.machine, contents } };
  }
  return { ...member, raft: applyRaftEdit(member.raft, edit, localUs) };
}

function applyRaftEdit(
  raft: Server,
  edit: Exclude<ServerEdit, { readonly field: 'contents' }>,
  localUs: number,
): Server {
  if (edit.field === 'role') return withRole(raft, edit.value, localUs);
  if (edit.field === 'log') return withEntry(raft, edit.index, edit.value);

  const next = cloneServer(raft);
  switch (edit.field) {
    case 'currentTerm':
    case 'commitIndex':
    case 'lastApplied':
      next[edit.field] = edit.value;
      return next;
    case 'votedFor':
    case 'leaderId':
      next[edit.field] = edit.value;
      return next;
    case 'votes':
      if (next.role === 'pre-candidate') next.preVotesGranted = edit.value;
      else if (next.role !== 'follower') next.votesGranted = edit.value;
      return next;
    case 'nextIndex':
    case 'matchIndex':
      if (next.role !== 'leader') return next;
      next[edit.field] = replacedAt(next[edit.field], edit.of, edit.value);
      // The pipelined requests in flight may no longer match the edited index.
      if (next.inFlight.length > 0) next.inFlight = replacedAt(next.inFlight, edit.of, null);
      return next;
  }
}

/** Returns the server in another role, as if it had just entered that role. */
function withRole(raft: Server, role: Role, localUs: number): Server {
  if (role === raft.role) return raft;
  const follower = new MutableFollower(raft);
  if (follower.leaderId === raft.id) follower.leaderId = null;
  switch (role) {
    case 'follower':
      return follower;
    case 'pre-candidate':
      return new MutablePreCandidate(follower, { preVotesGranted: [raft.id], preVotesRefused: [] });
    case 'candidate':
      return new MutableCandidate(follower, {
        votesGranted: [raft.id],
        votesRefused: [],
        byTransfer: false,
      });
    case 'leader':
      return asLeader(follower, [raft.id], localUs);
  }
}

/**
 * The invariant checks assume that logs sharing an entry object also share all earlier entries (safety/change.ts), so
 * the entries after an edited one must be cloned.
 */
function cloneEntries(entries: readonly Entry[]): Entry[] {
  return entries.map((entry) => ({ ...entry }));
}

/**
 * Replaces, appends or removes a log entry. Recomputes the configuration from the log, and clamps a leader's nextIndex
 * and matchIndex to a shortened log.
 */
function withEntry(raft: Server, index: number, entry: Entry | null): Server {
  const { baseIndex, baseTerm } = raft.log;
  const offset = index - baseIndex - 1;
  const entries = raft.log.toArray();
  const log =
    entry === null
      ? raft.log.truncateFrom(index)
      : Log.after(baseIndex, baseTerm, [
          ...entries.slice(0, offset),
          entry,
          ...cloneEntries(entries.slice(offset + 1)),
        ]);

  const next = cloneServer(raft);
  next.log = log;
  next.durableIndex = Math.min(raft.durableIndex, index - 1);
  next.superseded = index <= raft.log.lastIndex ? supersededFrom(raft, index) : raft.superseded;

  const latest = latestConfiguration(log, log.lastIndex, raft.baseConfiguration);
  next.configuration = latest.configuration;
  next.configurationIndex = latest.index;

  if (next.role === 'leader' && entry === null) {
    next.nextIndex = next.nextIndex.map((other) => Math.min(other, log.lastIndex + 1));
    next.matchIndex = next.matchIndex.map((other) => Math.min(other, log.lastIndex));
    next.awaiting = next.awaiting.map(() => 0);
    next.inFlight = next.inFlight.map(() => null);
  }
  return next;
}
