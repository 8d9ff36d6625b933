/**
 * Basic Raft for one server, written from Figure 2 of the Raft paper and from Diego Ongaro's specification `raft.tla`.
 *
 * It shares no code with the engine, so that the two are unlikely to share a mistake. Change its behavior only where it
 * disagrees with those sources. Log indexes start at 1, and index 0 stands for the empty prefix, whose term is 0.
 */

export interface Entry {
  readonly term: number;
  /** Opaque to Raft. */
  readonly command: unknown;
}

/** What must be on stable storage before the server responds to a request. */
export interface PersistentState {
  readonly currentTerm: number;
  readonly votedFor: string | null;
  readonly log: readonly Entry[];
}

export interface Server extends PersistentState {
  readonly id: string;
  /** The other servers of the cluster. */
  readonly peers: readonly string[];
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly commitIndex: number;
  readonly lastApplied: number;
  /** Meaningful on a candidate only. Both lists include the candidate. */
  readonly votesResponded: readonly string[];
  readonly votesGranted: readonly string[];
  /** Meaningful on a leader only. Both have one value for each peer. */
  readonly nextIndex: Readonly<Record<string, number>>;
  readonly matchIndex: Readonly<Record<string, number>>;
}

interface Envelope {
  readonly from: string;
  readonly to: string;
  readonly term: number;
}

