import { compileFunction } from 'node:vm';
import { computeSafeLogIndex } from '#analysis/logs/entry-verdict.ts';
import { couldWinElection } from '#analysis/logs/winners.ts';
import { evaluateProtocolQuery } from '#analysis/questions/answer.ts';
import { assert, at } from '#base/assert.ts';
import { formatCommandLabel, formatOperation } from '#engine/cluster/command-text.ts';
import { encodeMessage } from '#engine/cluster/encode.ts';
import { getFactFields } from '#engine/cluster/fact-fields.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClientMember, ClusterHost, ServerMember, World } from '#engine/cluster/types.ts';
import { buildClientHistory } from '#engine/safety/history.ts';
import { checkLinearizable } from '#engine/safety/linearizability.ts';
import { getClockRate, NOMINAL_CLOCK_RATE_PPM } from '#engine/simulation/clock.ts';
import { type Address, isClient, type NetworkLink } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import type { Log } from '#raft/log.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import type { RunCursor } from '#timeline/stop-finder.ts';
import type { RunEvent, SceneRun } from './scene-run.ts';

/** The names that a claim can use. README.md has an example of each. */

type Condition = () => unknown;
type Pattern = { readonly [field: string]: unknown };
type MessagePattern = [from: HostView | null, to: HostView | null, type?: string | RegExp, fields?: Pattern];

/** The moment at which a claim is being evaluated. `earlier`, `later` and the like move it for their condition. */
class Cursor {
  readonly run: SceneRun;
  step: number;
  atUs: number;

  constructor(run: SceneRun, { step, atUs }: RunCursor) {
    this.run = run;
    this.step = step;
    this.atUs = atUs;
  }

  get world(): World {
    return this.run.worldAt(this.step);
  }

  readAt<T>(step: number, read: () => T): T {
    const { step: savedStep, atUs: savedUs } = this;
    this.step = step;
    this.atUs = this.run.timeline.index.atUs(step);
    try {
      return read();
    } finally {
      this.step = savedStep;
      this.atUs = savedUs;
    }
  }

  holdsSometime(first: number, last: number, condition: Condition): boolean {
    for (let step = first; step <= last; step++) if (this.readAt(step, condition)) return true;
    return false;
  }
}

class HostView {
  protected readonly cursor: Cursor;
  readonly address: Address;

  constructor(cursor: Cursor, address: Address) {
    this.cursor = cursor;
    this.address = address;
  }

  protected get host(): ClusterHost {
    const host = this.cursor.world.hosts.find(({ address }) => address === this.address);
    assert(host !== undefined, `there is no ${this.toString()}`);
    return host;
  }

  /** A host equals its name, as in `S2.votedFor == S1`. */
  toString(): string {
    return formatAddress(this.address);
  }
}

const formatHosts = (addresses: readonly Address[]): string => addresses.map(formatAddress).join(' ');
const formatHost = (address: Address | null): string | null => (address === null ? null : formatAddress(address));
const formatTerms = (log: Log): string =>
  log
    .toArray()
    .map(({ term }) => term)
    .join(' ');

class ServerView extends HostView {
  private get member(): ServerMember {
    const { state } = this.host;
    assert(state.kind === 'server', `${this.toString()} does not run Raft`);
    return state;
  }

  get up() {
    return this.host.up;
  }

  get frozen() {
    return this.host.paused;
  }

  get leads() {
    const { state, up } = this.host;
    return up && (state.kind === 'process' ? state.leads : this.role === 'leader');
  }

  get role() {
    return this.member.raft.role;
  }

  get term() {
    return this.member.raft.currentTerm;
  }

  get votedFor() {
    return formatHost(this.member.raft.votedFor);
  }

  get leaderId() {
    return formatHost(this.member.raft.leaderId);
  }

  get votes() {
    const { raft } = this.member;
    if (raft.role === 'follower') return '';
    const granted = raft.role === 'pre-candidate' ? raft.preVotesGranted : raft.votesGranted;
    return formatHosts(granted.toSorted((a, b) => a - b));
  }

  get commitIndex() {
    return this.member.raft.commitIndex;
  }

  get lastApplied() {
    return this.member.raft.lastApplied;
  }

  get lastIndex() {
    return this.member.raft.log.lastIndex;
  }

  get lastTerm() {
    return this.member.raft.log.lastTerm;
  }

  get terms() {
    return formatTerms(this.member.raft.log);
  }

  get snapshotIndex() {
    return this.member.raft.snapshot?.lastIndex ?? 0;
  }

  get firstIndex() {
    return this.member.raft.log.baseIndex + 1;
  }

  get voters() {
    return formatHosts(this.member.raft.configuration.voters);
  }

  get oldVoters() {
    return formatHosts(this.member.raft.configuration.old ?? []);
  }

  get learners() {
    return formatHosts(this.member.raft.configuration.learners);
  }

  get sessions() {
    return this.member.machine.sessions.size;
  }

  get writes() {
    return this.host.writes.length;
  }

  get leaseUntil() {
    const { raft } = this.member;
    return raft.role === 'leader' ? raft.rounds.leaseUntilUs / 1000 : 0;
  }

