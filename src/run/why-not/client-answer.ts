import { buildClientRequest } from '../../engine/cluster/client.ts';
import { retryAfterDeadline } from '../../engine/cluster/client-call.ts';
import { requestToCommand } from '../../engine/cluster/client-requests.ts';
import {
  type ClientMember,
  type ClientRequest,
  HEARTBEAT_TIMER,
  type PendingOperation,
  type WireMessage,
} from '../../engine/cluster/types.ts';
import type { Address } from '../../engine/simulation/types.ts';
import type { DirectRead } from '../../raft/command.ts';
import { isQuorum, type ServerId, votersOf } from '../../raft/configuration.ts';
import { hasCommittedInTerm } from '../../raft/extensions/reads.ts';
import type { WaitingRead } from '../../raft/extensions/state.ts';
import { decide } from '../../raft/rules.ts';
import type { Leader } from '../../raft/server.ts';
import {
  type Condition,
  chooseNearest,
  condition,
  effortOf,
  linked,
  linkedBothWays,
  messageUnderWay,
  missingOf,
  type Next,
  running,
} from './condition.ts';
import { type Leadership, leadershipIn } from './leadership.ts';
import { commitmentBy, exchange, followsTerm, isSentTo, told } from './replication.ts';
import { decisionIn, finishedIn, isLeader, type Sight, tryStep } from './sight.ts';

/** Why a client has no answer to a request that it made. */
export function answerConditions(sight: Sight, client: Address, request: number): Condition[] {
  const member = sight.client(client);
  const pending = member?.pending.get(request);
  if (member === null) return [];
  if (pending === undefined) return overOrQueued(member, client, request);
  const waiting = waits(client, request, null);
  const sent = answerUnderWay(client, request, sight);
  if (sent !== null) return [waiting, ...sent];
  const ask = buildClientRequest(member, pending);
  if (pending.read !== undefined) return [waiting, ...readConditions(sight, pending, pending.read, client, ask)];
  return [waiting, ...(trackedConditions(sight, client, request) ?? commandConditions(sight, client, pending, ask))];
}

function waits(client: Address, request: number, outcome: 'ok' | 'failed' | 'unknown' | null): Condition {
  return condition({ key: 'waiting', client, request, outcome }, 'clientRetry', outcome === null);
}

/** The request is over, or the client waits for a session before it sends it. */
function overOrQueued(member: ClientMember, client: Address, request: number): Condition[] {
  const finished = finishedIn(member, request);
  if (finished !== null) return [waits(client, request, finished.outcome)];
  return [waits(client, request, null), condition({ key: 'hasSession', client }, 'sessionRule', false)];
}

/** The answer is on its way and only has to arrive. */
function answerUnderWay(client: Address, request: number, sight: Sight): Condition[] | null {
  for (const server of sight.serverIds) {
    if (sight.onTheWay(server, client, isAnswer(request)).length === 0) continue;
    return [linked(sight, server, client), replied(sight, client, request, server)];
  }
  return null;
}

/** A leader has the command in its log and will answer the client. */
function trackedConditions(sight: Sight, client: Address, request: number): Condition[] | null {
  for (const id of sight.serverIds) {
    const state = sight.host(id)?.state;
    if (state?.kind !== 'server' || !isLeader(state.raft)) continue;
    const tracked = state.requests.find(({ tag }) => tag.client === client && tag.request === request);
    if (tracked === undefined) continue;
    const leadership = ownLeadership(sight, state.raft);
    const commits = commitmentBy(sight, leadership, tracked.index, tracked.term);
    return [...leadership.conditions, ...commits, linked(sight, id, client), replied(sight, client, request, id)];
  }
  return null;
}

/** Only the leader that received the request can answer it. */
function ownLeadership(sight: Sight, leader: Leader): Leadership {
  const leadership = leadershipIn(sight);
  if (leadership.leader?.id === leader.id && leadership.isActual) return leadership;
  const claim = { key: 'leads', server: leader.id, deposed: leader.id } as const;
  const parts = leadership.conditions;
  return { conditions: [condition(claim, 'noFalseFailure', false, { parts })], leader, isActual: true };
}

