import { appended } from '#base/arrays.ts';
import { List } from '#base/list.ts';
import { PagedMap } from '#base/paged-map.ts';
import type { DirectRead } from '#raft/command.ts';
import {
  backOffOrFail,
  type CallEnding,
  type ClientTurn,
  createFirstAttempt,
  createNextAttempt,
  draftClient,
  emitClientNote,
  followRedirect,
  isFromCurrentAttempt,
  type RetryOrEnding,
  retryAfterDeadline,
} from './client-call.ts';
import {
  handleKeepAliveTimer,
  handleSessionRequestDeadline,
  handleSessionResponse,
  needsSession,
  startSessionRequest,
} from './client-session.ts';
import {
  type ClientMember,
  type ClientOrder,
  type ClientOutcome,
  type ClientRequest,
  type ClientResponse,
  type ClusterInput,
  type ClusterSpec,
  type FinishedOperation,
  isClientOrder,
  isRetryOrder,
  isTimeOutOrder,
  KEEP_ALIVE_TIMER,
  MutableClient,
  type PendingCall,
  type PendingOperation,
  type QueuedOperation,
  type RetryOrder,
  type SessionRequest,
  type WireMessage,
} from './types.ts';
import { findUnconfirmedRequest } from './unconfirmed-request.ts';

const TIMEOUT_TIMER = 0;

export function createClient(address: number): ClientMember {
  return new MutableClient({
    address,
    pending: PagedMap.empty(),
    urgent: null,
    finished: List.empty(),
    requestCount: 0,
    session: 0,
    sessionExpired: false,
    errand: null,
    errandCount: 0,
    queued: [],
    seenIndex: 0,
  });
}

/**
 * Runs one step of a client. A client sends its requests, follows redirects to the leader, and retries up to its limit.
 */
export function stepClient(
  client: ClientMember,
  input: ClusterInput,
  spec: ClusterSpec,
  explain: boolean,
): ClientOutcome {
  const { localUs: nowUs, step } = input;
  const turn: ClientTurn = { client, draft: null, nowUs, step, spec, explain, effects: [], calls: [] };

  if (input.type === 'OrderReceived') {
    if (isClientOrder(input.order)) startOperation(turn, input.order);
    else if (isRetryOrder(input.order)) retryOnOrder(turn, input.order);
    else if (isTimeOutOrder(input.order)) timeOutOnOrder(turn);
  } else if (input.type === 'TimerFired') {
    if (input.timer === KEEP_ALIVE_TIMER) handleKeepAliveTimer(turn);
    else handleDeadlines(turn);
  } else if (input.type === 'Received' && input.message.type === 'ClientResponse') {
    handleResponse(turn, input.from, input.message);
  }

  if (turn.client.queued.length > 0) flushQueue(turn);
  const urgent = findEarliestCall(turn);
  if (urgent !== client.urgent) armDeadlineTimer(turn, urgent);
  return { state: turn.client, effects: turn.effects };
}

function startOperation(turn: ClientTurn, order: ClientOrder): void {
  const next = draftClient(turn);
  next.requestCount++;
  const queued: QueuedOperation = {
    request: next.requestCount,
    order,
    startedAtUs: turn.nowUs,
    startedStep: turn.step,
  };
  if (usesSession(order, turn.spec)) next.queued = appended(next.queued, queued);
  else sendOperation(turn, queued);
}

/**
 * Returns how a read bypasses the log, or undefined if the operation needs a log entry. The order's mode overrides the
 * scenario's.
 */
function getDirectReadMode({ operation, read }: ClientOrder, spec: ClusterSpec): DirectRead | undefined {
  if (operation.kind !== 'get') return undefined;
  const mode = read ?? spec.raft.reads;
  return mode === 'log' ? undefined : mode;
}

/** Reads that bypass the log need no session, because executing them twice is harmless. */
function usesSession(order: ClientOrder, spec: ClusterSpec): boolean {
  return spec.raft.sessions === 'sessions' && getDirectReadMode(order, spec) === undefined;
}

/**
 * Builds a request without a session. A read that bypasses the log carries the highest index that the client has seen.
 */
export function buildClientRequest(
  { seenIndex }: ClientMember,
  { request, operation, read }: PendingOperation,
): ClientRequest {
  if (read === undefined) return { type: 'ClientRequest', request, operation };
  return { type: 'ClientRequest', request, operation, read, minIndex: seenIndex === 0 ? undefined : seenIndex };
}

