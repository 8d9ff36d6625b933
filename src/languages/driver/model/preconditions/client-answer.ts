import { buildClientRequest } from '#engine/cluster/client.ts';
import { retryAfterDeadline } from '#engine/cluster/client-call.ts';
import { requestToCommand } from '#engine/cluster/client-requests.ts';
import {
  type ClientMember,
  type ClientRequest,
  HEARTBEAT_TIMER,
  type PendingOperation,
  type WireMessage,
} from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { DirectRead } from '#raft/command.ts';
import type { ServerId } from '#raft/configuration.ts';
import { decide } from '#raft/rules.ts';
import type { Leader } from '#raft/server.ts';
import { type ClusterView, dryRunRaftStep, findFinishedOperation, isLeader } from '#timeline/cluster-view.ts';
import type { AppliedRequest } from './applied-request.ts';
import {
  bidirectionalLinkConditions,
  type ConditionRemedy,
  createCondition,
  filterUnmetConditions,
  findInFlightMessageRemedy,
  linkOpenCondition,
  serverRunningCondition,
  type WhyNotCondition,
} from './condition.ts';
import { analyzeLeadership, findCurrentOrNextLeader, type LeaderWithConditions } from './leadership.ts';
import {
  appliedCondition,
  findWaitingRead,
  forwardedReadConditions,
  leadershipConfirmedConditions,
  waitingReadConditions,
} from './reads.ts';
import {
  commitKnownCondition,
  followerTermNotNewerCondition,
  leaderCommitConditions,
  replicationTargetCondition,
} from './replication.ts';

/** Returns the conditions that explain why a client has no response to its request. */
export function clientResponseConditions(
  view: ClusterView,
  client: Address,
  request: number,
  applied: AppliedRequest | null = null,
): WhyNotCondition[] {
  const member = view.client(client);
  const pending = member?.pending.get(request);
  if (member === null) return [];
  if (pending === undefined) return finishedOrQueuedConditions(member, client, request);

  const waiting = waitingCondition(client, request, null);
  const sent = responseInFlightConditions(client, request, view) ?? lastRefusalConditions(view, client, pending);
  if (sent !== null) return [waiting, ...sent];

  const clientRequest = buildClientRequest(member, pending);
  if (pending.read !== undefined)
    return [waiting, ...readConditions(view, pending, pending.read, client, clientRequest)];
  const tracked = trackedConditions(view, client, request);
  if (tracked !== null) return [waiting, ...tracked];

  const lost = applied === null ? [] : [lostReplyCondition(view, applied)];
  const attempt = getRequestAttempt(view, client, pending);
  // Without another attempt, what a leader would do with the command is beside the point.
  if (attempt.state === 'never' && applied !== null) return [waiting, ...lost, askedCondition(client, attempt)];

  const { server } = attempt;
  const blocked = filterUnmetConditions([
    serverRunningCondition(view, server),
    linkOpenCondition(view, client, server),
  ]);
  if (attempt.state === 'never') return [waiting, ...blocked, askedCondition(client, attempt)];
  return [waiting, ...lost, ...commandConditions(view, client, pending, clientRequest)];
}

function lostReplyCondition(view: ClusterView, { step: _, ...applied }: AppliedRequest): WhyNotCondition {
  const { server, client } = applied;
  const parts = filterUnmetConditions([linkOpenCondition(view, server, client)]);
  return createCondition({ key: 'replyKept', ...applied }, 'clientRetry', false, { parts });
}

function waitingCondition(
  client: Address,
  request: number,
  outcome: 'ok' | 'failed' | 'unknown' | null,
): WhyNotCondition {
  return createCondition({ key: 'waiting', client, request, outcome }, 'clientRetry', outcome === null);
}

/** The conditions for a request that has finished, that waits for a session, or that comes later in the run. */
function finishedOrQueuedConditions(member: ClientMember, client: Address, request: number): WhyNotCondition[] {
  const finished = findFinishedOperation(member, request);
  if (finished !== null) return [waitingCondition(client, request, finished.outcome)];

  const isQueued = member.queued.some((queued) => queued.request === request);
  if (!isQueued) return [createCondition({ key: 'requested', client }, null, false)];
  return [
    waitingCondition(client, request, null),
    createCondition({ key: 'hasSession', client }, 'sessionRule', false),
  ];
}

/** The conditions for a response that is already in flight, or null if there is none. */
function responseInFlightConditions(client: Address, request: number, view: ClusterView): WhyNotCondition[] | null {
  for (const server of view.serverIds) {
    if (view.findMessagesInFlight(server, client, isResponseTo(request)).length === 0) continue;
    return [linkOpenCondition(view, server, client), repliedCondition(view, client, request, server)];
  }
  return null;
}

