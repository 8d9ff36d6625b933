import { getRaftState } from '#engine/cluster/hosts.ts';
import type { WireMessage } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import {
  changesTermOrRole,
  getReceived,
  getSenderChange,
  type StoryStep,
  startsElection,
  startsPreVote,
} from './story-step.ts';

export type ExchangeKind =
  | 'preVote'
  | 'election'
  | 'append'
  | 'snapshot'
  | 'transfer'
  | 'command'
  | 'read'
  | 'session'
  | 'lesson'
  /** What a host does on its own, such as stepping down for lack of a quorum. */
  | 'local';

/** What one host sent for one purpose, what the receivers did with it, and what their replies led to. */
export interface Exchange {
  readonly kind: ExchangeKind;
  /** The host that began it. */
  readonly host: Address | null;
  /** Equal for all steps of the exchange. */
  readonly key: string;
}

interface RequestRole<Message> {
  readonly kind: ExchangeKind | ((message: Message) => ExchangeKind);
  /** Tells the exchanges of one sender apart. */
  readonly purpose: (message: Message, sentStep: number) => string | number;
  /** Whether the request is part of the exchange in which it was sent, instead of starting its own. */
  readonly continues?: (origin: ExchangeOrigin, message: Message, step: StoryStep) => boolean;
}

/** A reply is part of the exchange in which it was sent. `kind` is for one that was sent before a boundary. */
interface ReplyRole<Message> {
  readonly kind: ExchangeKind;
  readonly isYes: (message: Message) => boolean;
}

type MessageRole<Message> = RequestRole<Message> | ReplyRole<Message>;

/** The part that each type of message plays in an exchange. A new RPC is one entry for its request and its reply. */
const MESSAGE_ROLES: { readonly [Type in WireMessage['type']]: MessageRole<Extract<WireMessage, { type: Type }>> } = {
  PreVoteRequest: { kind: 'preVote', purpose: ({ term }) => term },
  PreVoteResponse: { kind: 'preVote', isYes: ({ voteGranted }) => voteGranted },

  RequestVoteRequest: { kind: 'election', purpose: ({ term }) => term },
  RequestVoteResponse: { kind: 'election', isYes: ({ voteGranted }) => voteGranted },

  AppendEntriesRequest: {
    kind: 'append',
    purpose: ({ term, prevLogIndex, entries }) => `${term}:${prevLogIndex}:${entries.count}`,
    // Heartbeats confirm a read, and a winner's first ones end the elections of its rivals.
    continues: ({ exchange: { kind } }, { entries }, step) =>
      entries.count === 0 &&
      (kind === 'read' ||
        (kind === 'election' && step.action?.do === 'drop') ||
        (kind === 'election' &&
          changesTermOrRole(step) &&
          getRequestOutcome(step) === 'accepted' &&
          !step.differsFromEngine)),
  },
  AppendEntriesResponse: { kind: 'append', isYes: ({ success }) => success },

  InstallSnapshotRequest: { kind: 'snapshot', purpose: ({ term, lastIndex }) => `${term}:${lastIndex}` },
  InstallSnapshotResponse: { kind: 'snapshot', isYes: ({ received, matchIndex }) => received + matchIndex > 0 },

  TimeoutNowRequest: { kind: 'transfer', purpose: ({ term }) => term },

  ReadIndexRequest: { kind: 'read', purpose: ({ read }) => `${read.client}:${read.request}`, continues: () => true },
  ReadIndexResponse: { kind: 'read', isYes: ({ readIndex }) => readIndex !== null },

  // A burst of commands is one exchange. A read has a round of its own.
  ClientRequest: {
    kind: ({ read }) => (read === undefined ? 'command' : 'read'),
    purpose: ({ read, request }) => (read === undefined ? 'all' : request),
  },
  RegisterClientRequest: { kind: 'session', purpose: ({ request }) => request },
  KeepAliveRequest: { kind: 'session', purpose: ({ request }) => request },
  ClientResponse: { kind: 'command', isYes: ({ status }) => status === 'ok' },

  // The small protocols have no reply types. A message back to the process that began an exchange counts as a reply.
  Telling: {
    kind: 'lesson',
    purpose: (_, sentStep) => sentStep,
    continues: ({ exchange, trigger }, _, { transit }) => trigger === transit?.envelope.to && trigger === exchange.host,
  },
};

function getRole(message: WireMessage): MessageRole<WireMessage> {
  return MESSAGE_ROLES[message.type] as MessageRole<WireMessage>;
}

export function isReply(message: WireMessage): boolean {
  return 'isYes' in getRole(message);
}

function getExchangeKind(message: WireMessage): ExchangeKind {
  const { kind } = getRole(message);
  return typeof kind === 'function' ? kind(message) : kind;
}

/** `unanswered` covers requests that are ignored, that need no reply, and whose reply comes in a later step. */
export type RequestOutcome = 'accepted' | 'refused' | 'unanswered';

/** Returns how a host replied to the request that it received in the step. Null if it received none. */
export function getRequestOutcome(step: StoryStep): RequestOutcome | null {
  const envelope = getReceived(step);
  if (envelope === null || isReply(envelope.message)) return null;

  // A leader that the request deposes also turns down the reads that its sender has forwarded.
  const isAnswer = (message: WireMessage): boolean =>
    message.type === 'ReadIndexResponse' ? envelope.message.type === 'ReadIndexRequest' : isReply(message);
  const reply = step.sent.findLast(({ to, message }) => to === envelope.from && isAnswer(message))?.message;
  const role = reply && getRole(reply);
  if (reply === undefined || role === undefined || !('isYes' in role)) return 'unanswered';
  return role.isYes(reply) ? 'accepted' : 'refused';
}

/** An earlier step, as far as later steps depend on it. */
export interface ExchangeOrigin {
  readonly exchange: Exchange;
  /** The sender of the message that the step received, or null. */
  readonly trigger: Address | null;
}

function createExchange(kind: ExchangeKind, host: Address | null, purpose: string | number): Exchange {
  return { kind, host, key: `${kind}:${host}:${purpose}` };
}

/**
 * Returns the exchange that a step takes part in. `origin` describes the step that sent its message or started its disk
 * write, if that step is known.
 */
export function identifyExchange(step: StoryStep, origin: ExchangeOrigin | undefined): Exchange {
  const term = getRaftState(step.after)?.currentTerm ?? 0;
  if (startsElection(step)) return createExchange('election', step.host, term);
  if (startsPreVote(step)) return createExchange('preVote', step.host, term + 1);
  if (step.transit === null) return origin?.exchange ?? identifyNewExchange(step);
  const { from, to, message, sentStep } = step.transit.envelope;
  const role = getRole(message);
  const kind = getExchangeKind(message);
  if ('isYes' in role) return origin?.exchange ?? createExchange(kind, to, 'replies');

  // Beside the commit of the same entries, such a rejection would read as a contradiction.
  const isOutdated = getSenderChange(step) === 'deposed' && getRequestOutcome(step) === 'refused';
  if (isOutdated) return createExchange(kind, from, 'outdated');

  const continues = origin !== undefined && role.continues?.(origin, message, step) === true;
  return continues ? origin.exchange : createExchange(kind, from, role.purpose(message, sentStep));
}

/** A timer or an action starts the exchange of the first request that it sends. */
function identifyNewExchange({ step, host, sent, after }: StoryStep): Exchange {
  for (const { message } of sent) {
    const role = getRole(message);
    if ('purpose' in role) return createExchange(getExchangeKind(message), host, role.purpose(message, step));
  }
  return createExchange(after?.state.kind === 'process' ? 'lesson' : 'local', host, step);
}
