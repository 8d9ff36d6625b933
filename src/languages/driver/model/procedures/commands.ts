import type { EntryReference, InstructionArguments } from '#analysis/questions/instructions.ts';
import type { MessageFate } from '#analysis/questions/message-fates.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import type { ClientMember, ClusterOrder } from '#engine/cluster/types.ts';
import type { Operation } from '#raft/command.ts';
import { type ConfigurationChange, membersOf, newVoters, type ServerId, union } from '#raft/configuration.ts';
import type { Leader } from '#raft/server.ts';
import { isActionRefusal } from '#timeline/changes.ts';
import type { ScriptDriver } from '../driver.ts';
import { formatEntry, type KnownEntry, NO_OP_NAME } from '../entries.ts';
import { InstructionError } from '../instruction-error.ts';
import type { WhyNotCondition } from '../preconditions/condition.ts';
import { leaderCommitConditions } from '../preconditions/replication.ts';
import { Refusal, type Remark } from '../remarks.ts';
import { SCRIPTED_CLIENT_ADDRESS } from '../run-driver.ts';
import { explainAbsentVoters } from './absences.ts';
import {
  explainLostEntries,
  listDefaultRecipients,
  reportCutReplies,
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
    const isWrite = operation.kind === 'set' || operation.kind === 'add';
    return isWrite ? { ...operation, key: driver.entries.spellKey(operation.key) } : operation;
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

/** A client that needs a session first gets one, which takes a commit. */
export function appendOperation(driver: ScriptDriver, server: ServerId, operation: Operation): KnownEntry {
  const { log: oldLog } = driver.requireLeader(server);
  const { requestCount } = getClient(driver);
  driver.submitCommand(server, operation);

  const isQueued = (): boolean => getClient(driver).queued.some(({ request }) => request > requestCount);
  if (isQueued() && driver.state(server).role === 'leader') {
    const upTo = driver.state(server).log.lastIndex;
    runTransfer(driver, { leader: server, upTo, fate: null }, listDefaultRecipients(driver, server));
    driver.exchangeMessages(server, [SCRIPTED_CLIENT_ADDRESS], driver.since);

    if (isQueued())
      throw new Refusal({ key: 'needsSession' }, ...explainAbsentVoters(driver, driver.requireLeader(server)));
    driver.remarks.push({ key: 'opensSession', value: upTo });
  }

  const { log } = driver.state(server);
  const entry = driver.entries.findAt(log, log.lastIndex);
  if (log === oldLog || entry?.command.kind !== 'client') throw new Refusal(...explainRefusedCommand(driver));
  driver.entries.lastMentioned = entry;
  return entry;
}

function explainRefusedCommand({ events }: ScriptDriver): Remark[] {
  const event = events.find(({ fact }) => fact.type === 'CommandRefused');
  return event === undefined ? [] : [{ key: 'event', event }];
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
    } else appendOperation(driver, server, toOperation(driver, leader, reference));
  }
}

export function isAppended(driver: ScriptDriver, { server }: { readonly server: ServerId }): boolean {
  const entry = driver.entries.lastMentioned;
  return entry !== null && driver.entries.isIn(driver.state(server).log, entry);
}

function listCommitConditions(driver: ScriptDriver, leader: Leader, { index, term }: KnownEntry): WhyNotCondition[] {
  return leaderCommitConditions(driver.view(), { conditions: [], leader, isActual: true }, index, term);
}

/** Returns the index of the leader's own entry whose copies it counts in place of an older term's entry, if any. */
export function findRequiredOwnIndex(driver: ScriptDriver, leader: Leader, entry: KnownEntry): number | null {
  const { log, currentTerm, commitIndex } = leader;
  if (entry.term >= currentTerm || entry.index <= commitIndex) return null;

  const conditions = listCommitConditions(driver, leader, entry);
  const isRequired = conditions.some(({ claim, holds }) => claim.key === 'ownTermEntry' && holds);
  return isRequired ? log.firstIndexOfTermAt(log.lastIndex) : null;
}

