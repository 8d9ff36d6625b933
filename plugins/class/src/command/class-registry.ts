import { createHmac, randomBytes } from 'node:crypto';
import * as v from 'valibot';
import { hash64 } from '#base/hash.ts';
import { fail, ok, type Result } from '#base/result.ts';
import {
  type Ballots,
  CLASS_SERVER_LIMITS,
  type ClassScreen,
  JOIN_CODE_DIGITS,
  type LecturerRequest,
  type LecturerResponse,
  type PhoneQuestionView,
  type PhoneRequest,
  type PhoneResponse,
  type RejectionReason,
  type Vote,
} from '../model/protocol.ts';

const shortString = v.pipe(v.string(), v.maxLength(100));
const longString = v.pipe(v.string(), v.maxLength(4_000));
const nonNegativeInteger = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const logsSchema = v.strictObject({
  firstIndex: nonNegativeInteger,
  rows: v.array(
    v.strictObject({
      name: shortString,
      state: longString,
      cells: v.array(v.strictTuple([nonNegativeInteger, longString])),
    }),
  ),
});
const viewSchema = v.strictObject({
  title: longString,
  above: longString,
  question: longString,
  kind: v.picklist(['letters', 'numbers', 'one', 'many']),
  options: v.pipe(v.array(longString), v.maxLength(CLASS_SERVER_LIMITS.options)),
  logs: v.nullable(logsSchema),
});
const lecturerRequestSchema: v.GenericSchema<unknown, LecturerRequest> = v.strictObject({
  key: v.pipe(shortString, v.minLength(32)),
  isDoorOpen: v.boolean(),
  screen: v.nullable(
    v.strictObject({
      poll: shortString,
      firstRound: v.exactOptional(shortString),
      isOpen: v.boolean(),
      language: shortString,
      right: v.nullable(nonNegativeInteger),
      // Only the URL fragment is accepted, so a class cannot redirect its phones to another site.
      home: v.nullable(v.pipe(v.string(), v.startsWith('#/'))),
      views: v.pipe(v.array(viewSchema), v.minLength(1), v.maxLength(9)),
    }),
  ),
  tallied: v.exactOptional(v.record(shortString, nonNegativeInteger)),
});
const phoneRequestSchema: v.GenericSchema<unknown, PhoneRequest> = v.strictObject({
  class: shortString,
  token: v.exactOptional(shortString),
  seen: v.exactOptional(shortString),
  answer: v.exactOptional(v.strictObject({ poll: shortString, value: nonNegativeInteger })),
});

/** A phone counts as present if it has sent a request within this time. */
const PRESENCE_TIMEOUT_MS = 15_000;
/** The length of a voter's ID in hexadecimal digits. The lecturer's tab stores one for each vote, so they are short. */
const VOTER_ID_LENGTH = 12;

interface Phone {
  /** The phone's group is its seat number modulo the number of groups. */
  readonly seat: number;
  lastSeenMs: number;
}

/**
 * Returns a truncated HMAC of the message. IDs derived from the key this way survive a restart without being stored.
 */
function sign(key: string, message: string): string {
  return createHmac('sha256', key).update(message).digest('hex').slice(0, 20);
}

/** The server-side state of one class: the current screen, the phones by token, and the votes on their way to the tally. */
class ClassSession {
  readonly phones = new Map<string, Phone>();
  /** By voter. A vote stays here until the lecturer's window acknowledges it, even if its phone has left. */
  readonly pendingVotes = new Map<string, Vote>();
  readonly name: string;
  /**
   * Secret URL segment that grants access to the app for take-home links. Phones receive it with the first such link.
   */
  readonly pass: string;
  readonly code: string;
  screen: ClassScreen;
  version = '';
  isDoorOpen = true;
  lastUsedMs = 0;
  private readonly key: string;
  private tallied: Ballots = {};
  private joinBucket: { readonly tokens: number; readonly atMs: number } = {
    tokens: CLASS_SERVER_LIMITS.newAtOnce,
    atMs: 0,
  };