  get clockRate() {
    return getClockRate(this.host.clock) / NOMINAL_CLOCK_RATE_PPM;
  }

  get disk() {
    const { disk } = this.host;
    if (disk === null) return { term: 0, votedFor: null, firstIndex: 1, lastIndex: 0 };
    const { currentTerm: term, votedFor, log } = disk;
    return { term, votedFor: formatHost(votedFor), firstIndex: log.baseIndex + 1, lastIndex: log.lastIndex };
  }

  termAt(index: number): number | null {
    return this.member.raft.log.entryAt(index)?.term ?? null;
  }

  commandAt(index: number): string | null {
    const entry = this.member.raft.log.entryAt(index);
    return entry ? formatCommandLabel(entry.command) : null;
  }

  /** Returns the last index with this command, or 0. `x` also stands for `v=x` and `x=1`, as it does in the texts. */
  indexOf(command: string): number {
    for (let index = this.lastIndex; index >= this.firstIndex; index--) {
      const label = this.commandAt(index) ?? '';
      if (label === command || label.split('=').includes(command)) return index;
    }
    return 0;
  }

  has(command: string): boolean {
    return this.indexOf(command) > 0;
  }

  value(key: string) {
    return this.member.machine.contents.get(key) ?? null;
  }

  nextIndex(follower: HostView): number | null {
    const { raft } = this.member;
    return raft.role === 'leader' ? (raft.nextIndex[follower.address] ?? null) : null;
  }

  matchIndex(follower: HostView): number | null {
    const { raft } = this.member;
    return raft.role === 'leader' ? (raft.matchIndex[follower.address] ?? null) : null;
  }

  get vars() {
    const { state } = this.host;
    assert(state.kind === 'process', `${this.toString()} does not run a small protocol`);
    return rejectUnknownFields({ ...state.values });
  }
}

class ClientView extends HostView {
  private get member(): ClientMember {
    const { state } = this.host;
    assert(state.kind === 'client', 'only a client has a client’s address');
    return state;
  }

  get waiting() {
    const { pending, queued } = this.member;
    return [...pending].length + queued.length;
  }

  get results() {
    return this.member.finished.toArray().map(({ operation, outcome, result, server, retries }) => ({
      command: formatOperation(operation),
      outcome,
      value: result?.ok === true ? result.value : null,
      server: formatAddress(server),
      retries,
    }));
  }

  get last() {
    return this.results.at(-1) ?? { command: null, outcome: null, value: null, server: null, retries: null };
  }
}

/** A misspelt field must not read as undefined, with which a negated claim would hold. */
function rejectUnknownFields<T extends object>(view: T): T {
  return new Proxy(view, {
    get(target, field, receiver) {
      assert(typeof field === 'symbol' || field in target, `unknown field ${String(field)}`);
      return Reflect.get(target, field, receiver);
    },
  });
}

/** A function or regular expression in a pattern tests its field, and an object is matched field by field. */
function matches(value: unknown, pattern: unknown): boolean {
  if (typeof pattern === 'function') return Boolean((pattern as (value: unknown) => unknown)(value));
  if (pattern instanceof RegExp) return pattern.test(String(value));
  if (pattern instanceof HostView) return value === pattern.toString();
  if (typeof pattern !== 'object' || pattern === null) return (value ?? null) === pattern;
  if (typeof value !== 'object' || value === null) return false;
  return Object.entries(pattern).every(([field, wanted]) => matches((value as Pattern)[field], wanted));
}

/** In a message pattern, `entries` is their number. Null stands for any sender or receiver. */
function matchesMessage(message: Pattern, [from, to, type, fields]: MessagePattern): boolean {
  const entries = (message['entries'] as readonly unknown[] | undefined)?.length ?? 0;
  const pattern = { ...(from && { from }), ...(to && { to }), ...(type && { type }), ...fields };
  return matches({ ...message, entries }, pattern);
}

function createHostNames(cursor: Cursor) {
  const addresses = cursor.run.worldAt(cursor.run.lastStep).hosts.map(({ address }) => address);
  const servers = addresses.filter((address) => !isClient(address)).map((address) => new ServerView(cursor, address));
  const clients = addresses.filter(isClient).map((address) => new ClientView(cursor, address));
  const checkedServers = servers.map(rejectUnknownFields);
  const hosts = [...checkedServers, ...clients.map(rejectUnknownFields)];

  return {
    ...Object.fromEntries(hosts.map((host) => [host.toString(), host])),
    servers: checkedServers,
    who: (test: (server: ServerView) => unknown) => checkedServers.filter(test).join(' '),
    count: (test: (server: ServerView) => unknown) => checkedServers.filter(test).length,
    all: (test: (server: ServerView) => unknown) => checkedServers.every(test),
  };
}

