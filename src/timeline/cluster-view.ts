import { at } from '#base/assert.ts';
import { createServerBehaviour, type ServerBehaviour } from '#engine/broken-rules/behaviour.ts';
import { forceDecision } from '#engine/broken-rules/forced-answer.ts';
import { getServerRaftConfig } from '#engine/cluster/cluster.ts';
import { getRaftState, listServerHosts } from '#engine/cluster/hosts.ts';
import {
  type ClientMember,
  type ClusterEnvelope,
  type ClusterHost,
  type ClusterSpec,
  ELECTION_TIMER,
  type FinishedOperation,
  TIMER_NAMES,
  type WireMessage,
  type World,
} from '#engine/cluster/types.ts';
import { readClockAt } from '#engine/simulation/clock.ts';
import { type Address, CLIENT_ADDRESS_BASE, type NetworkLink } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import type { Configuration, ServerId } from '#raft/configuration.ts';
import { rememberStart } from '#raft/extensions/lease.ts';
import type { Input } from '#raft/inputs-and-effects.ts';
import type { Message } from '#raft/messages.ts';
import type { Note } from '#raft/notes.ts';
import { isAtLeastAsUpToDate } from '#raft/rules/votes.ts';
import type { Decision, RuleId, RuleValues } from '#raft/rules.ts';
import type { Leader, Server } from '#raft/server.ts';
import type { RaftConfig } from '#raft/switches.ts';
import { decideBy, Turn } from '#raft/turn.ts';

/** A read-only view of a cluster's settings and state at the moment that a question is about. */
export class ClusterView {
  readonly spec: ClusterSpec;
  readonly world: World;
  readonly serverIds: readonly ServerId[];
  readonly behaviour: ServerBehaviour;
  private readonly configs = new Map<ServerId, RaftConfig>();
  private inFlight: readonly ClusterEnvelope[] | null = null;

  constructor(spec: ClusterSpec, world: World) {
    this.spec = spec;
    this.world = world;
    this.behaviour = createServerBehaviour(spec);
    this.serverIds = listServerHosts(world).map(({ address }) => address);
  }

  private getHostIndex(address: Address): number {
    return address <= CLIENT_ADDRESS_BASE ? address - 1 : this.serverIds.length + address - CLIENT_ADDRESS_BASE - 1;
  }

  /** Returns the host with this address, or null if there is none. */
  host(address: Address): ClusterHost | null {
    return this.world.hosts[this.getHostIndex(address)] ?? null;
  }

  server(id: ServerId): Server | null {
    return getRaftState(this.host(id));
  }

  /** Returns the configuration whose majority the server counts. A broken rule can make it differ from the latest one. */
  configurationOf(server: Server): Configuration {
    return this.behaviour.protocol.configurationOf(server);
  }

  /** Returns the most up-to-date of these servers that has a configuration. A running one is preferred. */
  findBestInformed(ids: readonly ServerId[] = this.serverIds): Server | null {
    const informed = ids
      .flatMap((id) => this.server(id) ?? [])
      .filter((server) => this.configurationOf(server).voters.length > 0);
    const running = informed.filter(({ id }) => this.isRunning(id));
    const servers = running.length > 0 ? running : informed;
    if (servers.length === 0) return null;
    return servers.reduce((best, other) => (isAtLeastAsUpToDate(best.log, other.log) ? best : other));
  }

  /** Returns how a server behaves, with the decisions that the user has forced on it. */
  behaviourOf(id: ServerId): ServerBehaviour {
    const state = this.host(id)?.state;
    if (state?.kind !== 'server' || state.forced === undefined) return this.behaviour;
    return createServerBehaviour(
      this.spec,
      state.forced.map((order) => forceDecision(order)),
    );
  }

  /** Asks a rule as this server would: custom, broken or forced. Only for rules that do not look at the input. */
  decide<R extends RuleId>(server: Server, rule: R, values: RuleValues<R>): Decision<R> {
    const input = { type: 'HeartbeatTimerFired', localUs: this.localUs(server.id) } as const;
    return decideBy(
      new Turn(server, input, this.config(server.id), this.behaviourOf(server.id).protocol),
      rule,
      values,
    );
  }

  client(address: Address): ClientMember | null {
    const state = this.host(address)?.state;
    return state?.kind === 'client' ? state : null;
  }

  /** Whether the server or client is neither crashed nor paused. */
  isRunning(id: Address): boolean {
    const host = this.host(id);
    return host?.up === true && !host.paused;
  }

  /** Whether the server has ever run. One that is down from the start has if there is something on its disk. */
  wasStarted(id: ServerId): boolean {
    return (this.host(id)?.life ?? 0) > 0 || (this.server(id)?.currentTerm ?? 0) > 0;
  }

