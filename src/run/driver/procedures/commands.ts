import type { ClientMember, ClusterOrder, FinishedOperation } from '../../../engine/cluster/types.ts';
import type { Operation } from '../../../raft/command.ts';
import { type ConfigurationChange, membersOf, newVoters, type ServerId, union } from '../../../raft/configuration.ts';
import type { Leader } from '../../../raft/server.ts';
import { clientResponseConditions } from '../../preconditions/client-answer.ts';
import type { WhyNotCondition } from '../../preconditions/condition.ts';
import { leaderCommitConditions } from '../../preconditions/replication.ts';
import { isActionRefusal } from '../../timeline/changes.ts';
import { findFinishedOperation } from '../../timeline/cluster-view.ts';
import type { ScriptDriver } from '../driver.ts';
import { formatEntry, type KnownEntry, NO_OP_NAME } from '../entries.ts';
import { InstructionError } from '../instruction-error.ts';
import type { EntryReference, InstructionArguments } from '../instructions.ts';
import type { MessageFate } from '../message-fates.ts';
import { Refusal, type Remark } from '../remarks.ts';
import { SCRIPTED_CLIENT_ADDRESS } from '../run-driver.ts';
import { adviseCommittingChange, adviseHeartbeat } from './advice.ts';
import {
  explainLostEntries,
  explainNewerTerms,
  listDefaultRecipients,
  requireEntry,
  runTransfer,
  transferOrRefuse,
} from './replication.ts';

/** The lines in which a client or an administrator asks something of a server. */

export function getClient({ run }: ScriptDriver): ClientMember {
  const client = run.hosts.find(({ address }) => address === SCRIPTED_CLIENT_ADDRESS)?.state;
  if (client?.kind !== 'client') throw new Refusal({ key: 'noClient' });
  return client;
}

export function toOperation(driver: ScriptDriver, { log, currentTerm }: Leader, reference: EntryReference): Operation {
  const index = log.lastIndex + 1;

  if (reference.by === 'command') {
    const { operation } = reference;
    return operation.kind === 'set' ? { ...operation, key: driver.entries.spellKey(operation.key) } : operation;
  }
  if (reference.by === 'noop') {
    driver.remarks.push({ key: 'noOpCommand' });
    return { kind: 'run', name: NO_OP_NAME };
  }
  if (reference.by !== 'new' && reference.by !== 'index') throw new InstructionError({ key: 'notACommand' }, reference);
  if (reference.by === 'index' && (reference.index !== index || (reference.term ?? currentTerm) !== currentTerm))
    throw new InstructionError({ key: 'wrongIndex', expected: `entry ${index} of term ${currentTerm}` }, reference);
  return { kind: 'run', name: `e${index}` };
}

/** With `mayRegister`, a client that needs a session first gets one, which takes a commit. */
export function appendOperation(
  driver: ScriptDriver,
  server: ServerId,
  operation: Operation,
  mayRegister: boolean,
): KnownEntry {
  const { log: oldLog } = driver.requireLeader(server);
  const { requestCount } = getClient(driver);
  driver.submitCommand(server, operation);

  if (mayRegister && getClient(driver).queued.some(({ request }) => request > requestCount)) {
    const upTo = driver.state(server).log.lastIndex;
    runTransfer(driver, { leader: server, upTo, fate: null }, listDefaultRecipients(driver, server));
    driver.exchangeMessages(server, [SCRIPTED_CLIENT_ADDRESS], driver.since);
  }

  const { log } = driver.state(server);
  const entry = driver.entries.findAt(log, log.lastIndex);
  if (log === oldLog || entry?.command.kind !== 'client') throw new Refusal(...explainUnanswered(driver));
  driver.entries.lastMentioned = entry;
  return entry;
}

/** "B receives x=1" could be about the x=1 that A has, unless B leads and has that already. */
function rejectPossibleCopy(driver: ScriptDriver, server: ServerId, reference: EntryReference): void {
  const stores = (other: ServerId, entry: KnownEntry): boolean => driver.entries.isIn(driver.state(other).log, entry);
  const isLeader = driver.state(server).role === 'leader';

  for (const entry of driver.entries.list(reference)) {
    const isElsewhere = driver.servers.some((other) => other !== server && stores(other, entry));
    if (isElsewhere && !(isLeader && stores(server, entry))) throw new InstructionError({ key: 'whoSends' }, reference);
  }
}

