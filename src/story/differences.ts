import { getPoll } from '#analysis/tallies/tally.ts';
import { at } from '#base/assert.ts';
import { isDeepEqual } from '#base/deep-equal.ts';
import {
  type ClusterHost,
  ELECTION_TIMER,
  HEARTBEAT_TIMER,
  type ServerMember,
  type WireMessage,
} from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { type Durable, peersOf, type Server } from '#raft/server.ts';
import { compareLogs, type DifferenceFromRaft, type DifferingValue, type StoryStep } from './story-step.ts';

/** How a server ends a step. */
export interface Ending {
  readonly host: ClusterHost;
  readonly member: ServerMember;
  readonly sent: StoryStep['sent'];
  /** The messages that wait for a write. */
  readonly held: StoryStep['sent'];
  /** For each timer, the time that it has left, or Infinity, and whether this step has started it. */
  readonly timers: readonly { readonly leftUs: number; readonly isStarted: boolean }[];
}

type Comparison = (own: Ending, raft: Ending, was: Server) => DifferenceFromRaft | null;

/** One difference mostly brings others with it, so causes come before their effects, and bookkeeping comes last. */
const COMPARISONS: readonly Comparison[] = [
  compareVariables(({ currentTerm }) => [{ name: 'currentTerm', value: currentTerm }]),
  compareRoles,
  compareAnswers,
  compareVariables(({ votedFor }) => [{ name: 'votedFor', value: { server: votedFor } }]),
  compareVariables(listSnapshotValues),
  compareEntries,
  compareDisks,
  compareVariables((server) => [...listPeerValues(server, 'matchIndex'), ...listPeerValues(server, 'nextIndex')]),
  compareVariables(({ commitIndex }) => [{ name: 'commitIndex', value: commitIndex }]),
  compareVariables(({ lastApplied }) => [{ name: 'lastApplied', value: lastApplied }]),
  compareMachines,
  compareMessages,
  compareHolding,
  compareTimers,
  compareVariables(listBookkeeping),
  compareWaitingClients,
];

/** Returns the main thing in which edited code ends a step differently than Raft does from the state `was`. */
export function findDifference(own: Ending, raft: Ending, was: Server): DifferenceFromRaft | null {
  for (const compare of COMPARISONS) {
    const difference = compare(own, raft, was);
    if (difference !== null) return difference;
  }
  return null;
}

interface Variable {
  readonly name: string;
  readonly peer?: Address;
  readonly value: DifferingValue;
}

function compareVariables(list: (server: Server) => readonly Variable[]): Comparison {
  return (own, raft) => {
    const expected = list(raft.member.raft);
    for (const [position, { name, peer, value }] of list(own.member.raft).entries()) {
      const other = expected[position]?.value ?? value;
      if (!isDeepEqual(value, other)) return { kind: 'variable', name, peer, own: value, raft: other };
    }
    return null;
  };
}

function listPeerValues(server: Server, name: 'matchIndex' | 'nextIndex' | 'awaited'): Variable[] {
  if (server.role !== 'leader') return [];
  const values = name === 'awaited' ? server.awaiting : server[name];
  return peersOf(server).map((peer) => ({ name, peer, value: values[peer] ?? 0 }));
}

function listSnapshotValues({ snapshot, log }: Server): Variable[] {
  return [
    { name: 'snapshot.lastIndex', value: snapshot?.lastIndex ?? 0 },
    { name: 'snapshot.lastTerm', value: snapshot?.lastTerm ?? 0 },
    { name: 'log.baseIndex', value: log.baseIndex },
    { name: 'log.baseTerm', value: log.baseTerm },
  ];
}

function listBookkeeping(server: Server): Variable[] {
  const variables = listPeerValues(server, 'awaited');
  variables.push({ name: 'currentLeader', value: { server: server.leaderId } });

  const poll = getPoll(server);
  if (poll !== null) variables.push({ name: 'votes', value: { servers: [...poll.granted].sort((a, b) => a - b) } });
  return variables;
}

function compareRoles({ member }: Ending, raft: Ending, was: Server): DifferenceFromRaft | null {
  const is = member.raft;
  const expected = raft.member.raft.role;
  if (is.role === expected) return null;

  // A program may count its votes elsewhere, so the sentence quotes what Raft goes by.
  if (is.role === 'leader' && was.role !== 'leader') return { kind: 'wins', votes: is.votesGranted };
  return { kind: 'role', own: is.role, raft: expected };
}

