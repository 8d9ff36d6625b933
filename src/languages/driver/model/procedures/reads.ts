import type { InstructionArguments } from '#analysis/questions/instructions.ts';
import type { FinishedOperation } from '#engine/cluster/types.ts';
import type { Operation, Value } from '#raft/command.ts';
import { membersOf, type ServerId } from '#raft/configuration.ts';
import type { WaitingRead } from '#raft/extensions/state.ts';
import type { Decision } from '#raft/rules.ts';
import { findFinishedOperation } from '#timeline/cluster-view.ts';
import type { ScriptDriver } from '../driver.ts';
import { InstructionError } from '../instruction-error.ts';
import { findWaitingRead, waitingReadConditions } from '../preconditions/reads.ts';
import { Refusal, type Remark } from '../remarks.ts';
import { SCRIPTED_CLIENT_ADDRESS } from '../run-driver.ts';
import { explainAbsentVoters, explainMissingQuorum, explainPendingSnapshots } from './absences.ts';
import { appendOperation, commitEntry, getClient } from './commands.ts';
import { listDefaultRecipients, runTransfer } from './replication.ts';

/** The line in which a client reads a key. */

export function findFinishedRead(
  driver: ScriptDriver,
  request = getClient(driver).requestCount,
): FinishedOperation | null {
  const client = getClient(driver);
  return client.pending.get(request) === undefined ? findFinishedOperation(client, request) : null;
}

/** Returns the result of a request, by default the latest, even if the line has kept the reply from arriving. */
export function findResult(
  driver: ScriptDriver,
  request = getClient(driver).requestCount,
): FinishedOperation['result'] {
  for (const { message } of driver.intercepted)
    if (message.type === 'ClientResponse' && message.request === request && message.status === 'ok')
      return message.result;
  return findFinishedRead(driver, request)?.result ?? null;
}

export function isAnswered(driver: ScriptDriver): boolean {
  return findResult(driver)?.ok === true;
}

/** The events that end a read. A leader that steps down refuses the reads that wait at it. */
const READ_ENDING_EVENTS = ['RoleChanged', 'ReadRefused', 'CommandRefused'];

function explainUnanswered(driver: ScriptDriver, server: ServerId): Remark[] {
  const tag = { client: SCRIPTED_CLIENT_ADDRESS, request: getClient(driver).requestCount };
  const waiting = findWaitingRead(driver.view(), server, tag);
  const remarks: Remark[] = waiting === null ? [] : [{ key: 'unanswered' }];

  for (const event of driver.events) {
    const { fact } = event;
    if ('tag' in fact && fact.tag?.request !== tag.request) continue;

    if (fact.type === 'ReadForwarded') remarks.push(...explainForwarding(driver, server, fact.leader));
    else if (fact.type === 'LeaseChecked' && waiting?.confirmed !== true)
      remarks.push(...explainLease(event.server ?? server, fact.decision));
    else if (waiting === null && READ_ENDING_EVENTS.includes(fact.type)) remarks.push({ key: 'event', event });
  }

  if (waiting !== null) remarks.push(...explainWaitingRead(driver, server, waiting));
  return remarks;
}

function explainForwarding(driver: ScriptDriver, server: ServerId, asked: ServerId): Remark[] {
  const remarks: Remark[] = [{ key: 'asksForReadIndex', server, others: [asked] }];
  const hasSteppedDown = driver.events.some((event) => event.server === asked && event.fact.type === 'RoleChanged');
  const isFormerLeader = driver.isRunning(asked) && driver.state(asked).role !== 'leader' && !hasSteppedDown;
  if (isFormerLeader) remarks.push({ key: 'notLeader', server: asked });
  else if (driver.state(asked).role === 'leader' && !membersOf(driver.state(asked).configuration).includes(server))
    remarks.push({ key: 'notFollower', server: asked, others: [server] });
  return remarks;
}

/** A leader that has committed nothing in its term has no use for a lease, and the waiting read says that. */
function explainLease(server: ServerId, { rule, values, outcome }: Decision): Remark[] {
  if (rule !== 'leaseRule' || outcome || values.termAtCommitIndex !== values.currentTerm) return [];
  if (values.mayBeReplaced) return [{ key: 'leaseSuspended', server }];
  return [{ key: values.leaseUntilUs > 0 ? 'leaseRanOut' : 'noLease', server }];
}

