import type { EntryReference, InstructionArguments } from '#analysis/questions/instructions.ts';
import { findFault, type MessageFate, withholds } from '#analysis/questions/message-fates.ts';
import { isDeepEqual } from '#base/deep-equal.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import { type ClusterEnvelope, HEARTBEAT_TIMER } from '#engine/cluster/types.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import { toMessageRef } from '#engine/simulation/world.ts';
import type { ServerId } from '#raft/configuration.ts';
import { followersOf, type Leader } from '#raft/server.ts';
import type { ScriptDriver } from '../driver.ts';
import { formatEntry, formatMissingEntry, type KnownEntry } from '../entries.ts';
import { InstructionError } from '../instruction-error.ts';
import { Refusal, type Remark } from '../remarks.ts';
import { explainAbsences } from './absences.ts';
import { listCutRepliers } from './modifiers.ts';

/** What a leader sends to its followers. */
interface Transfer {
  readonly leader: ServerId;
  /** The index up to which the logs shall match, or null for one round without entries. */
  readonly upTo: number | null;
  readonly fate: MessageFate | null;
}

/** Under Raft one is enough, because each reply makes the leader send its next request. */
const MAX_HEARTBEATS = 3;

/** Exchanges requests and replies with all followers in parallel. Returns those for whom the transfer is incomplete. */
export function runTransfer(driver: ScriptDriver, transfer: Transfer, followers: readonly ServerId[]): ServerId[] {
  const { leader } = transfer;
  const pending = new Set(followers);
  const refusing: ServerId[] = [];
  driver.completeWrites(leader);

  let heartbeats = 0;
  // A round moves nextIndex back or forward by at least one entry, or carries a chunk of a snapshot.
  let roundsLeft = 3 * driver.state(leader).log.lastIndex + 20;

  while (pending.size > 0 && roundsLeft-- > 0 && driver.state(leader).role === 'leader') {
    const requests = listRequests(driver, transfer, [...pending]);
    if (requests.length > 0) {
      const { completed, refused } = playRound(driver, transfer, requests);
      for (const follower of [...completed, ...refused]) pending.delete(follower);
      refusing.push(...refused);
      continue;
    }

    const isHopeless = heartbeats > 0 && ![...pending].some((follower) => driver.reaches(leader, follower));
    if (isHopeless || heartbeats++ === MAX_HEARTBEATS) break;
    driver.fireTimer(leader, HEARTBEAT_TIMER);
  }
  return [...pending, ...refusing];
}

function listRequests(
  driver: ScriptDriver,
  { leader, upTo, fate }: Transfer,
  followers: readonly ServerId[],
): ClusterEnvelope[] {
  const messages = withholds(fate, 'request') ? driver.listMessages() : driver.listDeliverable();
  const requests = messages.filter(({ from, to, sentStep, message }) => {
    const isRequest =
      message.type === 'AppendEntriesRequest' || (message.type === 'InstallSnapshotRequest' && upTo !== null);
    return isRequest && from === leader && sentStep > driver.since && (fate === 'lost' || driver.isOpen(from, to));
  });
  return followers.flatMap((follower) => requests.find(({ to }) => to === follower) ?? []);
}

interface Round {
  /** The followers for whom the transfer is complete. */
  readonly completed: readonly ServerId[];
  /** Those in a newer term whose refusal the line keeps from the leader. */
  readonly refused: readonly ServerId[];
}

function playRound(driver: ScriptDriver, { upTo, fate }: Transfer, requests: readonly ClusterEnvelope[]): Round {
  const unanswered: ServerId[] = [];
  const replies: ClusterEnvelope[] = [];
  for (const request of requests) shorten(driver, request, upTo ?? 0);

  for (const request of requests) {
    const { from, to } = request;
    const isLast = isLastRequest(driver, request, upTo);
    if (!driver.transmit(request, isLast || fate === 'lost' ? findFault(fate, 'request') : null)) {
      unanswered.push(to);
      continue;
    }

    const reply = driver.deliverRequest(request);
    const isAccepted = upTo === null || driver.state(to).currentTerm <= driver.state(from).currentTerm;
    if (reply !== null) replies.push(reply);
    else if (isLast && isAccepted && !driver.isOpen(to, from)) unanswered.push(to);
  }

  const { completed, refused } = returnReplies(driver, { upTo, fate }, replies);
  return { completed: [...unanswered, ...completed], refused };
}