export function append(
  driver: ScriptDriver,
  { server, entries, term, mayMeanCopy }: InstructionArguments['append'],
): void {
  for (const reference of entries) {
    const isFollowerInstruction = mayMeanCopy === 'unlessLeader' && driver.state(server).role !== 'leader';
    if (mayMeanCopy === 'always' || isFollowerInstruction) rejectPossibleCopy(driver, server, reference);

    const leader = driver.requireLeader(server);
    if (term !== null && term !== leader.currentTerm)
      throw new Refusal({ key: 'otherTerm', server, value: leader.currentTerm });

    const last = driver.entries.findAt(leader.log, leader.log.lastIndex);
    if (reference.by === 'noop' && last?.command.kind === 'noop' && last.term === leader.currentTerm) {
      driver.entries.lastMentioned = last;
      driver.remarks.push({ key: 'hasNoOp', server });
    } else appendOperation(driver, server, toOperation(driver, leader, reference), false);
  }
}

export function isAppended(driver: ScriptDriver, { server }: { readonly server: ServerId }): boolean {
  const entry = driver.entries.lastMentioned;
  return entry !== null && driver.entries.isIn(driver.state(server).log, entry);
}

function explainFirstUnmet(conditions: readonly WhyNotCondition[]): Remark[] {
  const condition = conditions.find(({ holds }) => !holds);
  return condition === undefined ? [] : [{ key: 'condition', condition }];
}

/** An entry's term comes before the number of its copies, because more copies would not help. */
export function explainUncommitted(driver: ScriptDriver, leader: Leader, { index, term }: KnownEntry): Remark[] {
  return explainFirstUnmet(
    leaderCommitConditions(driver.view(), { conditions: [], leader, isActual: true }, index, term),
  );
}

export function commitEntry(
  driver: ScriptDriver,
  server: ServerId,
  others: readonly ServerId[],
  entry: KnownEntry,
  fate: MessageFate | null = null,
): void {
  const { log, currentTerm } = driver.requireLeader(server);
  // An inherited entry is committed along with the leader's first own one.
  const needsOwnEntry = entry.term < currentTerm && log.lastTerm === currentTerm;
  const upTo = needsOwnEntry ? log.firstIndexOfTermAt(log.lastIndex) : entry.index;

  if (others.length > 0) transferOrRefuse(driver, { server, others, fate }, upTo, []);
  else runTransfer(driver, { leader: server, upTo, fate }, listDefaultRecipients(driver, server));
  if (driver.state(server).commitIndex >= entry.index) return;

  const leader = driver.requireLeader(server);
  const recipients = others.length > 0 ? others : listDefaultRecipients(driver, server);
  const learners = recipients.filter((other) => leader.configuration.learners.includes(other));
  const reasons = [
    ...explainNewerTerms(driver, leader),
    ...explainUncommitted(driver, leader, entry),
    ...explainLostEntries(driver, leader, recipients),
  ];
  if (learners.length > 0) reasons.push({ key: 'learnersDoNotCount', others: learners });
  throw new Refusal(...reasons);
}

/** Refuses "commits only x=2" if that would commit x=1 too. */
function requireNothingEarlier(
  driver: ScriptDriver,
  server: ServerId,
  upTo: number,
  instruction: InstructionArguments['commit'],
): void {
  const { log, commitIndex } = driver.state(server);
  const named = instruction.entries.flatMap((reference) => driver.entries.list(reference));
  const earlier = driver.entries.findUnnamed(log, commitIndex + 1, upTo, named);
  if (earlier !== null) throw new Refusal({ key: 'commitsEarlier', server, value: formatEntry(earlier) });
}

export function isNew(
  driver: ScriptDriver,
  { server, appends }: Pick<InstructionArguments['commit'], 'server' | 'appends'>,
  reference: EntryReference,
): boolean {
  if (appends === 'all') return true;
  if (reference.by === 'noop' && reference.isOwn)
    return !driver.entries.list(reference).some(({ term }) => term === driver.state(server).currentTerm);

  const mayBeNew = reference.by === 'command' ? reference.isOrdinaryWord !== true : reference.by === 'new';
  return mayBeNew && driver.entries.list(reference).length === 0;
}

