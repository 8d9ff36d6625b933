import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { asLeader } from '#raft/basic/leader.ts';
import { type Configuration, countVotersAmong, isQuorum, quorumIndex, union } from '#raft/configuration.ts';
import type { Input } from '#raft/inputs-and-effects.ts';
import { configurationAt, type Entry, type Log, latestConfiguration } from '#raft/log.ts';
import type { Message } from '#raft/messages.ts';
import { cloneServer, MutableCandidate, MutableFollower, MutablePreCandidate, type Server } from '#raft/server.ts';
import { step } from '#raft/step.ts';
import { DEFAULT_SWITCHES } from '#raft/switches.ts';
import type { DeviationValues } from './findings.ts';
import {
  EMPTY_SNAPSHOT_DATA,
  isPositiveResponse,
  type ParsedTraceLine,
  type RaftRpcMessage,
  type TracedServerState,
} from './line-parser.ts';

/**
 * What the messages received so far allow a server to do. The built-in Raft does it immediately; an implementation may
 * leave it to another thread, so that it shows in a later line.
 */
export interface ServerEntitlements {
  /** The term to which the votes and acknowledgements belong. */
  readonly term: number;
  readonly votes: readonly number[];
  readonly preVotes: readonly number[];
  readonly confirmed: readonly number[];
  readonly mayLead: boolean;
  readonly mayCommit: number;
  /** The most recent snapshots sent by leaders. */
  readonly offered: readonly { readonly lastIndex: number; readonly lastTerm: number }[];
}

const NEW_TERM = { votes: [], preVotes: [], confirmed: [], mayLead: false };
export const NO_ENTITLEMENTS: ServerEntitlements = { term: 0, ...NEW_TERM, mayCommit: 0, offered: [] };
const MAX_SNAPSHOT_OFFERS = 64;

/**
 * A trace line with the server's state before it (`before`), after it (`own`), and as the built-in Raft would leave it
 * (`raft`).
 */
export interface TraceStepComparison {
  readonly line: ParsedTraceLine;
  readonly message: RaftRpcMessage | null;
  readonly before: Server;
  readonly own: Server;
  readonly raft: Server;
  readonly raftAnswer: Message | null;
  /** The entitlements before (`had`) and after (`rights`) the line. */
  readonly had: ServerEntitlements;
  readonly rights: ServerEntitlements;
}

/**
 * Traces do not include the election timeout. With a timeout of zero, Raft grants every pre-vote that the logs allow.
 */
const BASE_CONFIG = { ...DEFAULT_SWITCHES, electionTimeoutUs: 0, explain: false };
const PRE_VOTE_CONFIG = { ...BASE_CONFIG, preVote: true };

/**
 * Builds the server state that a trace line reports. `snapshots` maps each snapshot's last index to its configuration.
 */
export function buildServerFromTrace(
  before: Server,
  traced: TracedServerState,
  snapshots: Map<number, Configuration>,
): MutableFollower {
  const { log, changedFrom } = traced;
  const server = new MutableFollower(before);
  server.currentTerm = traced.currentTerm;
  server.votedFor = traced.votedFor;
  server.log = log;
  server.durableIndex = log.lastIndex;
  server.commitIndex = Math.max(traced.commitIndex, log.baseIndex);
  server.lastApplied = Math.min(server.commitIndex, log.lastIndex);

  const { baseIndex: lastIndex, baseTerm: lastTerm } = log;
  if (lastIndex !== before.log.baseIndex) {
    const upTo = Math.min(lastIndex, before.log.lastIndex);
    const configuration =
      traced.snapshotConfiguration ??
      snapshots.get(lastIndex) ??
      latestConfiguration(before.log, upTo, before.baseConfiguration).configuration;
    snapshots.set(lastIndex, configuration);
    server.baseConfiguration = configuration;
    server.snapshot = lastIndex === 0 ? null : { lastIndex, lastTerm, configuration, data: EMPTY_SNAPSHOT_DATA };
  }

  let isOther = lastIndex !== before.log.baseIndex || changedFrom <= before.configurationIndex;
  for (let index = Math.max(changedFrom, lastIndex); index <= log.lastIndex; index++)
    isOther ||= configurationAt(log, index) !== null;
  if (isOther) {
    const latest = latestConfiguration(log, log.lastIndex, server.baseConfiguration);
    server.configuration = latest.configuration;
    server.configurationIndex = latest.index;
  }
  return server;
}