function returnReplies(
  driver: ScriptDriver,
  { upTo, fate }: Omit<Transfer, 'leader'>,
  replies: readonly ClusterEnvelope[],
): Round {
  const completed: ServerId[] = [];
  const refused: ServerId[] = [];

  for (const reply of replies) {
    const isLast = upTo === null || acknowledges(reply, upTo);
    const isRefusal = !isLast && driver.state(reply.from).currentTerm > driver.state(reply.to).currentTerm;
    const isWithheld = !driver.transmit(reply, isLast || isRefusal ? findFault(fate, 'reply') : null);
    if (!isWithheld) driver.deliver(reply);

    if (isLast && fate !== 'delayed') completed.push(reply.from);
    if (isRefusal && isWithheld) refused.push(reply.from);
  }
  return { completed, refused };
}

/** Sends a heartbeat to a follower that is known to have the log up to `index`. Returns its reply, undelivered. */
export function requestAcknowledgement(
  driver: ScriptDriver,
  leader: ServerId,
  follower: ServerId,
  index: number,
): ClusterEnvelope | null {
  driver.fireTimer(leader, HEARTBEAT_TIMER);
  const [request] = listRequests(driver, { leader, upTo: index, fate: null }, [follower]);
  if (request === undefined) return null;

  shorten(driver, request, index);
  const reply = driver.deliverRequest(request);
  return reply !== null && acknowledges(reply, index) ? reply : null;
}

function shorten(driver: ScriptDriver, request: ClusterEnvelope, upTo: number): void {
  const { message } = request;
  if (message.type !== 'AppendEntriesRequest') return;
  const keep = Math.max(0, upTo - message.prevLogIndex);
  if (keep < message.entries.count) driver.perform({ do: 'shorten', message: toMessageRef(request), keep });
}

/** Whether no further request would follow this one, as one does while the leader looks for where the logs match. */
function isLastRequest(driver: ScriptDriver, { from, to, message }: ClusterEnvelope, upTo: number | null): boolean {
  const { log, currentTerm } = driver.state(to);
  if (upTo === null || !driver.isRunning(to) || currentTerm > driver.state(from).currentTerm) return true;
  if (message.type === 'InstallSnapshotRequest') return message.done && message.lastIndex >= upTo;
  if (message.type !== 'AppendEntriesRequest') return false;

  const { prevLogIndex, prevLogTerm, entries } = message;
  const fits = prevLogIndex < log.baseIndex || log.termAt(prevLogIndex) === prevLogTerm;
  return fits && prevLogIndex + entries.count >= upTo;
}

function acknowledges({ message }: ClusterEnvelope, index: number): boolean {
  if (message.type === 'AppendEntriesResponse') return message.success && message.matchIndex >= index;
  return message.type === 'InstallSnapshotResponse' && message.matchIndex >= index;
}

/** Lists the followers that a leader can write to without being deposed, even if their replies are lost. */
export function listDefaultRecipients(driver: ScriptDriver, server: ServerId): ServerId[] {
  const leader = driver.requireLeader(server);
  return followersOf(leader).filter(
    (other) => driver.canSend(server, other) && driver.state(other).currentTerm <= leader.currentTerm,
  );
}