/** "A commits 3 entries" could mean those that are waiting. */
function rejectAmbiguousCount({ log, commitIndex }: Leader): void {
  const waiting = log.toArray().slice(commitIndex - log.baseIndex);
  if (waiting.some(({ command }) => command.kind === 'client')) throw new InstructionError({ key: 'noCount' });
}

export function commit(driver: ScriptDriver, instruction: InstructionArguments['commit']): void {
  const { server, others, entries, appends, fate } = instruction;
  driver.requireRunning(server);
  if (appends === 'counted') rejectAmbiguousCount(driver.requireLeader(server));
  const index = Math.max(1, driver.state(server).log.lastIndex);
  const last: EntryReference = { by: 'index', index, term: null };

  for (const reference of entries.length > 0 ? entries : [last]) {
    if (isNew(driver, instruction, reference)) {
      const operation = toOperation(driver, driver.requireLeader(server), reference);
      if (instruction.isExclusive === true)
        requireNothingEarlier(driver, server, driver.state(server).log.lastIndex, instruction);
      const appended = appendOperation(driver, server, operation, true);
      commitEntry(driver, server, others, appended, fate);
      if (appends === 'all') driver.remarks.push({ key: 'committed', value: formatEntry(appended) });
      continue;
    }

    const entry = requireEntry(driver, server, reference);
    if (instruction.isExclusive === true) requireNothingEarlier(driver, server, entry.index - 1, instruction);
    if (driver.state(server).commitIndex < entry.index || others.length > 0)
      commitEntry(driver, server, others, entry, fate);
    else driver.remarks.push(...explainAlreadyCommitted(driver, server, entry));
  }
}

/** After other entries, a line that names an old write may be meant to repeat it. */
function explainAlreadyCommitted(driver: ScriptDriver, server: ServerId, entry: KnownEntry): Remark[] {
  const { command, index } = entry;
  const value = formatEntry(entry);
  const remarks: Remark[] = [{ key: 'alreadyCommitted', server, value }];

  const isWrite = command.kind === 'client' && command.operation.kind === 'set';
  if (isWrite && index < driver.state(server).log.lastIndex) remarks.push({ key: 'howToRepeat', server, value });
  return remarks;
}

export function hasCommitted(driver: ScriptDriver, instruction: { readonly server: ServerId }): boolean {
  return (
    isAppended(driver, instruction) &&
    driver.state(instruction.server).commitIndex >= (driver.entries.lastMentioned?.index ?? Infinity)
  );
}

export function findAnswer(driver: ScriptDriver): FinishedOperation | null {
  const client = getClient(driver);
  return client.pending.get(client.requestCount) === undefined
    ? findFinishedOperation(client, client.requestCount)
    : null;
}

/** Returns the result of the client's latest request, even if the line has kept the reply from arriving. */
function findResult(driver: ScriptDriver): FinishedOperation['result'] {
  const { requestCount } = getClient(driver);
  for (const { message } of driver.intercepted)
    if (message.type === 'ClientResponse' && message.request === requestCount && message.status === 'ok')
      return message.result;
  return findAnswer(driver)?.result ?? null;
}

export function isAnswered(driver: ScriptDriver): boolean {
  return findResult(driver)?.ok === true;
}

function explainUnanswered(driver: ScriptDriver): Remark[] {
  const event = driver.events.find(({ fact }) => fact.type === 'ReadRefused' || fact.type === 'CommandRefused');
  if (event !== undefined) return [{ key: 'event', event }];

  const conditions = clientResponseConditions(driver.view(), SCRIPTED_CLIENT_ADDRESS, getClient(driver).requestCount);
  return [{ key: 'unanswered' }, ...explainFirstUnmet(conditions)];
}

/** A read cannot use a round of heartbeats that began before it, so such a round has to end first. */
const MAX_READ_ROUNDS = 2;

function readWithoutEntry(driver: ScriptDriver, server: ServerId, operation: Operation): void {
  const passOn = (): void => {
    for (const type of ['ReadIndexRequest', 'ReadIndexResponse'])
      for (const envelope of driver.listDeliverable()) if (envelope.message.type === type) driver.deliver(envelope);
    driver.answerClients();
  };
  driver.submitCommand(server, operation);
  passOn();

  const isWaiting = (): boolean => findAnswer(driver) === null && findResult(driver) === null;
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

  const entry = appendOperation(driver, server, operation, true);
  try {
    commitEntry(driver, server, [], entry);
  } catch (error) {
    if (error instanceof Refusal) throw new Refusal({ key: 'readUncommitted', value: entry.index }, ...error.remarks);
    throw error;
  }
}

