import type { ClusterHost, ClusterMember, ClusterStep, TraceEvent, WireMessage } from '#engine/cluster/types.ts';
import { StepKind } from '#engine/simulation/simulation-core.ts';
import type { Address, NetworkLink } from '#engine/simulation/types.ts';
import type { Role, Server } from '#raft/server.ts';
import { type StepIndex, StepMark } from './step-index.ts';

/** Returns the bitmask that classifies a step, derived from its kind and from the host's state before and after. */
export function computeStepMarks(record: ClusterStep): number {
  const { before, after, kind } = record;
  let marks = 0;
  if (kind === StepKind.delivery) marks |= StepMark.delivered;
  if (kind === StepKind.loss) marks |= StepMark.lost;
  // A step that the user scheduled manually counts as an action too.
  if (kind === StepKind.action || record.action !== null) marks |= StepMark.action;
  if (before === after || before === null || after === null) return marks;
  return marks | computeHostMarks(before, after);
}

function computeHostMarks(before: ClusterHost, after: ClusterHost): number {
  const marks = before.up !== after.up || before.paused !== after.paused ? StepMark.upOrDown : 0;
  const old = before.state;
  const now = after.state;
  if (old === now) return marks;
  if (old.kind === 'client' && now.kind === 'client') {
    return old.finished !== now.finished ? marks | StepMark.clientAnswered : marks;
  }
  if (old.kind === 'process' && now.kind === 'process') {
    return old.leads !== now.leads ? marks | StepMark.roleChanged : marks;
  }
  return old.kind === 'server' && now.kind === 'server' ? marks | computeServerMarks(old.raft, now.raft) : marks;
}

function computeServerMarks(old: Server, now: Server): number {
  let marks = old.role !== now.role ? StepMark.roleChanged : 0;
  if (old.currentTerm !== now.currentTerm) marks |= StepMark.termChanged;
  if (old.log !== now.log) marks |= StepMark.logChanged;
  if (now.role === 'leader' && now.commitIndex > old.commitIndex) marks |= StepMark.committed;
  return marks;
}

/**
 * Returns whether a step only sends, receives or acknowledges heartbeats, without changing any state that Raft's
 * decisions depend on.
 */
export function isIdleHeartbeatStep(record: ClusterStep, index: StepIndex): boolean {
  const { kind, envelope, sent, before, after } = record;
  if (kind === StepKind.timer) return sent.length > 0 && isRaftStateUnchanged(before, after) && areHeartbeats(sent);
  if (kind !== StepKind.delivery || envelope === null) return false;
  const { message, sentStep } = envelope;
  const isAnswer = message.type === 'AppendEntriesResponse' && (index.marks(sentStep) & StepMark.heartbeat) !== 0;
  // The reply that confirms a leader lets it serve a read.
  if (isAnswer && answersClient(sent)) return false;
  return (isAnswer || isHeartbeatRequest(message)) && isRaftStateUnchanged(before, after);
}

function answersClient(sent: ClusterStep['sent']): boolean {
  for (const { message } of sent) if (message.type === 'ClientResponse') return true;
  return false;
}

function areHeartbeats(sent: ClusterStep['sent']): boolean {
  for (const { message } of sent) if (!isHeartbeatRequest(message)) return false;
  return true;
}

function isHeartbeatRequest(message: WireMessage): boolean {
  return message.type === 'AppendEntriesRequest' && message.entries.count === 0;
}

/**
 * Returns whether a server's term, log, commit index, role, leader and matchIndex are the same after a step, and no
 * transfer or membership change has ended.
 */
function isRaftStateUnchanged(before: ClusterHost | null, after: ClusterHost | null): boolean {
  if (before === after && before?.state.kind === 'server') return true;
  if (before?.state.kind !== 'server' || after?.state.kind !== 'server') return false;
  const old = before.state.raft;
  const now = after.state.raft;
  if (old === now) return true;
  if (before.up !== after.up) return false;
  if (old.currentTerm !== now.currentTerm || old.log !== now.log || old.commitIndex !== now.commitIndex) return false;
  if (old.role !== now.role || old.leaderId !== now.leaderId) return false;
  if (old.role !== 'leader' || now.role !== 'leader') return true;
  // A leader gives these up when its heartbeat timer fires.
  if ((old.transfer !== null && now.transfer === null) || (old.change !== null && now.change === null)) return false;
  const oldMatchIndex = old.matchIndex;
  return now.matchIndex.every((match, id) => match === oldMatchIndex[id]);
}

