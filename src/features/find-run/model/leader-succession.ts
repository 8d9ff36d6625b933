import { at } from '#base/assert.ts';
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

  leads(server: number): boolean {
    return this.serverAt(server)?.role === 'leader';
  }

  /** Returns those voters whose latest vote went to this server. */
  listSupporters(server: number, voters: readonly number[]): readonly number[] {
    return voters.filter((id) => this.serverAt(id)?.votedFor === server);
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

function getKey(write: number): string {
  return at(KEYS, write % KEYS.length);
}

const MAX_LEADERS = 6;

/**
 * Faults that strike right after a change of state, and the percentage of runs that have each. A run has only some,
 * because one fault can mask another.
 */
const STRIKE_PERCENT = {
  /** A server restarts right after it has voted or appended. */
  reboot: 50,
  /** The next candidate is a server that has missed the last election or the last entry. */
  rival: 70,
  /** The first leaders are replaced before they have replicated their first entry. */
  strand: 60,
  /** A leader reaches only the servers that voted for it. */
  isolate: 50,
  /** A leader hands over, and does not hear of the election. */
  transfer: 50,
  /** A client reads from a server that has missed the last write. */
  staleRead: 30,
};
type Strike = keyof typeof STRIKE_PERCENT;
const STRIKES = Object.keys(STRIKE_PERCENT) as Strike[];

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
  private strikes: readonly Strike[] = [];
  /** The number of leaders in this run that are still to be stranded. */
  private strandsLeft = 0;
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
    this.strikes = this.sampleStrikes();
    this.strandsLeft = this.strikes.includes('strand') ? this.dice.pick([1, 2, 2]) : 0;

    for (const action of this.origin.faults) script.perform(action);
    for (let index = 0; index < MAX_LEADERS && !script.isFound; index++) this.simulateLeaderPeriod(script, index === 0);
    this.events += Math.max(1, script.actions.length);
    this.depth = Math.max(this.depth, script.actions.length);
    return script.isFound ? script.actions : null;
  }

  /** Edited code and custom rules get none: they are graded, and different runs could change a grade. */
  private sampleStrikes(): readonly Strike[] {
    const { code, rules } = this.origin.spec;
    if (code !== undefined || rules !== undefined) return [];
    return STRIKES.filter((strike) => this.dice.chance(STRIKE_PERCENT[strike]));
  }

  private strikesNow(strike: Strike): boolean {
    return this.strikes.includes(strike) && this.dice.chance(90);
  }

  private simulateLeaderPeriod(script: ScriptedRunBuilder, isFirst: boolean): void {
    const { dice } = this;
    const { run } = script;
    const servers = this.shuffled(run.hosts.map(({ address }) => address).filter((address) => !isClient(address)));
    const last = findCurrentLeader(run)?.raft.id;
    const staysLeader = isFirst && last !== undefined && dice.chance(70);
    const leader = staysLeader ? last : (this.chooseRival(script, servers) ?? servers.find((id) => id !== last));
    if (leader === undefined) return;

    const others = servers.filter((id) => id !== leader);
    const since = run.step;
    if (leader !== last) {
      if (last !== undefined && this.strikesNow('transfer')) this.transfer(script, last, leader, others);
      this.elect(script, leader, others);
    }
    if (!script.leads(leader)) return;

    if (this.strandsLeft > 0) {
      this.strandsLeft--;
      return this.submitRequest(script, leader);
    }

    for (let rounds = dice.pick([1, 1, 2]); rounds > 0; rounds--) {
      if (dice.chance(this.changePercent > 0 ? 85 : 60)) this.submitRequest(script, leader);
      for (const follower of this.chooseReached(script, leader, others)) {
        if (dice.chance(this.shortenPercent)) this.replicatePrefix(script, leader, follower);
        else this.replicate(script, leader, follower, since);
        this.maybeReboot(script, follower);
      }
      if (this.origin.spec.clients > 0) script.exchangeMessages(leader, [SCRIPTED_CLIENT_ADDRESS], since);
    }
    if (this.strikesNow('staleRead')) this.readAfterMissedWrite(script, leader, others);
  }

  private chooseReached(script: ScriptedRunBuilder, leader: number, others: readonly number[]): readonly number[] {
    if (this.strikesNow('isolate')) return script.listSupporters(leader, others);
    return this.dice.chance(40) ? [] : this.shuffled(others).slice(0, this.dice.between(1, others.length));
  }

  private chooseRival(script: ScriptedRunBuilder, servers: readonly number[]): number | undefined {
    const leader = findCurrentLeader(script.run)?.raft;
    if (leader === undefined || !this.strikesNow('rival')) return undefined;

    const { currentTerm, log } = leader;
    return (
      servers.find((id) => script.serverAt(id)?.currentTerm !== currentTerm) ??
      servers.find((id) => script.serverAt(id)?.log.termAt(log.lastIndex) !== log.lastTerm)
    );
  }

  private transfer(script: ScriptedRunBuilder, leader: number, to: number, voters: readonly number[]): void {
    if (!this.origin.spec.raft.leadershipTransfer) return;

    const since = script.run.step;
    script.perform({ do: 'tell', address: leader, order: { type: 'TransferLeadership', to } });
    script.exchangeMessages(leader, [to], 0, () => script.serverAt(to)?.role === 'candidate');
    const reached = voters.filter((id) => id !== leader);
    script.exchangeMessages(to, reached, since);
  }

  /** Requests votes from one voter at a time, so that the last ones never hear of the new term. */
  private elect(script: ScriptedRunBuilder, server: number, voters: readonly number[]): void {
    const { run } = script;
    if (!run.host(server).up) script.perform({ do: 'restart', server });
    const term = highestTerm(run);
    const voteRequest = listDeliverableMessages(run).find(
      ({ to, message }) => to === server && message.type === 'RequestVoteRequest' && message.term === term,
    );
    const leads = (): boolean => script.leads(server);
    // A rival campaigns for a term that is taken. A deposed leader cannot, as it has no election timer.
    const catchesUp = script.serverAt(server)?.currentTerm !== term && (leads() || !this.strikes.includes('rival'));
    if (voteRequest !== undefined && catchesUp) script.deliver(voteRequest);

    for (let tries = 0; tries < 2 && !leads(); tries++) {
      const since = run.step;
      if (!this.fireTimer(script, server, ELECTION_TIMER)) return;
      // With PreVote, the first voters are asked again for their real votes.
      for (let count = 1; count <= voters.length; count++)
        script.exchangeMessages(server, voters.slice(0, count), since, leads);
    }
    for (const voter of script.listSupporters(server, voters)) this.maybeReboot(script, voter);
  }

  private maybeReboot(script: ScriptedRunBuilder, server: number): void {
    if (!this.strikesNow('reboot')) return;
    script.perform({ do: 'crash', server });
    script.perform({ do: 'restart', server });
  }

  /** Commits a write without one server, preferably a deposed leader, and then reads from that server. */
  private readAfterMissedWrite(script: ScriptedRunBuilder, leader: number, others: readonly number[]): void {
    const { run } = script;
    const stale = others.find((id) => script.leads(id)) ?? others[0];
    if (stale === undefined || this.origin.spec.clients === 0) return;

    const key = this.submitWrite(script, leader);
    script.exchangeMessages(leader, [...others.filter((id) => id !== stale), SCRIPTED_CLIENT_ADDRESS], 0);

    // Let time pass: linearizability only constrains a read that begins strictly after the write was answered.
    const later = listDeliverableMessages(run).find(
      ({ from, to, dueAtUs }) => dueAtUs > run.nowUs && from !== stale && to !== stale,
    );
    if (later !== undefined) script.deliver(later);

    // A follower has to ask the leader for the read index, whereas a deposed leader must not hear of its successor.
    const contacts = script.leads(stale) ? [] : [leader];
    const since = run.step;
    script.submitCommand(stale, { kind: 'get', key }, this.dice.pick(['readIndex', 'lease']));
    script.exchangeMessages(stale, [SCRIPTED_CLIENT_ADDRESS, ...contacts], since);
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
      if (reads) script.submitCommand(leader, { kind: 'get', key: getKey(dice.between(0, this.writes - 1)) });
      else this.submitWrite(script, leader);
    }
  }

  /** Sends the leader a write of a new value, and returns its key. */
  private submitWrite(script: ScriptedRunBuilder, leader: number): string {
    const key = getKey(this.writes++);
    script.submitCommand(leader, { kind: 'set', key, value: this.writes });
    return key;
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
