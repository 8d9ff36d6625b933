import { replacedAt } from '#base/arrays.ts';
import { sendAppendEntries } from '../basic/append-entries.ts';
import type { ServerId } from '../configuration.ts';
import type { AppendEntriesResponse } from '../messages.ts';
import type { Leader } from '../server.ts';
import type { LeaderTurn } from '../turn.ts';
import { decideBy, note, replaceByCopy, type Turn } from '../turn.ts';
import { flowOf, type InFlight } from './state.ts';

/**
 * With `pipelining` the leader does not wait for each answer: once it knows where a follower's log ends, up to
 * `maxInFlight` requests with entries are on the way. Until it knows, and after a rejection, it sends one at a time.
 */

/** Sends the entries that the follower misses, while the window is open. `always`: a heartbeat if there are none. */
export function sendThroughPipeline(turn: LeaderTurn, follower: ServerId, always: boolean): void {
  let needsHeartbeat = always;
  let leader = turn.server;
  let range = leader.log.range(leader.nextIndex[follower] ?? 1, turn.config.maxEntriesPerAppend);
  while (range.count > 0 && windowIsOpen(turn, leader, follower)) {
    const last = range.first + range.count - 1;
    const next = replaceByCopy(turn, leader);
    next.nextIndex = replacedAt(leader.nextIndex, follower, last + 1);
    next.inFlight = replacedAt(leader.inFlight, follower, [...(leader.inFlight[follower] ?? []), last]);
    leader = next;
    sendAppendEntries(turn, follower, range);
    needsHeartbeat = false;
    range = leader.log.range(last + 1, turn.config.maxEntriesPerAppend);
  }
  if (needsHeartbeat) sendAppendEntries(turn, follower, { ...range, count: 0 });
}

/** Whether one more request with entries may be on the way. */
function windowIsOpen(turn: Turn, leader: Leader, follower: ServerId): boolean {
  const { maxInFlight } = turn.config;
  const underWay = leader.inFlight[follower]?.length ?? 0;
  const decision = decideBy(turn, 'pipelineWindowRule', { underWay, maxInFlight });
  if (!decision.outcome) note(turn, () => ({ type: 'WindowFull', follower, decision }));
  return decision.outcome;
}

/** Whether this response tells a probing leader where the follower's log ends, so that pipelining can begin. */
export function completesProbe(turn: Turn, leader: Leader, from: ServerId, acknowledged: number): boolean {
  if (!turn.config.pipelining) return false;
  return acknowledged >= (leader.matchIndex[from] ?? 0) && flowOf(leader, from) === 'probe';
}

/** Removes the requests that are answered now. If the end of the follower's log was not known before, a pipeline begins. */
export function inFlightAfter(turn: Turn, leader: Leader, follower: ServerId, index: number): InFlight {
  const { inFlight } = leader;
  if (!turn.config.pipelining) return inFlight;
  const underWay = inFlight[follower] ?? null;
  if (underWay === null) {
    note(turn, () => ({ type: 'FlowChanged', follower, to: 'replicate' }));
    return replacedAt(inFlight, follower, []);
  }
  const open = underWay.filter((last) => last > index);
  return open.length < underWay.length ? replacedAt(inFlight, follower, open) : inFlight;
}

/** A request was lost or overtaken. The leader sends all that is not acknowledged again, one request at a time. */
export function rollBack(turn: Turn, leader: Leader, from: ServerId, response: AppendEntriesResponse): boolean {
  const matchIndex = leader.matchIndex[from] ?? 0;
  const decision = decideBy(turn, 'pipelineRollbackRule', { prevLogIndex: response.prevLogIndex, matchIndex });
  if (!decision.outcome) {
    note(turn, () => ({ type: 'StaleRejectionIgnored', from, decision }));
    return false;
  }
  const to = matchIndex + 1;
  note(turn, () => ({ type: 'NextIndexLowered', follower: from, from: leader.nextIndex[from] ?? 1, to, decision }));
  note(turn, () => ({ type: 'FlowChanged', follower: from, to: 'probe' }));
  const next = replaceByCopy(turn, leader);
  next.nextIndex = replacedAt(leader.nextIndex, from, to);
  next.awaiting = replacedAt(leader.awaiting, from, 0);
  next.inFlight = replacedAt(leader.inFlight, from, null);
  return true;
}

/** The switch was turned off. The leader waits for the last request in flight, and then sends one at a time. */
export function endPipeline(turn: LeaderTurn, follower: ServerId): void {
  const leader = turn.server;
  const lastInFlight = leader.inFlight[follower]?.at(-1) ?? 0;
  const isAnswered = lastInFlight <= (leader.matchIndex[follower] ?? 0);

  const next = replaceByCopy(turn, leader);
  next.awaiting = replacedAt(leader.awaiting, follower, isAnswered ? 0 : lastInFlight);
  next.inFlight = replacedAt(leader.inFlight, follower, null);
  note(turn, () => ({ type: 'FlowChanged', follower, to: 'probe' }));
}