/** Sends the queued commands if the client has a session. Otherwise registers one first. */
function flushQueue(turn: ClientTurn): void {
  const { queued, errand } = turn.client;
  if (needsSession(turn)) {
    if (errand === null) startSessionRequest(turn, 'register', queued[0]?.order.server ?? null);
    return;
  }
  draftClient(turn).queued = [];
  for (const operation of queued) sendOperation(turn, operation);
}

function firstAttempt(turn: ClientTurn, queued: QueuedOperation, session: number): PendingOperation {
  const { request, order, startedAtUs, startedStep } = queued;
  const { operation } = order;
  const { server, deadlineUs } = createFirstAttempt(turn, request, order.server);
  // Fields are listed explicitly: with a spread, clients under load were 25% slower.
  return {
    request,
    server,
    deadlineUs,
    redirects: 0,
    retries: 0,
    resting: false,
    uncertain: false,
    operation,
    startedAtUs,
    startedStep,
    session,
    read: getDirectReadMode(order, turn.spec),
  };
}

function sendOperation(turn: ClientTurn, queued: QueuedOperation): void {
  const { request, order } = queued;
  const pending = firstAttempt(turn, queued, usesSession(order, turn.spec) ? turn.client.session : 0);
  emitClientNote(turn, () => ({ type: 'OperationStarted', request, operation: order.operation, to: pending.server }));
  trackPending(turn, pending);
  send(turn, pending);
}

function trackPending(turn: ClientTurn, call: PendingOperation): void {
  const next = draftClient(turn);
  next.pending = next.pending.with(call.request, call);
  turn.calls.push(call);
}

/** Within a session, the request also carries the lowest request number that is still unanswered. */
function send({ client, effects }: ClientTurn, pending: PendingOperation): void {
  const { request, operation, server, session } = pending;
  const firstUnanswered = client.pending.first?.request ?? request;
  const message: WireMessage =
    session === 0
      ? buildClientRequest(client, pending)
      : { type: 'ClientRequest', request, operation, session, firstUnanswered };
  effects.push({ type: 'Send', to: server, message });
}

function handleResponse(turn: ClientTurn, from: number, response: ClientResponse): void {
  const { errand, pending } = turn.client;
  if (errand?.request === response.request) {
    handleSessionResponse(turn, errand, from, response);
    return failQueueWithoutSession(turn, errand);
  }

  const call = pending.get(response.request);
  if (call === undefined) return;
  if (response.status === 'ok') return handleOkResponse(turn, call, response);
  if (!isFromCurrentAttempt(call, from)) return;

  switch (response.status) {
    case 'redirect':
      return resendToLeader(turn, call, followRedirect(turn, call, response.leaderHint));
    case 'refused':
      return trackOrFinish(turn, call, backOffOrFail(turn, call, 'noLeaderKnown', false));
    case 'transferring':
      return trackOrFinish(turn, call, backOffOrFail(turn, call, 'transferInProgress', false));
    case 'unknown':
      return trackOrFinish(turn, call, backOffOrFail(turn, call, 'leadershipLost', true));
  }
}

/** If the session has expired, the client cannot know whether its request was executed, so the outcome is unknown. */
function handleOkResponse(
  turn: ClientTurn,
  pending: PendingOperation,
  { result, index, term, read }: Extract<ClientResponse, { readonly status: 'ok' }>,
): void {
  const { client, spec } = turn;
  if (result.ok || result.error !== 'sessionExpired') {
    if (spec.raft.monotonicReads && index > client.seenIndex) draftClient(turn).seenIndex = index;
    return finish(turn, pending, { outcome: 'ok', reason: 'applied', result, index, term, read });
  }
  if (pending.session === client.session) draftClient(turn).sessionExpired = true;
  finish(turn, pending, { outcome: 'unknown', reason: 'sessionExpired' });
}

function resendToLeader(turn: ClientTurn, pending: PendingOperation, nextStep: RetryOrEnding<PendingOperation>): void {
  trackOrFinish(turn, pending, nextStep);
  const { call } = nextStep;
  if (call === null || call.resting) return;
  emitClientNote(turn, () => ({ type: 'OperationRedirected', request: call.request, to: call.server }));
  send(turn, call);
}

function trackOrFinish(
  turn: ClientTurn,
  pending: PendingOperation,
  { call, ending }: RetryOrEnding<PendingOperation>,
): void {
  if (call === null) finish(turn, pending, ending);
  else trackPending(turn, call);
}

/**
 * Retries or ends every request whose deadline has passed. A timeout does not tell whether the request was executed.
 */