function findAnswer({ sent, held }: Ending): { to: Address; isVote: boolean; isYes: boolean } | null {
  for (const { to, message } of [...sent, ...held]) {
    if (message.type === 'RequestVoteResponse') return { to, isVote: true, isYes: message.voteGranted };
    if (message.type === 'AppendEntriesResponse') return { to, isVote: false, isYes: message.success };
  }
  return null;
}

function compareAnswers(own: Ending, raft: Ending): DifferenceFromRaft | null {
  const answer = findAnswer(own);
  const expected = findAnswer(raft);
  if (answer === null || expected === null || answer.isYes === expected.isYes) return null;
  return { kind: 'answer', ...answer };
}

function compareEntries(own: Ending, raft: Ending, was: Server): DifferenceFromRaft | null {
  const { removed: extra, added: missing } = compareLogs(own.member.raft.log, raft.member.raft.log);
  if (extra === null) {
    if (missing === null) return null;
    return { kind: 'lacks', entries: missing };
  }

  const firstChanged = compareLogs(was.log, extra.log).added?.first ?? Infinity;
  if (firstChanged <= extra.first) return { kind: 'adds', entries: extra, term: extra.log.termAt(extra.first) ?? 0 };

  const kept = { ...extra, last: Math.min(extra.last, firstChanged - 1) };
  return { kind: 'keeps', entries: kept, replacement: missing };
}

function compareDisks(own: Ending, raft: Ending): DifferenceFromRaft | null {
  const { currentTerm, votedFor, log, snapshot } = own.member.raft;
  const isOnlySavedByRaft = (isSaved: (disk: Durable) => boolean): boolean =>
    !isSaved(getLatestDisk(own)) && isSaved(getLatestDisk(raft));
  const hasLog = (disk: Durable): boolean => {
    const { removed, added } = compareLogs(disk.log, log);
    return removed === null && added === null;
  };

  if (isOnlySavedByRaft((disk) => disk.currentTerm === currentTerm)) return { kind: 'unsaved', what: 'term' };
  if (isOnlySavedByRaft((disk) => disk.votedFor === votedFor)) return { kind: 'unsaved', what: 'vote' };
  if (isOnlySavedByRaft((disk) => disk.snapshot?.lastIndex === snapshot?.lastIndex))
    return { kind: 'unsaved', what: 'snapshot' };
  return isOnlySavedByRaft(hasLog) ? { kind: 'unsaved', what: 'log' } : null;
}

function getLatestDisk({ host, member }: Ending): Durable {
  return host.writes.at(-1)?.disk ?? host.disk ?? member.raft;
}

function compareMachines(own: Ending, raft: Ending): DifferenceFromRaft | null {
  const { contents } = own.member.machine;
  const expected = raft.member.machine.contents;
  if (contents === expected) return null;

  const key = [...contents.keys(), ...expected.keys()].find((each) => contents.get(each) !== expected.get(each));
  return key === undefined
    ? null
    : { kind: 'machine', key, own: contents.get(key) ?? null, raft: expected.get(key) ?? null };
}