/** Returns the step that sent the message delivered in this step, or null if none was delivered. */
export function getSendStepOfDelivery({ kind, envelope, address }: ClusterStep): number | null {
  // Includes messages that the user delivers manually, in an action step.
  return kind !== StepKind.loss && address !== null && envelope !== null ? envelope.sentStep : null;
}

/** The state that a server's lane shows from this step until the server's next change. */
export interface LaneChange {
  readonly step: number;
  readonly atUs: number;
  readonly address: Address;
  readonly state: 'up' | 'paused' | 'down';
  readonly term: number;
  readonly role: Role;
}

/**
 * The pairs of servers that are cut in both directions from this step on, as keys like `1-2` (smaller address first).
 */
export interface CutChange {
  readonly step: number;
  readonly atUs: number;
  readonly cut: ReadonlySet<string>;
}

/** Returns the state that a host's lane shows. Null for a client, whose lane never changes. */
export function getLaneState(host: ClusterHost, step: number, atUs: number): LaneChange | null {
  const { state: member } = host;
  if (member.kind === 'client') return null;
  const stateIfUp = host.paused ? 'paused' : 'up';
  const state = host.up ? stateIfUp : 'down';
  // A process has no terms. One that considers itself the coordinator is drawn like a leader.
  if (member.kind === 'process') {
    return { step, atUs, address: host.address, state, term: 0, role: member.leads ? 'leader' : 'follower' };
  }
  const { currentTerm: term, role } = member.raft;
  return { step, atUs, address: host.address, state, term, role };
}

/** Returns the lane change that a step caused, or null if there is none. */
export function getLaneChange(record: ClusterStep): LaneChange | null {
  const { before, after, step, atUs } = record;
  if (after !== null && record.action?.do === 'join') return getLaneState(after, step, atUs);
  if (before === null || after === null || before === after) return null;
  const same = before.up === after.up && before.paused === after.paused && sameRole(before.state, after.state);
  return same ? null : getLaneState(after, step, atUs);
}

function sameRole(before: ClusterMember, after: ClusterMember): boolean {
  if (before.kind === 'server' && after.kind === 'server') return sameRaft(before.raft, after.raft);
  if (before.kind === 'process' && after.kind === 'process') return before.leads === after.leads;
  return true;
}

function sameRaft(before: Server, after: Server): boolean {
  return before === after || (before.role === after.role && before.currentTerm === after.currentTerm);
}

/** Returns whether a step could have cut or healed a link. */
export function mayChangeLinks(record: ClusterStep): boolean {
  if (record.kind !== StepKind.action || record.action === null) return false;
  const { do: what } = record.action;
  return what === 'cut' || what === 'heal' || what === 'partition' || what === 'healAll' || what === 'join';
}

/**
 * Returns the pairs of servers that are cut in both directions. `links` is indexed by `from * hosts + to`, servers
 * first.
 */
export function listCutPairs(links: readonly NetworkLink[], hosts: number, servers: number): ReadonlySet<string> {
  const cut = new Set<string>();
  for (let from = 0; from < servers; from++) {
    for (let to = from + 1; to < servers; to++) {
      if (links[from * hosts + to]?.cut && links[to * hosts + from]?.cut) cut.add(getServerPairKey(from + 1, to + 1));
    }
  }
  return cut;
}

export function getServerPairKey(a: Address, b: Address): string {
  return a < b ? `${a}-${b}` : `${b}-${a}`;
}

/** Returns whether an event reports that an action could not be applied. */
export function isActionRefusal({ fact }: TraceEvent): boolean {
  if (fact.type === 'ChangeAnswered') return fact.status !== 'OK';
  return fact.type === 'ActionIgnored' || fact.type === 'EditRefused';
}
