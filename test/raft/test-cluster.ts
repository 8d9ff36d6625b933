import { at } from '#base/assert.ts';
import { BROKEN_RULE_NAMES, type BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import {
  type ClusterAction,
  type ClusterEnvelope,
  type ClusterPlacedAction,
  type ClusterRun,
  type ClusterSpec,
  ELECTION_TIMER,
  type Fact,
  type FactType,
  HEARTBEAT_TIMER,
  type InitialServer,
  type ServerMember,
  type TraceEvent,
  type WireMessage,
} from '#engine/cluster/types.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { createInvariantMonitor, type InvariantMonitor } from '#engine/safety/monitor.ts';
import { CLIENT_ADDRESS_BASE, type NetworkLink } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import type { Operation, ReadMode } from '#raft/command.ts';
import type { Configuration, ConfigurationChange, ServerId } from '#raft/configuration.ts';
import type { Entry } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import type { Flags, RaftConfig } from '#raft/switches.ts';
import { baseSettings, deepFreeze, entries, logTerms, set } from './support.ts';

/** Helpers for testing a whole cluster: a spec in milliseconds, and a driver that runs it. */

export const CLIENT = CLIENT_ADDRESS_BASE + 1;

export interface ClusterOptions {
  readonly servers?: number;
  readonly clients?: number;
  /** The initial voters. Defaults to all servers. */
  readonly configuration?: readonly ServerId[];
  readonly seed?: number;
  readonly raft?: Partial<Omit<RaftConfig, 'electionTimeoutUs'>>;
  /** Per-server flag overrides, starting with S1. */
  readonly flags?: readonly Partial<Flags>[];
  readonly brokenRules?: Partial<Record<BrokenRuleName, boolean>>;
  /** All times in ms: [low, high]. */
  readonly latency?: readonly [number, number];
  readonly election?: readonly [number, number];
  readonly heartbeat?: number;
  readonly write?: readonly [number, number];
  /** The write latency of each disk, starting with S1. The remaining ones use `write`. */
  readonly writes?: readonly (readonly [number, number])[];
  readonly clientTimeout?: number;
  readonly lossPpm?: number;
  readonly duplicatePpm?: number;
  /** The first election timeouts of each server, starting with S1. */
  readonly timeouts?: readonly (readonly number[])[];
  readonly byHand?: boolean;
  /** The clock rates in parts per million, starting with S1. */
  readonly clocks?: readonly number[];
  readonly initial?: readonly Partial<InitialServerOptions>[];
  readonly actions?: readonly ClusterPlacedAction[];
}

/** The initial state of a server. `log` lists terms; a configuration entry is given as `[term, configuration]`. */
interface InitialServerOptions extends Omit<InitialServer, 'log'> {
  readonly log: readonly (number | readonly [term: number, configuration: Configuration])[];
}

const BLANK: Omit<InitialServer, 'log'> = {
  currentTerm: 0,
  votedFor: null,
  snapshot: null,
  commitIndex: 0,
  role: 'follower',
  leaderId: null,
  votesGranted: [],
  nextIndex: null,
  matchIndex: null,
  up: true,
};

const us = (ms: number): number => Math.round(ms * 1000);

function range([low, high]: readonly [number, number]): { lowUs: number; highUs: number } {
  return { lowUs: us(low), highUs: us(high) };
}

/**
 * Builds a spec. Defaults: three servers, one client, 10 ms latency, instant disks, election timeouts of 150 to 300 ms,
 * heartbeats every 50 ms.
 */
export function buildSpec(options: ClusterOptions = {}): ClusterSpec {
  const { servers = 3, clients = 1, write = [0, 0], writes = [], timeouts = [], byHand = false } = options;
  const { explain: _, electionTimeoutUs: __, ...raft } = { ...baseSettings, ...options.raft };
  const hosts = servers + clients;
  return {
    seed: options.seed ?? 1,
    servers,
    clients,
    configuration: options.configuration ?? Array.from({ length: servers }, (_, index) => index + 1),
    raft,
    broken: BROKEN_RULE_NAMES.filter((name) => options.brokenRules?.[name]),
    ...(options.flags && { serverFlags: options.flags }),
    electionTimeout: range(options.election ?? [150, 300]),
    heartbeatUs: us(options.heartbeat ?? 50),
    clientTimeoutUs: us(options.clientTimeout ?? 1000),
    links: new Array<NetworkLink>(hosts * hosts).fill(buildLink(options)),
    newcomer: { link: buildLink(options), writeLatency: range(write) },
    writeLatency: Array.from({ length: servers }, (_value, index) => range(writes[index] ?? write)),
    scriptedTimeouts: Array.from({ length: servers }, (_value, index) => (timeouts[index] ?? []).map(us)),
    holdMessages: byHand,
    freezeTimers: byHand,
    ...(options.clocks && { clockRates: options.clocks }),
    initial: Array.from({ length: servers }, (_value, index) => buildInitialServer(options.initial?.[index])),
    messages: [],
    actions: options.actions ?? [],
  };
}

function buildLink({ latency = [10, 10], lossPpm = 0, duplicatePpm = 0 }: ClusterOptions): NetworkLink {
  return { ...range(latency), lossPpm, duplicatePpm, cut: false, scriptedUs: [] };
}

function buildInitialServer(start: Partial<InitialServerOptions> | undefined): InitialServer | null {
  if (start === undefined) return null;
  const { log = [] } = start;
  const plain = entries(...log.map((entry) => (typeof entry === 'number' ? entry : entry[0])));
  const full = plain.map((entry, index): Entry => {
    const configuration = Array.isArray(log[index]) ? (log[index][1] as Configuration) : null;
    return configuration === null ? entry : { term: entry.term, command: { kind: 'configuration', configuration } };
  });
  return { ...BLANK, ...start, log: full };
}

export type FactOfType<T extends FactType> = Extract<Fact, { readonly type: T }>;

/**
 * A run that a test drives step by step. Every instruction becomes an action of the spec, scheduled at the current time
 * or after the last step, so the run is always reproducible as a scenario.
 */
export class TestCluster {
  spec: ClusterSpec;
  run: ClusterRun;
  /** All events so far. */
  readonly events: TraceEvent[] = [];
  /** The time up to which the run has been simulated. Later actions are not scheduled before it. */
  private clockUs = 0;
  /** All invariant violations so far. */
  readonly violations: Violation[] = [];
  private readonly monitor: InvariantMonitor;

  constructor(options: ClusterOptions = {}) {
    this.spec = buildSpec(options);
    this.run = openClusterRun(this.spec, null, true);
    this.monitor = createInvariantMonitor(this.spec, this.run.world());
    this.events.push(...this.run.events);
  }

  private recordStep(): void {
    this.events.push(...this.run.events);
    this.violations.push(...this.monitor.observe(this.run));
    deepFreeze(this.run.record.after?.state);
  }

  /** The violated invariants, in the order of their first violation. */
  get broken(): Violation['invariant'][] {
    return [...new Set(this.violations.map(({ invariant }) => invariant))];
  }

  get staleReads(): readonly Violation[] {
    return this.monitor.staleReads;
  }

  /** Takes every step up to and including virtual time `ms`. */
  until(ms: number): this {
    this.clockUs = us(ms);
    while (this.run.advance(us(ms))) this.recordStep();
    return this;
  }

  /** Runs until the condition holds. Throws if it does not within the time limit. */
  untilTrue(holds: () => boolean, limitMs = 60_000): this {
    while (!holds()) {
      if (!this.run.advance(us(limitMs))) throw new Error(`it does not come true within ${limitMs} ms`);
      this.recordStep();
    }
    return this;
  }

  act(...actions: readonly ClusterAction[]): this {
    for (const action of actions) {
      const { nowUs, step } = this.run;
      const place = this.clockUs > nowUs ? { atUs: this.clockUs } : { afterStep: step };
      const placed: ClusterPlacedAction = { place, action };
      this.spec = { ...this.spec, actions: [...this.spec.actions, placed] };
      this.run = openClusterRun(this.spec, this.run.world(), true);
      this.run.advance();
      this.recordStep();
    }
    return this;
  }

  crash(server: ServerId): this {
    return this.act({ do: 'crash', server });
  }

  restart(server: ServerId): this {
    return this.act({ do: 'restart', server });
  }

  reboot(server: ServerId): this {
    return this.crash(server).restart(server);
  }

  wipe(server: ServerId): this {
    return this.act({ do: 'wipe', server }, { do: 'restart', server });
  }

  partition(...groups: readonly (readonly ServerId[])[]): this {
    return this.act({ do: 'partition', groups });
  }

  heal(): this {
    return this.act({ do: 'healAll' });
  }

  /** Fires a server's election timer. */
  timeOut(server: ServerId): this {
    return this.act({ do: 'fireTimer', server, timer: ELECTION_TIMER });
  }

  heartbeat(server: ServerId): this {
    return this.act({ do: 'fireTimer', server, timer: HEARTBEAT_TIMER });
  }

  /** Makes the client send an operation to `server`, by default `set x 3`. */
  ask(server: ServerId, operation: Operation = set('x', 3)): this {
    return this.act({ do: 'tell', address: CLIENT, order: { operation, server } });
  }

  /** Makes the client read x at `server` with the given read mode. */
  read(server: ServerId, read?: ReadMode): this {
    return this.act({ do: 'tell', address: CLIENT, order: { operation: { kind: 'get', key: 'x' }, server, read } });
  }

  /** A server is told to hand its leadership over. */
  transfer(server: ServerId, to: ServerId): this {
    return this.act({ do: 'tell', address: server, order: { type: 'TransferLeadership', to } });
  }

  /** `server` is told to change the configuration. */
  change(server: ServerId, change: ConfigurationChange): this {
    return this.act({ do: 'tell', address: server, order: { type: 'ChangeConfiguration', change } });
  }

  /** A server is told to take a snapshot. */
  snapshot(server: ServerId): this {
    return this.act({ do: 'tell', address: server, order: { type: 'TakeSnapshot' } });
  }

  /** Sends a client command and delivers it immediately, for manually stepped clusters. */
  command(server: ServerId, operation: Operation = set('x', 3)): this {
    return this.ask(server, operation).deliver(CLIENT, server);
  }

  /** Messages between two hosts, oldest first. */
  between(from: number, to: number, type?: WireMessage['type']): ClusterEnvelope[] {
    return messagesInFlight(this.run.world()).filter(
      (envelope) =>
        envelope.from === from && envelope.to === to && (type === undefined || envelope.message.type === type),
    );
  }

  /** Delivers the oldest message between two hosts. */
  deliver(from: number, to: number, type?: WireMessage['type']): this {
    return this.act({ do: 'deliver', message: at(this.between(from, to, type), 0) });
  }

  /** Delivers a request from `a` to `b`, and its response. */
  exchange(a: ServerId, b: ServerId): this {
    return this.deliver(a, b).deliver(b, a);
  }

  drop(from: number, to: number, type?: WireMessage['type']): this {
    return this.act({ do: 'drop', message: at(this.between(from, to, type), 0) });
  }

  dropAll(): this {
    return this.act(...messagesInFlight(this.run.world()).map((message): ClusterAction => ({ do: 'drop', message })));
  }

  /** Delivers everything between the given hosts, in order of age, until nothing is left. */
  settle(...hosts: readonly number[]): this {
    for (let count = 0; count < 10_000; count++) {
      const next = messagesInFlight(this.run.world())
        .filter((envelope) => hosts.includes(envelope.from) && hosts.includes(envelope.to))
        .sort((a, b) => a.sentStep - b.sentStep || a.to - b.to || a.ordinal - b.ordinal)[0];
      if (next === undefined) return this;
      this.act({ do: 'deliver', message: next });
    }
    throw new Error('the messages do not come to rest');
  }

  /** In a manually stepped cluster: starts an election at `server` and exchanges its vote requests with `voters`. */
  elect(server: ServerId, ...voters: readonly ServerId[]): this {
    this.timeOut(server);
    for (const voter of voters) this.exchange(server, voter);
    return this;
  }

  member(server: ServerId): ServerMember {
    const { state } = this.run.host(server);
    if (state.kind !== 'server') throw new Error(`${server} is no server`);
    return state;
  }

  raft(server: ServerId): Server {
    return this.member(server).raft;
  }

  terms(server: ServerId): number[] {
    return logTerms(this.raft(server).log);
  }

  get servers(): Server[] {
    return Array.from({ length: this.spec.servers }, (_, index) => this.raft(index + 1));
  }

  get leaders(): ServerId[] {
    return this.servers.filter((server) => server.role === 'leader').map((server) => server.id);
  }

  /** The events in which a leader stepped down. */
  get depositions() {
    return this.of('RoleChanged').filter(({ fact }) => fact.from === 'leader');
  }

  get finished() {
    const { state } = this.run.host(CLIENT);
    if (state.kind !== 'client') throw new Error('there is no client');
    return state.finished.toArray();
  }

  /** The events of a kind, with their facts narrowed. */
  of<T extends FactType>(type: T): (Omit<TraceEvent, 'fact'> & { readonly fact: FactOfType<T> })[] {
    return this.events.filter((event) => event.fact.type === type) as (Omit<TraceEvent, 'fact'> & {
      readonly fact: FactOfType<T>;
    })[];
  }
}

/**
 * Creates a cluster that S1 leads from 120 ms on, simulated up to `untilMs`. The others start no election while they
 * hear from it.
 */
export function ledByS1(options: ClusterOptions = {}, untilMs = 400): TestCluster {
  const timeouts = Array.from({ length: options.servers ?? 3 }, (_, index) => [index === 0 ? 100 : 900]);
  return new TestCluster({ timeouts, ...options }).until(untilMs);
}

/** Creates a cluster in which nothing happens on its own: all timers are frozen and all messages held. */
export function manualCluster(options: ClusterOptions = {}): TestCluster {
  return new TestCluster({ byHand: true, ...options });
}
