import type { WireMessage } from './types.ts';

/** Every message type with the fields that users see, named as in the Raft paper. */
export const MESSAGE_FIELDS: { readonly [T in WireMessage['type']]: readonly string[] } = {
  RequestVoteRequest: ['term', 'candidateId', 'lastLogIndex', 'lastLogTerm', 'byTransfer'],
  RequestVoteResponse: ['term', 'voteGranted'],
  PreVoteRequest: ['term', 'candidateId', 'lastLogIndex', 'lastLogTerm'],
  PreVoteResponse: ['term', 'voteGranted'],
  AppendEntriesRequest: ['term', 'leaderId', 'prevLogIndex', 'prevLogTerm', 'entries[]', 'leaderCommit', 'round'],
  AppendEntriesResponse: ['term', 'success', 'matchIndex', 'prevLogIndex', 'round', 'conflict term', 'conflict index'],
  ReadIndexRequest: ['term', 'read'],
  ReadIndexResponse: ['term', 'readIndex'],
  InstallSnapshotRequest: ['term', 'leaderId', 'lastIndex', 'lastTerm', 'lastConfig', 'offset', 'data[]', 'done'],
  InstallSnapshotResponse: ['term', 'lastIndex', 'offset', 'received', 'matchIndex'],
  TimeoutNowRequest: ['term', 'leaderId', 'lastLogIndex'],
  ClientRequest: ['request', 'operation', 'read', 'minIndex', 'session'],
  ClientResponse: ['request', 'status', 'result', 'index', 'term', 'read', 'leaderHint'],
  RegisterClientRequest: ['request'],
  KeepAliveRequest: ['session'],
  // `Telling` is the one message type of the small protocols. Its fields vary, and are stored in its `values`.
  Telling: [],
};
