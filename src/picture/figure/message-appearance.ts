import { assertNever } from '../../base/assert.ts';
import { formatCommandLabel } from '../../engine/cluster/command-text.ts';
import type { ClientResponse, WireMessage } from '../../engine/cluster/types.ts';
import type { DirectRead } from '../../raft/command.ts';
import type { EntryRange } from '../../raft/log.ts';

type MessageKind = 'vote' | 'prevote' | 'append' | 'heartbeat' | 'snapshot' | 'timeoutNow' | 'client';

/** How a message is drawn. The kind determines the glyph and dash pattern, and the term determines the hue. */
export interface MessageAppearance {
  readonly kind: MessageKind;
  readonly reply: boolean;
  /** The answer that a response carries; null for requests, and for the plain acknowledgement of a heartbeat. */
  readonly answer: 'yes' | 'no' | 'elsewhere' | 'unknown' | null;
  /** 0 for messages without a term, such as those of clients. */
  readonly term: number;
  /** The terms of the entries that the message carries, at most `MAX_CELLS`. */
  readonly entries: readonly number[];
  /** Total number of entries that the message carries. */
  readonly entryCount: number;
  /** For a snapshot chunk: the fraction of the snapshot transferred once it arrives, from 0 to 1. */
  readonly progress: number;
  /** A client's command or, in the response to a direct read, the read mode that served it. */
  readonly label: string;
}

const MAX_CELLS = 4;
const PAXOS_PROPOSAL_PATTERN = /^(?:PREPARE|PROMISE|ACCEPT|ACCEPTED|REFUSED) (\d+)$/;

export const DEFAULT_MESSAGE_APPEARANCE: MessageAppearance = {
  kind: 'client',
  reply: false,
  answer: null,
  term: 0,
  entries: [],
  entryCount: 0,
  progress: 0,
  label: '',
};

export function getMessageAppearance(message: WireMessage): MessageAppearance {
  switch (message.type) {
    case 'RequestVoteRequest':
      return { ...DEFAULT_MESSAGE_APPEARANCE, kind: 'vote', term: message.term };
    case 'RequestVoteResponse':
      return {
        ...DEFAULT_MESSAGE_APPEARANCE,
        kind: 'vote',
        term: message.term,
        reply: true,
        answer: message.voteGranted ? 'yes' : 'no',
      };
    case 'PreVoteRequest':
      return { ...DEFAULT_MESSAGE_APPEARANCE, kind: 'prevote', term: message.term };
    case 'PreVoteResponse':
      return {
        ...DEFAULT_MESSAGE_APPEARANCE,
        kind: 'prevote',
        term: message.term,
        reply: true,
        answer: message.voteGranted ? 'yes' : 'no',
      };
    case 'AppendEntriesRequest': {
      const { entries, term } = message;
      if (entries.count === 0) return { ...DEFAULT_MESSAGE_APPEARANCE, kind: 'heartbeat', term };
      return {
        ...DEFAULT_MESSAGE_APPEARANCE,
        kind: 'append',
        term,
        entries: listEntryTerms(entries),
        entryCount: entries.count,
      };
    }
    case 'AppendEntriesResponse': {
      const { success, term } = message;
      if (success && message.matchIndex === message.prevLogIndex) {
        return { ...DEFAULT_MESSAGE_APPEARANCE, kind: 'heartbeat', term, reply: true };
      }
      return { ...DEFAULT_MESSAGE_APPEARANCE, kind: 'append', term, reply: true, answer: success ? 'yes' : 'no' };
    }
    // Sent on behalf of a client, so drawn as a client message.
    case 'ReadIndexRequest':
      return { ...DEFAULT_MESSAGE_APPEARANCE, label: 'read' };
    case 'ReadIndexResponse':
      return { ...DEFAULT_MESSAGE_APPEARANCE, reply: true, answer: message.readIndex === null ? 'no' : 'yes' };
    case 'InstallSnapshotRequest': {
      const { offset, data, term } = message;
      const { size } = data.data;
      return {
        ...DEFAULT_MESSAGE_APPEARANCE,
        kind: 'snapshot',
        term,
        progress: size === 0 ? 1 : (offset + data.count) / size,
      };
    }
    case 'InstallSnapshotResponse': {
      const answer = message.matchIndex > 0 ? 'yes' : null;
      return { ...DEFAULT_MESSAGE_APPEARANCE, kind: 'snapshot', term: message.term, reply: true, answer };
    }
    case 'TimeoutNowRequest':
      return { ...DEFAULT_MESSAGE_APPEARANCE, kind: 'timeoutNow', term: message.term };
    case 'ClientRequest':
      return {
        ...DEFAULT_MESSAGE_APPEARANCE,
        label: formatCommandLabel({ kind: 'client', operation: message.operation }),
      };
    case 'RegisterClientRequest':
      return { ...DEFAULT_MESSAGE_APPEARANCE, label: formatCommandLabel({ kind: 'register' }) };
    case 'KeepAliveRequest':
      return {
        ...DEFAULT_MESSAGE_APPEARANCE,
        label: formatCommandLabel({ kind: 'keepAlive', session: message.session }),
      };
    case 'ClientResponse':
      return {
        ...DEFAULT_MESSAGE_APPEARANCE,
        reply: true,
        answer: clientAnswer(message.status),
        label: getReadBadge(message),
      };
    case 'Telling':
      if (message.isQuiet) return { ...DEFAULT_MESSAGE_APPEARANCE, kind: 'heartbeat', reply: true };
      // Paxos proposal numbers are coloured like terms.
      return {
        ...DEFAULT_MESSAGE_APPEARANCE,
        label: message.name,
        term: Number(PAXOS_PROPOSAL_PATTERN.exec(message.name)?.[1] ?? 0),
      };
    default:
      return assertNever(message);
  }
}

function clientAnswer(status: 'ok' | 'redirect' | 'refused' | 'transferring' | 'unknown'): MessageAppearance['answer'] {
  if (status === 'ok') return 'yes';
  if (status === 'redirect') return 'elsewhere';
  return status === 'refused' || status === 'transferring' ? 'no' : 'unknown';
}

/** Returns the badge of a read that bypassed the log. The read mode tells how far its result can be trusted. */
function getReadBadge(message: ClientResponse): string {
  return message.status === 'ok' && message.read !== undefined ? READ_BADGES[message.read] : '';
}

const READ_BADGES: { readonly [M in DirectRead]: string } = { readIndex: 'ReadIndex', lease: 'lease', local: 'local' };

function listEntryTerms(range: EntryRange): number[] {
  const terms: number[] = [];
  const shown = Math.min(range.count, MAX_CELLS);
  for (let offset = 0; offset < shown; offset++) terms.push(range.log.termAt(range.first + offset) ?? 0);
  return terms;
}
