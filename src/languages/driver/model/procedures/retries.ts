import type { InstructionArguments } from '#analysis/questions/instructions.ts';
import { at } from '#base/assert.ts';
import { isWaitingForReply } from '#engine/cluster/client.ts';
import type { ClusterEnvelope, PendingOperation } from '#engine/cluster/types.ts';
import { findUnconfirmedRequest } from '#engine/cluster/unconfirmed-request.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { ScriptDriver } from '../driver.ts';
import type { KnownEntry } from '../entries.ts';
import { Refusal, type Remark } from '../remarks.ts';
import { SCRIPTED_CLIENT_ADDRESS } from '../run-driver.ts';
import { append, commitEntry, getClient } from './commands.ts';
import { explainValue, findResult, serveDirectRead } from './reads.ts';

/** The lines in which the client gives up or tries again. A retry has happened once it is sent, whatever the answer is. */

export function retry(driver: ScriptDriver, { server, entry }: InstructionArguments['retry']): void {
  const call = findUnconfirmedRequest(getClient(driver));
  const isOfCall = ({ command }: KnownEntry): boolean =>
    command.kind === 'client' && command.operation === call?.operation;
  if (entry !== undefined && !driver.entries.list(entry).some(isOfCall))
    return append(driver, { server, entries: [entry], term: null });
  if (call === null) throw new Refusal({ key: 'nothingToRetry' });
  driver.requireRunning(server);

  const lastIndexes = driver.servers.map((each) => driver.state(each).log.lastIndex);
  driver.perform({ do: 'tell', address: SCRIPTED_CLIENT_ADDRESS, order: { type: 'Retry', server } });
  // A modifier is about the answer, and not about a redirect on the way to it.
  const { clientFault } = driver;
  driver.clientFault = null;
  const asked = deliverWithRedirects(driver, call.request);
  driver.clientFault = clientFault;
  if (asked === null) return;

  if (call.read === undefined) {
    const { lastIndex } = driver.state(asked).log;
    const hasAppended = lastIndex > at(lastIndexes, asked - 1);
    driver.remarks.push({ key: hasAppended ? 'appendsRetry' : 'recognisesRetry', server: asked, value: lastIndex });
    commitRequest(driver, asked, call.request);
  } else serveDirectRead(driver, asked, call.request);

  driver.answerClients();
  driver.remarks.push(...explainResult(driver, call));
}

export function hasRetried({ events }: ScriptDriver): boolean {
  return events.some(({ fact }) => fact.type === 'OperationRetried' || fact.type === 'OperationStarted');
}

export function timeOutClient(driver: ScriptDriver): void {
  if (!isWaitingForReply(getClient(driver))) throw new Refusal({ key: 'notWaiting' });
  driver.perform({ do: 'tell', address: SCRIPTED_CLIENT_ADDRESS, order: { type: 'TimeOut' } });
}

export function hasTimedOut({ events }: ScriptDriver): boolean {
  return events.some(({ fact }) => fact.type === 'OperationFinished');
}

/** Returns the server that has accepted the request, or null if none has. */
function deliverWithRedirects(driver: ScriptDriver, request: number): ServerId | null {
  const isAttempt = ({ message }: ClusterEnvelope): boolean =>
    message.type === 'ClientRequest' && message.request === request;
  const findAttempt = (): ClusterEnvelope | undefined => driver.listDeliverable().findLast(isAttempt);

  // The client itself limits its redirects.
  for (let attempt = findAttempt(); attempt !== undefined; attempt = findAttempt()) {
    const { to: server } = attempt;
    const reply = driver.deliverRequest(attempt);
    if (reply?.message.type !== 'ClientResponse' || reply.message.status === 'ok') return server;

    if (driver.state(server).role !== 'leader') driver.remarks.push({ key: 'notLeader', server });
    if (reply.message.status === 'redirect') {
      const { leaderHint } = reply.message;
      driver.remarks.push({ key: 'redirects', server: leaderHint });
      if (!driver.isRunning(leaderHint)) driver.remarks.push(...driver.explainUnreachable(server, leaderHint));
    } else if (driver.state(server).role !== 'leader') driver.remarks.push({ key: 'noRedirect' });
    driver.deliver(reply);
  }
  return null;
}

/** Commits the entry for which the leader has made the request wait, if it has not answered at once. */
function commitRequest(driver: ScriptDriver, server: ServerId, request: number): void {
  const { state } = driver.run.host(server);
  if (state.kind !== 'server') return;

  const waiting = state.requests.findLast(({ tag }) => tag.request === request);
  const entry = waiting === undefined ? null : driver.entries.findAt(state.raft.log, waiting.index);
  if (entry === null) return;
  driver.entries.lastMentioned = entry;

  try {
    commitEntry(driver, server, [], entry);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    driver.remarks.push({ key: 'retryWaits', value: entry.index }, ...error.remarks);
  }
}

function explainResult(driver: ScriptDriver, { request, operation }: PendingOperation): Remark[] {
  const facts = driver.events.map(({ fact }) => fact);
  const refusal = facts.find((fact) => fact.type === 'CommandExpired' && fact.sequence === request);
  if (refusal?.type === 'CommandExpired') {
    const { rule, values } = refusal.decision;
    return [{ key: rule === 'sessionRule' && values.sessionOpen ? 'retryForgotten' : 'retryExpired' }];
  }

  const remarks: Remark[] = [];
  if (facts.some((fact) => fact.type === 'CopyFiltered' && fact.sequence === request))
    remarks.push({ key: 'retrySkipped' });

  const result = findResult(driver, request);
  if (result?.ok === true && 'key' in operation) remarks.push(explainValue(operation.key, result.value));
  return remarks;
}
