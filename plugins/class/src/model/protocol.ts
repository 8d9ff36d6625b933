/** The protocol between the lecturer's window, the class server and the phones (plugins/class/docs/class.md). */

export const CLASS_SERVER_LIMITS = {
  phones: 1_000,
  classes: 200,
  /** Burst size of the join rate limit, a token bucket that refills at `newPerSecond`. */
  newAtOnce: 500,
  newPerSecond: 50,
  /** A phone that sends no request for this long loses its seat. It rejoins when it wakes up. */
  silentMs: 10 * 60_000,
  unusedMs: 3 * 60 * 60_000,
  /** Votes that the lecturer's window has not acknowledged. Beyond this, phones must wait. */
  pendingVotes: 10_000,
  options: 200,
  phoneBytes: 1_000,
  lecturerBytes: 500_000,
} as const;

export const JOIN_CODE_DIGITS = 6;
/** How often a phone polls the server. A new question reaches all phones within this time. */
export const PHONE_POLL_INTERVAL_MS = 2_500;

/** The part of the servers' logs that fits on a phone. Each cell holds an entry's term and command. */
export interface PhoneLogTable {
  readonly firstIndex: number;
  readonly rows: readonly {
    readonly name: string;
    readonly state: string;
    readonly cells: readonly (readonly [term: number, command: string])[];
  }[];
}

/**
 * The question that a phone displays. An answer is the index of an option or, for kind `many`, a bitmask of the chosen
 * indexes. A view without options cannot be answered.
 */
export interface PhoneQuestionView {
  readonly title: string;
  readonly above: string;
  readonly question: string;
  readonly kind: 'letters' | 'numbers' | 'one' | 'many';
  readonly options: readonly string[];
  readonly logs: PhoneLogTable | null;
}

interface PollScreenBase {
  /** Opaque ID of one round of one question. */
  readonly poll: string;
  readonly isOpen: boolean;
  readonly language: string;
  /**
   * The correct answer, and in `home` the take-home link, which opens the run on the student's phone. Both are null
   * until the answer has been revealed.
   */
  readonly right: number | null;
  readonly home: string | null;
}

/** What the phones of a class display: one view for everybody, or one view per group. */
export interface ClassScreen extends PollScreenBase {
  readonly views: readonly PhoneQuestionView[];
  /** In the second round, the ID of the first. Once the poll has closed, a phone that skipped the second shows that answer. */
  readonly firstRound?: string;
}

export interface PhoneScreen extends PollScreenBase {
  readonly view: PhoneQuestionView;
}

/** The number of students who gave each answer. */
export type AnswerCounts = Readonly<Record<number, number>>;

/** One phone's answer in one round. `voter` is opaque, and differs in every round. */
export interface Vote {
  readonly poll: string;
  readonly group: number;
  readonly voter: string;
  readonly answer: number;
}

/** The answer of each voter. */
export type Ballots = Readonly<Record<string, number>>;

/**
 * The lecturer's window owns the tally, and the server relays each vote until a request acknowledges it. Every request
 * carries all that the phones need, so a restarted server recovers the class immediately.
 */
export interface LecturerRequest {
  readonly key: string;
  readonly isDoorOpen: boolean;
  /** Null ends the class. */
  readonly screen: ClassScreen | null;
  /** The tallied votes of the rounds on the screen and of those in the previous response. */
  readonly tallied?: Ballots;
}

export interface LecturerResponse {
  readonly code: string;
  /** The URLs at which phones may reach the server, the most likely one first. Empty if unknown. */
  readonly addresses: readonly string[];
  readonly phones: number;
  /** The votes that have not been acknowledged, of any round. */
  readonly votes: readonly Vote[];
}

export interface PhoneRequest {
  /** The short join code in the first request; afterwards the long class ID returned by the server. */
  readonly class: string;
  readonly token?: string;
  /** The version of the screen that the phone already has. */
  readonly seen?: string;
  readonly answer?: { readonly poll: string; readonly value: number };
}

export interface PhoneResponse {
  readonly class: string;
  readonly token: string;
  readonly version: string;
  /** Omitted if the phone already has this version. */
  readonly screen?: PhoneScreen;
  /** The answer that the server has recorded for this phone. */
  readonly counted: number | null;
}

/** The reasons for which the server rejects a request, each with its HTTP status code. */
export const HTTP_STATUS_BY_REJECTION = {
  nonsense: 400,
  door: 403,
  noClass: 404,
  closed: 409,
  full: 503,
  busy: 429,
} as const;
export type RejectionReason = keyof typeof HTTP_STATUS_BY_REJECTION;
