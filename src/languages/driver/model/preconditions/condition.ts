import type { Tally } from '#analysis/tallies/tally.ts';
import type { TaggedUnion } from '#base/variants.ts';
import { BROKEN_BY_FORCED_ANSWER } from '#engine/broken-rules/forced-answer.ts';
import type { ClusterAction, ClusterEnvelope, WireMessage } from '#engine/cluster/types.ts';
import { BROKEN_BY_CUSTOM_RULE } from '#engine/custom-rules/definitions.ts';
import { isLinkCut, isLinkOpen } from '#engine/simulation/links.ts';
import type { Address, MessageRef } from '#engine/simulation/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { RuleName } from '#raft/rules/catalog.ts';
import type { Decision } from '#raft/rules.ts';
import type { Role } from '#raft/server.ts';
import type { ClusterView } from '#timeline/cluster-view.ts';

/** What a condition states: the key of its sentence and the values for it, regardless of whether it holds. */
export type ConditionClaim = TaggedUnion<'key', ConditionClaims>;

interface ConditionClaims {
  running: { server: ServerId; state: 'up' | 'down' | 'paused' };
  /** `losesAll`: the link is not cut, but loses every message. */
  linked: { from: Address; to: Address; losesAll?: true };
  /** The server may start an election. */
  mayStand: { server: ServerId; role: Role };
  /** The server's election timer has expired. */
  timerOut: {
    server: ServerId;
    dueAtUs: number | null;
    /** It takes another election than the one that the server has started. */
    again: boolean;
    /** `dueAtUs` has passed while the server was frozen. */
    isOverdue?: true;
    /** That election can still be won, so only the vote in question needs another. */
    isOpen?: true;
    /** A broken rule keeps the server from starting another. */
    isLast?: true;
  };
  /** A majority votes for the server, in its current or next election. The votes of `chosen` would be enough. */
  majority: {
    of: 'votes' | 'preVotes';
    server: ServerId;
    isUnderWay: boolean;
    tally: Tally;
    chosen: readonly ServerId[] | null;
  };
  /** One voter's vote for that majority. `refused` is true if it has already refused in this election. */
  ballot: {
    of: 'votes' | 'preVotes';
    voter: ServerId;
    candidate: ServerId;
    isUnderWay: boolean;
    /** True if the voter would grant its vote if asked now. */
    would: boolean;
    /** The voter has granted it, and the answer is in flight. */
    isSent?: true;
    refused: boolean;
  };
  ownVote: { server: ServerId };
  /** The server's rule lets it do what Raft would. It is listed only if it does not. `other` is who asks for it. */
  allowed: {
    server: ServerId;
    other: ServerId;
    decides: 'vote' | 'accept' | 'commit' | 'followerCommit';
    by: 'custom' | 'told' | 'broken';
  };
  /** The voter has not lost its disk, or has caught up since. It is listed only if it does not hold. */
  hasDisk: { voter: ServerId };
  /** The leader has asked its commit rule since it had enough copies. It is listed only if it does not hold. */
  reconsidered: { server: ServerId; index: number };
  /** If the voter is the leader (`leads`), `sinceContactUs` is the time since a majority last answered it. */
  noContact: {
    voter: ServerId;
    candidate: ServerId;
    leads: boolean;
    /** With leases, a restart counts as contact, although the voter has heard from nobody. */
    hasRestarted: boolean;
    sinceContactUs: number | null;
    electionTimeoutUs: number;
  };
  termNotOlder: {
    /** Whether the request asks for a vote or for storing entries. */
    asksFor: 'vote' | 'entries';
    asker: ServerId;
    askedTerm: number;
    server: ServerId;
    currentTerm: number;
  };
  voteFree: { voter: ServerId; candidate: ServerId; votedFor: ServerId | null; term: number };
  upToDate: {
    voter: ServerId;
    candidate: ServerId;
    candidateLastTerm: number;
    candidateLastIndex: number;
    lastTerm: number;
    lastIndex: number;
  };
  /** The candidate has received the voter's response. */
  voteArrived: { voter: ServerId; candidate: ServerId; of: 'votes' | 'preVotes' };
  /**
   * `server` is the leader, or the server that is easiest to elect. Null if no server can be elected at present. With
   * `needsEntry`, only the servers that have the entry in question were considered.
   */
  leads: { server: ServerId | null; deposed: ServerId | null; needsEntry?: boolean };
  /** The voters that are not in a newer term than the leader still form a majority. */
  undisputed: { server: ServerId; term: number; newer: readonly ServerId[] };
  /** A majority has answered the leader within an election timeout. */
  quorumContact: { server: ServerId; sinceContactUs: number; electionTimeoutUs: number };
  holdsEntry: { server: ServerId; index: number; term: number; termThere: number | null };
  /** The leader's log has an entry of its own term at or after this index. */
  ownTermEntry: { server: ServerId; index: number; entryTerm: number; currentTerm: number };
  /** A majority stores the entry. */
  stored: {
    server: ServerId;
    index: number;
    /** The copies that the leader knows of. */
    tally: Tally;
    chosen: readonly ServerId[] | null;
  };
  acknowledged: { server: ServerId; leader: ServerId; index: number; matchIndex: number };
  /** The entry is on the leader's own disk. With `isUnappended`, it is the one that the leader has to append next. */
  written: { server: ServerId; index: number; durableIndex: number; isUnappended?: true };
  /** The leader sends entries to this server. */
  isSentTo: { server: ServerId; leader: ServerId };
  /** The leader's request has arrived, and the response has come back. */
  arrived: { server: ServerId; leader: ServerId; index: number };
  committed: { server: ServerId; index: number; commitIndex: number };
  stores: { server: ServerId; index: number; term: number };
  /** The server knows that the entry is committed. */
  told: { server: ServerId; leader: ServerId; index: number; commitIndex: number };
  waiting: { client: Address; request: number; outcome: 'ok' | 'failed' | 'unknown' | null };
  requested: { client: Address };
  hasSession: { client: Address };
  /** The command has been committed and answered. It does not hold, because that reply is lost. */
  replyKept: { client: Address; request: number; server: ServerId; index: number; atUs: number };
  /**
   * The request has reached the server. If it was lost, `state` says whether the client retries (`again`) or not
   * (`never`).
   */
  asked: { client: Address; request: number; server: ServerId; state: 'underWay' | 'again' | 'never' };
  /** The contacted server knows who the leader is. */
  knowsLeader: { server: ServerId; leader: ServerId; known: ServerId | null };
  takesCommands: { server: ServerId; transferTo: ServerId | null };
  termCommitted: { server: ServerId; term: number; committedTerm: number };
  /** A majority has answered a round of AppendEntries that began after the read. */
  confirmed: { server: ServerId; tally: Tally; chosen: readonly ServerId[] | null };
  /** The server has forwarded the read to its leader. `isGone` is true if the request or its reply was lost. */
  forwarded: { server: ServerId; leader: ServerId; isGone: boolean };
  indexGiven: { server: ServerId; leader: ServerId };
  answers: { server: ServerId; leader: ServerId };
  /** `index` is the highest that the client has seen, or else the readIndex of its read. */
  applied: { server: ServerId; index: number; lastApplied: number; isReadIndex?: true };
  /** With `isUnserved`, the reply is in flight and ends the request without a result. */
  replied: { client: Address; request: number; server: ServerId; isUnserved?: true };
}

