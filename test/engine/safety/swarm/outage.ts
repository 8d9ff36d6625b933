import { openClusterRun } from '#engine/cluster/cluster.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type { ClusterAction, ClusterRun, ClusterSpec } from '#engine/cluster/types.ts';
import { listRepairActions } from '#engine/safety/healing.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { createInvariantMonitor, type InvariantMonitor } from '#engine/safety/monitor.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import type { Operation, Order } from '#raft/command.ts';
import { type Configuration, isQuorum, type ServerId } from '#raft/configuration.ts';

/** A random stream of its own, so that the swarm's runs stay as they are. */
const OUTAGE_STREAM = 30;
export const CLIENT = CLIENT_ADDRESS_BASE + 1;

/** A random cluster after the swarm's faults, in which only a majority has been repaired. */
export class Outage {
  readonly spec: ClusterSpec;
  readonly run: ClusterRun;
  readonly violations: Violation[] = [];
  /** The servers that are up and connected. The others stay crashed or cut off. */
  readonly repaired: readonly ServerId[];
  private readonly random: RandomStream;
  private readonly monitor: InvariantMonitor;
  /** Each configuration that a server has used, with its log index. */
  private readonly configurations = new Map<Configuration, number>();
  private committedConfigurationIndex = 0;
  private waitedUntilUs = 0;

  constructor(seed: number) {
    const { spec, faultySteps } = runSwarm(seed);
    this.spec = spec;
    this.run = openClusterRun(spec);
    this.random = new RandomStream(seed, OUTAGE_STREAM);
    this.monitor = createInvariantMonitor(spec, this.run.world());
    while (this.run.step < faultySteps && this.run.advance()) this.observe();

    if (spec.raft.membership !== 'off' && this.random.chance(70)) this.removeCrashedVoter();

    this.repaired = this.chooseMajority();
    this.repairOnly(this.repaired);
  }

  /** Runs the cluster, by default for the longest election timeout. */
  wait(durationUs = this.spec.electionTimeout.highUs): void {
    this.waitedUntilUs = Math.max(this.waitedUntilUs, this.run.nowUs) + durationUs;
    while (this.run.advance(this.waitedUntilUs)) this.observe();
  }

  submit(operation: Operation, server: ServerId): void {
    this.act({ do: 'tell', address: CLIENT, order: { operation, server } });
  }

  order(server: ServerId, order: Order): void {
    this.act({ do: 'tell', address: server, order });
  }

  private act(action: ClusterAction): void {
    runActionNow(this.run, action);
    this.observe();
  }

  private observe(): void {
    this.violations.push(...this.monitor.observe(this.run));

    for (const { configuration, configurationIndex, commitIndex } of listRaftStates(this.run)) {
      // A snapshot gives its configuration a higher index than the entry had.
      const knownIndex = this.configurations.get(configuration) ?? -1;
      if (configuration.voters.length > 0 && configurationIndex > knownIndex)
        this.configurations.set(configuration, configurationIndex);

      if (configurationIndex > commitIndex) continue;
      this.committedConfigurationIndex = Math.max(this.committedConfigurationIndex, configurationIndex);
    }
  }

  /** Crashes half of the voters, and removes one while a request waits. Random faults rarely line up like this. */
  private removeCrashedVoter(): void {
    this.repairOnly(this.listServers());
    this.wait(4 * this.spec.electionTimeout.highUs);
    const leader = findCurrentLeader(this.run)?.raft;
    if (leader === undefined || leader.configuration.voters.length < 2) return;

    // A leader accepts a change only after it has committed an entry of its term.
    this.submit({ kind: 'set', key: 'x', value: 0 }, leader.id);
    this.wait();

    const { voters } = leader.configuration;
    const followers = this.shuffle(voters.filter((id) => id !== leader.id));
    const crashed = followers.slice(0, Math.floor(voters.length / 2));
    for (const server of crashed) this.act({ do: 'crash', server });

    this.submit(this.random.chance(75) ? { kind: 'get', key: 'x' } : { kind: 'delete', key: 'x' }, leader.id);
    this.wait(this.random.between(0, this.spec.electionTimeout.lowUs));

    const kind = this.random.pick(['removeServer', 'demote'] as const);
    this.order(leader.id, { type: 'ChangeConfiguration', change: { kind, server: this.random.pick(crashed) } });
    this.wait();
  }

  /** Returns a minimal set of servers that has a majority in each configuration that can still come into force. */
  private chooseMajority(): readonly ServerId[] {
    const possible: Configuration[] = [];
    for (const [configuration, index] of this.configurations) {
      if (index >= this.committedConfigurationIndex) possible.push(configuration);
    }
    for (const server of listRaftStates(this.run)) {
      if (server.role === 'leader' && server.change !== null) possible.push(server.change.target);
    }

    let majority = this.listServers();
    const isUp = (id: ServerId): number => Number(this.run.host(id).up);
    const crashedFirst = this.shuffle(majority).sort((a, b) => isUp(a) - isUp(b));
    for (const server of crashedFirst) {
      const others = majority.filter((id) => id !== server);
      if (possible.every((configuration) => isQuorum(configuration, others))) majority = others;
    }
    return majority;
  }

  private repairOnly(servers: readonly ServerId[]): void {
    const faulty = this.listServers().filter((id) => !servers.includes(id));
    for (const action of listRepairActions(this.spec, this.run)) {
      if (!('server' in action && faulty.includes(action.server))) this.act(action);
    }
    if (faulty.length === 0) return;

    this.act({ do: 'partition', groups: [servers, faulty] });
    for (const server of faulty) {
      if (this.run.host(server).up && this.random.chance(50)) this.act({ do: 'crash', server });
    }
  }

  listServers(): readonly ServerId[] {
    return listRaftStates(this.run).map(({ id }) => id);
  }

  private shuffle(servers: readonly ServerId[]): ServerId[] {
    const shuffled: ServerId[] = [];
    for (const id of servers) shuffled.splice(this.random.between(0, shuffled.length), 0, id);
    return shuffled;
  }
}
