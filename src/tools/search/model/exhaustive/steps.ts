import { at } from '../../../../base/assert.ts';
import { createServerBehaviour, type ServerBehaviour } from '../../../../engine/broken-rules/behaviour.ts';
import { getServerRaftConfig } from '../../../../engine/cluster/cluster.ts';
import { type ClusterSpec, ELECTION_TIMER, HEARTBEAT_TIMER } from '../../../../engine/cluster/types.ts';
import { CLIENT_ADDRESS_BASE } from '../../../../engine/simulation/types.ts';
import type { Command } from '../../../../raft/command.ts';
import type { ConfigurationChange, ServerId } from '../../../../raft/configuration.ts';
import { rememberStart } from '../../../../raft/extensions/contact.ts';
import type { Input } from '../../../../raft/inputs-and-effects.ts';
import { cloneServer, extractDurableState, type Server } from '../../../../raft/server.ts';
import type { RaftConfig } from '../../../../raft/switches.ts';
import type { Move } from '../moves.ts';
import { Catalogue, type Renaming } from './equal-states.ts';
import { encodeHistory, extended, type History, isHistoric } from './history.ts';
import {
  encodeOnItsWay,
  encodeStanding,
  type OnItsWay,
  type Standing,
  traitOfMessage,
  traitOfStanding,
} from './parts.ts';
import { NumberList, PairMap } from './tables.ts';

/** What can happen to a server. Commands, changes and messages count on from the last three. */
export const Happens = { electionTimeout: 0, heartbeat: 1, restart: 2, command: 3, change: 67, message: 259 } as const;

/** What every server's clock says, all the time: time only passes when an election timer runs out. */
const NOW_US = 1_000_000_000;

/**
 * All that single servers can do. Each step is one call of `step` in src/raft, the same that the page makes, and is
 * remembered. A search takes the same steps of single servers again and again, in other surroundings.
 */
export class Steps {
  readonly standings: Catalogue<Standing>;
  readonly messages: Catalogue<OnItsWay>;
  readonly histories: Catalogue<History>;
  /** By step: the server after it, and where the numbers of its messages begin in `sent`. They end where the next ones do. */
  readonly after = new NumberList();
  readonly sentFrom = new NumberList();
  readonly sent = new NumberList();
  /** By step: 1 if the history has to look at it. */
  readonly historic = new NumberList();
  private readonly before = new NumberList();
  private readonly known = new PairMap();
  private readonly knownHistories = new PairMap();
  private readonly older = new PairMap();
  private readonly behaviour: ServerBehaviour;
  private readonly configs: readonly RaftConfig[];
  private readonly remembers: boolean;
  private readonly changes: readonly ConfigurationChange[];

  constructor(spec: ClusterSpec, changes: readonly ConfigurationChange[], renamings: readonly Renaming[]) {
    this.behaviour = createServerBehaviour(spec.broken);
    this.configs = Array.from({ length: spec.servers + 1 }, (_, id) => getServerRaftConfig(spec, id, false));
    this.remembers = this.configs.some(({ stickiness, preVote, checkQuorum }) => stickiness || preVote || checkQuorum);
    this.changes = changes;
    this.standings = new Catalogue((standing) => encodeStanding(standing, this.remembers), traitOfStanding, renamings);
    this.messages = new Catalogue(encodeOnItsWay, traitOfMessage, renamings);
    this.histories = new Catalogue(encodeHistory, () => 0, renamings);
    this.sentFrom.push(0);
  }

  /** The number of the step that the server takes when this happens. */
  take(standing: number, happens: number): number {
    const known = this.known.get(standing, happens);
    if (known >= 0) return known;
    const before = at(this.standings.parts, standing);
    const sent: OnItsWay[] = [];
    const server = this.serverAfter(before, happens, sent);
    const step = this.after.length;
    const after = server === before.server && before.up ? standing : this.standings.numberOf({ server, up: true });
    this.before.push(standing);
    this.after.push(after);
    this.historic.push(isHistoric(before.server, server) ? 1 : 0);
    for (const message of sent) this.sent.push(this.messages.numberOf(message));
    this.sentFrom.push(this.sent.length);
    this.known.set(standing, happens, step);
    return step;
  }

  /** The history after a step. -1 if the step contradicts it. */
  historyAfter(history: number, step: number): number {
    const known = this.knownHistories.get(history, step);
    if (known >= 0) return known - 1;
    const serverOf = (standing: number): Server => at(this.standings.parts, standing).server;
    const next = extended(
      at(this.histories.parts, history),
      serverOf(this.before.at(step)),
      serverOf(this.after.at(step)),
    );
    const number = next === null ? -1 : this.histories.numberOf(next);
    this.knownHistories.set(history, step, number + 1);
    return number;
  }