function handleDeadlines(turn: ClientTurn): void {
  const { errand, pending } = turn.client;
  if (errand !== null && errand.deadlineUs <= turn.nowUs) expireSessionRequest(turn, errand);
  pending.forEach((call) => {
    if (call.deadlineUs <= turn.nowUs) retry(turn, call);
  });
}

function expireSessionRequest(turn: ClientTurn, errand: SessionRequest): void {
  handleSessionRequestDeadline(turn, errand);
  failQueueWithoutSession(turn, errand);
}

/** Whether the client waits for a reply to a command, or for the session without which it cannot send one. */
export function isWaitingForReply({ pending, queued }: ClientMember): boolean {
  return pending.first !== undefined || queued.length > 0;
}

/** Expires the attempt of the latest request. If that is still queued, it is the attempt to get a session. */
function timeOutOnOrder(turn: ClientTurn): void {
  const { pending, queued, errand } = turn.client;
  const latest = [...pending].at(-1);
  if (errand !== null && queued.length > 0) expireSessionRequest(turn, errand);
  else if (latest !== undefined) retry(turn, latest);
}

function retry(turn: ClientTurn, late: PendingOperation): void {
  const nextStep = retryAfterDeadline(turn, late);
  if (nextStep.call === null) finish(turn, late, nextStep.ending);
  else sendAgain(turn, nextStep.call);
}

/** The request keeps its number, its session and its start, so it stays the same operation. */
function retryOnOrder(turn: ClientTurn, { server }: RetryOrder): void {
  const unconfirmed = findUnconfirmedRequest(turn.client);
  if (unconfirmed !== null) sendAgain(turn, createNextAttempt(turn, unconfirmed, server));
}

function sendAgain(turn: ClientTurn, call: PendingOperation): void {
  const { request, server, retries } = call;
  trackPending(turn, call);
  emitClientNote(turn, () => ({ type: 'OperationRetried', request, to: server, retries }));
  send(turn, call);
}

/** If registering a session has failed, the queued operations were never sent, so they have definitely failed. */
function failQueueWithoutSession(turn: ClientTurn, { kind }: SessionRequest): void {
  const { errand, queued } = turn.client;
  if (kind === 'keepAlive' || errand !== null || !needsSession(turn)) return;
  draftClient(turn).queued = [];
  for (const operation of queued) {
    finish(turn, firstAttempt(turn, operation, 0), { outcome: 'failed', reason: 'noSession' });
  }
}

function finish(turn: ClientTurn, pending: PendingOperation, ending: CallEnding): void {
  const { request, operation, server, startedAtUs, startedStep, retries, session } = pending;
  const { outcome, reason, result = null, index = 0, term = 0, read = pending.read } = ending;
  const finished: FinishedOperation = {
    request,
    operation,
    server,
    startedAtUs,
    finishedAtUs: turn.nowUs,
    startedStep,
    finishedStep: turn.step,
    outcome,
    reason,
    result,
    index,
    term,
    read,
    retries,
    session,
  };

  emitClientNote(turn, () => ({ type: 'OperationFinished', operation: finished }));
  const next = draftClient(turn);
  next.pending = next.pending.without(request);
  next.finished = next.finished.push(finished);
}

/** Returns the pending request with the earliest deadline. Ties go to the lowest request number. */
function findEarliestCall({ client, calls }: ClientTurn): PendingCall | null {
  let urgent: PendingCall | null = client.urgent;
  if (urgent === null || !isWaiting(client, urgent)) {
    urgent = client.errand;
    client.pending.forEach((call) => {
      urgent = earlierCall(urgent, call);
    });
  }
  for (const call of calls) if (isWaiting(client, call)) urgent = earlierCall(urgent, call);
  return urgent;
}

function isWaiting({ pending, errand }: ClientMember, call: PendingCall): boolean {
  return errand === call || pending.get(call.request) === call;
}

function earlierCall(a: PendingCall | null, b: PendingCall): PendingCall {
  if (a === null || b.deadlineUs < a.deadlineUs) return b;
  return b.deadlineUs === a.deadlineUs && b.request < a.request ? b : a;
}

function armDeadlineTimer(turn: ClientTurn, urgent: PendingCall | null): void {
  const { nowUs, effects } = turn;
  if (urgent === null) effects.push({ type: 'StopTimer', timer: TIMEOUT_TIMER });
  else {
    const remainingUs = Math.max(0, urgent.deadlineUs - nowUs);
    effects.push({ type: 'SetTimer', timer: TIMEOUT_TIMER, lowUs: remainingUs, highUs: remainingUs });
  }
  draftClient(turn).urgent = urgent;
}
