import type { ClientResponse, WireMessage } from '#engine/cluster/types.ts';
import type { Operation } from '#raft/command.ts';
import { entriesOf } from '#raft/log.ts';
import type { AppendRequest, AppendResponse, VoteRequest, VoteResponse } from './reference.ts';

/** The engine's response also names the request that it answers, which the leader needs for P43. */
export type PairedAppendResponse = AppendResponse & { readonly prevLogIndex: number };

export type PeerMessage = VoteRequest | VoteResponse | AppendRequest | PairedAppendResponse;

export interface ClientCall {
  readonly type: 'clientCall';
  readonly from: string;
  readonly request: number;
  readonly operation: Operation;
}

type ClientAnswer = ClientResponse & { readonly to: string };

export type Incoming = PeerMessage | ClientCall;
export type Outgoing = PeerMessage | ClientAnswer;

/** Translates a message of the engine into the terms of the reference. Throws if basic Raft has no such message. */
export function translateMessage(sender: number, receiver: number, message: WireMessage): Incoming | Outgoing {
  const from = String(sender);
  const to = String(receiver);

  switch (message.type) {
    case 'RequestVoteRequest': {
      const { term, candidateId, lastLogIndex, lastLogTerm } = message;
      return { type: 'voteRequest', from: String(candidateId), to, term, lastLogIndex, lastLogTerm };
    }
    case 'RequestVoteResponse':
      return { type: 'voteResponse', from, to, term: message.term, voteGranted: message.voteGranted };
    case 'AppendEntriesRequest': {
      const { term, leaderId, prevLogIndex, prevLogTerm, leaderCommit } = message;
      const entries = entriesOf(message.entries);
      return {
        type: 'appendRequest',
        from: String(leaderId),
        to,
        term,
        prevLogIndex,
        prevLogTerm,
        entries,
        leaderCommit,
      };
    }
    case 'AppendEntriesResponse': {
      const { term, success, matchIndex, prevLogIndex } = message;
      return { type: 'appendResponse', from, to, term, success, matchIndex, prevLogIndex };
    }
    case 'ClientRequest':
      return { type: 'clientCall', from, request: message.request, operation: message.operation };
    case 'ClientResponse':
      return { ...message, to };
    default:
      throw new Error(`basic Raft has no message of type ${message.type}`);
  }
}
