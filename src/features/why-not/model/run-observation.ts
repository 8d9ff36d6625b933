import type { Job } from '#base/job.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import {
  type ClusterAction,
  type ClusterEnvelope,
  type ClusterHost,
  type ClusterRun,
  isClientOrder,
  type World,
} from '#engine/cluster/types.ts';
import { StepKind } from '#engine/simulation/simulation-core.ts';
import type { Address } from '#engine/simulation/types.ts';
import { type Configuration, isQuorum, isVoter, membersOf, type ServerId } from '#raft/configuration.ts';
import type { Leader, Server } from '#raft/server.ts';
import { MAX_TRIAL_STEPS, TRIAL_STEPS_PER_SLICE } from './future.ts';
import type { TrialStartState } from './trial-start.ts';

/** A link counts as flapping if it is cut or restored this often during the observation. */
const MIN_FLAPS = 3;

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

/** A server that could not hear a leader and therefore started the term that deposed it. */
interface Disturber {
  readonly server: ServerId;
  readonly leader: ServerId;
  readonly isRemoved: boolean;
}

/** Two addresses, the smaller one first. */
export type ServerPair = readonly [ServerId, ServerId];

interface FlappingLink {
  readonly pair: ServerPair;
  /** The times at which the link was cut or restored. */
  readonly timesUs: number[];
}

/** A command of a client. `request` is null if it was never sent, because it was meant for a leader and none led. */
export interface ObservedCommand {
  readonly client: Address;
  readonly request: number | null;
  readonly atUs: number;
  readonly isRead: boolean;
}

/** Simulates a run forward and records who is leader when, whether a majority responds, and what clients send. */
export class RunObservation {
  readonly start: TrialStartState;
  readonly tenures: ObservedLeaderTenure[] = [];
  /** The time of the first scripted action, or Infinity if there was none. */
  firstActionUs = Infinity;
  readonly commands: ObservedCommand[] = [];
  /** The time up to which the run has been observed. */
  endUs: number;
  private readonly run: ClusterRun;
  private readonly leading = new Map<ServerId, ObservedLeaderTenure>();
  /** For each term, the server that started it. */
  private readonly termStarters = new Map<number, ServerId>();
  private readonly linkChanges = new Map<string, FlappingLink>();
  private links: World['links'];

  private constructor(start: TrialStartState) {
    const { spec, world } = start;
    this.start = start;
    this.run = openClusterRun(spec, world);
    this.links = world.links;
    this.endUs = world.nowUs;
    for (const host of world.hosts) this.onHostChanged(host, null);
  }

  static *observe(start: TrialStartState, forUs: number): Job<RunObservation> {
    const observation = new RunObservation(start);
    yield* observation.advanceUntil(start.world.nowUs + forUs, () => false);
    return observation;
  }

  get events(): number {
    return this.run.step - this.start.world.step;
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

  countElectionsStartedBy(server: ServerId): number {
    return [...this.termStarters.values()].filter((starter) => starter === server).length;
  }

  /** Advances until a majority has responded to some leader, or until the given time. */
  *awaitLeader(untilUs: number): Job {
    const isFound = () => [...this.leading.values()].some(({ rounds }) => rounds.length > 0);
    if (this.firstFollowedLeader === null) yield* this.advanceUntil(untilUs, isFound);
  }

  /** Advances until the given time or until `isEnough` is true, or up to the step limit. */
  private *advanceUntil(untilUs: number, isEnough: () => boolean): Job {
    const { run } = this;
    for (let steps = 0; steps < MAX_TRIAL_STEPS; steps++) {
      if (steps % TRIAL_STEPS_PER_SLICE === 0) yield;
      if (isEnough()) return;
      const hasAdvanced = run.advance(untilUs);
      this.endUs = hasAdvanced ? run.nowUs : untilUs;
      if (!hasAdvanced) return;
      const { action, after, kind, envelope } = run.record;
      if (action !== null) this.onAction(action);
      // The response counts before the change that it causes: a leader may commit its own removal and step down at once.
      if (kind === StepKind.delivery && envelope !== null && after?.paused === false) this.onMessageDelivered(envelope);
      if (after !== null) this.onHostChanged(after, run.nowUs);
      const tenure = after === null || after.paused ? undefined : this.leading.get(after.address);
      if (tenure !== undefined) this.countAnswer(tenure, tenure.server);
    }
  }

  private onAction(action: ClusterAction): void {
    const { run, links: before } = this;
    this.firstActionUs = Math.min(this.firstActionUs, run.nowUs);
    if (action.do === 'tell' && isClientOrder(action.order)) {
      const state = run.record.after?.state;
      const request = state?.kind === 'client' ? state.requestCount : null;
      const isRead = action.order.operation.kind === 'get';
      this.commands.push({ client: action.address, request, atUs: run.nowUs, isRead });
    }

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
  }
}
