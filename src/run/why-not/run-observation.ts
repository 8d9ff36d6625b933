import type { Work } from '../../base/work.ts';
import { openClusterRun } from '../../engine/cluster/cluster.ts';
import {
  type ClusterAction,
  type ClusterEnvelope,
  type ClusterHost,
  type ClusterRun,
  isClientOrder,
  type World,
} from '../../engine/cluster/types.ts';
import { StepKind } from '../../engine/simulation/simulation-core.ts';
import { type Configuration, isQuorum, isVoter, membersOf, type ServerId } from '../../raft/configuration.ts';
import type { Leader, Server } from '../../raft/server.ts';
import { MAX_TRIAL_STEPS, TRIAL_STEPS_PER_SLICE, type TrialStartState } from './future.ts';

/** A run is observed for this many election timeouts to decide whether it has a working leader. */
const WATCHED_TIMEOUTS = 20;
/** A link counts as flapping if it is cut or restored this often during the observation. */
const MIN_FLAPS = 3;
/** This many quorum responses are not luck. A healthy leader gets more than fifty during the observation. */
const MIN_QUORUM_ROUNDS = 8;

/** The period in which one server is leader of one term. */
export interface ObservedLeaderTenure {
  readonly server: ServerId;
  readonly term: number;
  /** When the server was elected, or null if it was already leader when the observation began. */
  readonly electedAtUs: number | null;
  /** The leader's last log index at that time. A follower with less is still catching up and cannot help to commit. */
  readonly lastIndex: number;
  /**
   * The times at which a new round of responses from a majority was complete. Only then could a command have been
   * committed.
   */
  readonly rounds: number[];
  /** How the tenure ended, or null while it lasts. */
  end: TenureEnd | null;
  configuration: Configuration;
  /** The servers that received a request sent during the observation. Responses to older requests prove nothing. */
  readonly asked: Set<ServerId>;
  readonly lastAnswerUs: Map<ServerId, number>;
}

interface TenureEnd {
  readonly atUs: number;
  readonly isByAction: boolean;
  readonly disturber: Disturber | null;
  /** The leader's commitIndex, if it stepped down because it had committed its own removal. */
  readonly leftAtIndex: number | null;
}

/** A leadership transfer that is under way at most of the times when a command could be committed. */
export interface EndlessTransfer {
  readonly leader: ServerId;
  readonly to: ServerId;
}

/** A server that could not hear a leader and therefore started the term that deposed it. */
interface Disturber {
  readonly server: ServerId;
  readonly leader: ServerId;
  readonly isRemoved: boolean;
}

/** Two server IDs, the smaller one first. */
export type ServerPair = readonly [ServerId, ServerId];

export interface FlappingLink {
  readonly pair: ServerPair;
  /** The times at which the link was cut or restored. */
  readonly timesUs: number[];
}

/**
 * How well a cluster runs, from worst to best. It `settles` if a leader stays after several changes, and is `calm` with
 * at most one.
 */
export const ClusterHealth = { standsStill: 0, works: 1, settles: 2, calm: 3 } as const;
export type ClusterHealth = (typeof ClusterHealth)[keyof typeof ClusterHealth];

const STOPPING_ACTIONS: readonly ClusterAction['do'][] = ['crash', 'pause', 'wipe'];

/** Simulates a run forward and records who is leader when, whether a majority responds, and what interferes. */
export class RunObservation {
  readonly start: TrialStartState;
  readonly tenures: ObservedLeaderTenure[] = [];
  /** The time of the first scripted action, or Infinity if there was none. */
  firstActionUs = Infinity;
  /** How often the scenario crashed, paused or wiped a server. */
  stops = 0;
  /** When the scenario's clients sent commands. */
  private readonly commandTimesUs: number[] = [];
  /** The rounds that a leader completed during a transfer, when it takes no commands. */
  private readonly transferRounds: (EndlessTransfer & { readonly atUs: number })[] = [];
  private readonly run: ClusterRun;
  private readonly leading = new Map<ServerId, ObservedLeaderTenure>();
  /** For each term, the server that started it. */
  private readonly termStarters = new Map<number, ServerId>();
  private readonly linkChanges = new Map<string, FlappingLink>();
  private links: World['links'];
  private middleUs = 0;

  private constructor(start: TrialStartState) {
    const { spec, world } = start;
    this.start = start;
    this.run = openClusterRun(spec, world);
    this.links = world.links;
    for (const host of world.hosts) this.onHostChanged(host, null);
  }

  static *observe(start: TrialStartState): Work<RunObservation> {
    const { spec, world } = start;
    const observation = new RunObservation(start);
    const untilUs = world.nowUs + WATCHED_TIMEOUTS * spec.electionTimeout.highUs;
    const endUs = (yield* observation.advanceUntil(untilUs, () => false)) ? untilUs : observation.run.nowUs;
    observation.middleUs = (world.nowUs + endUs) / 2;
    return observation;
  }

