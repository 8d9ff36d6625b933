import {
  backOffOrFail,
  type ClientTurn,
  createFirstAttempt,
  draftClient,
  emitClientNote,
  followRedirect,
  isFromCurrentAttempt,
  type RetryOrEnding,
  retryAfterDeadline,
} from './client-call.ts';
import type { CommandResult } from './sessions.ts';
import { type ClientResponse, KEEP_ALIVE_TIMER, type SessionRequest } from './types.ts';

/** Returns whether the client must register a session before it can send commands. */
export function needsSession({ client, spec }: ClientTurn): boolean {
  return spec.raft.sessions === 'sessions' && (client.session === 0 || client.sessionExpired);
}

/** Sends a request to register a session or to keep the current one alive. */
export function startSessionRequest(turn: ClientTurn, kind: SessionRequest['kind'], server: number | null): void {
  const next = draftClient(turn);
  next.errandCount++;
  sendSessionRequest(turn, { kind, ...createFirstAttempt(turn, 1 - next.errandCount, server) });
}

function sendSessionRequest(turn: ClientTurn, errand: SessionRequest): void {
  const { kind, request, server, retries } = errand;
  emitClientNote(turn, () => ({ type: 'SessionAsked', errand: kind, to: server, retries }));
  const message =
    kind === 'register'
      ? ({ type: 'RegisterClientRequest', request } as const)
      : ({ type: 'KeepAliveRequest', request, session: turn.client.session } as const);
  turn.effects.push({ type: 'Send', to: server, message });
  trackPending(turn, errand);
}

function trackPending(turn: ClientTurn, errand: SessionRequest): void {
  turn.calls.push(errand);
  draftClient(turn).errand = errand;
}

/** Handles the response to a session request. The caller then sends the commands that were queued for the session. */
export function handleSessionResponse(
  turn: ClientTurn,
  errand: SessionRequest,
  from: number,
  response: ClientResponse,
): void {
  if (response.status === 'ok') return finish(turn, errand, response.result);
  if (!isFromCurrentAttempt(errand, from)) return;
  if (response.status === 'redirect')
    return retryOrGiveUp(turn, errand, followRedirect(turn, errand, response.leaderHint), true);
  const reason = response.status === 'unknown' ? 'leadershipLost' : 'noLeaderKnown';
  retryOrGiveUp(turn, errand, backOffOrFail(turn, errand, reason, false), false);
}

export function handleSessionRequestDeadline(turn: ClientTurn, errand: SessionRequest): void {
  retryOrGiveUp(turn, errand, retryAfterDeadline(turn, errand), true);
}

function retryOrGiveUp(
  turn: ClientTurn,
  { kind }: SessionRequest,
  { call }: RetryOrEnding<SessionRequest>,
  sendsNow: boolean,
): void {
  if (call !== null) return sendsNow ? sendSessionRequest(turn, call) : trackPending(turn, call);
  emitClientNote(turn, () => ({ type: 'SessionMissed', errand: kind }));
  if (kind === 'keepAlive') scheduleKeepAlive(turn);
  draftClient(turn).errand = null;
}

function finish(turn: ClientTurn, { kind }: SessionRequest, result: CommandResult): void {
  const isNew = kind === 'register';
  const next = draftClient(turn);
  next.errand = null;
  if (!result.ok) next.sessionExpired = true;
  else if (isNew) {
    next.session = Number(result.value);
    next.sessionExpired = false;
  }
  const { session } = next;
  emitClientNote(turn, () => ({
    type: !result.ok ? 'SessionLost' : isNew ? 'SessionGranted' : 'SessionKept',
    session,
  }));
  if (result.ok) scheduleKeepAlive(turn);
}

/** Schedules the next keep-alive at a third of the session timeout. */
function scheduleKeepAlive({ spec, effects }: ClientTurn): void {
  const { sessionTimeoutMs } = spec.raft;
  if (sessionTimeoutMs === 0) return;
  const everyUs = Math.max(1, Math.floor((sessionTimeoutMs * 1000) / 3));
  effects.push({ type: 'SetTimer', timer: KEEP_ALIVE_TIMER, lowUs: everyUs, highUs: everyUs });
}

/**
 * Sends a keep-alive so that the session does not expire, unless a session request is pending or it has already
 * expired.
 */
export function handleKeepAliveTimer(turn: ClientTurn): void {
  const { errand, sessionExpired } = turn.client;
  if (errand === null && !sessionExpired) startSessionRequest(turn, 'keepAlive', null);
}