function explainWaitingRead(driver: ScriptDriver, server: ServerId, waiting: WaitingRead): Remark[] {
  const minIndex = waiting.asker.type === 'client' ? waiting.asker.minIndex : 0;
  const conditions = waitingReadConditions(driver.view(), server, waiting, minIndex);
  // Whether the leader can stay is a forecast. A verdict gives what the read has met.
  const condition = conditions.find(({ holds, claim }) => !holds && claim.key !== 'leads');
  if (condition === undefined) return [];

  const remarks: Remark[] = [{ key: 'condition', condition }];
  if (condition.claim.key === 'termCommitted')
    remarks.push(...explainMissingQuorum(driver, driver.requireLeader(condition.claim.server)));
  if (condition.claim.key === 'confirmed') {
    const leader = driver.requireLeader(condition.claim.server);
    remarks.push(...explainAbsentVoters(driver, leader), ...explainPendingSnapshots(driver, leader));
  }
  return remarks;
}

/** A read cannot use a round of heartbeats that began before it, so such a round has to end first. */
const MAX_READ_ROUNDS = 2;

/** Plays what a read without an entry needs, once its request has reached the server. */
export function serveDirectRead(driver: ScriptDriver, server: ServerId, request: number): void {
  const passOn = (): void => {
    for (const type of ['ReadIndexRequest', 'ReadIndexResponse'])
      for (const envelope of driver.listDeliverable()) if (envelope.message.type === type) driver.deliver(envelope);
    driver.answerClients();
  };
  passOn();

  const isWaiting = (): boolean => findFinishedRead(driver, request) === null && findResult(driver, request) === null;
  const leader = driver.state(server).leaderId ?? server;
  for (let round = 0; round < MAX_READ_ROUNDS && isWaiting(); round++) {
    if (!driver.reaches(server, leader) || driver.state(leader).role !== 'leader') return;
    runTransfer(driver, { leader, upTo: null, fate: null }, listDefaultRecipients(driver, leader));
    passOn();
    driver.dropLeftovers();
  }
}

/** Sends the request in a copy of the run, to see where a server that does not lead redirects the client. */
function explainRedirect(driver: ScriptDriver, server: ServerId, operation: Operation): Remark[] {
  const trial = driver.fork();
  trial.submitCommand(server, operation);

  const refusal = trial.events.map(({ fact }) => fact).find((fact) => fact.type === 'CommandRefused');
  if (refusal === undefined) return [];
  return [refusal.leaderHint === null ? { key: 'noRedirect' } : { key: 'redirects', server: refusal.leaderHint }];
}

function readThroughLog(driver: ScriptDriver, server: ServerId, operation: Operation): void {
  if (driver.state(server).role !== 'leader')
    throw new Refusal({ key: 'notLeader', server }, ...explainRedirect(driver, server, operation));

  const entry = appendOperation(driver, server, operation);
  try {
    commitEntry(driver, server, [], entry);
  } catch (error) {
    if (error instanceof Refusal) throw new Refusal({ key: 'readUncommitted', value: entry.index }, ...error.remarks);
    throw error;
  }
}

export function playRead(driver: ScriptDriver, instruction: InstructionArguments['read']): void {
  const { server } = instruction;
  if (instruction.mustExist === true && !driver.entries.hasKey(instruction.key))
    throw new InstructionError({ key: 'unknownKey', found: instruction.key });

  const key = driver.entries.spellKey(instruction.key);
  const operation: Operation = { kind: 'get', key };
  const { raft, clients } = driver.engine.spec;
  if (clients === 0) throw new Refusal({ key: 'noClient' });
  driver.requireRunning(server);

  if (raft.reads === 'log') readThroughLog(driver, server, operation);
  else {
    driver.submitCommand(server, operation);
    serveDirectRead(driver, server, getClient(driver).requestCount);
  }
  driver.answerClients();

  const result = findResult(driver);
  if (result?.ok !== true) throw new Refusal(...explainUnanswered(driver, server));
  driver.remarks.push(explainValue(key, result.value));
}

export function explainValue(key: string, value: Value | null): Remark {
  return value === null ? { key: 'noValue', value: key } : { key: 'value', value: `${key}=${value}` };
}