/** The conditions for a refusal that is in flight and will end the request, or null if there is none. */
function lastRefusalConditions(
  view: ClusterView,
  client: Address,
  { request, server, retries }: PendingOperation,
): WhyNotCondition[] | null {
  if (retries < view.spec.raft.clientRetries) return null;

  const isRefusal = (message: WireMessage): boolean =>
    message.type === 'ClientResponse' &&
    message.request === request &&
    message.status !== 'ok' &&
    message.status !== 'redirect';
  const next = findInFlightMessageRemedy(view, server, client, isRefusal);
  if (next.length === 0) return null;

  const claim = { key: 'replied', client, request, server, isUnserved: true } as const;
  return [createCondition(claim, 'clientRetry', false, { next })];
}

/** The conditions for a command that is in a leader's log and awaits its response, or null if there is none. */
function trackedConditions(view: ClusterView, client: Address, request: number): WhyNotCondition[] | null {
  for (const id of view.serverIds) {
    const state = view.host(id)?.state;
    if (state?.kind !== 'server' || !isLeader(state.raft)) continue;
    const tracked = state.requests.find(({ tag }) => tag.client === client && tag.request === request);
    if (tracked === undefined) continue;
    const leadership = analyzeLeadership(view, state.raft);
    const commits = leaderCommitConditions(view, leadership, tracked.index, tracked.term);
    return [
      ...leadership.conditions,
      ...commits,
      linkOpenCondition(view, id, client),
      repliedCondition(view, client, request, id),
    ];
  }
  return null;
}

function commandConditions(
  view: ClusterView,
  client: Address,
  pending: PendingOperation,
  clientRequest: ClientRequest,
): WhyNotCondition[] {
  const { request } = pending;
  const leadership = findCurrentOrNextLeader(view);
  const { leader } = leadership;
  if (leader === null) return [...leadership.conditions];

  const reaches = reachesLeaderConditions(view, leadership, leader, client, getRequestAttempt(view, client, pending));
  const back = [linkOpenCondition(view, leader.id, client), repliedCondition(view, client, request, leader.id)];
  return [
    ...leadership.conditions,
    ...reaches,
    takesCommandsCondition(leader),
    ...proposalConditions(view, leadership, leader, client, clientRequest),
    ...back,
  ];
}

/** The condition that the leader is not handing over to another server. */
export function takesCommandsCondition(leader: Leader): WhyNotCondition {
  const { transfer } = leader;
  const values = { transferTo: transfer?.to ?? null };
  const decision = decide('transferPauseRule', values);
  const claim = { key: 'takesCommands', server: leader.id, transferTo: values.transferTo } as const;
  const end = { do: 'tell', address: leader.id, order: { type: 'TransferLeadership', to: leader.id } } as const;
  const next: ConditionRemedy[] = transfer === null ? [] : [{ kind: 'act', actions: [end] }];
  return createCondition(claim, 'transferPauseRule', !decision.outcome, { next });
}

/** The conditions for committing the command once the leader has appended it. */
function proposalConditions(
  view: ClusterView,
  leadership: LeaderWithConditions,
  leader: Leader,
  client: Address,
  clientRequest: ClientRequest,
): WhyNotCondition[] {
  const command = requestToCommand(clientRequest, client, view.localUs(leader.id), view.config(leader.id));
  const free = { ...leader, transfer: null };
  const tag = { client, request: clientRequest.request };
  const { server, tracked } = dryRunRaftStep(view, free, { type: 'CommandReceived', command, tag });
  if (!isLeader(server) || tracked === null) return [];
  const commits = leaderCommitConditions(view, { ...leadership, leader: server }, tracked.index, tracked.term);
  // The entry does not exist yet, so omit the trivial conditions that the leader has it and that it is of its term.
  return commits.filter(({ claim }) => claim.key === 'stored');
}

function isResponseTo(request: number): (message: WireMessage) => boolean {
  return (message) => message.type === 'ClientResponse' && message.request === request && message.status === 'ok';
}

/** The condition that the client has received the response. */
function repliedCondition(view: ClusterView, client: Address, request: number, server: ServerId): WhyNotCondition {
  const next = findInFlightMessageRemedy(view, server, client, isResponseTo(request));
  return createCondition({ key: 'replied', client, request, server }, 'newCommand', false, { next });
}

/** The conditions for the request to reach the leader, possibly after a redirect by another server. */
function reachesLeaderConditions(
  view: ClusterView,
  leadership: LeaderWithConditions,
  leader: Leader,
  client: Address,
  attempt: RequestAttempt,
): WhyNotCondition[] {
  const { server } = attempt;
  const first = [...(server === leader.id && leadership.isActual ? [] : [serverRunningCondition(view, server)])];
  const there = [linkOpenCondition(view, client, server), askedCondition(client, attempt)];
  if (server === leader.id) return [...first, ...there];
  const back = [
    linkOpenCondition(view, server, client),
    serverRunningCondition(view, leader.id),
    linkOpenCondition(view, client, leader.id),
  ];
  return [...first, knowsLeaderCondition(view, leadership, leader, server), ...there, ...back];
}

