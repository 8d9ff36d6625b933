import type { Json, JsonRecord } from '#base/canonical.ts';
import { encodeDurableState, encodeEntry, encodeMessage, encodeVolatileState } from '#engine/cluster/encode.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ServerId } from '#raft/configuration.ts';
import { type Entry, entriesOf } from '#raft/log.ts';
import type { Message } from '#raft/messages.ts';
import { extractDurableState, type Server } from '#raft/server.ts';
import { configurationJson } from '#scenario/json/state-json.ts';

/**
 * Encodes the parts of a state for comparison. Details that can no longer matter are omitted, so parts with equal
 * encodings are interchangeable in every run.
 */

/** A server's state or, while it is down, its persisted state. */
export interface ServerWithStatus {
  readonly server: Server;
  readonly up: boolean;
}

export interface InFlightMessage {
  readonly from: ServerId;
  readonly to: ServerId;
  readonly message: Message;
}

/** `tracksContactTimes` is true if the switches make servers remember when they last heard from each other. */
export function encodeServerForHashing({ server, up }: ServerWithStatus, tracksContactTimes: boolean): Json {
  const disk = {
    ...encodeDurableState(extractDurableState(server), 0),
    log: server.log.toArray().map(encodeEntryForHashing),
  };
  const id = formatAddress(server.id);
  if (!up) return { id, down: true, ...disk };

  // The cast is safe: only pending reads are encoded as lazy values instead of plain JSON, and this search has no
  // reads.
  const { votesGranted, leaderId, ...memory } = encodeVolatileState(server) as JsonRecord;
  return {
    id,
    ...disk,
    ...memory,
    // Omit what cannot affect the future: the votes of a server that is already leader, and the known leader unless
    // contact times are tracked. (Clients would use it too, but this search has none.)
    ...(server.role !== 'leader' && { votesGranted }),
    ...(tracksContactTimes && { leaderId }),
  };
}

export function encodeMessageForHashing({ from, to, message }: InFlightMessage): Json {
  const ends = { from: formatAddress(from), to: formatAddress(to) };
  if (message.type !== 'AppendEntriesRequest') return { ...ends, ...encodeMessage(message) };
  return { ...ends, ...encodeMessage(message), entries: entriesOf(message.entries).map(encodeEntryForHashing) };
}

/**
 * Encodes an entry as in traces, but with a configuration's server names as separate values, so that they can be
 * permuted.
 */
export function encodeEntryForHashing(entry: Entry): Json {
  const { term, command } = entry;
  return command.kind === 'configuration' ? { term, ...configurationJson(command.configuration) } : encodeEntry(entry);
}

/**
 * The code below determines which messages can still affect their receiver. The others are dropped from a state, so
 * that states that differ only in them are merged.
 */

const RoleCode = { follower: 0, 'pre-candidate': 1, candidate: 2, leader: 3 } as const;

/** Who can use a message: any server, or only one that has this role in the message's term. */
const Audience = { anybody: 0, preCandidate: 1, candidate: 2, leader: 3, nobody: 4 } as const;

/** Packs a server's term and role into one number. */
export function packServerTermAndRole({ server }: ServerWithStatus): number {
  return server.currentTerm * 4 + RoleCode[server.role];
}

/** Packs a message's term, audience and receiver into one number. */
export function packMessageTrait({ to, message }: InFlightMessage): number {
  return (getEffectiveTerm(message) * 8 + getAudience(message)) * 16 + to;
}

/** A PreVote request, and a response that grants it, carry the term after the candidate's own. */
function getEffectiveTerm(message: InFlightMessage['message']): number {
  const isAhead = message.type === 'PreVoteRequest' || (message.type === 'PreVoteResponse' && message.voteGranted);
  return isAhead ? message.term - 1 : message.term;
}

/** A rejected vote has no effect on a candidate, unless it carries a newer term. */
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
 * Whether a message can still change its receiver, given their packed traits. A newer term always can. Within a term, a
 * server is candidate and leader at most once, so a response that missed that role stays useless. If `late` is true,
 * all messages count.
 */
export function canMessageAffectReceiver(message: number, receiver: number, late: boolean): boolean {
  const messageTerm = message >>> 7;
  const term = receiver >>> 2;
  if (messageTerm !== term) return late || messageTerm > term;
  const audience = (message >>> 4) & 7;
  return late || audience === Audience.anybody || audience === (receiver & 3);
}