/** Returns the fields that a program sets, by their names in the listing. */
function getFields(message: WireMessage): Readonly<Record<string, DifferingValue>> {
  switch (message.type) {
    case 'RequestVoteRequest':
    case 'PreVoteRequest': {
      const { term, candidateId, lastLogIndex, lastLogTerm } = message;
      return { term, candidateId: { server: candidateId }, lastLogIndex, lastLogTerm };
    }
    case 'RequestVoteResponse':
    case 'PreVoteResponse':
      return { term: message.term, voteGranted: message.voteGranted };
    case 'AppendEntriesRequest': {
      const { term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
      return {
        term,
        leaderId: { server: leaderId },
        prevLogIndex,
        prevLogTerm,
        'len(entries)': entries.count,
        leaderCommit,
      };
    }
    case 'AppendEntriesResponse': {
      const { term, success, matchIndex, prevLogIndex } = message;
      return { term, success, index: success ? matchIndex : prevLogIndex };
    }
    case 'InstallSnapshotRequest': {
      const { term, leaderId, lastIndex, lastTerm } = message;
      return { term, leaderId: { server: leaderId }, lastIncludedIndex: lastIndex, lastIncludedTerm: lastTerm };
    }
    case 'InstallSnapshotResponse':
      return { term: message.term, index: message.matchIndex };
    case 'ClientResponse':
      return { status: message.status, leader: { server: message.status === 'redirect' ? message.leaderHint : null } };
    default:
      return {};
  }
}

type Send = Ending['sent'][number];

function isAlike(a: Send, b: Send): boolean {
  return a.to === b.to && a.message.type === b.message.type;
}

/** Returns the distinct receivers of the messages that have the same type as `message`. */
function listReceivers(sends: readonly Send[], { type }: WireMessage): Address[] {
  return [...new Set(sends.filter(({ message }) => message.type === type).map(({ to }) => to))];
}

/** Pairs the messages by receiver and type, since the order among receivers means nothing. */
function compareMessages(own: Ending, raft: Ending): DifferenceFromRaft | null {
  const ownSends = [...own.sent, ...own.held];
  const raftSends = [...raft.sent, ...raft.held];
  const unpaired = [...raftSends];

  for (const send of ownSends) {
    const counterpart = unpaired.find((other) => isAlike(send, other));
    if (counterpart === undefined) return toCountDifference(send, ownSends, raftSends);
    unpaired.splice(unpaired.indexOf(counterpart), 1);

    const { to, message } = send;
    const expectedFields = getFields(counterpart.message);
    for (const [name, value] of Object.entries(getFields(message))) {
      const other = expectedFields[name] ?? null;
      if (!isDeepEqual(value, other)) return { kind: 'field', to, message, name, own: value, raft: other };
    }
  }

  return unpaired[0] === undefined ? null : toCountDifference(unpaired[0], ownSends, raftSends);
}

/** Turns a message without a counterpart into a difference, which covers every receiver that is treated the same. */
function toCountDifference(unpaired: Send, own: readonly Send[], raft: readonly Send[]): DifferenceFromRaft {
  const countAlike = (sends: readonly Send[], send: Send): number =>
    sends.filter((other) => isAlike(send, other)).length;
  const classify = (send: Send): 'missing' | 'fewer' | 'extra' | 'further' => {
    const count = countAlike(own, send);
    const expected = countAlike(raft, send);
    if (count < expected) return count === 0 ? 'missing' : 'fewer';
    return expected === 0 ? 'extra' : 'further';
  };

  const { message } = unpaired;
  const change = classify(unpaired);
  const affected = [...own, ...raft].filter(
    (send) => countAlike(own, send) !== countAlike(raft, send) && classify(send) === change,
  );
  return { kind: 'message', change, receivers: listReceivers(affected, message), message };
}

function compareHolding(own: Ending, raft: Ending): DifferenceFromRaft | null {
  if (own.held.length === raft.held.length) return null;

  const isEarly = own.held.length < raft.held.length;
  const send = isEarly ? own.sent.at(-1) : own.held[0];
  if (send === undefined) return null;

  const [holder, other] = isEarly ? [raft, own] : [own, raft];
  const heldByOne = holder.held.filter((held) => !other.held.some((each) => isAlike(held, each)));
  const receivers = listReceivers([send, ...heldByOne], send.message);
  return { kind: 'message', change: isEarly ? 'early' : 'held', receivers, message: send.message };
}

function compareTimers(own: Ending, raft: Ending): DifferenceFromRaft | null {
  for (const timer of [ELECTION_TIMER, HEARTBEAT_TIMER]) {
    const { leftUs, isStarted } = at(own.timers, timer);
    const expected = at(raft.timers, timer);
    if (leftUs === expected.leftUs) continue;

    if (isStarted && expected.isStarted) return { kind: 'timeout', timer, ownUs: leftUs, raftUs: expected.leftUs };
    if (isStarted) return { kind: 'timer', timer, change: 'started' };
    if (expected.isStarted) return { kind: 'timer', timer, change: 'notStarted' };
    return { kind: 'timer', timer, change: leftUs === Infinity ? 'stopped' : 'notStopped' };
  }
  return null;
}

function compareWaitingClients(own: Ending, raft: Ending): DifferenceFromRaft | null {
  const count = own.member.requests.length;
  const expected = raft.member.requests.length;
  return count === expected ? null : { kind: 'variable', name: 'len(clients)', own: count, raft: expected };
}

/**
 * Differences with the same topic are told once. One that decides an election or the fate of an entry is news again in
 * each term.
 */
export function getDifferenceTopic(difference: DifferenceFromRaft, term: number): string {
  const { kind } = difference;
  switch (kind) {
    case 'variable':
      return difference.name;
    case 'role':
      return `${difference.own} ${difference.raft}`;
    case 'answer':
      return `${kind} ${difference.isVote} ${difference.isYes ? term : 'no'}`;
    case 'wins':
    case 'keeps':
    case 'lacks':
      return `${kind} ${term}`;
    case 'unsaved':
      return `${kind} ${difference.what}`;
    case 'message':
      return `${difference.change} ${difference.message.type}`;
    case 'field':
      return `${difference.name} ${difference.message.type}`;
    case 'timer':
      return `${difference.change} ${difference.timer}`;
    case 'timeout':
      return `${kind} ${difference.timer}`;
    case 'adds':
    case 'machine':
      return kind;
  }
}