  /** The state at the end of the observation. */
  get world(): World {
    return this.run.world();
  }

  get flapping(): readonly FlappingLink[] {
    return [...this.linkChanges.values()].filter(({ timesUs }) => timesUs.length >= MIN_FLAPS);
  }

  /** The first leader that a majority responded to, or null. */
  get firstFollowedLeader(): ObservedLeaderTenure | null {
    const followed = this.tenures.filter(({ rounds }) => rounds.length > 0);
    return followed.sort((a, b) => (a.rounds[0] ?? 0) - (b.rounds[0] ?? 0))[0] ?? null;
  }

  /**
   * Whether commands could be committed repeatedly in the second half of the observation, possibly by changing leaders.
   */
  get makesProgress(): boolean {
    return this.countLateRounds() >= MIN_QUORUM_ROUNDS / 2 && this.endlessTransfer === null;
  }

  get endlessTransfer(): EndlessTransfer | null {
    const late = this.transferRounds.filter(({ atUs }) => atUs > this.middleUs);
    return 2 * late.length > this.countLateRounds() ? (late.at(-1) ?? null) : null;
  }

  /** The mean time between commands and a leader's work for each, if the work is more and the load lasts. Else null. */
  get overload(): { readonly everyUs: number; readonly workUs: number } | null {
    const { spec, world } = this.start;
    const times = this.commandTimesUs;
    const [firstUs = 0, lastUs = 0] = [times[0], times.at(-1)];
    if (spec.work === undefined || times.length < MIN_QUORUM_ROUNDS || lastUs <= this.middleUs) return null;
    const followers = world.hosts.filter(({ state }) => state.kind === 'server').length - 1;
    const workUs = spec.work.commandUs + followers * spec.work.entryUs;
    const everyUs = Math.round((lastUs - firstUs) / (times.length - 1));
    return workUs > everyUs && everyUs > 0 ? { everyUs, workUs } : null;
  }

  private countLateRounds(): number {
    return this.tenures.flatMap(({ rounds }) => rounds.filter((atUs) => atUs > this.middleUs)).length;
  }

  /** Whether one leader lasts for the second half of the observation, with a majority that needs no flapping link. */
  private get isSettled(): boolean {
    const { middleUs, flapping } = this;
    return [...this.leading.values()].some(({ server, rounds, configuration, lastAnswerUs }) => {
      const flaps = (id: ServerId) => id !== server && flapping.some(({ pair }) => isPairOf(pair, server, id));
      const steady = [...lastAnswerUs].filter(([id, atUs]) => atUs > middleUs && !flaps(id)).map(([id]) => id);
      return (
        (rounds[0] ?? Infinity) <= middleUs && rounds.length >= MIN_QUORUM_ROUNDS && isQuorum(configuration, steady)
      );
    });
  }

  /** The overall rating, which lets two runs be compared. */
  get health(): ClusterHealth {
    if (!this.isSettled || this.endlessTransfer !== null || this.overload !== null)
      return this.makesProgress ? ClusterHealth.works : ClusterHealth.standsStill;
    const deposed = this.tenures.filter(({ end }) => end?.isByAction === false && end.leftAtIndex === null);
    return deposed.length > 1 ? ClusterHealth.settles : ClusterHealth.calm;
  }

  countElectionsStartedBy(server: ServerId): number {
    return [...this.termStarters.values()].filter((starter) => starter === server).length;
  }

  /** Advances until a majority has responded to some leader, or until the given time. */
  *awaitLeader(untilUs: number): Work {
    const isFound = () => [...this.leading.values()].some(({ rounds }) => rounds.length > 0);
    if (this.firstFollowedLeader === null) yield* this.advanceUntil(untilUs, isFound);
  }

  /** Advances until the given time or until `isEnough` is true. Returns false if the step limit was hit. */
  private *advanceUntil(untilUs: number, isEnough: () => boolean): Work<boolean> {
    const { run } = this;
    for (let steps = 0; steps < MAX_TRIAL_STEPS; steps++) {
      if (steps % TRIAL_STEPS_PER_SLICE === 0) yield;
      if (isEnough() || !run.advance(untilUs)) return true;
      const { action, after, kind, envelope } = run.record;
      if (action !== null) this.onAction(action);
      // The response counts before the change that it causes: a leader may commit its own removal and step down at once.
      if (kind === StepKind.delivery && envelope !== null && after?.paused === false) this.onMessageDelivered(envelope);
      if (after !== null) this.onHostChanged(after, run.nowUs);
      const tenure = after === null || after.paused ? undefined : this.leading.get(after.address);
      if (tenure !== undefined) this.countAnswer(tenure, tenure.server);
    }
    return false;
  }