function createTimeNames(cursor: Cursor, previousStep: number) {
  const { run } = cursor;
  return {
    now: () => cursor.atUs / 1000,
    earlier: (condition: Condition) => cursor.holdsSometime(0, cursor.step, condition),
    recently: (condition: Condition) => cursor.holdsSometime(previousStep, cursor.step, condition),
    later: (condition: Condition) => cursor.holdsSometime(cursor.step + 1, run.lastStep, condition),
    atStart: <T>(read: () => T) => cursor.readAt(0, read),
    atStop: <T>(number: number, read: () => T) => {
      const stop = run.positions[number - 1]?.asked;
      assert(stop !== undefined, `stop ${number} is not reached`);
      return cursor.readAt(stop.step, read);
    },
  };
}

function createEventNames(cursor: Cursor, previousStep: number) {
  const listEvents = (type: string, pattern: Pattern = {}): RunEvent[] => {
    assert(getFactFields(type) !== null, `unknown event ${type}`);
    const events = cursor.run.events.filter((event) => event.type === type);
    const unknown = Object.keys(pattern).find(
      (field) => events.length > 0 && events.every((event) => !(field in event)),
    );
    assert(unknown === undefined, `${type} has no field ${unknown}`);
    return events.filter((event) => matches(event, pattern));
  };
  const listPast = (type: string, pattern?: Pattern): RunEvent[] =>
    listEvents(type, pattern).filter(({ step }) => step <= cursor.step);
  const countMessages =
    (eventType: string) =>
    (...pattern: MessagePattern) =>
      listPast(eventType).filter((event) => matchesMessage(event['message'] as Pattern, pattern)).length;
  const countInFlight = (...pattern: MessagePattern): number =>
    messagesInFlight(cursor.world).filter(({ from, to, held, message }) => {
      const route = { from: formatAddress(from), to: formatAddress(to), held };
      return matchesMessage({ ...encodeMessage(message), ...route }, pattern);
    }).length;

  return {
    happened: (type: string, pattern?: Pattern) => listPast(type, pattern).length,
    justHappened: (type: string, pattern?: Pattern) =>
      listPast(type, pattern).filter(({ step }) => step > previousStep).length,
    willHappen: (type: string, pattern?: Pattern) =>
      listEvents(type, pattern).filter(({ step }) => step > cursor.step).length,
    timeOf: (type: string, pattern?: Pattern) => (listPast(type, pattern).at(-1)?.atUs ?? Number.NaN) / 1000,
    // A scene can start with messages in flight, which no event has sent.
    sent: (...pattern: MessagePattern) =>
      countMessages('MessageSent')(...pattern) + cursor.readAt(0, () => countInFlight(...pattern)),
    received: countMessages('MessageReceived'),
    lost: countMessages('MessageLost'),
    inFlight: countInFlight,
  };
}

function createClusterNames(cursor: Cursor) {
  const { timeline } = cursor.run;
  const getLink = (from: Address, to: Address): NetworkLink => {
    const { hosts, links } = cursor.world;
    const indexOf = (host: Address): number => hosts.findIndex(({ address }) => address === host);
    return at(links, indexOf(from) * hosts.length + indexOf(to));
  };
  const isCut = (from: Address, to: Address): boolean => getLink(from, to).cut;
  const queryProtocol = (what: 'order' | 'lamport' | 'vector') => (about: string) =>
    evaluateProtocolQuery(timeline, cursor.step, what, about);

  return {
    cut: (from: HostView, to: HostView) => isCut(from.address, to.address),
    connected: (a: HostView, b: HostView) => !isCut(a.address, b.address) && !isCut(b.address, a.address),
    latency: (from: HostView, to: HostView) => getLink(from.address, to.address).highUs / 1000,
    anyCut: () => cursor.world.links.some(({ cut }) => cut),
    sameLog: (a: ServerView, b: ServerView) => a.lastIndex === b.lastIndex && a.lastTerm === b.lastTerm,
    couldWin: ({ address }: HostView) => couldWinElection(new ClusterView(timeline.spec, cursor.world), address),
    safeIndex: ({ address }: HostView) =>
      computeSafeLogIndex({ spec: timeline.spec, world: cursor.world, committed: null }, address),
    violated: (rule?: string) =>
      timeline.violations.some(({ step, invariant }) => step <= cursor.step && (rule ?? invariant) === invariant),
    linearizable: () => {
      const clients = cursor.world.hosts.flatMap(({ state }) => (state.kind === 'client' ? state : []));
      return checkLinearizable(buildClientHistory(clients)).verdict === 'linearizable';
    },
    order: queryProtocol('order'),
    lamport: queryProtocol('lamport'),
    vector: queryProtocol('vector'),
  };
}

/** Evaluates a claim, which is a JavaScript expression. `previousStep` is the step of the stop before, or 0. */
export function evaluateClaim(claim: string, run: SceneRun, moment: RunCursor, previousStep: number): boolean {
  const cursor = new Cursor(run, moment);
  const names = {
    ...createHostNames(cursor),
    ...createTimeNames(cursor, previousStep),
    ...createEventNames(cursor, previousStep),
    ...createClusterNames(cursor),
  };

  const evaluate = compileFunction(`return (${claim});`, Object.keys(names)) as (...values: unknown[]) => unknown;
  const result = evaluate(...Object.values(names));
  assert(typeof result === 'boolean' || typeof result === 'number', 'a claim must be a condition or a count');
  return Boolean(result);
}
