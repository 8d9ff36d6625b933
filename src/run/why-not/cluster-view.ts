import { at } from '../../base/assert.ts';
import { createServerBehaviour, type ServerBehaviour } from '../../engine/broken-rules/behaviour.ts';
import { getServerRaftConfig } from '../../engine/cluster/cluster.ts';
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
} from '../../engine/cluster/types.ts';
import { readClockAt } from '../../engine/simulation/clock.ts';
import { type Address, CLIENT_ADDRESS_BASE, type NetworkLink } from '../../engine/simulation/types.ts';
import { messagesInFlight } from '../../engine/simulation/world.ts';
import type { ServerId } from '../../raft/configuration.ts';
import { rememberStart } from '../../raft/extensions/contact.ts';
import type { Input } from '../../raft/inputs-and-effects.ts';
import type { Message } from '../../raft/messages.ts';
import type { Note } from '../../raft/notes.ts';
import type { Decision } from '../../raft/rules.ts';
import type { Leader, Server } from '../../raft/server.ts';
import type { RaftConfig } from '../../raft/switches.ts';

/** The moment of a run that a question is about: the settings and the state of everything. */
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
    this.behaviour = createServerBehaviour(spec.broken, spec.secret);
    this.serverIds = world.hosts.filter(({ state }) => state.kind === 'server').map(({ address }) => address);
  }

  private getHostIndex(address: Address): number {
    return address <= CLIENT_ADDRESS_BASE ? address - 1 : this.serverIds.length + address - CLIENT_ADDRESS_BASE - 1;
  }

  /** Null if nobody has this address. */
  host(address: Address): ClusterHost | null {
    return this.world.hosts[this.getHostIndex(address)] ?? null;
  }

  server(id: ServerId): Server | null {
    const state = this.host(id)?.state;
    return state?.kind === 'server' ? state.raft : null;
  }

  client(address: Address): ClientMember | null {
    const state = this.host(address)?.state;
    return state?.kind === 'client' ? state : null;
  }

  /** Whether the server or client runs: it is neither crashed nor frozen. */
  isRunning(id: Address): boolean {
    const host = this.host(id);
    return host?.up === true && !host.paused;
  }

  link(from: Address, to: Address): NetworkLink {
    const { links, hosts } = this.world;
    return at(links, this.getHostIndex(from) * hosts.length + this.getHostIndex(to));
  }

  isCut(from: Address, to: Address): boolean {
    return this.link(from, to).cut;
  }

  localUs(id: Address): number {
    return readClockAt(this.host(id)?.clock ?? null, this.world.nowUs);
  }

  /** The settings of a server, with explanations on, because its decisions are read from them. */
  config(id: ServerId): RaftConfig {
    let config = this.configs.get(id);
    if (config === undefined) {
      config = getServerRaftConfig(this.spec, id, true, this.host(id)?.switches);
      this.configs.set(id, config);
    }
    return config;
  }

  /** When a server's election timer runs out. Null if it is not running. */
  electionDueUs(id: ServerId): number | null {
    const due = this.world.timerDueUs[this.getHostIndex(id) * TIMER_NAMES.length + ELECTION_TIMER] ?? Infinity;
    return due === Infinity ? null : due;
  }

  /** The messages on their way from one to the other for which `isMeant` is true, in the order of sending. */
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

/** How a request of this client ended; null while it has not. The latest stand last. */
export function findFinishedOperation({ finished }: ClientMember, request: number): FinishedOperation | null {
  for (let index = finished.length - 1; index >= 0; index--) {
    const operation = finished.get(index);
    if (operation?.request === request) return operation;
  }
  return null;
}

type InputOf<I> = I extends Input ? Omit<I, 'localUs'> : never;

/** What a server would do: its new state, its notes and the messages that it would send. */
export interface DryRunResult {
  readonly server: Server;
  readonly notes: readonly Note[];
  /** The entry of the command that a client waits for: a new one, or the one of an earlier copy. */
  readonly tracked: { readonly index: number; readonly term: number } | null;
  readonly sends: readonly { readonly to: ServerId; readonly message: Message }[];
}

/** Tries out one step of the engine; the run does not change. `otherwise` replaces some of the server's settings. */
export function dryRunRaftStep(
  view: ClusterView,
  server: Server,
  input: InputOf<Input>,
  configOverrides: Partial<RaftConfig> = {},
): DryRunResult {
  const fact = { ...input, localUs: view.localUs(server.id) } as Input;
  const outcome = view.behaviour.step(server, fact, { ...view.config(server.id), ...configOverrides });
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

/** The server after everything in its memory has been written to its disk. */
export function withWritesCompleted(view: ClusterView, server: Server): Server {
  const { currentTerm: term, votedFor, log, snapshot } = server;
  const { lastIndex, lastTerm } = log;
  const snapshotIndex = snapshot?.lastIndex ?? 0;
  return dryRunRaftStep(view, server, { type: 'WriteCompleted', term, votedFor, lastIndex, lastTerm, snapshotIndex })
    .server;
}

/** The server as it is while it runs. A crashed one restarts from its disk, which counts as hearing from a leader. */
export function getServerAsIfRunning(view: ClusterView, id: ServerId): Server | null {
  const raft = view.server(id);
  if (raft === null || view.host(id)?.up === true) return raft;
  return rememberStart(raft, view.localUs(id), view.config(id));
}

/** The first decision by this rule among the notes. Null if there is none. */
export function findDecisionByRule(notes: readonly Note[], rule: Decision['rule']): Decision | null {
  for (const note of notes) if ('decision' in note && note.decision.rule === rule) return note.decision;
  return null;
}

export function isLeader(server: Server | null): server is Leader {
  return server?.role === 'leader';
}
