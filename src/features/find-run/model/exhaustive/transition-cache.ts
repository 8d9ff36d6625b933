import { at } from '#base/assert.ts';
import { createServerBehaviour, type ServerBehaviour } from '#engine/broken-rules/behaviour.ts';
import { getServerRaftConfig } from '#engine/cluster/cluster.ts';
import { type ClusterSpec, ELECTION_TIMER, HEARTBEAT_TIMER } from '#engine/cluster/types.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import type { Command } from '#raft/command.ts';
import type { ConfigurationChange, ServerId } from '#raft/configuration.ts';
import { rememberStart } from '#raft/extensions/lease.ts';
import type { Input } from '#raft/inputs-and-effects.ts';
import { cloneServer, extractDurableState, type Server } from '#raft/server.ts';
import type { RaftConfig } from '#raft/switches.ts';
import type { SearchMove } from '../moves.ts';
import { affectsHistory, encodeHistory, extendHistory, type LeaderAndCommitHistory } from './history.ts';
import {
  encodeMessageForHashing,
  encodeServerForHashing,
  type InFlightMessage,
  packMessageTrait,
  packServerTermAndRole,
  type ServerWithStatus,
} from './state-parts.ts';
import { type ServerPermutation, StatePartInterner } from './symmetry.ts';
import { GrowableInt32Array, IntPairMap } from './tables.ts';

/**
 * The codes of the events that can happen to a server. `command`, `change` and `message` are the first codes of ranges.
 */
export const ServerEventCode = {
  electionTimeout: 0,
  heartbeat: 1,
  restart: 2,
  command: 3,
  change: 67,
  message: 259,
} as const;

/** The constant reading of every server's clock. Time passes only when an election timer fires. */
const NOW_US = 1_000_000_000;

/**
 * Memoises the transitions of single servers, which a search repeats in many states. Each transition is a call of
 * `step` in src/raft, the same one that the page uses.
 */
export class ServerTransitionCache {
  readonly standings: StatePartInterner<ServerWithStatus>;
  readonly messages: StatePartInterner<InFlightMessage>;
  readonly histories: StatePartInterner<LeaderAndCommitHistory>;
  /**
   * For each transition, the resulting server and the offset of its messages in `sent`. They end at the next
   * transition's offset.
   */
  readonly after = new GrowableInt32Array();
  readonly sentFrom = new GrowableInt32Array();
  readonly sent = new GrowableInt32Array();
  /**
   * For each transition, 1 if it can add to or contradict the history of leaders and committed entries, otherwise 0.
   */
  readonly historic = new GrowableInt32Array();
  private readonly before = new GrowableInt32Array();
  private readonly transitionCache = new IntPairMap();
  private readonly historyCache = new IntPairMap();
  private readonly agedCache = new IntPairMap();
  private readonly behaviour: ServerBehaviour;
  private readonly configs: readonly RaftConfig[];
  private readonly tracksContactTimes: boolean;
  private readonly changes: readonly ConfigurationChange[];

  constructor(spec: ClusterSpec, changes: readonly ConfigurationChange[], renamings: readonly ServerPermutation[]) {
    this.behaviour = createServerBehaviour(spec);
    this.configs = Array.from({ length: spec.servers + 1 }, (_, id) => getServerRaftConfig(spec, id, false));
    this.tracksContactTimes = this.configs.some(
      ({ stickiness, preVote, checkQuorum }) => stickiness || preVote || checkQuorum,
    );
    this.changes = changes;
    this.standings = new StatePartInterner(
      (standing) => encodeServerForHashing(standing, this.tracksContactTimes),
      packServerTermAndRole,
      renamings,
    );
    this.messages = new StatePartInterner(encodeMessageForHashing, packMessageTrait, renamings);
    this.histories = new StatePartInterner(encodeHistory, () => 0, renamings);
    this.sentFrom.push(0);
  }

  /** Returns the ID of the transition that the server takes on this event. */
  getTransition(standing: number, eventCode: number): number {
    const known = this.transitionCache.get(standing, eventCode);
    if (known >= 0) return known;
    const before = at(this.standings.parts, standing);
    const sent: InFlightMessage[] = [];
    const server = this.serverAfter(before, eventCode, sent);
    const step = this.after.length;
    const after = server === before.server && before.up ? standing : this.standings.intern({ server, up: true });
    this.before.push(standing);
    this.after.push(after);
    this.historic.push(affectsHistory(before.server, server) ? 1 : 0);
    for (const message of sent) this.sent.push(this.messages.intern(message));
    this.sentFrom.push(this.sent.length);
    this.transitionCache.set(standing, eventCode, step);
    return step;
  }

  /** Returns the history's ID after a transition, or -1 if the transition contradicts it. */
  historyAfter(history: number, step: number): number {
    const known = this.historyCache.get(history, step);
    if (known >= 0) return known - 1;
    const getServer = (standing: number): Server => at(this.standings.parts, standing).server;
    const next = extendHistory(
      at(this.histories.parts, history),
      getServer(this.before.at(step)),
      getServer(this.after.at(step)),
    );
    const number = next === null ? -1 : this.histories.intern(next);
    this.historyCache.set(history, step, number + 1);
    return number;
  }

