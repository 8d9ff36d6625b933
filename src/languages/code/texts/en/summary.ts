import type { ClauseBoxId, ClauseId } from '../../model/paths/clauses.ts';

const boxes: { readonly [B in ClauseBoxId]: string } = {
  state: 'State',
  vote: 'RequestVote',
  append: 'AppendEntries',
  all: 'All servers',
  followers: 'Followers',
  candidates: 'Candidates',
  leaders: 'Leaders',
  disruption: 'Elections on an unreliable network',
  snapshots: 'InstallSnapshot',
  membership: 'Membership',
  clients: 'Clients',
  reads: 'Reads without a log entry',
  transfer: 'Leadership transfer',
  pipeline: 'Pipelining',
};

const clauses: { readonly [C in ClauseId]: string } = {
  currentTerm: 'currentTerm: the newest term that the server has seen.',
  votedFor: 'votedFor: the candidate it voted for in this term.',
  log: 'log[]: its entries, each with a command and a term.',
  commitIndex: 'commitIndex: the last entry that the server knows to be committed.',
  lastApplied: 'lastApplied: the last entry that its state machine has applied.',
  nextIndex: 'nextIndex[]: for each follower, the next entry to send.',
  matchIndex: 'matchIndex[]: for each follower, the last entry that it is known to have.',

  voteAsk: 'The request contains the term and the candidate’s last index and term.',
  voteOld: 'A server rejects a request from an older term.',
  voteGrant:
    'A server grants its vote if it has not voted for anyone else in this term, and the candidate’s log is at least as up to date as its own.',
  voteAnswer: 'A server replies once its term and vote are on disk.',

  appendSend:
    'The request contains the leader’s term and commitIndex, new entries, and the index and term of the entry before them.',
  appendOld: 'A server rejects a request from an older term.',
  appendCheck: 'A follower rejects the request if its log does not contain the entry before the new ones.',
  appendConflict: 'A follower removes an entry that conflicts with a new one, along with all later entries.',
  appendNew: 'A follower appends any entries not already in its log.',
  appendCommit: 'A follower raises commitIndex to the leader’s, but not past the last entry sent.',
  appendAnswer: 'A follower replies with its term, and whether it accepted the request.',

  allApply: 'If commitIndex is larger than lastApplied, a server applies the next entry.',
  allTerm: 'A server that sees a newer term adopts it and becomes a follower.',
  allStale: 'A server ignores replies from an older term or an earlier role.',
  allDisk: 'If a message depends on a write, the server sends it only once the write is on disk.',

  followLeader: 'A follower treats whoever sends it AppendEntries in the current term as the leader.',
  followTimeout:
    'A follower starts an election if its random election timeout expires before it hears from a leader or grants a vote.',

  candidateStand: 'A candidate increments its term, votes for itself, and asks for votes.',
  candidateWin: 'If a majority votes for it, it becomes the leader.',
  candidateLeader: 'If it hears from the leader of the current term, it becomes a follower.',
  candidateAgain: 'If its timer runs out before any server has won, it starts another election.',

  leaderStart:
    'A new leader sets every nextIndex to its last index + 1 and every matchIndex to 0, and sends heartbeats at once.',
  leaderIdle: 'A leader sends all servers a heartbeat at every heartbeat interval.',
  leaderCommand: 'A leader appends a client’s command and replies after applying it.',
  leaderElse: 'Every other server rejects commands and redirects the client to the leader.',
  leaderSend: 'A leader sends each follower the entries from nextIndex on, until they are stored.',
  leaderSuccess: 'Once the entries are stored, the leader raises the follower’s nextIndex and matchIndex.',
  leaderBack: 'If a follower rejects the entries, the leader lowers nextIndex and tries again.',
  leaderCommit: 'A leader commits an entry from its own term, and all earlier entries, once a majority stores it.',

  preVoteAsk: 'PreVote: before a server starts an election, it asks who would vote for it. Its term does not change.',
  preVoteGrant:
    'A server says yes if the candidate’s log is up to date and it has not heard from a leader for the minimum election timeout.',
  preVoteWin: 'If a majority says yes, the election starts.',
  quorumLost: 'CheckQuorum: a leader steps down if it has not heard from a majority for a full election timeout.',
  emptied: 'A server that lost its disk does not vote until it has caught up with a leader.',
  sticky: 'Stickiness: a server that has just heard from its leader ignores vote requests, even from a newer term.',

  snapshotTake: 'When the log has grown to the limit, a server takes a snapshot of what it has applied.',
  snapshotSave:
    'The server saves the snapshot with the index, term and configuration of its last entry, and then discards the log up to that point.',
  snapshotSend: 'If a follower needs an entry that was removed, the leader sends it the snapshot.',
  snapshotOld: 'A server ignores a snapshot that covers only entries it already knows to be committed.',
  snapshotChunk: 'A server writes the parts of a snapshot in order.',
  snapshotInstall:
    'Once all parts have arrived, the server loads the snapshot into its state machine. If its log contains the snapshot’s last entry, it keeps the later entries. Otherwise it discards the whole log.',

  memberOrder:
    'Before starting a change, a leader waits until both the previous change and an entry from its own term are committed. Without joint consensus, a change adds or removes one voter.',
  memberCatchUp: 'Before a server becomes a voter, the leader brings its log up to date.',
  memberUse: 'A server uses the newest configuration in its log, whether it is committed or not.',
  memberJoint: 'During joint consensus, a decision needs a majority of the old voters and a majority of the new ones.',
  memberLeave: 'A leader that is removed steps down when its removal is committed.',

  sessionOpen: 'A server applies a command only if the client’s session is open.',
  sessionOnce: 'If a command has already been applied, the client gets the stored reply.',
  sessionExpire: 'All servers drop an old session at the same point in the log.',
  clientRetry: 'A client that gets no reply asks another server. Its first request may still take effect.',

  readRound:
    'ReadIndex: the leader must have committed an entry in its term. It notes its commitIndex, sends heartbeats, and waits for a majority to reply.',
  readIndex: 'A follower asks its leader for that index.',
  readLease:
    'Lease: the leader answers on its own, as long as stickiness keeps others from being elected. This relies on the clocks.',
  readServe: 'A server answers once it has applied that index and everything that the client has seen.',

  transferOrder:
    'A leader that is handing over sends the target all missing entries, and then tells it to start an election.',
  transferStand:
    'The target starts the election at once, unless the request is from an older term or the target is not a voter.',
  transferWait: 'Meanwhile, the leader does not accept commands. It gives up after an election timeout.',

  pipelineWindow:
    'When the leader knows where a follower’s log ends, it sends more entries without waiting for replies.',
  pipelineBack:
    'After a rejection, the leader goes back to the last acknowledged entry and waits for each reply again.',
};

export const summary = { boxes, clauses };

export const messages = { summary };