export function read(driver: ScriptDriver, instruction: InstructionArguments['read']): void {
  const { server } = instruction;
  if (instruction.mustExist === true && !driver.entries.hasKey(instruction.key))
    throw new InstructionError({ key: 'unknownKey', found: instruction.key });

  const key = driver.entries.spellKey(instruction.key);
  const operation: Operation = { kind: 'get', key };
  const { raft, clients } = driver.engine.spec;
  if (clients === 0) throw new Refusal({ key: 'noClient' });
  driver.requireRunning(server);

  if (raft.reads === 'log') readThroughLog(driver, server, operation);
  else readWithoutEntry(driver, server, operation);
  driver.answerClients();

  const result = findResult(driver);
  if (result?.ok !== true) throw new Refusal(...explainUnanswered(driver));
  driver.remarks.push(
    result.value === null ? { key: 'noValue', value: key } : { key: 'value', value: `${key}=${result.value}` },
  );
}

export function giveOrder(
  driver: ScriptDriver,
  server: ServerId,
  order: ClusterOrder,
  advice: readonly Remark[],
): void {
  driver.requireRunning(server);
  driver.perform({ do: 'tell', address: server, order });
  driver.completeWrites(server);

  // With UNKNOWN, the change is in the log, which is all that its line says.
  const answers = driver.events.filter(({ fact }) => fact.type !== 'ChangeAnswered' || fact.status !== 'UNKNOWN');
  const event = answers.find((other) => isActionRefusal(other) || other.fact.type === 'OrderRefused');
  if (event !== undefined) throw new Refusal({ key: 'event', event }, ...advice);
}

export function takeSnapshot(driver: ScriptDriver, { server }: InstructionArguments['snapshot']): void {
  giveOrder(driver, server, { type: 'TakeSnapshot' }, adviseHeartbeat(driver, server));
}

export function hasSnapshot(driver: ScriptDriver, { server }: InstructionArguments['snapshot']): boolean {
  const { snapshot, lastApplied } = driver.state(server);
  return snapshot?.lastIndex === lastApplied;
}

export function changeMembers(
  driver: ScriptDriver,
  { server, other, change: kind }: InstructionArguments['changeMembers'],
): void {
  const { configuration } = driver.requireLeader(server);
  if (kind === 'promote' && !configuration.learners.includes(other))
    throw new Refusal({ key: 'notLearner', server: other });
  if (kind === 'addLearner' && membersOf(configuration).includes(other))
    throw new Refusal({ key: 'alreadyMember', server: other });

  orderChange(driver, server, { kind, server: other }, [other]);
}

/** `newcomers` catch up first, if the settings ask for that. */
function orderChange(
  driver: ScriptDriver,
  server: ServerId,
  change: ConfigurationChange,
  newcomers: readonly ServerId[],
): void {
  const { lastIndex } = driver.state(server).log;
  giveOrder(driver, server, { type: 'ChangeConfiguration', change }, adviseCommittingChange(driver, server));

  if (driver.events.some(({ fact }) => fact.type === 'CatchUpStarted'))
    transferOrRefuse(driver, { server, others: newcomers, fate: null }, lastIndex, []);
  driver.entries.lastMentioned = driver.entries.findAt(driver.state(server).log, lastIndex + 1);
}

export function areMembersChanged(
  driver: ScriptDriver,
  { server, other, change }: InstructionArguments['changeMembers'],
): boolean {
  const { voters, learners } = driver.state(server).configuration;
  if (change === 'addLearner') return learners.includes(other);
  if (change === 'removeServer') return !voters.includes(other) && !learners.includes(other);
  return voters.includes(other);
}

export function setMembers(driver: ScriptDriver, { server, others }: InstructionArguments['setMembers']): void {
  const { configuration } = driver.requireLeader(server);
  const voters = union([], others);
  orderChange(driver, server, { kind: 'setVoters', voters }, newVoters(configuration, { ...configuration, voters }));
}

export function areMembersSet(driver: ScriptDriver, { server, others }: InstructionArguments['setMembers']): boolean {
  const { voters } = driver.state(server).configuration;
  return voters.length === others.length && others.every((other) => voters.includes(other));
}