export interface VoteRequest extends Envelope {
  readonly type: 'voteRequest';
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface VoteResponse extends Envelope {
  readonly type: 'voteResponse';
  readonly voteGranted: boolean;
}

export interface AppendRequest extends Envelope {
  readonly type: 'appendRequest';
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
}

export interface AppendResponse extends Envelope {
  readonly type: 'appendResponse';
  readonly success: boolean;
  /** From the specification, and 0 in a refusal. Figure 2 has no such field: its RPCs pair a response with its request. */
  readonly matchIndex: number;
}

export type Message = VoteRequest | VoteResponse | AppendRequest | AppendResponse;

export interface AppliedEntry extends Entry {
  readonly index: number;
}

/** The result of one action. */
export interface Outcome {
  readonly server: Server;
  readonly response: VoteResponse | AppendResponse | null;
  /** The specification has neither timers nor a state machine, so this and `applied` follow Figure 2 alone. */
  readonly resetsElectionTimer: boolean;
  /** In the order of application. A leader answers a client when it applies the client's entry. */
  readonly applied: readonly AppliedEntry[];
}

// Starting and restarting

/** The first term is 0, as in Figure 2. The specification starts at 1. */
export function initialServer(id: string, peers: readonly string[]): Server {
  return restart(id, peers, { currentTerm: 0, votedFor: null, log: [] }).server;
}

export function persistentState({ currentTerm, votedFor, log }: Server): PersistentState {
  return { currentTerm, votedFor, log };
}

/** The state machine is volatile, so a restarted server applies its log again from index 1. */
export function restart(id: string, peers: readonly string[], stored: PersistentState): Outcome {
  const server: Server = {
    id,
    peers,
    currentTerm: stored.currentTerm,
    votedFor: stored.votedFor,
    log: stored.log,
    role: 'follower',
    commitIndex: 0,
    lastApplied: 0,
    votesResponded: [],
    votesGranted: [],
    nextIndex: forEachPeer(peers, 1),
    matchIndex: forEachPeer(peers, 0),
  };

  return outcome(server, { resetsElectionTimer: true });
}

// Elections

/** The candidate votes for itself at once, as in Figure 2. In the specification it sends itself a request. */
export function timeout(server: Server): Outcome {
  if (server.role === 'leader') return outcome(server);

  const candidate: Server = {
    ...server,
    role: 'candidate',
    currentTerm: server.currentTerm + 1,
    votedFor: server.id,
    votesResponded: [server.id],
    votesGranted: [server.id],
  };

  return outcome(candidate, { resetsElectionTimer: true });
}

/** Changes nothing unless the server is a candidate with a majority. Neither source appends an entry here. */
export function becomeLeader(server: Server): Outcome {
  const hasWon = server.role === 'candidate' && isMajority(server, server.votesGranted.length);
  if (!hasWon) return outcome(server);

  return outcome({
    ...server,
    role: 'leader',
    nextIndex: forEachPeer(server.peers, server.log.length + 1),
    matchIndex: forEachPeer(server.peers, 0),
  });
}

function receiveVoteRequest(server: Server, request: VoteRequest): Outcome {
  const ownLastTerm = termAt(server.log, server.log.length);
  const isUpToDate =
    request.lastLogTerm === ownLastTerm ? request.lastLogIndex >= server.log.length : request.lastLogTerm > ownLastTerm;
  const isVoteAvailable = server.votedFor === null || server.votedFor === request.from;
  const voteGranted = request.term === server.currentTerm && isVoteAvailable && isUpToDate;

  const response: VoteResponse = { type: 'voteResponse', ...envelope(server, request.from), voteGranted };
  if (!voteGranted) return outcome(server, { response });

  // Figure 2 resets the timer on granting a vote and makes no exception for a vote that is granted again.
  return outcome({ ...server, votedFor: request.from }, { response, resetsElectionTimer: true });
}

/** The specification also counts votes in the other roles, where they are never read. */
function receiveVoteResponse(server: Server, response: VoteResponse): Outcome {
  if (server.role !== 'candidate' || response.term < server.currentTerm) return outcome(server);

  return outcome({
    ...server,
    votesResponded: including(server.votesResponded, response.from),
    votesGranted: response.voteGranted ? including(server.votesGranted, response.from) : server.votesGranted,
  });
}

// Replication

/** Changes nothing unless the server is a leader. Figure 2 does not say what the other roles tell the client. */
export function clientRequest(server: Server, command: unknown): Outcome {
  if (server.role !== 'leader') return outcome(server);

  return outcome({ ...server, log: [...server.log, { term: server.currentTerm, command }] });
}

/**
 * Takes the highest index that Figure 2 allows, as the specification does. Both count the leader's whole log as
 * stored, because neither has writes that take time.
 */
export function advanceCommitIndex(server: Server): Outcome {
  if (server.role !== 'leader') return outcome(server);

  for (let index = server.log.length; index > server.commitIndex; index--) {
    const peersWithEntry = server.peers.filter((peer) => (server.matchIndex[peer] ?? 0) >= index);
    const isOfCurrentTerm = termAt(server.log, index) === server.currentTerm;
    if (isOfCurrentTerm && isMajority(server, peersWithEntry.length + 1)) return commit(server, index);
  }

  return outcome(server);
}

/** Handles the whole request at once, as in Figure 2. The specification takes a step for each entry added or removed. */
function receiveAppendRequest(server: Server, request: AppendRequest): Outcome {
  const responseFields = { type: 'appendResponse', ...envelope(server, request.from) } as const;
  const refusal: AppendResponse = { ...responseFields, success: false, matchIndex: 0 };
  if (request.term < server.currentTerm) return outcome(server, { response: refusal });

  // Two leaders of one term cannot exist. The specification has no action for the case, and Figure 2 no rule.
  if (server.role === 'leader') return outcome(server);

  // The sender is the current leader, so the timer is reset even if the logs do not match.
  const follower: Server = { ...server, role: 'follower' };
  const hasPreviousEntry =
    request.prevLogIndex <= server.log.length && termAt(server.log, request.prevLogIndex) === request.prevLogTerm;
  if (!hasPreviousEntry) return outcome(follower, { response: refusal, resetsElectionTimer: true });

  // The specification copies leaderCommit, and Figure 2 takes a minimum, so read literally both can lower commitIndex.
  // Figure 2 also says that commitIndex increases monotonically, and that statement prevails here.
  const lastNewIndex = request.prevLogIndex + request.entries.length;
  const commitIndex = Math.max(server.commitIndex, Math.min(request.leaderCommit, lastNewIndex));

  return {
    ...commit({ ...follower, log: mergeEntries(server.log, request) }, commitIndex),
    response: { ...responseFields, success: true, matchIndex: lastNewIndex },
    resetsElectionTimer: true,
  };
}

/** Only a conflict removes entries, so a delayed request cannot shorten the log. */
function mergeEntries(log: readonly Entry[], { prevLogIndex, entries }: AppendRequest): readonly Entry[] {
  const firstNew = entries.findIndex((entry, offset) => log[prevLogIndex + offset]?.term !== entry.term);
  if (firstNew === -1) return log;

  return [...log.slice(0, prevLogIndex + firstNew), ...entries.slice(firstNew)];
}

function receiveAppendResponse(server: Server, response: AppendResponse): Outcome {
  if (server.role !== 'leader' || response.term < server.currentTerm) return outcome(server);

  // Both sources step back by one on every refusal. Section 5.3 of the paper allows larger steps.
  const peer = response.from;
  if (!response.success) {
    const nextIndex = Math.max(1, (server.nextIndex[peer] ?? 1) - 1);
    return outcome({ ...server, nextIndex: { ...server.nextIndex, [peer]: nextIndex } });
  }

  // In the specification a delayed response lowers matchIndex. In Figure 2, followed here, it increases monotonically.
  const matchIndex = Math.max(server.matchIndex[peer] ?? 0, response.matchIndex);
  return outcome({
    ...server,
    nextIndex: { ...server.nextIndex, [peer]: matchIndex + 1 },
    matchIndex: { ...server.matchIndex, [peer]: matchIndex },
  });
}

// Receiving

/** A newer term makes the server a follower first. Figure 2 does not list that among the reasons to reset the timer. */
export function receive(server: Server, message: Message): Outcome {
  const hasNewerTerm = message.term > server.currentTerm;
  const receiver: Server = hasNewerTerm
    ? { ...server, role: 'follower', currentTerm: message.term, votedFor: null }
    : server;

  switch (message.type) {
    case 'voteRequest':
      return receiveVoteRequest(receiver, message);
    case 'voteResponse':
      return receiveVoteResponse(receiver, message);
    case 'appendRequest':
      return receiveAppendRequest(receiver, message);
    case 'appendResponse':
      return receiveAppendResponse(receiver, message);
  }
}

// Sending

/** The request that the server may send to a peer, if any. The specification allows repeats until the peer responds. */
export function voteRequest(server: Server, peer: string): VoteRequest | null {
  if (server.role !== 'candidate' || server.votesResponded.includes(peer)) return null;

  const lastLogIndex = server.log.length;
  return {
    type: 'voteRequest',
    ...envelope(server, peer),
    lastLogIndex,
    lastLogTerm: termAt(server.log, lastLogIndex),
  };
}

/**
 * The request that the server may send to a peer, if any. The caller chooses the size: Figure 2 allows any number of
 * entries, and the specification at most one. leaderCommit is the leader's commitIndex, as in Figure 2. The
 * specification caps it at the last entry sent, which the receiver does here.
 */
export function appendRequest(server: Server, peer: string, maxEntries: number): AppendRequest | null {
  const nextIndex = server.nextIndex[peer];
  if (server.role !== 'leader' || nextIndex === undefined) return null;

  const prevLogIndex = nextIndex - 1;
  return {
    type: 'appendRequest',
    ...envelope(server, peer),
    prevLogIndex,
    prevLogTerm: termAt(server.log, prevLogIndex),
    entries: server.log.slice(prevLogIndex, prevLogIndex + maxEntries),
    leaderCommit: server.commitIndex,
  };
}

/**
 * Whether Figure 2 tells the server to send a request to a peer after it changed from `before` to `after`: at the start
 * of an election, on winning one, and while the peer lacks entries. A leader must also send heartbeats when idle, at an
 * interval that Figure 2 leaves open. The specification never obliges a server to send.
 */
export function mustSend(before: Server, after: Server, peer: string): boolean {
  if (after.role === 'candidate') return after.currentTerm > before.currentTerm;
  if (after.role === 'follower') return false;

  return before.role !== 'leader' || after.log.length >= (after.nextIndex[peer] ?? 1);
}

// Helpers

/** Applies the newly committed entries at once. Figure 2 allows a delay. */
function commit(server: Server, commitIndex: number): Outcome {
  const applied = server.log
    .slice(server.lastApplied, commitIndex)
    .map((entry, offset) => ({ ...entry, index: server.lastApplied + offset + 1 }));

  return outcome({ ...server, commitIndex, lastApplied: commitIndex }, { applied });
}

function outcome(server: Server, effects: Partial<Omit<Outcome, 'server'>> = {}): Outcome {
  return { server, response: null, resetsElectionTimer: false, applied: [], ...effects };
}

function envelope(server: Server, to: string): Envelope {
  return { from: server.id, to, term: server.currentTerm };
}

function termAt(log: readonly Entry[], index: number): number {
  return log[index - 1]?.term ?? 0;
}

function isMajority(server: Server, count: number): boolean {
  return 2 * count > server.peers.length + 1;
}

function including(ids: readonly string[], id: string): readonly string[] {
  return ids.includes(id) ? ids : [...ids, id];
}

function forEachPeer(peers: readonly string[], value: number): Record<string, number> {
  return Object.fromEntries(peers.map((peer) => [peer, value]));
}