/** Plays a transfer to the servers that the instruction names, or else to `unnamed`, and refuses unless all complete it. */
export function transferOrRefuse(
  driver: ScriptDriver,
  { server, others, fate }: InstructionArguments['heartbeat'],
  upTo: number | null,
  unnamed: readonly ServerId[],
): void {
  if (others.includes(server)) throw new InstructionError({ key: 'itself' });

  const leader = driver.requireLeader(server);
  const followers = followersOf(leader);
  const strangers = others.filter((other) => !followers.includes(other));
  if (strangers.length > 0) throw new Refusal({ key: 'notFollower', server, others: strangers });

  const recipients = others.length > 0 ? others : unnamed;
  if (recipients.length === 0)
    throw new Refusal({ key: 'reachesNobody', server }, ...explainAbsences(driver, leader, followers));

  const failed = runTransfer(driver, { leader: server, upTo, fate }, recipients);
  // Without replies a leader cannot backtrack, so a follower behind a one-way cut has to catch up only if it is named.
  const isRequired = (other: ServerId): boolean =>
    others.includes(other) || upTo === null || driver.reaches(server, other);
  if (failed.some(isRequired) || failed.length === recipients.length)
    throw new Refusal(...explainFailure(driver, server, failed, upTo));

  if (others.length === 0 && recipients.length < followers.length)
    driver.remarks.push({ key: 'reachesOnly', server, others: recipients });
  reportCutReplies(driver, server);
  if (failed.length > 0) driver.remarks.push({ key: 'stayBehind', server, others: failed });
}

/** A line can send several times, and says this once. */
export function reportCutReplies(driver: ScriptDriver, server: ServerId): void {
  const others = listCutRepliers(driver);
  const remark: Remark = { key: 'replyIsCut', server, others };
  if (others.length > 0 && !driver.remarks.some((earlier) => isDeepEqual(earlier, remark))) driver.remarks.push(remark);
}

function explainFailure(
  driver: ScriptDriver,
  server: ServerId,
  others: readonly ServerId[],
  upTo: number | null,
): Remark[] {
  const reasons = [...driver.explainUnreachable(server, ...others), ...explainStaleTerm(driver, server)];
  if (reasons.length > 0) return reasons;

  const leader = driver.requireLeader(server);
  if (upTo !== null) return [{ key: 'notCopied', server, others }, ...explainLostEntries(driver, leader, others)];

  const { nextIndex, log } = leader;
  const needsSnapshot = others.every((other) => (nextIndex[other] ?? 1) <= log.baseIndex);
  return [{ key: needsSnapshot ? 'needsSnapshot' : 'noReply', server, others }];
}

/** A leader never goes back behind what a follower has acknowledged, even if that has lost its disk since. */
export function explainLostEntries(driver: ScriptDriver, leader: Leader, followers: readonly ServerId[]): Remark[] {
  const others = followers.filter((other) => driver.state(other).log.lastIndex < (leader.matchIndex[other] ?? 0));
  if (others.length === 0) return [];
  return [{ key: 'lostAcknowledged', server: leader.id, others }];
}

function explainStaleTerm(driver: ScriptDriver, server: ServerId): Remark[] {
  const event = driver.events.find(({ fact }) => fact.type === 'StaleRequestRefused');
  if (event === undefined) return [];

  const follower = event.server ?? 0;
  const hasReplied = driver.events.some((other) => other.server === follower && other.fact.type === 'MessageSent');
  if (!hasReplied) return [{ key: 'dropsRequest', server: follower, value: driver.state(follower).currentTerm }];

  const remarks: Remark[] = [{ key: 'event', event }];
  if (driver.state(server).role !== 'leader') remarks.push({ key: 'steppedDown', server });
  return remarks;
}

/** Returns the entry that is meant, and refuses if the server does not have it. */
export function requireEntry(driver: ScriptDriver, server: ServerId, reference: EntryReference): KnownEntry {
  const { log } = driver.state(server);
  const entry = driver.entries.resolve(reference, log);
  if (!driver.entries.isIn(log, entry))
    throw new Refusal({ key: 'lacksEntry', server, value: formatMissingEntry(entry, log) });
  return entry;
}