function commandConditions(sight: Sight, client: Address, pending: PendingOperation, ask: ClientRequest): Condition[] {
  const { request } = pending;
  const leadership = leadershipIn(sight);
  const { leader } = leadership;
  if (leader === null) return [...leadership.conditions];
  const reaches = reachesLeader(sight, leadership, leader, client, attemptOf(sight, client, pending));
  const { transfer } = leader;
  const values = { transferTo: transfer?.to ?? null };
  const decision = decide('transferPauseRule', values);
  const claim = { key: 'takesCommands', server: leader.id, transferTo: values.transferTo } as const;
  const end = { do: 'tell', address: leader.id, order: { type: 'TransferLeadership', to: leader.id } } as const;
  const next: Next[] = transfer === null ? [] : [{ kind: 'act', actions: [end] }];
  const takes = condition(claim, 'transferPauseRule', !decision.outcome, { decision, next });
  const back = [linked(sight, leader.id, client), replied(sight, client, request, leader.id)];
  return [...leadership.conditions, ...reaches, takes, ...proposal(sight, leadership, leader, client, ask), ...back];
}

/** What has to happen after the leader has appended the command, until it is committed. */
function proposal(
  sight: Sight,
  leadership: Leadership,
  leader: Leader,
  client: Address,
  ask: ClientRequest,
): Condition[] {
  const command = requestToCommand(ask, client, sight.localUs(leader.id), sight.config(leader.id));
  const free = { ...leader, transfer: null };
  const tag = { client, request: ask.request };
  const { server, tracked } = tryStep(sight, free, { type: 'CommandReceived', command, tag });
  if (!isLeader(server) || tracked === null) return [];
  const commits = commitmentBy(sight, { ...leadership, leader: server }, tracked.index, tracked.term);
  // The entry is not there yet. That it will be in the leader's log, and of its term, goes without saying.
  return commits.filter(({ claim }) => claim.key === 'stored');
}

function isAnswer(request: number): (message: WireMessage) => boolean {
  return (message) => message.type === 'ClientResponse' && message.request === request && message.status === 'ok';
}

/** The client has received the answer. */
function replied(sight: Sight, client: Address, request: number, server: ServerId): Condition {
  const next = messageUnderWay(sight, server, client, isAnswer(request));
  return condition({ key: 'replied', client, request, server }, 'newCommand', false, { next });
}

/** The request reaches the leader, perhaps after another server has named the leader to the client. */
function reachesLeader(
  sight: Sight,
  leadership: Leadership,
  leader: Leader,
  client: Address,
  attempt: RequestAttempt,
): Condition[] {
  const { server } = attempt;
  const first = [...(server === leader.id && leadership.isActual ? [] : [running(sight, server)])];
  const there = [linked(sight, client, server), asked(client, attempt)];
  if (server === leader.id) return [...first, ...there];
  const back = [linked(sight, server, client), running(sight, leader.id), linked(sight, client, leader.id)];
  return [...first, knowsLeader(sight, leadership, leader, server), ...there, ...back];
}

/** The server that was asked knows the leader. */
function knowsLeader(sight: Sight, { isActual }: Leadership, leader: Leader, server: ServerId): Condition {
  const known = sight.server(server)?.leaderId ?? null;
  // Nobody knows a leader that is not elected yet.
  const holds = isActual && known === leader.id;
  const beat = { do: 'fireTimer', server: leader.id, timer: HEARTBEAT_TIMER } as const;
  const next: Next[] = holds || !isActual || !sight.runs(leader.id) ? [] : [{ kind: 'act', actions: [beat] }];
  const claim = { key: 'knowsLeader', server, leader: leader.id, known } as const;
  // A server learns who leads from a request of the leader, which has to reach it and must not be of an older term.
  const hears = [isSentTo(leader, server), linked(sight, leader.id, server), followsTerm(sight, leader, server)];
  return condition(claim, 'leaderOnlyRule', holds, { next, parts: holds ? [] : missingOf(hears) });
}