  private onAction(action: ClusterAction): void {
    const { run, links: before } = this;
    this.firstActionUs = Math.min(this.firstActionUs, run.nowUs);
    if (STOPPING_ACTIONS.includes(action.do)) this.stops++;
    if (action.do === 'tell' && isClientOrder(action.order)) this.commandTimesUs.push(run.nowUs);
    this.links = run.links;
    if (run.links === before || run.links.length !== before.length) return;
    const differs = (index: number): boolean => before[index]?.cut !== run.links[index]?.cut;
    for (let server = 1; server <= run.serverCount; server++) {
      for (let other = server + 1; other <= run.serverCount; other++) {
        if (!differs(run.linkIndex(server, other)) && !differs(run.linkIndex(other, server))) continue;
        const change = this.linkChanges.get(`${server} ${other}`) ?? { pair: [server, other], timesUs: [] };
        this.linkChanges.set(`${server} ${other}`, change);
        // The two directions are cut by two simultaneous actions, which count as one change.
        if (change.timesUs.at(-1) !== run.nowUs) change.timesUs.push(run.nowUs);
      }
    }
  }

  private onHostChanged({ state, up }: ClusterHost, atUs: number | null): void {
    if (state.kind !== 'server') return;
    const { raft } = state;
    const { id, currentTerm } = raft;
    if (raft.role === 'candidate' && !this.termStarters.has(currentTerm)) this.termStarters.set(currentTerm, id);
    const leads = up && raft.role === 'leader';
    const tenure = this.leading.get(id);
    if (tenure !== undefined && leads && tenure.term === currentTerm) {
      tenure.configuration = raft.configuration;
      return;
    }
    if (tenure !== undefined) this.endTenure(tenure, raft);
    if (leads) this.beginTenure(raft, atUs);
  }

  private beginTenure({ id: server, currentTerm: term, configuration, log }: Leader, electedAtUs: number | null): void {
    const nothingYet = { rounds: [], end: null, asked: new Set<ServerId>(), lastAnswerUs: new Map() };
    const tenure: ObservedLeaderTenure = {
      server,
      term,
      electedAtUs,
      lastIndex: log.lastIndex,
      configuration,
      ...nothingYet,
    };
    this.tenures.push(tenure);
    this.leading.set(server, tenure);
  }

  private endTenure(tenure: ObservedLeaderTenure, after: Server): void {
    const { run } = this;
    const { currentTerm: newTerm, commitIndex } = after;
    const { server: leader, term, configuration } = tenure;
    const server = newTerm > term ? this.termStarters.get(newTerm) : undefined;
    const isRemoved = server !== undefined && !membersOf(configuration).includes(server);
    const isDeaf = server !== undefined && (isRemoved || run.links[run.linkIndex(leader, server)]?.cut === true);
    const disturber = isDeaf ? { server, leader, isRemoved } : null;
    const hasLeft =
      newTerm === term && commitIndex >= after.configurationIndex && !isVoter(after.configuration, leader);
    const leftAtIndex = hasLeft ? commitIndex : null;
    tenure.end = { atUs: run.nowUs, isByAction: run.record.action !== null, disturber, leftAtIndex };
    this.leading.delete(leader);
  }

  private onMessageDelivered({ from, to, message, sentStep }: ClusterEnvelope): void {
    if (message.type === 'AppendEntriesRequest') {
      const tenure = this.leading.get(from);
      if (tenure?.term === message.term && sentStep > this.start.world.step) tenure.asked.add(to);
    } else if (message.type === 'AppendEntriesResponse' && message.success) {
      const tenure = this.leading.get(to);
      if (tenure?.term !== message.term || !tenure.asked.has(from)) return;
      if (message.matchIndex >= tenure.lastIndex) this.countAnswer(tenure, from);
    }
  }

  /**
   * Counts a response towards the next round. A server with a hanging disk answers heartbeats but stores nothing, so it
   * is ignored.
   */
  private countAnswer({ server, rounds, lastAnswerUs, configuration }: ObservedLeaderTenure, from: ServerId): void {
    const { run } = this;
    const hangs = (id: ServerId): boolean => run.host(id).diskSpeed === 'hangs';
    if (hangs(from) || (hangs(server) && !this.start.spec.raft.parallelLeaderWrite)) return;
    lastAnswerUs.set(from, run.nowUs);
    const sinceUs = rounds.at(-1) ?? -1;
    const answered: ServerId[] = [];
    for (const [id, atUs] of lastAnswerUs) if (atUs > sinceUs) answered.push(id);
    if (!isQuorum(configuration, answered)) return;
    rounds.push(run.nowUs);
    const { state } = run.host(server);
    const transfer = state.kind === 'server' && state.raft.role === 'leader' ? state.raft.transfer : null;
    if (transfer !== null) this.transferRounds.push({ atUs: run.nowUs, leader: server, to: transfer.to });
  }
}

function isPairOf(pair: ServerPair, a: ServerId, b: ServerId): boolean {
  return pair.includes(a) && pair.includes(b);
}
