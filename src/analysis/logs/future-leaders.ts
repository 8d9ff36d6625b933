import { at } from '#base/assert.ts';
import { type Job, runToCompletion } from '#base/job.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { NO_OP } from '#raft/command.ts';
import {
  configurationOfVoters,
  isQuorum,
  isVoter,
  membersOf,
  type ServerId,
  sameConfiguration,
} from '#raft/configuration.ts';
import { Log } from '#raft/log.ts';
import { isAtLeastAsUpToDate } from '#raft/rules/votes.ts';
import type { ClusterView } from '#timeline/cluster-view.ts';
import { countSharedByPrefixes, type LogPrefix, PrefixTable } from './log-prefix.ts';
import { listSenders, listUnwrittenLogs, type Sender, type UnwrittenLog } from './pending-changes.ts';

/**
 * Finds every log with which a server can still become leader, if all servers may come back with their disks.
 *
 * One election is not enough to look at. A winner can replace a conflicting entry of another server, which can make that
 * log less up to date, so that it votes for a server that could not win before. So this searches all states that such
 * moves reach. Before the first election, each pending sender gets its turn. That these moves suffice is tested against
 * a search over all moves, and not proved (docs/reference/limits.md).
 */

/** One change of a log. `by` is the server that causes it. */
export type LogMove = { readonly by: ServerId } & (
  | { readonly kind: 'crash' }
  | { readonly kind: 'append'; readonly sender: Sender }
  /** Without a sender, `by` has won an election. */
  | { readonly kind: 'copy'; readonly sender: Sender | null; readonly to: ServerId; readonly log: LogPrefix }
);

export interface LogState {
  /** By server, starting with S1. */
  readonly logs: readonly LogPrefix[];
  /** The index of the sender whose turn it is. After the last sender come the elections. */
  readonly turn: number;
  readonly parent: LogState | null;
  readonly move: LogMove | null;
}

export interface FutureLeader {
  readonly log: LogPrefix;
  /** A state with few moves in which this log wins. */
  readonly state: LogState;
}

export interface FutureLeaders {
  readonly found: readonly FutureLeader[];
  /** Whether any other future leader would change no verdict. False beyond the bound, and while the voters change. */
  readonly isComplete: boolean;
  /** Whether each can be reached for certain. Otherwise only playing its moves can tell. */
  readonly isCertain: boolean;
  /** Up to this index all logs agree, so every future leader has those entries, whether it was found or not. */
  readonly sharedIndex: number;
  /** The logs that a message in flight or a crash can still give to a server. */
  readonly pendingLogs: readonly LogPrefix[];
}

/**
 * The most states that the search visits. Tables of nine servers need a few thousand. Beyond this, an entry that is not
 * decided yet is unknown.
 */
const MAX_LOG_STATES = 20_000;

/** Lists the servers whose logs let them vote for this one, itself included. */
export function listWillingVoters(logs: readonly LogPrefix[], candidate: ServerId): ServerId[] {
  const own = at(logs, candidate - 1);
  const voters: ServerId[] = [];
  for (const [index, log] of logs.entries()) if (isAtLeastAsUpToDate(own, log)) voters.push(index + 1);
  return voters;
}

/**
 * Whether a server with this log may stand for election. A removed one may until it knows that its removal is
 * committed.
 */
function mayStand({ configuration, hasConfigurationEntry }: LogPrefix, server: ServerId): boolean {
  return isVoter(configuration, server) || hasConfigurationEntry;
}

function canWin(logs: readonly LogPrefix[], server: ServerId): boolean {
  const log = at(logs, server - 1);
  return mayStand(log, server) && isQuorum(log.configuration, listWillingVoters(logs, server));
}

/** Returns the length of the prefix that all these logs share, or -1 if snapshots hide it. */
function countCommon(logs: readonly LogPrefix[]): number {
  return Math.min(...logs.map((log) => countSharedByPrefixes(at(logs, 0), log) ?? -1));
}

/** Identifies a log by the term of each entry, which is all that the search looks at. */
function formatLogKey({ source: { log }, lastIndex, configuration, hasConfigurationEntry }: LogPrefix): string {
  const parts: unknown[] = [configuration, hasConfigurationEntry, log.baseIndex, log.baseTerm];
  for (let index = lastIndex; index > log.baseIndex; index = log.firstIndexOfTermAt(index) - 1)
    parts.push(index, log.termAt(index));
  return JSON.stringify(parts);
}