export type ConditionClaimKey = ConditionClaim['key'];

/** What would make a condition true: a user action, or an event that happens by itself. */
export type ConditionRemedy =
  | { readonly kind: 'act'; readonly actions: readonly ClusterAction[] }
  /** A message arrives. A held or doomed message does not arrive by itself. */
  | {
      readonly kind: 'message';
      readonly ref: MessageRef;
      readonly arriveAtUs: number;
      readonly held: boolean;
      readonly doomed: boolean;
    }
  | { readonly kind: 'write'; readonly server: ServerId; readonly dueAtUs: number }
  | { readonly kind: 'timer'; readonly server: ServerId; readonly timer: number; readonly dueAtUs: number }
  /** Time passes without the server hearing from a leader. */
  | { readonly kind: 'wait'; readonly server: ServerId; readonly untilUs: number }
  /** The user sends a command, which the page prompts for. */
  | { readonly kind: 'command'; readonly server: ServerId };

/** A precondition for the event that the user asked about. */
export interface WhyNotCondition {
  readonly claim: ConditionClaim;
  /** The Raft rule that requires it. Null if it concerns the network or a crashed server. */
  readonly rule: RuleName | null;
  readonly holds: boolean;
  /** The ways to satisfy the condition. Empty if it holds or if nothing can be done. */
  readonly next: readonly ConditionRemedy[];
  /** Set if the claim is not about this moment, but about the one at which this server has been elected. */
  readonly onceLeader?: ServerId;
  /** The sub-conditions. A majority has one for each voter. */
  readonly parts: readonly WhyNotCondition[];
}