  /** Returns the ID of the same server one election timeout later. */
  afterElectionTimeout(standing: number): number {
    if (!this.tracksContactTimes) return standing;
    const known = this.agedCache.get(standing, 0);
    if (known >= 0) return known;
    const { server, up } = at(this.standings.parts, standing);
    const number = this.standings.intern({
      server: ageContactTimes(server, this.getConfig(server.id).electionTimeoutUs),
      up,
    });
    this.agedCache.set(standing, 0, number);
    return number;
  }

  private getConfig(id: ServerId): RaftConfig {
    return this.configs[id] ?? at(this.configs, 0);
  }

  private serverAfter({ server, up }: ServerWithStatus, eventCode: number, sent: InFlightMessage[]): Server {
    if (eventCode === ServerEventCode.restart) {
      const restarted = this.behaviour.restart(server.id, extractDurableState(server));
      return rememberStart(restarted, NOW_US, this.getConfig(server.id));
    }
    return up ? this.applyInput(server, this.toInput(eventCode), sent) : server;
  }

  private toInput(eventCode: number): Input {
    const localUs = NOW_US;
    if (eventCode >= ServerEventCode.message) {
      const { from, message } = at(this.messages.parts, eventCode - ServerEventCode.message);
      return { type: 'MessageReceived', from, message, localUs };
    }

    if (eventCode >= ServerEventCode.change) {
      const order = {
        type: 'ChangeConfiguration',
        change: at(this.changes, eventCode - ServerEventCode.change),
      } as const;
      return { type: 'OrderReceived', order, localUs };
    }

    if (eventCode >= ServerEventCode.command) {
      return {
        type: 'CommandReceived',
        command: createCommand(eventCode - ServerEventCode.command),
        tag: null,
        localUs,
      };
    }

    return { type: eventCode === ServerEventCode.heartbeat ? 'HeartbeatTimerFired' : 'ElectionTimerFired', localUs };
  }

  /** Steps the server. Disk writes complete immediately, as they do by default in a run. */
  private applyInput(before: Server, input: Input, sent: InFlightMessage[]): Server {
    const { server, effects } = this.behaviour.step(before, input, this.getConfig(before.id));
    let writes = false;
    for (const effect of effects) {
      if (effect.type === 'Send') sent.push({ from: before.id, to: effect.to, message: effect.message });
      else if (effect.type === 'Persist') writes = true;
    }
    if (!writes) return server;
    const { currentTerm: term, votedFor, log, snapshot } = server;
    const { lastIndex, lastTerm } = log;
    const snapshotIndex = snapshot?.lastIndex ?? 0;
    return this.applyInput(
      server,
      { type: 'WriteCompleted', term, votedFor, lastIndex, lastTerm, snapshotIndex, localUs: NOW_US },
      sent,
    );
  }
}

function createCommand(index: number): Command {
  return { kind: 'client', operation: { kind: 'set', key: 'x', value: index + 1 } };
}

/** Sets all contact times to one election timeout ago. No rule distinguishes longer times. */
function ageContactTimes(server: Server, timeoutUs: number): Server {
  const old = NOW_US - timeoutUs;
  const draft = cloneServer(server);
  if (draft.heardLeaderUs !== null) draft.heardLeaderUs = old;
  if (draft.role === 'leader') draft.heardUs = draft.heardUs.map(() => old);
  return draft;
}

/** An event at one server, which is identified by its 0-based index. */
export interface ServerEvent {
  readonly eventCode: number;
  readonly serverIndex: number;
}

/** Converts search events to simulator moves. One event can become two moves, such as a crash and a restart. */
export function convertPathToMoves(
  events: readonly ServerEvent[],
  transitions: ServerTransitionCache,
  changes: readonly ConfigurationChange[],
): SearchMove[] {
  return events.flatMap(({ eventCode, serverIndex }, index): readonly SearchMove[] => {
    const server = serverIndex + 1;
    if (eventCode >= ServerEventCode.message) {
      const message = at(transitions.messages.parts, eventCode - ServerEventCode.message);
      const again = events.slice(index + 1).some((later) => later.eventCode === eventCode);
      const delivery = { do: 'deliver', ...message } as const;
      return again ? [{ do: 'duplicate', ...message }, delivery] : [delivery];
    }

    if (eventCode >= ServerEventCode.change) {
      const order = { type: 'ChangeConfiguration', change: at(changes, eventCode - ServerEventCode.change) } as const;
      return [{ do: 'act', action: { do: 'tell', address: server, order } }];
    }

    if (eventCode >= ServerEventCode.command) return createCommandMoves(server, eventCode - ServerEventCode.command);
    switch (eventCode) {
      case ServerEventCode.restart:
        return [
          { do: 'act', action: { do: 'crash', server } },
          { do: 'act', action: { do: 'restart', server } },
        ];
      case ServerEventCode.heartbeat:
        return [{ do: 'timer', host: server, timer: HEARTBEAT_TIMER }];
      default:
        return [{ do: 'timer', host: server, timer: ELECTION_TIMER }];
    }
  });
}

/** Returns the moves in which a client sends a command to this server and it is delivered. */
function createCommandMoves(server: number, index: number): SearchMove[] {
  const command = createCommand(index);
  if (command.kind !== 'client') return [];
  const client = CLIENT_ADDRESS_BASE + 1;
  const { operation } = command;
  return [
    { do: 'act', action: { do: 'tell', address: client, order: { operation, server } } },
    { do: 'deliver', from: client, to: server, message: { type: 'ClientRequest', request: index + 1, operation } },
  ];
}