  constructor(key: string, code: string, screen: ClassScreen) {
    this.key = key;
    this.name = sign(key, 'name');
    this.pass = sign(key, 'pass');
    this.code = code;
    this.screen = screen;
  }

  setScreen(screen: ClassScreen): void {
    this.screen = screen;
    this.version = hash64(JSON.stringify(screen));
  }

  acknowledge(tallied: Ballots): void {
    this.tallied = tallied;
    for (const [voter, { answer }] of this.pendingVotes) {
      if (tallied[voter] === answer) this.pendingVotes.delete(voter);
    }
  }

  /**
   * Admits a phone and returns its token. A phone with a valid token can rejoin even when joining is closed, and after
   * a server restart.
   */
  admit(token: string | undefined, nowMs: number): Result<string, RejectionReason> {
    if (token !== undefined && this.phones.has(token)) return ok(token);
    const [seat = '', nonce = '', signature] = token?.split('.') ?? [];
    if (token !== undefined && token !== `${seat}.${nonce}.${sign(this.key, `${seat}.${nonce}`)}`)
      return fail('nonsense');
    if (signature === undefined && !this.isDoorOpen) return fail('door');
    if (this.phones.size >= CLASS_SERVER_LIMITS.phones) return fail('full');
    const given = token ?? this.newToken(nowMs);
    if (given === null) return fail('busy');
    this.phones.set(given, { seat: Number.parseInt(given, 10), lastSeenMs: nowMs });
    return ok(given);
  }

  /**
   * Issues a token for the lowest free seat, which keeps the groups balanced. Returns null if the join rate limit is
   * hit.
   */
  private newToken(nowMs: number): string | null {
    const gained = ((nowMs - this.joinBucket.atMs) * CLASS_SERVER_LIMITS.newPerSecond) / 1000;
    const tokens = Math.min(CLASS_SERVER_LIMITS.newAtOnce, this.joinBucket.tokens + gained);
    if (tokens < 1) return null;
    this.joinBucket = { tokens: tokens - 1, atMs: nowMs };
    const taken = new Set([...this.phones.values()].map(({ seat }) => seat));
    let seat = 0;
    while (taken.has(seat)) seat++;
    const payload = `${seat}.${randomBytes(8).toString('hex')}`;
    return `${payload}.${sign(this.key, payload)}`;
  }

  /** Records a phone's answer, replacing its previous one. Returns the reason if the answer is rejected. */
  recordAnswer(
    token: string,
    group: number,
    { kind, options }: PhoneQuestionView,
    { poll, value }: NonNullable<PhoneRequest['answer']>,
  ): RejectionReason | null {
    if (poll !== this.screen.poll || !this.screen.isOpen) return 'closed';
    if (value >= (kind === 'many' ? 2 ** options.length : options.length)) return 'nonsense';
    if (this.pendingVotes.size >= CLASS_SERVER_LIMITS.pendingVotes) return 'busy';

    const voter = this.getVoterId(token, poll);
    this.pendingVotes.set(voter, { poll, group, voter, answer: value });
    return null;
  }

  findAnswer(token: string, poll: string): number | null {
    const voter = this.getVoterId(token, poll);
    return this.pendingVotes.get(voter)?.answer ?? this.tallied[voter] ?? null;
  }

  /**
   * Derives a voter's ID, which depends on the round, so that the lecturer's window cannot follow a student from one
   * answer to the next.
   */
  private getVoterId(token: string, poll: string): string {
    return sign(this.key, `voter ${token} ${poll}`).slice(0, VOTER_ID_LENGTH);
  }

  evictIdlePhones(nowMs: number): void {
    for (const [token, { lastSeenMs }] of this.phones) {
      if (nowMs - lastSeenMs >= CLASS_SERVER_LIMITS.silentMs) this.phones.delete(token);
    }
  }
}

/** All classes hosted by one server. They are held in memory only and never see a client's network address. */
export class ClassRegistry {
  private readonly byName = new Map<string, ClassSession>();
  private readonly now: () => number;
  private readonly publicPage: string | null;