/** Runs the search, and caches its results for moments that have the same logs and senders. */
export class FutureLeaderFinder {
  /** The states that all searches so far have generated. */
  stateCount = 0;
  private readonly results = new Map<string, FutureLeaders>();

  *find(view: ClusterView): Job<FutureLeaders> {
    const prefixes = new PrefixTable();
    const start = listRaftStates(view.world).map((server) => prefixes.get(server));
    const senders = listSenders(view, prefixes);
    const unwritten = listUnwrittenLogs(view, prefixes);

    const key = JSON.stringify([
      start.map(formatLogKey),
      senders.map(({ kind, server, term, log, recipients }) => [kind, server, term, formatLogKey(log), recipients]),
      unwritten.map(({ server, log }) => [server, formatLogKey(log)]),
    ]);
    const cached = this.results.get(key);
    if (cached !== undefined) return cached;

    const search = new FutureLeaderSearch(prefixes, start, senders, unwritten);
    const result = yield* search.run();
    this.stateCount += search.stateCount;
    this.results.set(key, result);
    return result;
  }
}

/** Returns how many of a server's entries are safe, in a quiet cluster whose logs have these terms. */
export function countSafeEntries(logs: readonly (readonly number[])[], server: ServerId): number {
  const prefixes = new PrefixTable();
  const configuration = configurationOfVoters(logs.map((_, index) => index + 1));
  const start = logs.map((terms) => {
    const log = Log.of(terms.map((term) => ({ term, command: NO_OP })));
    return prefixes.get({ log, configuration, configurationIndex: 0, baseConfiguration: configuration });
  });

  const { found } = runToCompletion(new FutureLeaderSearch(prefixes, start, [], []).run());
  return Math.min(...found.map(({ log }) => countSharedByPrefixes(log, at(start, server - 1)) ?? 0));
}

class FutureLeaderSearch {
  /** The states generated so far, duplicates included, since each costs the same. */
  stateCount = 0;
  private readonly prefixes: PrefixTable;
  private readonly start: readonly LogPrefix[];
  private readonly senders: readonly Sender[];
  private readonly unwritten: readonly UnwrittenLog[];
  /** Servers of the same class are interchangeable, so a state need not say which of them has which log. */
  private readonly classes: readonly string[];
  private readonly queue: LogState[] = [];
  private readonly seen = new Set<string>();
  private readonly found = new Map<LogPrefix, FutureLeader>();

  constructor(
    prefixes: PrefixTable,
    start: readonly LogPrefix[],
    senders: readonly Sender[],
    unwritten: readonly UnwrittenLog[],
  ) {
    this.prefixes = prefixes;
    this.start = start;
    this.unwritten = unwritten;

    // A lone leader that would win again can do nothing that it could not do after that.
    const [only, ...more] = senders;
    const isPlain =
      only?.kind === 'leader' && more.length + this.unwritten.length === 0 && canWin(this.start, only.server);
    this.senders = isPlain ? [] : senders;

    const { configuration } = at(this.start, 0);
    const isSymmetric = this.start.every(
      (log) => !log.hasConfigurationEntry && sameConfiguration(log.configuration, configuration),
    );
    this.classes = start.map((_, index) => (isSymmetric && isVoter(configuration, index + 1) ? '' : `S${index + 1}`));
  }

  *run(): Job<FutureLeaders> {
    this.add({ logs: this.start, turn: 0, parent: null, move: null });

    let isDecided = false;
    // The loop also visits the states that it adds.
    for (const state of this.queue) {
      if (this.queue.length > MAX_LOG_STATES) break;
      yield;

      const foundBefore = this.found.size;
      if (state.turn < this.electionTurn) this.expandPending(state);
      else this.expandElections(state);

      isDecided = this.found.size > foundBefore && this.isEveryEntryDecided();
      if (isDecided) break;
    }

    const hasOneConfiguration = this.hasOneConfiguration();
    const hasRemovedServer = this.start.some(
      (log, index) => log.hasConfigurationEntry && !isVoter(log.configuration, index + 1),
    );
    const hasOnlyLeaders = this.unwritten.length === 0 && this.senders.every(({ kind }) => kind === 'leader');
    return {
      found: [...this.found.values()],
      isComplete: hasOneConfiguration && (isDecided || this.queue.length <= MAX_LOG_STATES),
      isCertain: hasOneConfiguration && hasOnlyLeaders && !hasRemovedServer,
      sharedIndex: hasOneConfiguration ? this.countInEveryLog() : 0,
      pendingLogs: this.pendingLogs,
    };
  }

