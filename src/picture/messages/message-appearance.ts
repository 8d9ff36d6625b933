import { type HiddenValues, NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { assertNever } from '#base/assert.ts';
import { weakMemoize } from '#base/memoize.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import type { ClientResponse, ClusterEnvelope, ClusterSpec, WireMessage } from '#engine/cluster/types.ts';
import type { DirectRead } from '#raft/command.ts';
import { entriesOf } from '#raft/log.ts';
import type { AppendEntriesRequest } from '#raft/messages.ts';
import { getProtocolFormatters } from '#texts/protocols/formatters.ts';
import type { Texts } from '#texts/texts.ts';
import type { TextContext } from '#texts/types.ts';
import { nameJointPhase } from '../cluster/joint-phase.ts';
import { truncateWithEllipsis } from '../layout/text-metrics.ts';
import { isTermOnlyEntry } from '../logs/entry-label.ts';
import type { Meaning } from '../marks/meaning.ts';

type MessageKind = 'vote' | 'prevote' | 'append' | 'heartbeat' | 'snapshot' | 'timeoutNow' | 'client';

/** How a message is drawn. The kind determines the glyph, and the term determines the hue. */
export interface MessageAppearance {
  readonly kind: MessageKind;
  readonly reply: boolean;
  /** The answer that a response carries; null for requests, and for responses that carry none. */
  readonly answer: 'yes' | 'no' | 'elsewhere' | 'unknown' | null;
  /** The term of the last entry that it carries, or else its own. 0 if it has none, like a client's message. */
  readonly term: number;
  /** For a snapshot chunk: the fraction of the snapshot transferred once it arrives, from 0 to 1. */
  readonly progress: number;
  /** The command of an entry or a client or, in the response to a direct read, the read mode that served it. */
  readonly label: string;
  /** Set for a file or a part of it, which travels as the cell that its owners show. */
  readonly isCell?: boolean;
  /** Set for the plain marks of a small ring. */
  readonly isSmall?: boolean;
}

const MAX_PAYLOAD_LETTERS = 12;
const PAXOS_PROPOSAL_PATTERN = /^(?:PREPARE|PROMISE|ACCEPT|ACCEPTED|REFUSED) (\d+)$/;

export const DEFAULT_MESSAGE_APPEARANCE: MessageAppearance = {
  kind: 'client',
  reply: false,
  answer: null,
  term: 0,
  progress: 0,
  label: '',
};

/** Memoized, because the page asks for each message in every frame. */
export const getMessageAppearance = weakMemoize(computeAppearance);

/** Returns the smallest form of a glyph, for places where its words do not fit. */
export function withoutLabel(appearance: MessageAppearance): MessageAppearance {
  return { ...appearance, label: '' };
}

/** Returns a message as a plain mark. A question mark keeps its size, because it would be too small to read. */
export function toPlainMark(appearance: MessageAppearance): MessageAppearance {
  return { ...appearance, label: '', isSmall: appearance.answer !== 'unknown' };
}

interface PayloadContext extends TextContext {
  readonly spec: ClusterSpec;
  readonly hidden: HiddenValues;
}

/** Returns the appearance in the cluster, where several entries are counted and a reply to a client may be hidden. */
export function getPayloadAppearance(
  message: WireMessage,
  { spec, texts, name, hidden }: PayloadContext,
): MessageAppearance {
  const appearance = getMessageAppearance(message);
  if (message.type === 'Telling' && !message.isQuiet) {
    const isCell = /^(?:PART \d|FILE)$/.test(message.name);
    return { ...appearance, label: getProtocolFormatters().describePayload(message, { name, texts }), isCell };
  }
  if (message.type === 'ClientResponse' && hidden.commitment) return { ...appearance, answer: null, label: '' };
  const count = message.type === 'AppendEntriesRequest' ? message.entries.count : 0;
  if (count > 1) return { ...appearance, label: texts.marks.entries(count) };

  if (message.type !== 'AppendEntriesRequest') return appearance;
  const [entry] = entriesOf(message.entries);
  if (entry === undefined) return appearance;
  if (isTermOnlyEntry(spec, message.entries.first, entry)) return { ...appearance, label: String(entry.term) };
  if (entry.command.kind !== 'configuration') return appearance;

  const { log, first } = message.entries;
  const phase = nameJointPhase(entry.command.configuration, log, first, { spec, texts });
  const label = phase ?? formatCommandLabel(entry.command, name);
  // A truncated configuration would name the wrong servers.
  return { ...appearance, label: label.length > MAX_PAYLOAD_LETTERS ? 'C' : label };
}

/** Returns the name that labels a message in the cluster. Messages with the same name count as one kind. */
export function getMessageName(message: WireMessage, { marks: { names } }: Texts, hidden = NOTHING_HIDDEN): string {
  switch (message.type) {
    case 'RequestVoteResponse':
      return message.voteGranted ? names.voteGranted : names.voteRefused;
    case 'PreVoteResponse':
      return message.voteGranted ? names.preVoteGranted : names.preVoteRefused;
    case 'AppendEntriesRequest':
      return message.entries.count === 0 ? names.heartbeat : 'AppendEntries';
    case 'AppendEntriesResponse':
      return message.success ? names.success : names.rejected;
    case 'ClientRequest':
      return names.request;
    case 'ClientResponse':
      return message.status === 'redirect' && !hidden.commitment ? names.redirect : names.reply;
    case 'InstallSnapshotResponse':
    case 'ReadIndexResponse':
      return names.reply;
    case 'Telling':
      return message.name;
    case 'RequestVoteRequest':
    case 'PreVoteRequest':
    case 'InstallSnapshotRequest':
    case 'ReadIndexRequest':
    case 'TimeoutNowRequest':
    case 'RegisterClientRequest':
    case 'KeepAliveRequest':
      return message.type.replace(/Request$/, '');
  }
}

const REQUEST_MARKS = {
  vote: 'requestVote',
  prevote: 'preVote',
  append: 'appendEntries',
  heartbeat: 'heartbeat',
  snapshot: 'installSnapshot',
  timeoutNow: 'timeoutNow',
  client: 'clientRequest',
} as const;
const REPLY_MARKS = {
  yes: 'positiveReply',
  no: 'negativeReply',
  elsewhere: 'redirect',
  unknown: 'unknownOutcome',
} as const;

/** The answer is taken from the appearance, which has none while a question hides it. */
export function getMessageMeaning(
  { message, from, to }: ClusterEnvelope,
  { kind, reply, answer }: MessageAppearance,
): Meaning {
  if (message.type === 'Telling') return { kind: message.isQuiet ? 'routineMessage' : 'processMessage', from, to };
  if (!reply) return { kind: REQUEST_MARKS[kind], from, to };
  return { kind: answer === null ? 'reply' : REPLY_MARKS[answer], from, to };
}

function getAppendEntriesAppearance({ entries, term }: AppendEntriesRequest): MessageAppearance {
  if (entries.count === 0) return { ...DEFAULT_MESSAGE_APPEARANCE, kind: 'heartbeat', term };
  const last = entries.log.entryAt(entries.first + entries.count - 1);
  const command = entries.count === 1 && last !== undefined ? formatCommandLabel(last.command) : '';
  const label = truncateWithEllipsis(command, MAX_PAYLOAD_LETTERS);
  return { ...DEFAULT_MESSAGE_APPEARANCE, kind: 'append', term: last?.term ?? term, label };
}

function computeAppearance(message: WireMessage): MessageAppearance {
  switch (message.type) {
    case 'RequestVoteRequest':
      return { ...DEFAULT_MESSAGE_APPEARANCE, kind: 'vote', term: message.term };
    case 'PreVoteRequest':
      return { ...DEFAULT_MESSAGE_APPEARANCE, kind: 'prevote', term: message.term };
    case 'RequestVoteResponse':
    case 'PreVoteResponse': {
      const kind = message.type === 'PreVoteResponse' ? 'prevote' : 'vote';
      const answer = message.voteGranted ? 'yes' : 'no';
      return { ...DEFAULT_MESSAGE_APPEARANCE, kind, term: message.term, reply: true, answer };
    }
    case 'AppendEntriesRequest':
      return getAppendEntriesAppearance(message);
    case 'AppendEntriesResponse': {
      const { success, term } = message;
      if (success && message.matchIndex === message.prevLogIndex) {
        return { ...DEFAULT_MESSAGE_APPEARANCE, kind: 'heartbeat', term, reply: true, answer: 'yes' };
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