export function withServerRole(
  server: Server,
  role: Server['role'],
  { votes, preVotes, confirmed }: ServerEntitlements,
): Server {
  const follower = new MutableFollower(server);
  if (role === 'follower') return follower;
  if (role === 'candidate')
    return new MutableCandidate(server, {
      votesGranted: votes,
      votesRefused: [],
      byTransfer: false,
    });
  if (role === 'pre-candidate')
    return new MutablePreCandidate(server, { preVotesGranted: preVotes, preVotesRefused: [] });
  const leader = asLeader(follower, votes, 0);
  leader.matchIndex = leader.matchIndex.map((_, id) => Math.min(confirmed[id] ?? 0, server.log.lastIndex));
  leader.nextIndex = leader.matchIndex.map((index) => (index || server.log.lastIndex) + 1);
  return leader;
}

/** Gives a positive response the term of its request, since it is only valid for that term. */
export function normalizeResponseTerm(answer: RaftRpcMessage, request: RaftRpcMessage | null): RaftRpcMessage {
  return request !== null && isPositiveResponse(answer) && answer.term !== request.term
    ? { ...answer, term: request.term }
    : answer;
}

/** Returns the highest log index that the server knows to be stored on a majority. */
export function getConfirmedMajorityIndex(
  server: Server,
  { confirmed }: ServerEntitlements,
  ownIndex = server.log.lastIndex,
): number {
  return quorumIndex(server.configuration, (id) => (id === server.id ? ownIndex : (confirmed[id] ?? 0)));
}

export function addResponseToEntitlements(
  rights: ServerEntitlements,
  from: number,
  answer: RaftRpcMessage | null,
): ServerEntitlements {
  if (answer === null || !isPositiveResponse(answer) || answer.term < rights.term) return rights;
  if (answer.type === 'PreVoteResponse') return { ...rights, preVotes: union(rights.preVotes, [from]) };
  if (answer.term > rights.term) return rights;
  if (!('matchIndex' in answer)) return { ...rights, votes: union(rights.votes, [from]) };
  if (answer.matchIndex <= (rights.confirmed[from] ?? 0)) return rights;
  const confirmed = [...rights.confirmed];
  confirmed[from] = answer.matchIndex;
  return { ...rights, confirmed };
}

/** Derives from the votes and acknowledgements whether this server may lead, and how far it may commit. */
export function deriveEntitlements(rights: ServerEntitlements, server: Server): ServerEntitlements {
  // A sole voter needs no election.
  const mayLead =
    rights.mayLead || isQuorum(server.configuration, rights.votes.length > 0 ? rights.votes : [server.id]);
  const index = mayLead ? getConfirmedMajorityIndex(server, rights) : 0;
  const mayCommit = Math.max(rights.mayCommit, server.log.termAt(index) === rights.term ? index : 0);
  return mayLead === rights.mayLead && mayCommit === rights.mayCommit ? rights : { ...rights, mayLead, mayCommit };
}

/**
 * Applies changes that a server made without a trace line before handling a request: an installed snapshot, or its own
 * appended entries.
 */
function applyUnloggedChanges(before: Server, { log }: Server, { offered, mayLead, term }: ServerEntitlements): Server {
  const server = cloneServer(before);
  if (offered.some(({ lastIndex, lastTerm }) => lastIndex === log.baseIndex && lastTerm === log.baseTerm))
    server.log = server.log.coveredBy(log.baseIndex, log.baseTerm);
  for (;;) {
    const entry = log.entryAt(server.log.lastIndex + 1);
    if (!mayLead || entry?.term !== term) return server;
    server.log = server.log.append(entry);
  }
}

function entitlementsAfter(
  taken: Omit<TraceStepComparison, 'own' | 'raftAnswer' | 'rights'>,
  traced: Server,
  role: Server['role'],
): ServerEntitlements {
  const { line, message, before, raft, had } = taken;
  let rights = deriveEntitlements(addResponseToEntitlements(had, line.peer, message), before);
  if (message !== null && 'leaderId' in message && message.term >= before.currentTerm) {
    const offered = 'lastTerm' in message ? [...had.offered.slice(-MAX_SNAPSHOT_OFFERS), message] : had.offered;
    rights = { ...rights, offered, mayCommit: Math.max(rights.mayCommit, raft.commitIndex) };
  }

  if (traced.currentTerm !== rights.term) {
    rights = {
      ...rights,
      ...NEW_TERM,
      term: traced.currentTerm,
      votes: traced.votedFor === traced.id ? [traced.id] : [],
    };
    rights = deriveEntitlements(
      addResponseToEntitlements(rights, line.peer, message?.type === 'PreVoteResponse' ? null : message),
      before,
    );
  }

  if (role === 'pre-candidate') rights = { ...rights, preVotes: union(rights.preVotes, [traced.id]) };
  return deriveEntitlements(rights, traced);
}