/** How a client asks, now or with its next try. */
interface RequestAttempt {
  readonly request: number;
  readonly server: ServerId;
  readonly state: 'underWay' | 'again' | 'never';
  readonly next: readonly Next[];
}

/** Where the request is on its way to. If it was lost: which server the client asks next, and when. */
function attemptOf(sight: Sight, client: Address, pending: PendingOperation): RequestAttempt {
  const { request } = pending;
  const isMeant = (message: WireMessage): boolean => message.type === 'ClientRequest' && message.request === request;
  const underWay = messageUnderWay(sight, client, pending.server, isMeant);
  if (underWay.length > 0) return { request, server: pending.server, state: 'underWay', next: underWay };
  const sentOn = redirectTo(sight, client, pending);
  if (sentOn !== null) return sentOn;
  const asking = { client: { address: client }, nowUs: pending.deadlineUs, spec: sight.spec };
  const { call } = retryAfterDeadline(asking, pending);
  if (call === null) return { request, server: pending.server, state: 'never', next: [] };
  const next = { kind: 'timer', server: client, timer: 0, dueAtUs: pending.deadlineUs } as const;
  return { request, server: call.server, state: 'again', next: [next] };
}

/** The server that was asked has named the leader, and its response is on its way to the client. */
function redirectTo(sight: Sight, client: Address, { request, server }: PendingOperation): RequestAttempt | null {
  const isMeant = (message: WireMessage): boolean =>
    message.type === 'ClientResponse' && message.request === request && message.status === 'redirect';
  const message = sight.onTheWay(server, client, isMeant)[0]?.message;
  if (message?.type !== 'ClientResponse' || message.status !== 'redirect') return null;
  const next = messageUnderWay(sight, server, client, isMeant);
  return { request, server: message.leaderHint, state: 'underWay', next };
}

function asked(client: Address, { request, server, state, next }: RequestAttempt): Condition {
  const claim = { key: 'asked', client, request, server, state } as const;
  return condition(claim, state === 'underWay' ? 'leaderOnlyRule' : 'clientRetry', false, { next });
}

/** What has to happen before a client gets the answer to a read that is no entry of the log. */
function readConditions(
  sight: Sight,
  pending: PendingOperation,
  mode: DirectRead,
  client: Address,
  { minIndex = 0 }: ClientRequest,
): Condition[] {
  const { request } = pending;
  const waiting = readAt(sight, pending.server, client, request);
  const attempt = attemptOf(sight, client, pending);
  const server = waiting === null ? attempt.server : pending.server;
  const question = waiting === null ? [linked(sight, client, server), asked(client, attempt)] : [];
  const back = [seen(sight, server, minIndex), linked(sight, server, client), replied(sight, client, request, server)];
  if (mode === 'local' || waiting?.confirmed === true) return [running(sight, server), ...question, ...back];
  const leadership = leadershipIn(sight);
  const { leader } = leadership;
  if (leader === null) return [...leadership.conditions];
  const vouch = vouched(sight, leadership, leader, mode);
  if (leader.id === server) {
    const ready = leadership.isActual ? [] : [running(sight, server)];
    return [...leadership.conditions, ...ready, ...question, ...vouch, ...back];
  }
  const known = waiting === null ? [knowsLeader(sight, leadership, leader, server)] : [];
  return [
    ...leadership.conditions,
    running(sight, server),
    ...known,
    ...linkedBothWays(sight, server, leader.id),
    ...question,
    ...throughLeader(sight, leader, server, { client, request }, waiting !== null, vouch),
    told(sight, leadership, leader, server, leader.commitIndex),
    ...back,
  ];
}

type Tag = WaitingRead['tag'];

function readAt(sight: Sight, server: ServerId, client: Address, request: number): WaitingRead | null {
  const reads = sight.server(server)?.reads.toArray() ?? [];
  return reads.find(({ tag }) => tag.client === client && tag.request === request) ?? null;
}

