/** What the lecturer's window, the server and the phones tell each other (docs/class.md). */

export const CLASS_SERVER_LIMITS = {
  phones: 1_000,
  classes: 200,
  /** So many phones can join at once. After that, `newPerSecond` places come free each second. */
  newAtOnce: 500,
  newPerSecond: 50,
  /** A phone that has been silent for so long gives up its place. It gets one again when it wakes. */
  silentMs: 10 * 60_000,
  unusedMs: 3 * 60 * 60_000,
  options: 200,
  phoneBytes: 1_000,
  lecturerBytes: 500_000,
} as const;

export const JOIN_CODE_DIGITS = 6;
/** How often a phone asks. A question is on all phones so long after the room shows it. */
export const PHONE_POLL_INTERVAL_MS = 2_500;

/** The logs as far as they fit a phone. A cell is the term of an entry and its command. */
export interface PhoneLogTable {
  readonly firstIndex: number;
  readonly rows: readonly {
    readonly name: string;
    readonly state: string;
    readonly cells: readonly (readonly [term: number, command: string])[];
  }[];
}

/**
 * What a phone shows. An answer is a number: the place of an option or, where `many` can be chosen, the sum of 2 to the
 * power of each place. Without options there is nothing to answer.
 */
export interface PhoneQuestionView {
  readonly title: string;
  readonly above: string;
  readonly question: string;
  readonly kind: 'letters' | 'one' | 'many';
  readonly options: readonly string[];
  readonly logs: PhoneLogTable | null;
}

interface PollScreenBase {
  /** Names one round of one question, and tells nothing about it. */
  readonly poll: string;
  readonly isOpen: boolean;
  readonly language: string;
  /** Both are null until the room has seen the answer. */
  readonly right: number | null;
  readonly home: string | null;
}

/** What the phones of a class show: one view for all, or one for each group. */
export interface ClassScreen extends PollScreenBase {
  readonly views: readonly PhoneQuestionView[];
}

export interface PhoneScreen extends PollScreenBase {
  readonly view: PhoneQuestionView;
}

/** How many have given each answer. */
export type AnswerCounts = Readonly<Record<number, number>>;

/** The lecturer's window says everything each time, so a server that has forgotten the class has it back at once. */
export interface LecturerRequest {
  readonly key: string;
  readonly isDoorOpen: boolean;
  /** Null ends the class. */
  readonly screen: ClassScreen | null;
}

export interface LecturerResponse {
  readonly code: string;
  /** Differs after a restart of the server. */
  readonly life: string;
  /** Where phones may reach the server, the likeliest first. Empty if it does not know. */
  readonly addresses: readonly string[];
  readonly phones: number;
  /** By group. */
  readonly counts: readonly AnswerCounts[];
}

export interface PhoneRequest {
  /** The short code at first, and from then on the long name that the server has told. */
  readonly class: string;
  readonly token?: string;
  /** The version of the screen that the phone has. */
  readonly seen?: string;
  readonly answer?: { readonly poll: string; readonly value: number };
}

export interface PhoneResponse {
  readonly class: string;
  readonly token: string;
  readonly version: string;
  /** Absent if the phone has this version. */
  readonly screen?: PhoneScreen;
  /** The answer that is counted for this phone. */
  readonly counted: number | null;
}

/** Why the server does not do what was asked, with the status of its response. */
export const HTTP_STATUS_BY_REJECTION = {
  nonsense: 400,
  door: 403,
  noClass: 404,
  closed: 409,
  full: 503,
  busy: 429,
} as const;
export type RejectionReason = keyof typeof HTTP_STATUS_BY_REJECTION;
