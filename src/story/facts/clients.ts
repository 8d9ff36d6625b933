import { getRaftState } from '#engine/cluster/hosts.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { type ClientResponse, type FinishedOperation, isClientOrder } from '#engine/cluster/types.ts';
import { type Address, isClient, LEADER_PLACEHOLDER } from '#engine/simulation/types.ts';
import { findFact, getLogChange, getReceived, type StoryStep } from '../story-step.ts';
import type { Statement } from './types.ts';

/** Reads that a command or an order for the leader is not sent, because there is none. */
export function readUnsentCommand(step: StoryStep): Statement | null {
  const { action } = step;
  if (action?.do !== 'tell' || findFact(step, 'ActionIgnored') === undefined) return null;
  if (findCurrentLeader(step) !== null) return null;

  const { address, order } = action;
  if (isClientOrder(order)) {
    const isForLeader = order.server === LEADER_PLACEHOLDER;
    return isForLeader
      ? { kind: 'cannotSend', client: address, operations: [order.operation], cause: 'noLeader' }
      : null;
  }
  const isAdministrative =
    order.type === 'ChangeConfiguration' || order.type === 'TransferLeadership' || order.type === 'TakeSnapshot';
  return isAdministrative && address === LEADER_PLACEHOLDER ? { kind: 'noLeaderForOrder', order } : null;
}

/** Reads the requests that a client sends, and those that a server receives or turns away. */
export function readRequests(step: StoryStep): Statement[] {
  const envelope = getReceived(step);
  // After a redirect or a new session, the next arrival says where the request goes.
  if (envelope === null) return step.host !== null && isClient(step.host) ? readSends(step, step.host) : [];

  const { from, message } = envelope;
  if (message.type === 'ReadIndexRequest') return [{ kind: 'askedForReadIndex', follower: from }];
  if (!isClient(from)) return [];

  const statements = readSessionRequest(from, envelope);
  if (message.type === 'ClientRequest' && getLogChange(step).added === null)
    statements.push({ kind: 'receivesCommand', client: from, operations: [message.operation] });
  for (const response of listResponses(step)) {
    if (response.status === 'ok' || response.status === 'unknown') continue;
    // Edited code may refuse a command although it knows the leader.
    if (response.status === 'refused' && step.difference !== null) continue;
    const leader = response.status === 'redirect' ? response.leaderHint : null;
    statements.push({ kind: 'turnsAway', status: response.status, leader });
  }
  return statements;
}

function readSends(step: StoryStep, client: Address): Statement[] {
  const isRetry = findFact(step, 'OperationRetried') !== undefined;
  const sends = step.sent.flatMap(({ to, message }): Statement[] =>
    message.type === 'ClientRequest'
      ? [{ kind: 'sends', server: to, operations: [message.operation], isRetry }]
      : readSessionRequest(client, { to, message }),
  );

  const order = step.action?.do === 'tell' && isClientOrder(step.action.order) ? step.action.order : null;
  const isIgnored = findFact(step, 'ActionIgnored') !== undefined;
  if (order === null || isIgnored || sends.some(({ kind }) => kind === 'sends')) return sends;
  return [{ kind: 'cannotSend', client, operations: [order.operation], cause: 'noSession' }, ...sends];
}

function readSessionRequest(client: Address, { to: server, message }: StoryStep['sent'][number]): Statement[] {
  const isRenewal = message.type === 'KeepAliveRequest';
  return isRenewal || message.type === 'RegisterClientRequest'
    ? [{ kind: 'asksForSession', client, server, isRenewal }]
    : [];
}

function listResponses({ sent }: StoryStep): ClientResponse[] {
  return sent.flatMap(({ message }) => (message.type === 'ClientResponse' ? [message] : []));
}

/** Reads how a server serves reads, and what a client is told. */
export function readAnswers(step: StoryStep): Statement[] {
  const leads = getRaftState(step.before)?.role === 'leader';
  const served = step.facts.flatMap((fact): Statement[] => {
    if (fact.type !== 'ReadServed') return [];
    return [{ kind: 'servesRead', method: leads || fact.mode === 'local' ? fact.mode : 'forwarded' }];
  });
  const finished = step.facts.flatMap((fact) => (fact.type === 'OperationFinished' ? fact.operation : []));
  return [...served, ...finished.map(toOutcome)];
}

function toOutcome({ operation, outcome, reason, result }: FinishedOperation): Statement {
  const isRead = operation.kind === 'get';
  // A leader that answers before it has run an addition has no sum to give.
  const hasSum = operation.kind === 'add' && result?.ok === true && result.value !== null;
  const isNews = outcome === 'ok' && (isRead || hasSum || result?.ok === false);
  return { kind: 'finishes', operations: [operation], outcome, reason, result: isNews ? result : null, isRead };
}
