import type { ClientMember, ClusterHost, ClusterRun } from '#engine/cluster/types.ts';
import { getClockRate, NOMINAL_CLOCK_RATE_PPM } from '#engine/simulation/clock.ts';
import type { Server } from '#raft/server.ts';

/**
 * Extra features by which a search can distinguish states. Each matters to only a few rules, and all together would
 * create too many kinds of state, so the search uses a changing subset.
 */
export const OPTIONAL_STATE_FEATURES: readonly ((host: ClusterHost, run: ClusterRun) => boolean)[] = [
  // The server has a pending read.
  ({ state }) => state.kind === 'server' && state.raft.reads.length > 0,
  // The server's log starts with a snapshot.
  ({ state }) => state.kind === 'server' && state.raft.log.baseIndex > 0,
  ({ writes }) => writes.length > 0,
  ({ clock }) => getClockRate(clock) !== NOMINAL_CLOCK_RATE_PPM,
];

/** An upper bound on the number of state kinds. */
const KIND_COUNT_LIMIT = 1 << 16;

/** The lowest bits of a state kind. The optional features come next, then the false beliefs. */
const KindBit = { session: 1, staleRead: 2, laggingLeader: 4 } as const;
const FIRST_OPTIONAL_BIT = 3;

/**
 * Classifies a state by the number of leaders, how many of them have committed, how many requests were answered, which
 * outdated beliefs servers hold (such as a wrong idea of their disk), and the given features. A search tries all kinds
 * equally often, because violations mostly come from rare kinds.
 */
export function computeCoarseStateKind(run: ClusterRun, details: typeof OPTIONAL_STATE_FEATURES): number {
  let leaders = 0;
  let working = 0;
  let answers = 0;
  let bits = getFalseBeliefBits(run) << (FIRST_OPTIONAL_BIT + OPTIONAL_STATE_FEATURES.length);
  const acknowledgedIndex = getAcknowledgedIndex(run);

  for (const host of run.hosts) {
    const { state, up } = host;
    if (state.kind === 'client') {
      answers += state.finished.length;
      if (state.session > 0) bits |= KindBit.session;
      if (isStaleRead(run, state, acknowledgedIndex)) bits |= KindBit.staleRead;
    } else if (state.kind === 'server' && up && state.raft.role === 'leader') {
      const { raft } = state;
      leaders++;
      if (raft.log.termAt(raft.commitIndex) === raft.currentTerm) working++;
      if (raft.lastApplied < acknowledgedIndex) bits |= KindBit.laggingLeader;
    }
    for (const [index, has] of details.entries()) if (has(host, run)) bits |= 1 << (FIRST_OPTIONAL_BIT + index);
  }

  // Append the three counts as base-3 digits.
  return ((bits * 3 + capAtTwo(leaders)) * 3 + capAtTwo(working)) * 3 + capAtTwo(answers);
}

/**
 * Returns a state's coverage cell, a coarse fingerprint by which the search decides whether the state is new. It
 * combines the state's kind, how the servers compare (regardless of their names), and how much is committed. States in
 * one cell may differ in everything else.
 */
export function computeCoverageCell(run: ClusterRun, kind: number): number {
  let term = 0;
  let lastTerm = 0;
  let lastIndex = 0;
  let commitIndex = 0;
  for (const { state } of run.hosts) {
    if (state.kind !== 'server') continue;
    const { raft } = state;
    term = Math.max(term, raft.currentTerm);
    lastTerm = Math.max(lastTerm, raft.log.lastTerm);
    lastIndex = Math.max(lastIndex, raft.log.lastIndex);
    commitIndex = Math.max(commitIndex, raft.commitIndex);
  }

  // A sum is independent of the order of the servers.
  let sum = 0;
  for (const { state, up } of run.hosts) {
    if (state.kind !== 'server') continue;
    const { currentTerm, log, commitIndex: own, reads } = state.raft;
    const isBehind = log.lastTerm < lastTerm || log.lastIndex < lastIndex;
    // Bits 0-2: where the server lags. Bits 3-5: its role, or 4 if it is down. Bit 6: pending reads.
    const kindCode =
      (currentTerm < term ? 1 : 0) +
      (isBehind ? 2 : 0) +
      (own < commitIndex ? 4 : 0) +
      8 * (up ? getRoleCode(state.raft) : 4) +
      64 * (reads.length > 0 ? 1 : 0);
    sum += hash32(kindCode);
  }

  return (sum * 3 + capAtTwo(commitIndex)) * KIND_COUNT_LIMIT + kind;
}

function capAtTwo(count: number): number {
  return Math.min(count, 2);
}

/**
 * Returns the highest index of a write acknowledged in a client's latest response. A server that has not applied it
 * serves stale reads.
 */
function getAcknowledgedIndex({ hosts }: ClusterRun): number {
  let acknowledgedIndex = 0;
  for (const { state } of hosts) {
    const last = state.kind === 'client' ? state.finished.get(state.finished.length - 1) : undefined;
    if (last !== undefined && last.operation.kind !== 'get')
      acknowledgedIndex = Math.max(acknowledgedIndex, last.index);
  }
  return acknowledgedIndex;
}

/** Whether a client is reading from a server that has not applied the latest acknowledged write. */
function isStaleRead(run: ClusterRun, { pending, requestCount }: ClientMember, acknowledgedIndex: number): boolean {
  const request = pending.get(requestCount);
  if (request?.read === undefined) return false;
  const { state } = run.host(request.server);
  return state.kind === 'server' && state.raft.lastApplied < acknowledgedIndex;
}

/** Returns one bit for an outdated acknowledgement in flight, and one for a server that misjudges its disk. */
function getFalseBeliefBits(run: ClusterRun): number {
  return (hasOutdatedAcknowledgement(run) ? 1 : 0) + (run.hosts.some(misjudgesDisk) ? 2 : 0);
}

/**
 * Whether entries being written to disk have since been replaced, or the server considers more entries durable than
 * are.
 */
function misjudgesDisk({ state, disk }: ClusterHost): boolean {
  if (state.kind !== 'server') return false;
  return state.raft.superseded !== null || state.raft.durableIndex > (disk?.log.lastIndex ?? 0);
}

/** Whether an acknowledgement is in flight for entries that have been replaced since it was sent. */
function hasOutdatedAcknowledgement(run: ClusterRun): boolean {
  return run.queue.items().some((item) => {
    if (item.kind !== 'envelope' || item.message.type !== 'AppendEntriesResponse' || !item.message.success)
      return false;
    const { matchIndex } = item.message;
    const sender = run.host(item.from).state;
    const receiver = run.host(item.to).state;
    if (sender.kind !== 'server' || receiver.kind !== 'server' || matchIndex <= receiver.raft.log.baseIndex)
      return false;
    return sender.raft.log.termAt(matchIndex) !== receiver.raft.log.termAt(matchIndex);
  });
}

function getRoleCode({ role }: Server): number {
  if (role === 'leader') return 0;
  if (role === 'follower') return 1;
  return role === 'candidate' ? 2 : 3;
}

/** Hashes a number to 32 bits, so that different multisets of numbers have different sums. */
function hash32(value: number): number {
  let bits = Math.imul(value + 1, 0x9e3779b1);
  bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
  return (bits ^ (bits >>> 13)) >>> 0;
}
