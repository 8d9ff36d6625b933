/** Describes each message with its key fields. Included in the initial bundle. */
const things = {
  RequestVoteRequest: 'a RequestVote for term {term}',
  requestVoteByTransfer: 'a RequestVote for term {term}, because the leader told it to take over',
  vote: 'a vote for term {term}',
  refusedVote: 'a refusal to vote in term {term}',
  PreVoteRequest: 'a PreVote for term {term}',
  preVote: 'a pre-vote for term {term}',
  refusedPreVote: 'a pre-vote refusal for term {term}',
  heartbeat: 'a heartbeat for term {term}',
  AppendEntriesRequest: 'an AppendEntries for term {term} with {indexes}',
  acknowledgement: 'an acknowledgement',
  acknowledgedIndex: 'an acknowledgement up to index {matchIndex}',
  rejection: 'a rejection of the entries after index {prevLogIndex}',
  ReadIndexRequest: 'a request for a readIndex',
  readIndex: 'the readIndex {readIndex}',
  refusedReadIndex: 'a refusal to confirm a read',
  wholeSnapshot: 'an InstallSnapshot with the whole snapshot up to index {lastIndex}',
  snapshotItem: 'an InstallSnapshot with item {first} of the snapshot up to index {lastIndex}',
  snapshotItems: 'an InstallSnapshot with items {first} to {last} of the snapshot up to index {lastIndex}',
  installedSnapshot: 'a reply saying that it has everything up to index {matchIndex}',
  receivedItems: 'a reply saying that it has {received} {received:item|items} of the snapshot up to index {lastIndex}',
  TimeoutNowRequest: 'a TimeoutNow for term {term}',
  ClientRequest: 'the request {operation}',
  RegisterClientRequest: 'a RegisterClient',
  KeepAliveRequest: 'a keep-alive for session {session}',
  ClientResponse: 'the reply “{answer}”',
  Telling: 'the message {name}',
} as const;

export const words = {
  things,
  roleNames: { follower: 'follower', 'pre-candidate': 'pre-candidate', candidate: 'candidate', leader: 'leader' },
  index: 'index {first}',
  indexes: 'indexes {first} to {last}',
  /** A server's responses to a client. */
  answers: {
    redirect: 'ask the leader',
    refused: 'no leader known',
    transferring: 'leadership is being handed over',
    unknown: 'outcome unknown',
  },
  /** The results of commands that return no value. */
  results: {
    done: 'done',
    nothing: 'nothing',
    notANumber: 'not a number',
    compareFailed: 'the value differs',
    sessionExpired: 'the session has expired',
  },
} as const;