  link(from: Address, to: Address): NetworkLink {
    const { links, hosts } = this.world;
    return at(links, this.getHostIndex(from) * hosts.length + this.getHostIndex(to));
  }

  localUs(id: Address): number {
    return readClockAt(this.host(id)?.clock ?? null, this.world.nowUs);
  }

  /** Returns a server's settings with explanations enabled, because its decisions are read from them. */
  config(id: ServerId): RaftConfig {
    let config = this.configs.get(id);
    if (config === undefined) {
      config = getServerRaftConfig(this.spec, id, true, this.host(id)?.switches);
      this.configs.set(id, config);
    }
    return config;
  }

  /** Returns when a server's election timer expires, or null if it is not running. */
  electionDueUs(id: ServerId): number | null {
    const due = this.world.timerDueUs[this.getHostIndex(id) * TIMER_NAMES.length + ELECTION_TIMER] ?? Infinity;
    return due === Infinity ? null : due;
  }

  /** Returns the matching in-flight messages between two hosts, in the order of sending. */
  findMessagesInFlight(
    from: Address,
    to: Address,
    matches: (message: WireMessage) => boolean,
  ): readonly ClusterEnvelope[] {
    this.inFlight ??= messagesInFlight(this.world);
    return this.inFlight.filter(
      (envelope) => envelope.from === from && envelope.to === to && matches(envelope.message),
    );
  }
}

/** Returns the client's finished request with this number, or null if it has not finished. Searches from the newest. */
export function findFinishedOperation({ finished }: ClientMember, request: number): FinishedOperation | null {
  for (let index = finished.length - 1; index >= 0; index--) {
    const operation = finished.get(index);
    if (operation?.request === request) return operation;
  }
  return null;
}

type InputOf<I> = I extends Input ? Omit<I, 'localUs'> : never;

/** What a server would do in a step: its new state, its notes and the messages it would send. */
export interface DryRunResult {
  readonly server: Server;
  readonly notes: readonly Note[];
  /** The entry of the command that a client waits for: a new one, or that of an earlier copy of the command. */
  readonly tracked: { readonly index: number; readonly term: number } | null;
  readonly sends: readonly { readonly to: ServerId; readonly message: Message }[];
}

/** Runs one Raft step without changing the run. `configOverrides` replaces some of the server's settings. */
export function dryRunRaftStep(
  view: ClusterView,
  server: Server,
  input: InputOf<Input>,
  configOverrides: Partial<RaftConfig> = {},
): DryRunResult {
  const fact = { ...input, localUs: view.localUs(server.id) } as Input;
  const outcome = view.behaviourOf(server.id).step(server, fact, { ...view.config(server.id), ...configOverrides });
  const notes: Note[] = [];
  const sends: { to: ServerId; message: Message }[] = [];
  let tracked: DryRunResult['tracked'] = null;
  for (const effect of outcome.effects) {
    if (effect.type === 'Note') notes.push(effect.note);
    else if (effect.type === 'Send') sends.push({ to: effect.to, message: effect.message });
    else if (effect.type === 'Track') tracked = effect;
  }
  return { server: outcome.server, notes, sends, tracked };
}

/** Returns the server's state after everything in its memory has been written to disk. */
export function withWritesCompleted(view: ClusterView, server: Server): Server {
  const { currentTerm: term, votedFor, log, snapshot } = server;
  const { lastIndex, lastTerm } = log;
  const snapshotIndex = snapshot?.lastIndex ?? 0;
  return dryRunRaftStep(view, server, { type: 'WriteCompleted', term, votedFor, lastIndex, lastTerm, snapshotIndex })
    .server;
}

/** Returns the server's state, restarted from disk if it has crashed. A restart counts as hearing from a leader. */
export function getServerAsIfRunning(view: ClusterView, id: ServerId): Server | null {
  const raft = view.server(id);
  if (raft === null || view.host(id)?.up === true) return raft;
  return rememberStart(raft, view.localUs(id), view.config(id));
}

/** Returns the first decision by this rule among the notes, or null. */
export function findDecisionByRule<R extends RuleId>(notes: readonly Note[], rule: R): Decision<R> | null {
  for (const note of notes) if ('decision' in note && note.decision.rule === rule) return note.decision as Decision<R>;
  return null;
}

export function isLeader(server: Server | null): server is Leader {
  return server?.role === 'leader';
}

/** Returns the server's state after starting an election, skipping PreVote. */
export function simulateBecomingCandidate(view: ClusterView, server: Server): Server {
  return dryRunRaftStep(view, server, { type: 'ElectionTimerFired' }, { preVote: false }).server;
}
