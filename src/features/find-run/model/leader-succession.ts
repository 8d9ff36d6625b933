import { findCurrentLeader, highestTerm } from '#engine/cluster/leader.ts';
import { type ClusterAction, type ClusterEnvelope, ELECTION_TIMER, HEARTBEAT_TIMER } from '#engine/cluster/types.ts';
import type { InvariantMonitor } from '#engine/safety/monitor.ts';
import { sampleConfigurationChange } from '#engine/safety/swarm/faults.ts';
import type { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { isClient } from '#engine/simulation/types.ts';
import { toMessageRef } from '#engine/simulation/world.ts';
import { MAX_EXCHANGE_EVENTS, RunDriver, SCRIPTED_CLIENT_ADDRESS } from '#languages/driver/model/run-driver.ts';
import {
  countEntries,
  listDeliverableMessages,
  type SearchGoalPredicate,
  type SearchStartCheckpoint,
} from './moves.ts';

/** Builds a run from high-level steps and records its actions. It stops at the first event that satisfies the goal. */
export class ScriptedRunBuilder extends RunDriver {
  private readonly origin: SearchStartCheckpoint;
  private readonly monitor: InvariantMonitor;
  private readonly wanted: SearchGoalPredicate;

  constructor(origin: SearchStartCheckpoint, wanted: SearchGoalPredicate = () => false) {
    const { run, monitor } = origin.open();
    super(run);
    this.monitor = monitor;
    this.origin = origin;
    this.wanted = wanted;
  }

  get isFound(): boolean {
    return this.isStopped;
  }

  protected observe(): void {
    this.isStopped = this.wanted(this.run, this.monitor.observe(this.run), this.origin.spec);
  }

  protected listDeliverable(): readonly ClusterEnvelope[] {
    return listDeliverableMessages(this.run);
  }
}

/** Each write uses its own key, so that a read shows whether it survived. */
const KEYS = ['x', 'y', 'z', 'u', 'v', 'w'];

const MAX_LEADERS = 6;

/**
 * Generates random runs with a succession of leaders, each replicating to only some servers. That is how committed
 * entries get lost, as in figure 8 of the Raft paper. Runs sampled event by event rarely get through that many
 * elections.
 */
export class LeaderSuccessionGenerator {
  private readonly origin: SearchStartCheckpoint;
  private readonly wanted: SearchGoalPredicate;
  private readonly dice: RandomStream;
  private writes = 0;
  /** The percentage of requests in this run that change the configuration. */
  private changePercent = 0;
  /** The percentage of followers in this run that get only a part of what they lack. */
  private shortenPercent = 0;
  readonly states = 0;
  events = 0;
  depth = 0;

  constructor(origin: SearchStartCheckpoint, wanted: SearchGoalPredicate, dice: RandomStream) {
    this.origin = origin;
    this.wanted = wanted;
    this.dice = dice;
  }

  /** Generates one run. Returns its events if the last one satisfies the goal. */
  play(): readonly ClusterAction[] | null {
    const script = new ScriptedRunBuilder(this.origin, this.wanted);
    this.writes = 0;
    this.changePercent = this.origin.spec.raft.membership === 'off' ? 0 : this.dice.pick([0, 50, 100, 100]);
    this.shortenPercent = this.dice.pick([0, 0, 40]);
    for (const action of this.origin.faults) script.perform(action);
    for (let index = 0; index < MAX_LEADERS && !script.isFound; index++) this.simulateLeaderPeriod(script, index === 0);
    this.events += Math.max(1, script.actions.length);
    this.depth = Math.max(this.depth, script.actions.length);
    return script.isFound ? script.actions : null;
  }

  private simulateLeaderPeriod(script: ScriptedRunBuilder, isFirst: boolean): void {
    const { dice } = this;
    const { run } = script;
    const servers = this.shuffled(run.hosts.map(({ address }) => address).filter((address) => !isClient(address)));
    const last = findCurrentLeader(run)?.raft.id;
    const leader = isFirst && last !== undefined && dice.chance(70) ? last : servers.find((id) => id !== last);
    if (leader === undefined) return;

    const others = servers.filter((id) => id !== leader);
    const since = run.step;
    if (leader !== last) this.elect(script, leader, others);
    if (script.serverAt(leader)?.role !== 'leader') return;

    for (let rounds = dice.pick([1, 1, 2]); rounds > 0; rounds--) {
      if (dice.chance(this.changePercent > 0 ? 85 : 60)) this.submitRequest(script, leader);
      const reached = dice.chance(40) ? [] : this.shuffled(others).slice(0, dice.between(1, others.length));
      for (const follower of reached) {
        if (dice.chance(this.shortenPercent)) this.replicatePrefix(script, leader, follower);
        else this.replicate(script, leader, follower, since);
      }
      if (this.origin.spec.clients > 0) script.exchangeMessages(leader, [SCRIPTED_CLIENT_ADDRESS], since);
    }
  }

  /** Requests votes from one voter at a time, so that the last ones never hear of the new term. */
  private elect(script: ScriptedRunBuilder, server: number, voters: readonly number[]): void {
    const { run } = script;
    if (!run.host(server).up) script.perform({ do: 'restart', server });
    const term = highestTerm(run);
    const voteRequest = listDeliverableMessages(run).find(
      ({ to, message }) => to === server && message.type === 'RequestVoteRequest' && message.term === term,
    );
    if (voteRequest !== undefined && script.serverAt(server)?.currentTerm !== term) script.deliver(voteRequest);
    const leads = (): boolean => script.serverAt(server)?.role === 'leader';
    for (let tries = 0; tries < 2 && !leads(); tries++) {
      const since = run.step;
      if (!this.fireTimer(script, server, ELECTION_TIMER)) return;
      // With PreVote, the first voters are asked again for their real votes.
      for (let count = 1; count <= voters.length; count++)
        script.exchangeMessages(server, voters.slice(0, count), since, leads);
    }
  }

  /** Sends the leader a client command or a configuration change. */
  private submitRequest(script: ScriptedRunBuilder, leader: number): void {
    const { dice } = this;
    const { spec } = this.origin;
    if (dice.chance(this.changePercent)) {
      const change = dice.chance(80)
        ? this.createSingleServerChange(script, leader)
        : sampleConfigurationChange(script.run, spec, dice);
      if (change !== null) script.perform(change);
    } else if (spec.clients > 0) {
      const reads = this.writes > 0 && dice.chance(25);
      const key = KEYS[(reads ? dice.between(0, this.writes - 1) : this.writes++) % KEYS.length] ?? 'x';
      script.submitCommand(leader, reads ? { kind: 'get', key } : { kind: 'set', key, value: this.writes });
    }
  }

  /** Returns an action that removes a random server or, if it is not a voter, adds it. */
  private createSingleServerChange(script: ScriptedRunBuilder, leader: number): ClusterAction {
    const server = this.dice.between(1, this.origin.spec.servers);
    const kind = script.serverAt(leader)?.configuration.voters.includes(server) === true ? 'removeServer' : 'addServer';
    return { do: 'tell', address: leader, order: { type: 'ChangeConfiguration', change: { kind, server } } };
  }

  private replicate(script: ScriptedRunBuilder, leader: number, follower: number, since: number): void {
    const { step } = script.run;
    script.exchangeMessages(leader, [follower], since);
    if (script.run.step === step && this.fireTimer(script, leader, HEARTBEAT_TIMER))
      script.exchangeMessages(leader, [follower], since);
  }

  /** Lets the leader find where the logs match, and shortens each request. They carry its current commit index. */
  private replicatePrefix(script: ScriptedRunBuilder, leader: number, follower: number): void {
    const since = script.run.step;
    if (!this.fireTimer(script, leader, HEARTBEAT_TIMER)) return;
    for (let left = MAX_EXCHANGE_EVENTS; left > 0 && !script.isFound; left--) {
      const next = script.findNextMessage(leader, [follower], since);
      if (next === null) return;
      const count = countEntries(next);
      if (count > 0)
        script.perform({ do: 'shorten', message: toMessageRef(next), keep: this.dice.between(0, count - 1) });
      script.deliver(next);
    }
  }

  /** Fires a timer. Returns false if it is not armed. */
  private fireTimer(script: ScriptedRunBuilder, server: number, timer: number): boolean {
    const { run } = script;
    const isArmed = run.timers.dueUs[run.timerIndex(server, timer)] !== Infinity;
    if (isArmed) script.perform({ do: 'takeTimer', server, timer });
    return isArmed;
  }

  private shuffled(servers: readonly number[]): readonly number[] {
    const mixed: number[] = [];
    for (const server of servers) mixed.splice(this.dice.between(0, mixed.length), 0, server);
    return mixed;
  }
}