export function replicate(driver: ScriptDriver, instruction: InstructionArguments['replicate']): void {
  const { server, entries } = instruction;
  const named = entries.map((reference) => requireEntry(driver, server, reference));
  const { log } = driver.requireLeader(server);
  const upTo = named.length === 0 ? log.lastIndex : Math.max(...named.map(({ index }) => index));
  const defaultRecipients = listDefaultRecipients(driver, server);

  if (instruction.isExclusive === true) {
    for (const other of instruction.others.length > 0 ? instruction.others : defaultRecipients) {
      let shared = upTo;
      while (shared > 0 && !hasEntryOf(driver, other, server, shared)) shared--;
      const earlier = driver.entries.findUnnamed(log, shared + 1, upTo, named);
      if (earlier !== null) throw new Refusal({ key: 'noHoles', server: other, value: formatEntry(earlier) });
    }
  }

  driver.entries.lastMentioned = driver.entries.findAt(log, upTo);
  transferOrRefuse(driver, instruction, upTo, defaultRecipients);
  if (instruction.readsAsOneRequest === true) driver.remarks.push(...explainRequestCounts(driver, server));
}

/** Names each follower that has received more than one request. */
function explainRequestCounts({ servers, events }: ScriptDriver, server: ServerId): Remark[] {
  const arrivals = events.filter(({ fact }) => fact.type === 'MessageReceived' && fact.envelope.from === server);
  const countRequests = (follower: ServerId): number => arrivals.filter((event) => event.server === follower).length;
  const followers = servers.filter((follower) => countRequests(follower) > 1);
  if (followers.length === 0) return [];

  const counts = followers.map(
    (follower): Remark => ({ key: 'tookRequests', server, others: [follower], value: countRequests(follower) }),
  );
  return [...counts, { key: 'howToSendOne', server, others: followers.slice(0, 1) }];
}

function hasEntryOf(driver: ScriptDriver, follower: ServerId, leader: ServerId, index: number): boolean {
  const entry = driver.entries.findAt(driver.state(leader).log, index);
  return entry !== null && driver.entries.isIn(driver.state(follower).log, entry);
}

export function isReplicated(driver: ScriptDriver, instruction: InstructionArguments['replicate']): boolean {
  const { fate } = instruction;
  const entry = driver.entries.lastMentioned;
  if (entry === null || withholds(fate, 'request')) return true;

  const hasExchanged = (other: ServerId): boolean =>
    hasReceived(driver, other) && driver.reaches(instruction.server, other);
  const recipients = driver.servers.filter((other) => instruction.others.includes(other) || hasExchanged(other));
  return recipients.every((other) => driver.entries.isIn(driver.state(other).log, entry));
}

function hasReceived({ events }: ScriptDriver, receiver: ServerId): boolean {
  return events.some(({ server, fact }) => server === receiver && fact.type === 'MessageReceived');
}

export function sendSnapshot(driver: ScriptDriver, instruction: InstructionArguments['sendSnapshot']): void {
  const { server } = instruction;
  const { snapshot } = driver.requireLeader(server);
  if (snapshot === null) throw new Refusal({ key: 'noSnapshot', server });

  // The requests that find out that the snapshot is needed must arrive, so a lost one is delayed first.
  const isWithheld = withholds(instruction.fate, 'request');
  const delayedBefore = driver.delayed.length;
  transferOrRefuse(driver, isWithheld ? { ...instruction, fate: 'delayed' } : instruction, snapshot.lastIndex, []);

  const snapshots = driver.intercepted.filter(({ message }) => message.type === 'InstallSnapshotRequest');
  const isOnItsWay = (other: ServerId): boolean => isWithheld && snapshots.some(({ to }) => to === other);
  const others = instruction.others.filter((other) => !hasInstalled(driver, other) && !isOnItsWay(other));
  if (others.length > 0) throw new Refusal({ key: 'snapshotNotNeeded', others });
  if (instruction.fate === 'lost')
    for (const envelope of driver.delayed.splice(delayedBefore)) driver.transmit(envelope, 'lost');
}

/** Says what became of the log of each server that has installed a snapshot, if the log went as far as the snapshot. */
export function explainInstallations({ events }: ScriptDriver): Remark[] {
  const remarks: Remark[] = [];
  for (const { server, fact } of events) {
    if (server === null || fact.type !== 'SnapshotInstalled' || fact.decision.rule !== 'retainedEntriesRule') continue;

    const { lastIndex: value, retained, decision } = fact;
    if (retained > 0) remarks.push({ key: 'keepsLaterEntries', server, value });
    else if (!decision.outcome && decision.values.termAtLastIndex !== null)
      remarks.push({ key: 'discardsLog', server, value });
  }
  return remarks;
}

