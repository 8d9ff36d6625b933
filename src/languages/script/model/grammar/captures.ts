import { type Clause, type EntryReference, EVERYONE_ELSE } from '#analysis/questions/instructions.ts';
import type { MessageFate } from '#analysis/questions/message-fates.ts';
import { LEADER_PLACEHOLDER } from '#engine/simulation/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Role } from '#raft/server.ts';

/** What the slots and markers of a spelling have captured. The table of lines turns it into instructions. */
export interface Captures extends Pick<Clause, 'mood' | 'isAttempt'> {
  /** Who acts. */
  readonly subjects: readonly ServerId[];
  /** The grammatical subject, which the next clause of the line may leave out. */
  readonly topic: readonly ServerId[];
  /** The voters, the recipients or the other party. Empty if the clause names none. */
  readonly others: readonly ServerId[];
  /** Those that "everyone but …" leaves out. */
  readonly except: readonly ServerId[];
  readonly groups: readonly (readonly ServerId[])[];
  readonly entries: readonly EntryReference[];
  /** The tokens that name the entries. */
  readonly entriesSpan: { readonly start: number; readonly end: number } | null;
  /** Whether the clause says "only" of its entries. */
  readonly isExclusive: boolean;
  readonly term: number | null;
  readonly key: string;
  readonly isKeyReserved: boolean;
  readonly variable: string;
  readonly role: Role | null;
  readonly fate: MessageFate | null;
  readonly direction: 'request' | 'heartbeat' | 'snapshot' | 'reply' | null;
  /** Whether the clause speaks of several messages. */
  readonly isPlural: boolean;
  readonly isNegated: boolean;
  /** Whether the verb implies a repetition, as "re-elected" does. */
  readonly isRepeat: boolean;
  /** Whether a word of the spelling is also the name of a server. */
  readonly shadowsName: boolean;
}

export const NO_CAPTURES: Captures = {
  mood: 'statement',
  isAttempt: false,
  subjects: [],
  topic: [],
  others: [],
  except: [],
  groups: [],
  entries: [],
  entriesSpan: null,
  isExclusive: false,
  term: null,
  key: '',
  isKeyReserved: false,
  variable: '',
  role: null,
  fate: null,
  direction: null,
  isPlural: false,
  isNegated: false,
  isRepeat: false,
  shadowsName: false,
};

/** What each `<marker>` of a spelling captures. */
export const MARKERS: Readonly<Record<string, Partial<Captures>>> = {
  question: { mood: 'question' },
  trial: { mood: 'trial' },
  again: { isRepeat: true },
  not: { isNegated: true },
  attempt: { isAttempt: true },
  byLeader: { subjects: [LEADER_PLACEHOLDER] },
  everyone: { others: [EVERYONE_ELSE] },
  leader: { role: 'leader' },
  follower: { role: 'follower' },
  candidate: { role: 'candidate' },
  delayed: { fate: 'delayed' },
  lost: { fate: 'lost' },
  replyDelayed: { fate: 'replyDelayed' },
  replyLost: { fate: 'replyLost' },
  duplicated: { fate: 'duplicated' },
  replyDuplicated: { fate: 'replyDuplicated' },
  clientDelayed: { fate: 'clientDelayed' },
  clientLost: { fate: 'clientLost' },
  clientDuplicated: { fate: 'clientDuplicated' },
  request: { direction: 'request' },
  heartbeat: { direction: 'heartbeat' },
  snapshot: { direction: 'snapshot' },
  reply: { direction: 'reply' },
};
