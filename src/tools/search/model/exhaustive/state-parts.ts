import type { Json, JsonRecord } from '../../../../base/canonical.ts';
import {
  encodeDurableState,
  encodeEntry,
  encodeMessage,
  encodeVolatileState,
} from '../../../../engine/cluster/encode-parts.ts';
import { formatAddress } from '../../../../engine/cluster/names.ts';
import type { Configuration, ServerId } from '../../../../raft/configuration.ts';
import { type Entry, entriesOf } from '../../../../raft/log.ts';
import type { Message } from '../../../../raft/messages.ts';
import { extractDurableState, type Server } from '../../../../raft/server.ts';

/**
 * The parts of a state as data. Two parts with the same data can be exchanged in every run: what cannot matter any more is
 * left out.
 */

/** A server, or what is left of it on its disk while it is down. */
export interface ServerWithStatus {
  readonly server: Server;
  readonly up: boolean;
}

export interface InFlightMessage {
  readonly from: ServerId;
  readonly to: ServerId;
  readonly message: Message;
}

/** `remembers`: the switches make servers remember when they heard from each other. */
export function encodeServerForHashing({ server, up }: ServerWithStatus, tracksContactTimes: boolean): Json {
  const disk = {
    ...encodeDurableState(extractDurableState(server), 0),
    log: server.log.toArray().map(encodeEntryForHashing),
  };
  const id = formatAddress(server.id);
  if (!up) return { id, down: true, ...disk };
  // Only waiting reads are encoded lazily, and nobody reads here.
  const { votesGranted, leaderId, ...memory } = encodeVolatileState(server) as JsonRecord;
  return {
    id,
    ...disk,
    ...memory,
    // Who voted for a leader is settled. Without clocks and clients nobody asks a server who leads.
    ...(server.role !== 'leader' && { votesGranted }),
    ...(tracksContactTimes && { leaderId }),
  };
}

export function encodeMessageForHashing({ from, to, message }: InFlightMessage): Json {
  const ends = { from: formatAddress(from), to: formatAddress(to) };
  if (message.type !== 'AppendEntriesRequest') return { ...ends, ...encodeMessage(message) };
  return { ...ends, ...encodeMessage(message), entries: entriesOf(message.entries).map(encodeEntryForHashing) };
}

/** As in traces, but the names in a configuration stand apart, so that they can be exchanged. */
export function encodeEntryForHashing(entry: Entry): Json {
  const { term, command } = entry;
  return command.kind === 'configuration'
    ? { term, ...encodeConfiguration(command.configuration) }
    : encodeEntry(entry);
}

function encodeConfiguration({ voters, learners, old }: Configuration): { readonly [key: string]: Json } {
  return {
    voters: voters.map(formatAddress),
    learners: learners.map(formatAddress),
    old: old === null ? null : old.map(formatAddress),
  };
}

/**
 * Which messages can still matter to their receiver. The others are left out of a state, so that states which differ only by
 * them are one.
 */

const RoleCode = { follower: 0, 'pre-candidate': 1, candidate: 2, leader: 3 } as const;

/** What a message is for: any server, or only one that has this role in the message's term. */
const Audience = { anybody: 0, preCandidate: 1, candidate: 2, leader: 3, nobody: 4 } as const;

/** The term and the role. */
export function packServerTermAndRole({ server }: ServerWithStatus): number {
  return server.currentTerm * 4 + RoleCode[server.role];
}

/** The term, for whom it is, and its receiver. */
export function packMessageTrait({ to, message }: InFlightMessage): number {
  return (getEffectiveTerm(message) * 8 + getAudience(message)) * 16 + to;
}

/** Who asks for a pre-vote names the term after its own, and so does a grant. */
function getEffectiveTerm(message: InFlightMessage['message']): number {
  const isAhead = message.type === 'PreVoteRequest' || (message.type === 'PreVoteResponse' && message.voteGranted);
  return isAhead ? message.term - 1 : message.term;
}

/** A candidate does nothing with a vote that it did not get, unless it learns a newer term from the response. */
function getAudience(message: InFlightMessage['message']): number {
  switch (message.type) {
    case 'RequestVoteResponse':
      return message.voteGranted ? Audience.candidate : Audience.nobody;
    case 'PreVoteResponse':
      return message.voteGranted ? Audience.preCandidate : Audience.nobody;
    case 'AppendEntriesResponse':
    case 'InstallSnapshotResponse':
      return Audience.leader;
    default:
      return Audience.anybody;
  }
}

export function unpackMessageReceiver(message: number): number {
  return message & 15;
}

/**
 * Whether the message can still change anything. A newer term always does. In its own term a server is a candidate once and a
 * leader once, so what came too late for that is too late for ever. `late`: messages of older terms count, too.
 */
export function canMessageAffectReceiver(message: number, receiver: number, late: boolean): boolean {
  const messageTerm = message >>> 7;
  const term = receiver >>> 2;
  if (messageTerm !== term) return late || messageTerm > term;
  const audience = (message >>> 4) & 7;
  return late || audience === Audience.anybody || audience === (receiver & 3);
}