export function hasInstalled(driver: ScriptDriver, receiver: ServerId): boolean {
  const facts = driver.events.filter(({ server }) => server === receiver).map(({ fact }) => fact);
  if (hasKnownHandlers(driver.engine.spec)) return facts.some(({ type }) => type === 'SnapshotInstalled');

  // Edited code that installs a snapshot in its own way has none of Raft's events.
  const lastIndex = driver.state(receiver).snapshot?.lastIndex;
  return facts.some((fact) => {
    if (fact.type !== 'MessageReceived') return fact.type === 'SnapshotInstalled';
    const { message } = fact.envelope;
    return message.type === 'InstallSnapshotRequest' && message.lastIndex === lastIndex;
  });
}

export function isSnapshotInstalled(
  driver: ScriptDriver,
  { server, others, fate }: InstructionArguments['sendSnapshot'],
): boolean {
  if (withholds(fate, 'request')) return !others.some((other) => hasInstalled(driver, other));
  return others.every((other) => driver.state(other).snapshot?.lastIndex === driver.state(server).snapshot?.lastIndex);
}

export function sendHeartbeat(driver: ScriptDriver, instruction: InstructionArguments['heartbeat']): void {
  const { server } = instruction;
  const reachable = followersOf(driver.requireLeader(server)).filter((other) => driver.canSend(server, other));
  transferOrRefuse(driver, instruction, null, reachable);
  driver.remarks.push(...explainStaleTerm(driver, server));
}

export function isHeartbeatSent(driver: ScriptDriver, instruction: InstructionArguments['heartbeat']): boolean {
  const { fate } = instruction;
  const shallArrive = !withholds(fate, 'request');
  return instruction.others.every((other) => hasReceived(driver, other) === shallArrive);
}

export function deliverDelayed(driver: ScriptDriver, wanted: InstructionArguments['arrive']): void {
  const matching = listDelayed(driver, wanted);
  if (matching.length === 0) throw new Refusal({ key: 'nothingDelayed' });

  for (const envelope of wanted.isPlural ? matching : matching.slice(0, 1)) {
    driver.requireRunning(envelope.to);
    driver.delayed.splice(driver.delayed.indexOf(envelope), 1);
    driver.transmit(envelope, findFault(wanted.fate, 'request'));

    const replyFault = findFault(wanted.fate, 'reply');
    if (replyFault === null) {
      driver.deliver(envelope);
      continue;
    }
    const reply = driver.deliverRequest(envelope);
    if (reply !== null && driver.transmit(reply, replyFault)) driver.deliver(reply);
  }
}

function listDelayed({ delayed, run }: ScriptDriver, wanted: InstructionArguments['arrive']): ClusterEnvelope[] {
  const matching = delayed.filter(({ from, to, message }) => {
    const hasDirection =
      wanted.direction === null || message.type.endsWith('Response') === (wanted.direction === 'reply');
    return from === (wanted.from ?? from) && to === (wanted.to ?? to) && hasDirection;
  });
  if (wanted.direction === 'snapshot')
    return matching.filter(({ message }) => message.type === 'InstallSnapshotRequest');
  if (wanted.direction !== 'heartbeat') return matching;

  // A request may have been shortened since it was sent, so the held message is the one to look at.
  const heldEmpty = run.held.filter(
    ({ message }) => message.type === 'AppendEntriesRequest' && message.entries.count === 0,
  );
  const empty = matching.filter((envelope) => heldEmpty.some((held) => isSameMessage(held, envelope)));
  // People also call a request with entries a heartbeat.
  return empty.length > 0 ? empty : matching;
}

export function hasArrived({ events }: ScriptDriver): boolean {
  return events.some(({ fact }) => fact.type === 'MessageReceived');
}