export function createCondition(
  claim: ConditionClaim,
  rule: RuleName | null,
  holds: boolean,
  more: Partial<Pick<WhyNotCondition, 'next' | 'parts'>> = {},
): WhyNotCondition {
  return { claim, rule, holds, next: [], parts: [], ...more };
}

export function filterUnmetConditions(conditions: readonly WhyNotCondition[]): WhyNotCondition[] {
  return conditions.filter(({ holds }) => !holds);
}

/** The failed condition for a server that refuses what Raft would do. A secret rule leaves no name in its decision. */
export function overruledCondition(
  { spec }: ClusterView,
  about: Omit<ConditionClaims['allowed'], 'by'>,
  decision: Decision | null,
): WhyNotCondition {
  const source = decision?.brokenBy ?? (spec.broken.length > 0 ? '' : BROKEN_BY_CUSTOM_RULE);
  const by = source === BROKEN_BY_CUSTOM_RULE || source === BROKEN_BY_FORCED_ANSWER ? source : 'broken';
  return createCondition({ key: 'allowed', ...about, by }, decision?.rule ?? null, false);
}

/** The condition that the server is neither crashed nor paused. */
export function serverRunningCondition(view: ClusterView, server: ServerId): WhyNotCondition {
  const host = view.host(server);
  const state = host === null || !host.up ? 'down' : host.paused ? 'paused' : 'up';
  const action = { do: state === 'paused' ? 'resume' : 'restart', server } as const;
  const next: ConditionRemedy[] = state === 'up' ? [] : [{ kind: 'act', actions: [action] }];
  return createCondition(
    { key: 'running', server, state },
    state === 'paused' ? 'frozenServer' : 'crashAndRestart',
    state === 'up',
    { next },
  );
}

/** The condition that the link in this direction works. */
export function linkOpenCondition(view: ClusterView, from: Address, to: Address): WhyNotCondition {
  const claim = { key: 'linked', from, to } as const;
  if (isLinkOpen(view.world, from, to)) return createCondition(claim, null, true);
  if (isLinkCut(view.world, from, to))
    return createCondition(claim, null, false, { next: [{ kind: 'act', actions: [{ do: 'heal', from, to }] }] });
  const repair = { do: 'setLink', from, to, change: { lossPpm: 0 } } as const;
  return createCondition({ ...claim, losesAll: true }, null, false, { next: [{ kind: 'act', actions: [repair] }] });
}

/** The conditions that the link is open in both directions. Empty for a server and itself. */
export function bidirectionalLinkConditions(view: ClusterView, a: Address, b: Address): WhyNotCondition[] {
  return a === b ? [] : [linkOpenCondition(view, a, b), linkOpenCondition(view, b, a)];
}