  /**
   * `publicPage` is the URL of a public copy of the app for take-home links. If null, the links point to this server.
   */
  constructor(now: () => number, publicPage: string | null = null) {
    this.now = now;
    this.publicPage = publicPage;
  }

  get size(): number {
    return this.byName.size;
  }

  /**
   * Handles a request from the lecturer's window, creating the class for its key if needed. The value is null if the
   * request ended the class.
   */
  handleLecturerRequest(body: unknown): Result<Omit<LecturerResponse, 'addresses'> | null, RejectionReason> {
    const parsed = v.safeParse(lecturerRequestSchema, body);
    if (!parsed.success) return fail('nonsense');

    const { key, screen, isDoorOpen, tallied = {} } = parsed.output;
    const name = sign(key, 'name');
    if (screen === null) {
      this.byName.delete(name);
      return ok(null);
    }

    if (!this.byName.has(name) && this.byName.size >= CLASS_SERVER_LIMITS.classes) return fail('full');
    const found = this.byName.get(name) ?? new ClassSession(key, this.deriveJoinCode(key), screen);
    this.byName.set(name, found);
    found.lastUsedMs = this.now();
    found.isDoorOpen = isDoorOpen;
    found.setScreen(screen);
    found.acknowledge(tallied);

    const phones = [...found.phones.values()].filter(
      ({ lastSeenMs }) => found.lastUsedMs - lastSeenMs < PRESENCE_TIMEOUT_MS,
    ).length;
    return ok({ code: found.code, phones, votes: [...found.pendingVotes.values()] });
  }

  /** Handles a request from a phone. The response contains only its own group's view, and no vote counts. */
  handlePhoneRequest(body: unknown): Result<PhoneResponse, RejectionReason> {
    const parsed = v.safeParse(phoneRequestSchema, body);
    if (!parsed.success) return fail('nonsense');

    const { class: name, seen, answer } = parsed.output;
    const found = this.byName.get(name) ?? this.find(({ code }) => code === name);
    if (found === undefined) return fail('noClass');
    const admitted = found.admit(parsed.output.token, this.now());
    if (!admitted.ok) return admitted;

    const token = admitted.value;
    const phone = found.phones.get(token);
    const { views, home, firstRound, ...asked } = found.screen;
    const group = (phone?.seat ?? 0) % views.length;
    const view = views[group];
    if (phone === undefined || view === undefined) return fail('nonsense');

    phone.lastSeenMs = this.now();
    const refusal = answer === undefined ? null : found.recordAnswer(token, group, view, answer);
    if (refusal !== null) return fail(refusal);

    let counted = found.findAnswer(token, asked.poll);
    if (!asked.isOpen && firstRound !== undefined) counted ??= found.findAnswer(token, firstRound);
    const link = home === null ? null : (this.publicPage ?? `run/${found.pass}/`) + home;
    const screen = seen === found.version ? {} : { screen: { ...asked, view, home: link } };
    return ok({ class: found.name, token, version: found.version, ...screen, counted });
  }

  hasPass(pass: string): boolean {
    return this.find((found) => found.pass === pass) !== undefined;
  }

  /** Removes unused classes and idle phones. Call it periodically. */
  evictIdle(): void {
    for (const [name, found] of this.byName) {
      if (this.now() - found.lastUsedMs >= CLASS_SERVER_LIMITS.unusedMs) this.byName.delete(name);
      else found.evictIdlePhones(this.now());
    }
  }

  private find(predicate: (found: ClassSession) => boolean): ClassSession | undefined {
    for (const found of this.byName.values()) if (predicate(found)) return found;
    return undefined;
  }

  /** Derives the join code from the key, so that the code shown to the audience stays valid after a server restart. */
  private deriveJoinCode(key: string): string {
    for (let attempt = 0; ; attempt++) {
      const code = String(Number.parseInt(sign(key, `code ${attempt}`).slice(0, 12), 16)).slice(-JOIN_CODE_DIGITS);
      if (code.length === JOIN_CODE_DIGITS && this.find((found) => found.code === code) === undefined) return code;
    }
  }
}
