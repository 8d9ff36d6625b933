import { at } from '../../src/base/assert.ts';
import { BROKEN_RULE_NAMES, type BrokenRuleName } from '../../src/engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '../../src/engine/cluster/cluster.ts';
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
} from '../../src/engine/cluster/types.ts';
import type { Violation } from '../../src/engine/safety/invariants.ts';
import { createInvariantMonitor, type InvariantMonitor } from '../../src/engine/safety/monitor.ts';
import { CLIENT_ADDRESS_BASE, type NetworkLink } from '../../src/engine/simulation/types.ts';
import { messagesInFlight } from '../../src/engine/simulation/world.ts';
import type { Operation, ReadMode } from '../../src/raft/command.ts';
import type { Configuration, ConfigurationChange, ServerId } from '../../src/raft/configuration.ts';
import type { Entry } from '../../src/raft/log.ts';
import type { Server } from '../../src/raft/server.ts';
import type { Flags, RaftConfig } from '../../src/raft/switches.ts';
import { baseSettings, deepFreeze, entries, logTerms, set } from './support.ts';

/** The words in which the tests of this folder speak of a whole cluster: a spec in milliseconds, and a stage to play it on. */

export const CLIENT = CLIENT_ADDRESS_BASE + 1;

export interface ClusterOptions {
  readonly servers?: number;
  readonly clients?: number;
  /** Who votes at first; all of them unless said otherwise. */
  readonly configuration?: readonly ServerId[];
  readonly seed?: number;
  readonly raft?: Partial<Omit<RaftConfig, 'electionTimeoutUs'>>;
  /** Flags that are otherwise for single servers, from S1. */
  readonly flags?: readonly Partial<Flags>[];
  readonly brokenRules?: Partial<Record<BrokenRuleName, boolean>>;
  /** All times in ms: [low, high]. */
  readonly latency?: readonly [number, number];
  readonly election?: readonly [number, number];
  readonly heartbeat?: number;
  readonly write?: readonly [number, number];
  /** Of each disk, from S1; the others are as `write` says. */
  readonly writes?: readonly (readonly [number, number])[];
  readonly clientTimeout?: number;
  readonly lossPpm?: number;
  readonly duplicatePpm?: number;
  /** The first election timeouts of each server, from S1. */
  readonly timeouts?: readonly (readonly number[])[];
  readonly byHand?: boolean;
  /** How fast clocks run, from S1, in parts per million. */
  readonly clocks?: readonly number[];
  readonly initial?: readonly Partial<InitialServerOptions>[];
  readonly actions?: readonly ClusterPlacedAction[];
}

/** A server that does not start empty. `log` is terms; a configuration stands with its term. */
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

/** Three servers and a client; every message takes 10 ms, disks none; timeouts of 150 to 300 ms, heartbeats every 50. */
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
 * A run that can be told what to do next. Every order becomes an action of the spec, placed at the time reached or after
 * the step just taken, so what was played is a scenario at any time.
 */
export class TestCluster {
  spec: ClusterSpec;
  run: ClusterRun;
  /** All events so far. */
  readonly events: TraceEvent[] = [];
  /** Until when the stage has been played: what follows comes no earlier. */
  private clockUs = 0;
  /** All broken promises so far. */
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

  /** The invariants that were broken, in the order in which this was first seen. */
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

  /** Plays until something holds. */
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

  /** The election timer of a server runs out. */
  timeOut(server: ServerId): this {
    return this.act({ do: 'fireTimer', server, timer: ELECTION_TIMER });
  }

  heartbeat(server: ServerId): this {
    return this.act({ do: 'fireTimer', server, timer: HEARTBEAT_TIMER });
  }

  /** The client asks `server` to set x. */
  ask(server: ServerId, operation: Operation = set('x', 3)): this {
    return this.act({ do: 'tell', address: CLIENT, order: { operation, server } });
  }

  /** The client reads x at `server`, in the way that it names. */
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

  /** The client asks and the question arrives at once (for stages played by hand). */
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

  /** A question and its answer: from `a` to `b` and back. */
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

  /** By hand: `server` stands for election and hears everything that `voters` have to say. */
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

  /** Every time that a leader stopped leading. */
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

/** S1 leads from 120 ms on, and the others stay quiet as long as they hear from it. Played so far. */
export function ledByS1(options: ClusterOptions = {}, untilMs = 400): TestCluster {
  const timeouts = Array.from({ length: options.servers ?? 3 }, (_, index) => [index === 0 ? 100 : 900]);
  return new TestCluster({ timeouts, ...options }).until(untilMs);
}

/** A stage where nothing happens unless it is told: all timers frozen, all messages held. */
export function manualCluster(options: ClusterOptions = {}): TestCluster {
  return new TestCluster({ byHand: true, ...options });
}