/** Runs the built-in Raft's `step` on the line's input, for comparison with the traced result. */
export function replayTraceLine(
  line: ParsedTraceLine,
  last: Server,
  traced: MutableFollower,
  tracedRole: Server['role'],
  had: ServerEntitlements,
): TraceStepComparison {
  const message = line.message && normalizeResponseTerm(line.message, line.request);
  const before = message?.type === 'AppendEntriesRequest' ? applyUnloggedChanges(last, traced, had) : last;
  const isSameTerm = traced.currentTerm === before.currentTerm;
  // Some implementations call themselves candidates as soon as they have enough pre-votes.
  const role = before.role === 'pre-candidate' && tracedRole === 'candidate' && isSameTerm ? before.role : tracedRole;

  const timesOut = line.type === 'TimerFired' && !(role === 'leader' && isSameTerm);
  const input: Input =
    message === null
      ? { type: timesOut ? 'ElectionTimerFired' : 'StateGiven', localUs: 0 }
      : { type: 'MessageReceived', from: line.peer, message, localUs: 0 };
  const config = role === 'pre-candidate' ? PRE_VOTE_CONFIG : BASE_CONFIG;
  const { server: raft, effects } = step(timesOut ? new MutableFollower(before) : before, input, config);
  const sent = effects
    .filter((effect) => effect.type === 'Send')
    .find((send) => send.message.type.endsWith('Response'));

  const rights = entitlementsAfter({ line, message, before, raft, had }, traced, role);
  traced.leaderId = raft.leaderId === traced.id ? null : raft.leaderId;
  const own = withServerRole(traced, role, rights);
  return { line, message, before, own, raft, raftAnswer: sent?.message ?? null, had, rights };
}

export function areLogEntriesEqual(a: Entry | undefined, b: Entry | undefined): boolean {
  if (a === undefined || b === undefined) return a === b;
  return (
    a.term === b.term && (a.command === b.command || formatCommandLabel(a.command) === formatCommandLabel(b.command))
  );
}

/**
 * Returns the first index at or after `from` where two logs differ, ignoring their snapshots. Infinity if there is
 * none.
 */
export function findFirstLogDifference(a: Log, b: Log, from = 1): number {
  const last = a === b ? 0 : Math.max(a.lastIndex, b.lastIndex);
  for (let index = Math.max(from, a.baseIndex + 1, b.baseIndex + 1); index <= last; index++) {
    if (!areLogEntriesEqual(a.entryAt(index), b.entryAt(index))) return index;
  }
  return Infinity;
}

/** Collects all values that a rule may have compared in this step. */
export function collectDeviationValues({ line, message, before, own, rights }: TraceStepComparison): DeviationValues {
  const append = message?.type === 'AppendEntriesRequest' ? message : null;
  const candidate = message !== null && 'candidateId' in message ? message : null;

  return {
    peer: line.peer,
    messageTerm: message?.term,
    answerTerm: line.answer?.term,
    currentTerm: before.currentTerm,
    newTerm: own.currentTerm,
    votedFor: before.votedFor,
    newVote: own.votedFor,
    lastLogIndex: candidate?.lastLogIndex,
    lastLogTerm: candidate?.lastLogTerm,
    lastIndex: before.log.lastIndex,
    lastTerm: before.log.lastTerm,
    newLastIndex: own.log.lastIndex,
    voters: own.configuration.voters.length,
    votes: countVotersAmong(own.configuration.voters, rights.votes),
    prevLogIndex: append?.prevLogIndex,
    prevLogTerm: append?.prevLogTerm,
    termThere: before.log.termAt(append?.prevLogIndex ?? 0) ?? null,
    entries: append?.entries.count,
    leaderCommit: append?.leaderCommit,
    commitIndex: before.commitIndex,
    newCommitIndex: own.commitIndex,
    mayCommit: Math.max(rights.mayCommit, before.commitIndex),
    majorityHas: getConfirmedMajorityIndex(own, rights),
    snapshotIndex: before.log.baseIndex,
    newSnapshotIndex: own.log.baseIndex,
    snapshotTerm: own.log.baseTerm,
    configurationIndex: before.configurationIndex,
  };
}