/** The server asks its leader, which answers when it has confirmed that it still leads. */
function throughLeader(
  sight: Sight,
  leader: Leader,
  server: ServerId,
  { client, request }: Tag,
  isThere: boolean,
  vouch: readonly Condition[],
): Condition[] {
  const isAbout = (type: WireMessage['type']) => (message: WireMessage) =>
    message.type === type && 'read' in message && typeof message.read === 'object' && message.read.request === request;
  const given = messageUnderWay(sight, leader.id, server, isAbout('ReadIndexResponse'));
  const indexGiven = condition({ key: 'indexGiven', server, leader: leader.id }, 'followerReadRule', false, {
    next: given,
  });
  if (given.length > 0) return [indexGiven];
  const next = messageUnderWay(sight, server, leader.id, isAbout('ReadIndexRequest'));
  const isWithLeader = readAt(sight, leader.id, client, request) !== null;
  const isGone = isThere && !isWithLeader && next.length === 0;
  const claim = { key: 'forwarded', server, leader: leader.id, isGone } as const;
  return [condition(claim, 'followerReadRule', isWithLeader, { next }), ...vouch, indexGiven];
}

/** The server has applied everything that the client has seen. */
function seen(sight: Sight, server: ServerId, minIndex: number): Condition {
  const lastApplied = sight.server(server)?.lastApplied ?? 0;
  const values = { lastApplied, minIndex };
  const decision = decide('monotonicReadRule', values);
  const parts = decision.outcome ? [] : catchingUp(sight, server, minIndex);
  return condition({ key: 'applied', server, index: minIndex, lastApplied }, 'monotonicReadRule', decision.outcome, {
    decision,
    parts,
  });
}

function catchingUp(sight: Sight, server: ServerId, index: number): Condition[] {
  const leadership = leadershipIn(sight);
  const { leader, conditions } = leadership;
  return leader === null ? [...conditions] : [...conditions, told(sight, leadership, leader, server, index)];
}

/** The leader has confirmed that it still leads, by its lease or with a majority. */
function vouched(sight: Sight, leadership: Leadership, leader: Leader, mode: DirectRead): Condition[] {
  const term = leader.currentTerm;
  const committedTerm = leader.log.termAt(leader.commitIndex) ?? 0;
  const holds = hasCommittedInTerm(leader);
  const first = firstOfTerm(leader);
  const parts = holds ? [] : commitmentBy(sight, leadership, first, leader.log.termAt(first) ?? 0);
  const claim = { key: 'termCommitted', server: leader.id, term, committedTerm } as const;
  const committed = condition(claim, 'readIndexRule', holds, { parts });
  if (mode === 'lease' && hasLease(sight, leader)) return [committed];
  return [committed, confirmed(sight, leadership, leader)];
}

function firstOfTerm({ log, currentTerm }: Leader): number {
  return log.lastTerm === currentTerm ? log.firstIndexOfTermAt(log.lastIndex) : log.lastIndex;
}

function hasLease(sight: Sight, leader: Leader): boolean {
  const command = { kind: 'client', operation: { kind: 'get', key: '' } } as const;
  const tag = { client: 0, request: 0 };
  const { notes } = tryStep(sight, leader, { type: 'ReadReceived', mode: 'lease', command, tag, minIndex: 0 });
  return decisionIn(notes, 'leaseRule')?.outcome === true;
}

/** A majority has answered a round of AppendEntries that began after the read. */
function confirmed(sight: Sight, leadership: Leadership, leader: Leader): Condition {
  const others = votersOf(leader.configuration).filter((id) => id !== leader.id);
  const parts = others.map((id) => exchange(sight, leadership, leader, id));
  const open = others.map((id, place) => ({ id, effort: effortOf(parts[place]?.parts ?? []) }));
  const chosen = chooseNearest(open, (more) => isQuorum(leader.configuration, [leader.id, ...more]));
  const holds = chosen?.length === 0;
  return condition({ key: 'confirmed', server: leader.id, chosen }, 'readIndexRule', holds, {
    parts: holds ? [] : parts,
  });
}
