import { at } from '#base/assert.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { allowsDirectReads } from '#engine/cluster/run-traits.ts';
import {
  type ClusterAction,
  type ClusterEnvelope,
  type ClusterHost,
  type ClusterRun,
  type ClusterSpec,
  ELECTION_TIMER,
  HEARTBEAT_TIMER,
} from '#engine/cluster/types.ts';
import { sampleConfigurationChange } from '#engine/safety/swarm/faults.ts';
import type { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { getClockRate, NOMINAL_CLOCK_RATE_PPM } from '#engine/simulation/clock.ts';
import { CLIENT_ADDRESS_BASE, isClient } from '#engine/simulation/types.ts';
import { toMessageRef } from '#engine/simulation/world.ts';
import type { Operation, ReadMode } from '#raft/command.ts';
import { countEntries, listDeliverableMessages } from './moves.ts';
import { SLOW_DISK_LATENCY } from './starts.ts';

/**
 * The relative frequency of each kind of event. Message loss, cut links and pauses need no event of their own: the
 * affected messages are simply never delivered.
 */
const EVENT_WEIGHTS = {
  message: 60,
  timer: 14,
  write: 14,
  command: 8,
  crash: 3,
  restart: 6,
  duplicate: 3,
  shorten: 4,
  change: 4,
  transfer: 2,
  snapshot: 2,
  clock: 2,
  disk: 2,
};
type EventKind = keyof typeof EVENT_WEIGHTS;
type ServerEventKind = Exclude<EventKind, 'message' | 'duplicate' | 'shorten' | 'timer' | 'command' | 'change'>;

const READ_MODES: readonly ReadMode[] = ['log', 'readIndex', 'lease'];

/** Each run omits some of these kinds, because a frequent fault can mask the effect of another. */
const OPTIONAL_KINDS: readonly EventKind[] = [
  'crash',
  'duplicate',
  'shorten',
  'change',
  'transfer',
  'snapshot',
  'clock',
  'disk',
];

/** A pending message or disk write. */
type QueuedItem = ReturnType<ClusterRun['queue']['items']>[number];

/**
 * Samples a run's events one at a time. For a while only a subset of the servers takes part, as if the others were slow
 * or unreachable; otherwise a run would hardly ever have two leaders.
 */
export class RandomEventWalk {
  private readonly spec: ClusterSpec;
  private readonly dice: RandomStream;
  private readonly weights: readonly (readonly [weight: number, kind: EventKind])[];
  /** The weight of reads relative to other commands, and the read mode used. */
  private readonly readWeight: number;
  private readonly readMode: ReadMode;
  /** The percentage of messages that are chosen regardless of their age. */
  private readonly anyAgePercent: number;
  /** The percentage of messages chosen from those sent last, so that causal chains get completed. */
  private readonly latestPercent: number;
  /** Whether to prefer the messages due soonest over the most recently sent ones. */
  private readonly prefersSoonest: boolean;
  private group: ReadonlySet<number> = new Set();
  private eventsLeft = 0;
  /** Whether events among the active servers currently happen in their natural order. */
  private isInNaturalOrder = false;
  /** While events happen in their natural order, messages sent before this step are held back. */
  private sentFrom = 0;

  constructor(spec: ClusterSpec, dice: RandomStream) {
    this.spec = spec;
    this.dice = dice;
    const without = new Set(OPTIONAL_KINDS.filter(() => dice.chance(50)));
    if (spec.raft.membership === 'off') without.add('change');
    if (!spec.raft.leadershipTransfer) without.add('transfer');
    if (spec.raft.clockDriftPercent === 0) without.add('clock');
    if (spec.code?.hasSnapshots === false) without.add('snapshot');
    const kinds = (Object.keys(EVENT_WEIGHTS) as EventKind[]).filter((kind) => !without.has(kind));
    const weights = { ...EVENT_WEIGHTS, command: dice.pick([8, 24]), timer: dice.pick([3, 14]) };
    this.weights = kinds.map((kind) => [weights[kind], kind]);
    this.readWeight = dice.pick([4, 20]);
    this.readMode = allowsDirectReads(spec) ? dice.pick(READ_MODES) : 'log';
    this.anyAgePercent = dice.pick([5, 20, 60]);
    this.latestPercent = dice.pick([0, 40, 80]);
    this.prefersSoonest = dice.chance(40);
  }

  /** Samples the next action. Returns null if no event of the sampled kind is possible. */
  next(run: ClusterRun): ClusterAction | null {
    if (this.eventsLeft-- <= 0) this.regroup(run);
    const kind = this.dice.weighted(this.weights);
    if (this.isInNaturalOrder && (kind === 'message' || kind === 'timer' || kind === 'write'))
      return this.takeSoonest(run);

    switch (kind) {
      case 'message':
        return this.sampleMessage(run, 'takeMessage');
      case 'duplicate':
        return this.sampleMessage(run, 'duplicate');
      case 'shorten':
        return this.sampleShortening(run);
      case 'timer':
        return this.sampleTimer(run);
      case 'command':
        return this.sampleCommand(run);
      case 'change':
        return sampleConfigurationChange(run, this.spec, this.dice);
      default:
        return this.sampleServerEvent(kind, run);
    }
  }

  private regroup(run: ClusterRun): void {
    const { dice } = this;
    this.eventsLeft = dice.between(3, 25);
    this.isInNaturalOrder = dice.chance(60);
    this.sentFrom = dice.chance(50) ? run.step : 0;
    const servers = run.hosts.filter(({ address }) => address <= CLIENT_ADDRESS_BASE).map(({ address }) => address);
    const wanted = dice.between(Math.ceil(servers.length / 2), servers.length);
    // Sometimes exclude the leader, so that the others elect a new one.
    const leader = dice.chance(40) ? servers.findIndex((address) => isLeader(run.host(address))) : -1;
    if (leader >= 0) servers.splice(leader, 1);
    while (servers.length > wanted) servers.splice(dice.between(0, servers.length - 1), 1);
    this.group = new Set(servers);
  }

  private takesPart(address: number): boolean {
    return address > CLIENT_ADDRESS_BASE || this.group.has(address);
  }

  private sampleMessage(run: ClusterRun, what: 'takeMessage' | 'duplicate'): ClusterAction | null {
    const { dice } = this;
    const possible = listDeliverableMessages(run).filter((envelope) => this.reaches(run, envelope));
    if (possible.length === 0) return null;
    let envelope = dice.pick(possible);
    if (dice.chance(this.latestPercent)) {
      const last = possible.reduce((latest, { sentStep }) => Math.max(latest, sentStep), 0);
      envelope = dice.pick(possible.filter(({ sentStep }) => sentStep === last));
    } else if (!dice.chance(this.anyAgePercent)) {
      for (let more = 0; more < 2; more++) {
        const other = dice.pick(possible);
        if (this.prefersSoonest ? other.dueAtUs < envelope.dueAtUs : other.sentStep > envelope.sentStep)
          envelope = other;
      }
    }
    return { do: what, message: toMessageRef(envelope) };
  }

  private sampleShortening(run: ClusterRun): ClusterAction | null {
    const possible = listDeliverableMessages(run).filter((item) => countEntries(item) > 0 && this.reaches(run, item));
    if (possible.length === 0) return null;
    const envelope = this.dice.pick(possible);
    return { do: 'shorten', message: toMessageRef(envelope), keep: this.dice.between(0, countEntries(envelope) - 1) };
  }

  /** Returns the earliest pending event of the active servers and the clients, ignoring those due before `fromUs`. */
  private takeSoonest(run: ClusterRun, fromUs: number = 0): ClusterAction | null {
    const { timers, hosts } = run;
    let action: ClusterAction | null = null;
    let soonestUs = Infinity;

    for (const item of run.queue.items()) {
      if (item.dueAtUs >= soonestUs || item.dueAtUs < fromUs) continue;
      const taken = this.toAction(run, item);
      if (taken === null) continue;
      action = taken;
      soonestUs = item.dueAtUs;
    }

    for (const [index, { address }] of hosts.entries()) {
      if (!this.takesPart(address)) continue;
      for (let timer = 0; timer < timers.perHost; timer++) {
        const dueUs = timers.dueUs[index * timers.perHost + timer] ?? Infinity;
        if (dueUs >= soonestUs || dueUs < fromUs) continue;
        soonestUs = dueUs;
        action = { do: 'takeTimer', server: address, timer };
      }
    }

    return action;
  }

  /**
   * Returns the action for a queued item, or null if it must wait: a write for earlier writes, a message for an active
   * receiver.
   */
  private toAction(run: ClusterRun, item: QueuedItem): ClusterAction | null {
    if (item.kind === 'write') {
      const isNext = this.group.has(item.owner) && run.host(item.owner).writes[0] === item;
      return isNext ? { do: 'takeWrite', server: item.owner, write: item.ordinal } : null;
    }
    if (item.doomed || item.sentStep < this.sentFrom || !this.reaches(run, item)) return null;
    return { do: 'takeMessage', message: toMessageRef(item) };
  }

  private reaches(run: ClusterRun, { from, to }: ClusterEnvelope): boolean {
    const areTogether = isClient(from) || isClient(to) || (this.group.has(from) && this.group.has(to));
    return areTogether && run.host(to).up;
  }

  private sampleTimer(run: ClusterRun): ClusterAction | null {
    const host = this.dice.pick(run.hosts);
    if (!this.takesPart(host.address)) return null;
    const timer = getRaftState(host)?.role === 'leader' ? HEARTBEAT_TIMER : ELECTION_TIMER;
    const isArmed = run.timers.dueUs[run.timerIndex(host.address, timer)] !== Infinity;
    return isArmed ? { do: 'takeTimer', server: host.address, timer } : null;
  }

  private sampleCommand(run: ClusterRun): ClusterAction | null {
    const { dice, spec } = this;
    if (spec.clients === 0) return null;
    // If a client was answered at this very instant, let time pass before the next command. Linearizability only
    // constrains a request made strictly after that response.
    if (run.hosts.some((host) => wasJustAnswered(host, run.nowUs))) return this.takeSoonest(run, run.nowUs + 1);

    const key = 'x';
    const value = dice.between(1, 9);
    const operation = dice.weighted<Operation>([
      [6, { kind: 'set', key, value }],
      [2, { kind: 'add', key, amount: value }],
      [this.readWeight, { kind: 'get', key }],
    ]);

    const servers = run.hosts.filter(({ address, up }) => address <= CLIENT_ADDRESS_BASE && up);
    const leaders = servers.filter(isLeader);
    if (leaders.length === 0) return null;
    const address = CLIENT_ADDRESS_BASE + dice.between(1, spec.clients);
    const server = dice.pick(dice.chance(65) ? leaders : servers).address;
    const how = operation.kind === 'get' ? { read: this.readMode } : {};
    return { do: 'tell', address, order: { operation, server, ...how } };
  }

  private sampleServerEvent(kind: ServerEventKind, run: ClusterRun): ClusterAction | null {
    const { dice } = this;
    const servers = this.listActiveServers(run).filter(IS_ELIGIBLE[kind]);
    if (servers.length === 0) return null;

    const leaders = kind === 'clock' && dice.chance(65) ? servers.filter(isLeader) : [];
    const { address: server, writes, clock } = dice.pick(leaders.length > 0 ? leaders : servers);
    switch (kind) {
      case 'write':
        return { do: 'takeWrite', server, write: at(writes, 0).ordinal };
      case 'transfer':
        return {
          do: 'tell',
          address: server,
          order: { type: 'TransferLeadership', to: dice.between(1, this.spec.servers) },
        };
      case 'clock': {
        const slow = Math.ceil((NOMINAL_CLOCK_RATE_PPM * 100) / (100 + this.spec.raft.clockDriftPercent));
        return {
          do: 'setClock',
          server,
          ratePpm: getClockRate(clock) === NOMINAL_CLOCK_RATE_PPM ? slow : NOMINAL_CLOCK_RATE_PPM,
        };
      }
      case 'disk':
        return { do: 'setDisk', server, speed: SLOW_DISK_LATENCY };
      case 'snapshot':
        return { do: 'tell', address: server, order: { type: 'TakeSnapshot' } };
      case 'crash':
      case 'restart':
        return { do: kind, server };
    }
  }

  private listActiveServers(run: ClusterRun): readonly ClusterHost[] {
    return run.hosts.filter(({ address }) => address <= CLIENT_ADDRESS_BASE && this.group.has(address));
  }
}

function wasJustAnswered({ state }: ClusterHost, nowUs: number): boolean {
  return state.kind === 'client' && state.finished.get(state.finished.length - 1)?.finishedAtUs === nowUs;
}

function isLeader({ up, state }: ClusterHost): boolean {
  return up && state.kind === 'server' && state.raft.role === 'leader';
}

const IS_ELIGIBLE: { readonly [kind in ServerEventKind]: (host: ClusterHost) => boolean } = {
  write: ({ writes }) => writes.length > 0,
  crash: ({ up }) => up,
  restart: ({ up }) => !up,
  transfer: isLeader,
  clock: ({ up }) => up,
  disk: ({ diskSpeed }) => diskSpeed === null,
  snapshot: ({ up, state }) => up && state.kind === 'server' && state.raft.lastApplied > state.raft.log.baseIndex,
};