  /**
   * The turn of the search in which elections take place. Crashes are possible in every earlier turn, so they need one
   * even without a sender.
   */
  private get electionTurn(): number {
    return Math.max(this.senders.length, Math.sign(this.unwritten.length));
  }

  private add(state: LogState): void {
    this.stateCount++;
    const { logs, turn } = state;
    const parts = logs.map((log, index) => `${this.getClass(index + 1, turn)}:${log.id}`);
    const key = `${turn} ${parts.sort().join()}`;
    if (this.seen.has(key)) return;

    this.seen.add(key);
    this.queue.push(state);
  }

  private getClass(server: ServerId, turn: number): string {
    const own = at(this.classes, server - 1);
    if (turn >= this.electionTurn) return own;

    const isSpecial = [...this.senders, ...this.unwritten].some((other) => other.server === server);
    return isSpecial
      ? `S${server}`
      : own + this.senders.map(({ recipients }) => Number(recipients.includes(server))).join('');
  }

  private addChange(parent: LogState, server: ServerId, log: LogPrefix | null, move: LogMove): void {
    if (log === null || log === parent.logs[server - 1]) return;
    this.add({ logs: parent.logs.with(server - 1, log), turn: parent.turn, parent, move });
  }

  private addCopy(parent: LogState, by: ServerId, sender: Sender | null, to: ServerId, log: LogPrefix | null): void {
    if (log !== null) this.addChange(parent, to, log, { kind: 'copy', by, sender, to, log });
  }

  private expandPending(state: LogState): void {
    const { logs, turn } = state;
    this.add({ logs, turn: turn + 1, parent: state, move: null });
    for (const { server, log } of this.unwritten) this.addChange(state, server, log, { kind: 'crash', by: server });

    const sender = this.senders[turn];
    if (sender === undefined) return;

    const { server: by, log, extended, recipients } = sender;
    this.addChange(state, by, extended, { kind: 'append', by, sender });
    // A new entry goes into the leader's own log first.
    const whole = logs[by - 1] === extended ? extended : log;
    for (const to of recipients) {
      const own = at(logs, to - 1);
      this.addCopy(state, by, sender, to, this.prefixes.overwrite(log, own));
      const isUseful = whole === extended || sender.kind === 'message';
      if (isUseful && countSharedByPrefixes(whole, own) !== whole.lastIndex) this.addCopy(state, by, sender, to, whole);
    }
  }

  private expandElections(state: LogState): void {
    const { logs } = state;
    for (const [index, log] of logs.entries()) {
      const by = index + 1;
      if (!canWin(logs, by)) continue;
      if (!this.found.has(log)) this.found.set(log, { log, state });

      for (const to of membersOf(log.configuration))
        this.addCopy(state, by, null, to, this.prefixes.overwrite(log, at(logs, to - 1)));
    }
  }

  /**
   * Whether every entry is decided, as it is once one winner has it and one lacks it. One that is in every log needs no
   * search.
   */
  private isEveryEntryDecided(): boolean {
    const winners = [...this.found.keys()];
    const inEveryLog = this.countInEveryLog();
    const isKept = (log: LogPrefix): boolean =>
      winners.some((winner) => countSharedByPrefixes(log, winner) === log.lastIndex);
    return inEveryLog >= 0 && countCommon(winners) <= inEveryLog && [...this.start, ...this.pendingLogs].every(isKept);
  }

  private countInEveryLog(): number {
    return countCommon([...this.start, ...this.pendingLogs]);
  }

  private get pendingLogs(): LogPrefix[] {
    return [...this.unwritten, ...this.senders].map(({ log }) => log);
  }

  private hasOneConfiguration(): boolean {
    const contenders = [...this.start.filter((log, index) => mayStand(log, index + 1)), ...this.found.keys()];
    const [first] = contenders;
    return (
      first?.configuration.old === null &&
      contenders.every(({ configuration }) => sameConfiguration(configuration, first.configuration))
    );
  }
}