/** An entry's term comes before the number of its copies, because more copies would not help. */
export function explainUncommitted(driver: ScriptDriver, leader: Leader, entry: KnownEntry): Remark[] {
  // The conditions are those of Raft's commit rule.
  if (!hasKnownHandlers(driver.engine.spec))
    return [{ key: 'commitIndexIs', server: leader.id, value: leader.commitIndex }];

  const condition = listCommitConditions(driver, leader, entry).find(({ holds }) => !holds);
  if (condition === undefined) return [];

  const reason: Remark = { key: 'condition', condition };
  const ownIndex = findRequiredOwnIndex(driver, leader, entry);
  return ownIndex === null ? [reason] : [{ key: 'countsOwnEntry', server: leader.id, value: ownIndex }, reason];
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

  if (driver.state(server).commitIndex >= entry.index) {
    reportCutReplies(driver, server);
    return;
  }

  const leader = driver.requireLeader(server);
  const recipients = others.length > 0 ? others : listDefaultRecipients(driver, server);
  const learners = recipients.filter((other) => driver.configurationOf(leader).learners.includes(other));
  const reasons = explainUncommitted(driver, leader, entry);
  const lacksCopies = reasons.some((reason) => reason.key === 'condition' && reason.condition.claim.key === 'stored');
  if (!lacksCopies) throw new Refusal(...reasons);

  if (others.length === 0)
    reasons.push(...explainAbsentVoters(driver, leader, (voter) => (leader.matchIndex[voter] ?? 0) < upTo));
  reasons.push(...explainLostEntries(driver, leader, recipients));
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

  // Nobody repeats an increment to no effect, so it means an existing entry only while that waits for its commit.
  if (reference.by === 'command' && reference.operation.kind === 'add') {
    const { log, commitIndex } = driver.state(server);
    return !driver.entries
      .list(reference)
      .some((entry) => entry.index > commitIndex && driver.entries.isIn(log, entry));
  }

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
      const appended = appendOperation(driver, server, operation);
      commitEntry(driver, server, others, appended, fate);
      if (appends === 'all') driver.remarks.push({ key: 'committed', value: formatEntry(appended) });
      continue;
    }

    const entry = requireEntry(driver, server, reference);
    if (instruction.isExclusive === true) requireNothingEarlier(driver, server, entry.index - 1, instruction);
    if (driver.state(server).commitIndex < entry.index || others.length > 0)
      commitEntry(driver, server, others, entry, fate);
    else driver.remarks.push({ key: 'alreadyCommitted', server, value: formatEntry(entry) });
  }

  const { configurationIndex, commitIndex } = driver.state(server);
  if (configurationIndex > Math.max(index, commitIndex))
    driver.remarks.push({ key: 'finalConfigurationOpen', server, value: configurationIndex });
}

export function hasCommitted(driver: ScriptDriver, instruction: { readonly server: ServerId }): boolean {
  return (
    isAppended(driver, instruction) &&
    driver.state(instruction.server).commitIndex >= (driver.entries.lastMentioned?.index ?? Infinity)
  );
}

export function giveOrder(driver: ScriptDriver, server: ServerId, order: ClusterOrder): void {
  driver.requireRunning(server);
  driver.perform({ do: 'tell', address: server, order });
  driver.completeWrites(server);

  // With UNKNOWN, the change is in the log, which is all that its line says.
  const answers = driver.events.filter(({ fact }) => fact.type !== 'ChangeAnswered' || fact.status !== 'UNKNOWN');
  const event = answers.find((other) => isActionRefusal(other) || other.fact.type === 'OrderRefused');
  if (event !== undefined) throw new Refusal({ key: 'event', event });
}

export function takeSnapshot(driver: ScriptDriver, { server }: InstructionArguments['snapshot']): void {
  giveOrder(driver, server, { type: 'TakeSnapshot' });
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
  giveOrder(driver, server, { type: 'ChangeConfiguration', change });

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
