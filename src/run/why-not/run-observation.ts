import { openClusterRun } from '../../engine/cluster/cluster.ts';
import type { ClusterAction, ClusterEnvelope, ClusterHost, ClusterRun, World } from '../../engine/cluster/types.ts';
import { StepKind } from '../../engine/simulation/simulation-core.ts';
import { type Configuration, isQuorum, membersOf, type ServerId } from '../../raft/configuration.ts';
import type { Leader } from '../../raft/server.ts';
import { MAX_TRIAL_STEPS, type SlicedComputation, TRIAL_STEPS_PER_SLICE, type TrialStartState } from './future.ts';

/** For so many election timeouts a run is watched to tell whether it has a leader that works. */
const WATCHED_TIMEOUTS = 20;
/** A connection comes and goes if it is cut or restored so often in that time. */
const MIN_FLAPS = 3;
/** So many answers of a majority are no longer luck. A healthy leader gets more than fifty in that time. */
const MIN_QUORUM_ROUNDS = 8;

/** The time in which one server leads one term. */
export interface ObservedLeaderTenure {
  readonly server: ServerId;
  readonly term: number;
  /** Null if it led already when the watching began. */
  readonly electedAtUs: number | null;
  /** Where its log ended then. A follower that has less is still catching up, and cannot help to commit a command. */
  readonly lastIndex: number;
  /** Each time at which a majority had answered it anew. Only then it could have committed a command. */
  readonly rounds: number[];
  /** Null while it leads. */
  end: { readonly atUs: number; readonly isByAction: boolean; readonly disturber: Disturber | null } | null;
  configuration: Configuration;
  /** Who has got a request that it sent while it was watched. Answers to older ones prove nothing. */
  readonly asked: Set<ServerId>;
  readonly lastAnswerUs: Map<ServerId, number>;
}

/** A server that began the term which deposed a leader, because it could not hear that leader. */
interface Disturber {
  readonly server: ServerId;
  readonly leader: ServerId;
  readonly isRemoved: boolean;
}

/** Two servers, the smaller first. */
export type ServerPair = readonly [ServerId, ServerId];

export interface FlappingLink {
  readonly pair: ServerPair;
  /** When the connection was cut or restored. */
  readonly timesUs: number[];
}

/** From the worst to the best. A run `settles` after several leaders, and is `calm` with one change of leader at most. */
export const ClusterHealth = { standsStill: 0, works: 1, settles: 2, calm: 3 } as const;
export type ClusterHealth = (typeof ClusterHealth)[keyof typeof ClusterHealth];

const STOPPING_ACTIONS: readonly ClusterAction['do'][] = ['crash', 'pause', 'wipe'];

/** A run that is played on and watched: who leads when, whether a majority answers, and what gets in the way. */
export class RunObservation {
  readonly start: TrialStartState;
  readonly tenures: ObservedLeaderTenure[] = [];
  /** When the first action of the scenario came. */
  firstActionUs = Infinity;
  /** How often the scenario has crashed or frozen a server. */
  stops = 0;
  private readonly run: ClusterRun;
  private readonly leading = new Map<ServerId, ObservedLeaderTenure>();
  /** By term: the server that was in it first. */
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

  static *observe(start: TrialStartState): SlicedComputation<RunObservation> {
    const { spec, world } = start;
    const observation = new RunObservation(start);
    const untilUs = world.nowUs + WATCHED_TIMEOUTS * spec.electionTimeout.highUs;
    const endUs = (yield* observation.advanceUntil(untilUs, () => false)) ? untilUs : observation.run.nowUs;
    observation.middleUs = (world.nowUs + endUs) / 2;
    return observation;
  }

  /** Where the watching has ended. */
  get world(): World {
    return this.run.world();
  }

  get flapping(): readonly FlappingLink[] {
    return [...this.linkChanges.values()].filter(({ timesUs }) => timesUs.length >= MIN_FLAPS);
  }

  /** The first leader that a majority answers. */
  get firstFollowedLeader(): ObservedLeaderTenure | null {
    const followed = this.tenures.filter(({ rounds }) => rounds.length > 0);
    return followed.sort((a, b) => (a.rounds[0] ?? 0) - (b.rounds[0] ?? 0))[0] ?? null;
  }

  /** Commands can be committed again and again, perhaps by one leader after the other. */
  get makesProgress(): boolean {
    return (
      this.tenures.flatMap(({ rounds }) => rounds.filter((atUs) => atUs > this.middleUs)).length >=
      MIN_QUORUM_ROUNDS / 2
    );
  }