/**
 * Returns the arrival of a matching in-flight message as a remedy, preferring one that is neither held nor doomed.
 * Empty if there is none.
 */
export function findInFlightMessageRemedy(
  view: ClusterView,
  from: Address,
  to: Address,
  matches: (message: WireMessage) => boolean,
): ConditionRemedy[] {
  const found = view.findMessagesInFlight(from, to, matches);
  const deliverable = found.find(({ doomed, held }) => !doomed && !held) ?? found[0];
  return deliverable === undefined ? [] : [toMessageRemedy(view, deliverable)];
}

function toMessageRemedy(view: ClusterView, envelope: ClusterEnvelope): ConditionRemedy {
  const { from, to, ordinal, copy, held, doomed, arriveAtUs } = envelope;
  const arrives = held ? view.world.nowUs + arriveAtUs : arriveAtUs;
  return { kind: 'message', ref: { from, to, ordinal, copy }, arriveAtUs: arrives, held, doomed };
}

/** Returns the completion of the server's last pending write as a remedy. After it, everything in memory is on disk. */
export function findPendingWriteRemedy(view: ClusterView, server: ServerId): ConditionRemedy[] {
  const writes = view.host(server)?.writes ?? [];
  const last = writes[writes.length - 1];
  return last === undefined ? [] : [{ kind: 'write', server, dueAtUs: last.dueAtUs }];
}

/** The effort of a condition that no action can satisfy at present. */
export const IMPOSSIBLE_EFFORT = 1000;

/** The effort of satisfying each kind of condition. What happens by itself within moments costs nothing. */
const EFFORT_BY_CLAIM: Partial<Record<ConditionClaimKey, number>> = {
  voteArrived: 0,
  arrived: 0,
  ownVote: 0,
  written: 0,
  running: 1,
  linked: 1,
  timerOut: 1,
  noContact: 3,
  termNotOlder: 5,
  voteFree: IMPOSSIBLE_EFFORT,
  upToDate: IMPOSSIBLE_EFFORT,
  allowed: IMPOSSIBLE_EFFORT,
  hasDisk: IMPOSSIBLE_EFFORT,
  mayStand: IMPOSSIBLE_EFFORT,
  isSentTo: IMPOSSIBLE_EFFORT,
};

/**
 * Estimates the effort of satisfying all these conditions. A condition without its own estimate costs the sum of its
 * parts.
 */
export function estimateEffortToSatisfy(conditions: readonly WhyNotCondition[]): number {
  let effort = 0;
  for (const { claim, parts } of filterUnmetConditions(conditions)) {
    effort += EFFORT_BY_CLAIM[claim.key] ?? (parts.length === 0 ? IMPOSSIBLE_EFFORT : estimateEffortToSatisfy(parts));
  }
  return effort;
}

/**
 * Greedily picks a minimal sufficient set of parts, the cheapest first. Null if the achievable parts are not enough.
 */
export function chooseCheapestSufficientSet<P>(
  parts: readonly { readonly id: P; readonly effort: number }[],
  isEnough: (chosen: readonly P[]) => boolean,
): readonly P[] | null {
  const nearest = parts.filter(({ effort }) => effort < IMPOSSIBLE_EFFORT).sort((a, b) => a.effort - b.effort);
  const chosen: P[] = [];
  for (const { id } of nearest) {
    if (isEnough(chosen)) break;
    chosen.push(id);
  }
  if (!isEnough(chosen)) return null;

  // Drop the parts that turned out to be unnecessary. A joint configuration needs two majorities, and the greedy pass
  // may have picked too many from one of them.
  let needed: readonly P[] = chosen;
  for (const id of chosen.slice().reverse()) {
    const fewer = needed.filter((other) => other !== id);
    if (isEnough(fewer)) needed = fewer;
  }
  return needed;
}