  /** The same server an election timeout later. */
  later(standing: number): number {
    if (!this.remembers) return standing;
    const known = this.older.get(standing, 0);
    if (known >= 0) return known;
    const { server, up } = at(this.standings.parts, standing);
    const number = this.standings.numberOf({ server: aged(server, this.configOf(server.id).electionTimeoutUs), up });
    this.older.set(standing, 0, number);
    return number;
  }

  private configOf(id: ServerId): RaftConfig {
    return this.configs[id] ?? at(this.configs, 0);
  }

  private serverAfter({ server, up }: Standing, happens: number, sent: OnItsWay[]): Server {
    if (happens === Happens.restart) {
      const restarted = this.behaviour.restart(server.id, extractDurableState(server));
      return rememberStart(restarted, NOW_US, this.configOf(server.id));
    }
    return up ? this.told(server, this.inputOf(happens), sent) : server;
  }

  private inputOf(happens: number): Input {
    const localUs = NOW_US;
    if (happens >= Happens.message) {
      const { from, message } = at(this.messages.parts, happens - Happens.message);
      return { type: 'MessageReceived', from, message, localUs };
    }
    if (happens >= Happens.change) {
      const order = { type: 'ChangeConfiguration', change: at(this.changes, happens - Happens.change) } as const;
      return { type: 'OrderReceived', order, localUs };
    }
    if (happens >= Happens.command) {
      return { type: 'CommandReceived', command: commandOf(happens - Happens.command), tag: null, localUs };
    }
    return { type: happens === Happens.heartbeat ? 'HeartbeatTimerFired' : 'ElectionTimerFired', localUs };
  }

  /** Disks write at once, as they do in a run unless its settings say otherwise. */
  private told(before: Server, input: Input, sent: OnItsWay[]): Server {
    const { server, effects } = this.behaviour.step(before, input, this.configOf(before.id));
    let writes = false;
    for (const effect of effects) {
      if (effect.type === 'Send') sent.push({ from: before.id, to: effect.to, message: effect.message });
      else if (effect.type === 'Persist') writes = true;
    }
    if (!writes) return server;
    const { currentTerm: term, votedFor, log, snapshot } = server;
    const { lastIndex, lastTerm } = log;
    const snapshotIndex = snapshot?.lastIndex ?? 0;
    return this.told(
      server,
      { type: 'WriteCompleted', term, votedFor, lastIndex, lastTerm, snapshotIndex, localUs: NOW_US },
      sent,
    );
  }
}

function commandOf(nth: number): Command {
  return { kind: 'client', operation: { kind: 'set', key: 'x', value: nth + 1 } };
}

/** Whoever has heard from another server has now heard from it an election timeout ago. That it was longer, nobody asks. */
function aged(server: Server, timeoutUs: number): Server {
  const old = NOW_US - timeoutUs;
  const draft = cloneServer(server);
  if (draft.heardLeaderUs !== null) draft.heardLeaderUs = old;
  if (draft.role === 'leader') draft.heardUs = draft.heardUs.map(() => old);
  return draft;
}

/** Something that happened to the server at this place, from 0 on. */
export interface Event {
  readonly what: number;
  readonly place: number;
}

/** The same events as the page plays them. What the search takes for one event can be two there, such as crash and restart. */
export function movesOfPath(events: readonly Event[], steps: Steps, changes: readonly ConfigurationChange[]): Move[] {
  return events.flatMap(({ what, place }, nth): readonly Move[] => {
    const server = place + 1;
    if (what >= Happens.message) {
      const message = at(steps.messages.parts, what - Happens.message);
      const again = events.slice(nth + 1).some((later) => later.what === what);
      const delivery = { do: 'deliver', ...message } as const;
      return again ? [{ do: 'duplicate', ...message }, delivery] : [delivery];
    }
    if (what >= Happens.change) {
      const order = { type: 'ChangeConfiguration', change: at(changes, what - Happens.change) } as const;
      return [{ do: 'act', action: { do: 'tell', address: server, order } }];
    }
    if (what >= Happens.command) return commandTo(server, what - Happens.command);
    switch (what) {
      case Happens.restart:
        return [
          { do: 'act', action: { do: 'crash', server } },
          { do: 'act', action: { do: 'restart', server } },
        ];
      case Happens.heartbeat:
        return [{ do: 'timer', host: server, timer: HEARTBEAT_TIMER }];
      default:
        return [{ do: 'timer', host: server, timer: ELECTION_TIMER }];
    }
  });
}

/** A client sends a command to this server, and it arrives. */
function commandTo(server: number, nth: number): Move[] {
  const command = commandOf(nth);
  if (command.kind !== 'client') return [];
  const client = CLIENT_ADDRESS_BASE + 1;
  const { operation } = command;
  return [
    { do: 'act', action: { do: 'tell', address: client, order: { operation, server } } },
    { do: 'deliver', from: client, to: server, message: { type: 'ClientRequest', request: nth + 1, operation } },
  ];
}