  /** One leader stays for the second half of the time, and its majority needs no connection that comes and goes. */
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

  /** How well it goes, so that two runs can be compared. */
  get health(): ClusterHealth {
    if (!this.isSettled) return this.makesProgress ? ClusterHealth.works : ClusterHealth.standsStill;
    const deposed = this.tenures.filter(({ end }) => end?.isByAction === false);
    return deposed.length > 1 ? ClusterHealth.settles : ClusterHealth.calm;
  }

  /** How many terms this server has begun. */
  countElectionsStartedBy(server: ServerId): number {
    return [...this.termStarters.values()].filter((starter) => starter === server).length;
  }

  /** Plays on until a majority has answered some leader, at most until this time. */
  *awaitLeader(untilUs: number): SlicedComputation<void> {
    const isFound = () => [...this.leading.values()].some(({ rounds }) => rounds.length > 0);
    if (this.firstFollowedLeader === null) yield* this.advanceUntil(untilUs, isFound);
  }

  /** False if it took too many steps. */
  private *advanceUntil(untilUs: number, isEnough: () => boolean): SlicedComputation<boolean> {
    const { run } = this;
    for (let steps = 0; steps < MAX_TRIAL_STEPS; steps++) {
      if (steps % TRIAL_STEPS_PER_SLICE === 0) yield;
      if (isEnough() || !run.advance(untilUs)) return true;
      const { action, after, kind, envelope } = run.record;
      if (action !== null) this.onAction(action);
      if (after !== null) this.onHostChanged(after, run.nowUs);
      if (kind === StepKind.delivery && envelope !== null && after?.paused === false) this.onMessageDelivered(envelope);
      const tenure = after === null || after.paused ? undefined : this.leading.get(after.address);
      if (tenure !== undefined) this.countAnswer(tenure, tenure.server);
    }
    return false;
  }

  private onAction(action: ClusterAction): void {
    const { run, links: before } = this;
    this.firstActionUs = Math.min(this.firstActionUs, run.nowUs);
    if (STOPPING_ACTIONS.includes(action.do)) this.stops++;
    this.links = run.links;
    if (run.links === before || run.links.length !== before.length) return;
    const differs = (index: number): boolean => before[index]?.cut !== run.links[index]?.cut;
    for (let one = 1; one <= run.serverCount; one++) {
      for (let other = one + 1; other <= run.serverCount; other++) {
        if (!differs(run.linkIndex(one, other)) && !differs(run.linkIndex(other, one))) continue;
        const change = this.linkChanges.get(`${one} ${other}`) ?? { pair: [one, other], timesUs: [] };
        this.linkChanges.set(`${one} ${other}`, change);
        // The two directions are cut by two actions at the same time.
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
    if (tenure !== undefined) this.endTenure(tenure, currentTerm);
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

  private endTenure(tenure: ObservedLeaderTenure, newTerm: number): void {
    const { run } = this;
    const { server: leader, term, configuration } = tenure;
    const server = newTerm > term ? this.termStarters.get(newTerm) : undefined;
    const isRemoved = server !== undefined && !membersOf(configuration).includes(server);
    const isDeaf = server !== undefined && (isRemoved || run.links[run.linkIndex(leader, server)]?.cut === true);
    const disturber = isDeaf ? { server, leader, isRemoved } : null;
    tenure.end = { atUs: run.nowUs, isByAction: run.record.action !== null, disturber };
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

  /** A disk that hangs lets its server answer heartbeats, but never store a command. */
  private countAnswer({ server, rounds, lastAnswerUs, configuration }: ObservedLeaderTenure, from: ServerId): void {
    const { run } = this;
    const hangs = (id: ServerId): boolean => run.host(id).diskSpeed === 'hangs';
    if (hangs(from) || (hangs(server) && !this.start.spec.raft.parallelLeaderWrite)) return;
    lastAnswerUs.set(from, run.nowUs);
    const sinceUs = rounds.at(-1) ?? -1;
    const answered: ServerId[] = [];
    for (const [id, atUs] of lastAnswerUs) if (atUs > sinceUs) answered.push(id);
    if (isQuorum(configuration, answered)) rounds.push(run.nowUs);
  }
}

function isPairOf(pair: ServerPair, one: ServerId, other: ServerId): boolean {
  return pair.includes(one) && pair.includes(other);
}