/** The condition that the contacted server knows the leader. */
function knowsLeaderCondition(
  view: ClusterView,
  { isActual }: LeaderWithConditions,
  leader: Leader,
  server: ServerId,
): WhyNotCondition {
  const known = view.server(server)?.leaderId ?? null;
  // The condition cannot hold if the leader has yet to be elected.
  const holds = isActual && known === leader.id;

  const heartbeat = { do: 'fireTimer', server: leader.id, timer: HEARTBEAT_TIMER } as const;
  const next: ConditionRemedy[] =
    holds || !isActual || !view.isRunning(leader.id) ? [] : [{ kind: 'act', actions: [heartbeat] }];
  const claim = { key: 'knowsLeader', server, leader: leader.id, known } as const;

  // A server learns the leader from one of its requests, which must arrive and must not have an outdated term.
  const hears = [
    replicationTargetCondition(leader, server),
    linkOpenCondition(view, leader.id, server),
    followerTermNotNewerCondition(view, leader, server),
  ];
  return createCondition(claim, 'leaderOnlyRule', holds, { next, parts: holds ? [] : filterUnmetConditions(hears) });
}

/** A client's current or next attempt to send a request. */
interface RequestAttempt {
  readonly request: number;
  readonly server: ServerId;
  readonly state: 'underWay' | 'again' | 'never';
  readonly next: readonly ConditionRemedy[];
}

/** Returns where the request is heading or, if it was lost, which server the client tries next and when. */
function getRequestAttempt(view: ClusterView, client: Address, pending: PendingOperation): RequestAttempt {
  const { request } = pending;
  const matches = (message: WireMessage): boolean => message.type === 'ClientRequest' && message.request === request;
  const underWay = findInFlightMessageRemedy(view, client, pending.server, matches);
  if (underWay.length > 0) return { request, server: pending.server, state: 'underWay', next: underWay };
  const sentOn = findRedirect(view, client, pending);
  if (sentOn !== null) return sentOn;
  const asking = { client: { address: client }, nowUs: pending.deadlineUs, spec: view.spec };
  const { call } = retryAfterDeadline(asking, pending);
  if (call === null) return { request, server: pending.server, state: 'never', next: [] };
  const next = { kind: 'timer', server: client, timer: 0, dueAtUs: pending.deadlineUs } as const;
  return { request, server: call.server, state: 'again', next: [next] };
}

/** Returns the next attempt if a redirect to the leader is in flight to the client, otherwise null. */
function findRedirect(
  view: ClusterView,
  client: Address,
  { request, server }: PendingOperation,
): RequestAttempt | null {
  const matches = (message: WireMessage): boolean =>
    message.type === 'ClientResponse' && message.request === request && message.status === 'redirect';
  const message = view.findMessagesInFlight(server, client, matches)[0]?.message;
  if (message?.type !== 'ClientResponse' || message.status !== 'redirect') return null;
  const next = findInFlightMessageRemedy(view, server, client, matches);
  return { request, server: message.leaderHint, state: 'underWay', next };
}

function askedCondition(client: Address, { request, server, state, next }: RequestAttempt): WhyNotCondition {
  const claim = { key: 'asked', client, request, server, state } as const;
  return createCondition(claim, state === 'underWay' ? 'leaderOnlyRule' : 'clientRetry', false, { next });
}

/** The conditions for answering a read that does not go through the log. */
function readConditions(
  view: ClusterView,
  pending: PendingOperation,
  mode: DirectRead,
  client: Address,
  { minIndex = 0 }: ClientRequest,
): WhyNotCondition[] {
  const { request } = pending;
  const replyFrom = (server: ServerId): WhyNotCondition[] => [
    linkOpenCondition(view, server, client),
    repliedCondition(view, client, request, server),
  ];

  const waiting = findWaitingRead(view, pending.server, { client, request });
  if (waiting !== null)
    return [...waitingReadConditions(view, pending.server, waiting, minIndex), ...replyFrom(pending.server)];

  const attempt = getRequestAttempt(view, client, pending);
  const { server } = attempt;
  const question = [linkOpenCondition(view, client, server), askedCondition(client, attempt)];
  // Without another attempt, what a leader would do with the read is beside the point.
  if (attempt.state === 'never') return [serverRunningCondition(view, server), ...question];

  const back = [appliedCondition(view, server, minIndex), ...replyFrom(server)];
  if (mode === 'local') return [serverRunningCondition(view, server), ...question, ...back];

  const leadership = findCurrentOrNextLeader(view);
  const { leader } = leadership;
  if (leader === null) return [...leadership.conditions];
  const confirmation = leadershipConfirmedConditions(view, leadership, leader, mode);
  if (leader.id === server) {
    const ready = leadership.isActual ? [] : [serverRunningCondition(view, server)];
    return [...leadership.conditions, ...ready, ...question, ...confirmation, ...back];
  }

  return [
    ...leadership.conditions,
    serverRunningCondition(view, server),
    knowsLeaderCondition(view, leadership, leader, server),
    ...bidirectionalLinkConditions(view, server, leader.id),
    ...question,
    ...forwardedReadConditions(view, leader.id, server, { client, request }, confirmation),
    commitKnownCondition(view, leadership, leader, server, leader.commitIndex),
    ...back,
  ];
}
