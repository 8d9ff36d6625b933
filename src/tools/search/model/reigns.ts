import { findCurrentLeader, highestTerm } from '../../../engine/cluster/leader.ts';
import {
  type ClusterAction,
  type ClusterEnvelope,
  type ClusterRun,
  ELECTION_TIMER,
  HEARTBEAT_TIMER,
} from '../../../engine/cluster/types.ts';
import type { InvariantMonitor } from '../../../engine/safety/monitor.ts';
import { sampleConfigurationChange } from '../../../engine/safety/swarm/faults.ts';
import type { RandomStream } from '../../../engine/safety/swarm/random-stream.ts';
import { runActionNow } from '../../../engine/simulation/actions.ts';
import { CLIENT_ADDRESS_BASE, isClient } from '../../../engine/simulation/types.ts';
import { toMessageRef } from '../../../engine/simulation/world.ts';
import type { Operation, ReadMode } from '../../../raft/command.ts';
import type { Server } from '../../../raft/server.ts';
import { messagesUnderWay, type Opening, type Wanted } from './moves.ts';

/** The client that sends the commands of a script. */
export const CLIENT = CLIENT_ADDRESS_BASE + 1;

/** With a broken rule, two servers can answer each other for ever. */
const LONGEST_TALK = 30;

/** Plays a run in strides of several events, and writes them down. It ends at the first event that has what is wanted. */
export class Script {
  readonly actions: ClusterAction[] = [];
  readonly run: ClusterRun;
  isFound = false;
  private readonly opening: Opening;
  private readonly monitor: InvariantMonitor;
  private readonly wanted: Wanted;

  constructor(opening: Opening, wanted: Wanted = () => false) {
    ({ run: this.run, monitor: this.monitor } = opening.open());
    this.opening = opening;
    this.wanted = wanted;
  }

  take(action: ClusterAction): void {
    if (this.isFound) return;
    runActionNow(this.run, action);
    this.actions.push(action);
    this.isFound = this.wanted(this.run, this.monitor.observe(this.run), this.opening.spec);
  }

  deliver(envelope: ClusterEnvelope): void {
    this.take({ do: 'takeMessage', message: toMessageRef(envelope) });
  }

  /** What this server and the others have sent each other after step `since` arrives in its order, and so do the answers. */
  talk(server: number, others: readonly number[], since: number, isOver = (): boolean => false): void {
    const { run } = this;
    const isBetween = ({ from, to, sentStep }: ClusterEnvelope): boolean =>
      sentStep > since && run.host(to).up && (from === server || to === server) && others.includes(from + to - server);
    for (let left = LONGEST_TALK; left > 0 && !this.isFound && !isOver(); left--) {
      const [write] = [server, ...others].flatMap((address) => run.host(address).writes);
      if (write !== undefined) {
        this.take({ do: 'takeWrite', server: write.owner, write: write.ordinal });
        continue;
      }
      const possible = messagesUnderWay(run).filter(isBetween);
      if (possible.length === 0) return;
      this.deliver(possible.reduce((a, b) => (b.sentStep < a.sentStep ? b : a)));
    }
  }

  /** The client sends a command to this server. It arrives, and so does an answer that needs no other server. */
  ask(server: number, operation: Operation, read?: ReadMode): void {
    const since = this.run.step;
    this.take({ do: 'tell', address: CLIENT, order: { operation, server, ...(read !== undefined && { read }) } });
    this.talk(server, [CLIENT], since);
  }

  serverAt(address: number): Server | null {
    const { up, state } = this.run.host(address);
    return up && state.kind === 'server' ? state.raft : null;
  }
}

/** Each write has a key of its own, so that a read shows whether it is still there. */
const KEYS = ['x', 'y', 'z', 'u', 'v', 'w'];

const MOST_REIGNS = 6;

/**
 * Random runs in which one leader follows the other, and each gets its entries to only some of the servers. That is how
 * committed entries get lost, as in figure 8 of the paper. Runs that are drawn event by event seldom get through so many
 * elections.
 */
export class Reigns {
  private readonly opening: Opening;
  private readonly wanted: Wanted;
  private readonly dice: RandomStream;
  private writes = 0;
  /** In this run: how many of a hundred orders change the configuration. */
  private changes = 0;
  readonly states = 0;
  events = 0;
  depth = 0;

  constructor(opening: Opening, wanted: Wanted, dice: RandomStream) {
    this.opening = opening;
    this.wanted = wanted;
    this.dice = dice;
  }

  /** Plays one run. Returns its events if the last one has what is wanted. */
  play(): readonly ClusterAction[] | null {
    const script = new Script(this.opening, this.wanted);
    this.writes = 0;
    this.changes = this.opening.spec.raft.membership === 'off' ? 0 : this.dice.pick([0, 50, 100, 100]);
    for (const action of this.opening.faults) script.take(action);
    for (let nth = 0; nth < MOST_REIGNS && !script.isFound; nth++) this.reign(script, nth === 0);
    this.events += Math.max(1, script.actions.length);
    this.depth = Math.max(this.depth, script.actions.length);
    return script.isFound ? script.actions : null;
  }

  private reign(script: Script, isFirst: boolean): void {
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
      if (dice.chance(this.changes > 0 ? 85 : 60)) this.order(script, leader);
      const reached = dice.chance(40) ? [] : this.shuffled(others).slice(0, dice.between(1, others.length));
      for (const follower of reached) this.replicate(script, leader, follower, since);
      if (this.opening.spec.clients > 0) script.talk(leader, [CLIENT], since);
    }
  }

  /** The server asks one voter after the other, so that the last ones hear nothing of its term. */
  private elect(script: Script, server: number, voters: readonly number[]): void {
    const { run } = script;
    if (!run.host(server).up) script.take({ do: 'restart', server });
    const term = highestTerm(run);
    const news = messagesUnderWay(run).find(
      ({ to, message }) => to === server && message.type === 'RequestVoteRequest' && message.term === term,
    );
    if (news !== undefined && script.serverAt(server)?.currentTerm !== term) script.deliver(news);
    const leads = (): boolean => script.serverAt(server)?.role === 'leader';
    for (let tries = 0; tries < 2 && !leads(); tries++) {
      const since = run.step;
      if (!this.fire(script, server, ELECTION_TIMER)) return;
      // With PreVote the first voters are asked once more, for their real votes.
      for (let count = 1; count <= voters.length; count++) script.talk(server, voters.slice(0, count), since, leads);
    }
  }

  /** A client or an administrator wants something of the leader. */
  private order(script: Script, leader: number): void {
    const { dice } = this;
    const { spec } = this.opening;
    if (dice.chance(this.changes)) {
      const change = dice.chance(80)
        ? this.oneVoter(script, leader)
        : sampleConfigurationChange(script.run, spec, dice);
      if (change !== null) script.take(change);
    } else if (spec.clients > 0) {
      const reads = this.writes > 0 && dice.chance(25);
      const key = KEYS[(reads ? dice.between(0, this.writes - 1) : this.writes++) % KEYS.length] ?? 'x';
      script.ask(leader, reads ? { kind: 'get', key } : { kind: 'set', key, value: this.writes });
    }
  }

  /** One server is removed or, if it does not vote yet, added. */
  private oneVoter(script: Script, leader: number): ClusterAction {
    const server = this.dice.between(1, this.opening.spec.servers);
    const kind = script.serverAt(leader)?.configuration.voters.includes(server) === true ? 'removeServer' : 'addServer';
    return { do: 'tell', address: leader, order: { type: 'ChangeConfiguration', change: { kind, server } } };
  }

  private replicate(script: Script, leader: number, follower: number, since: number): void {
    const { step } = script.run;
    script.talk(leader, [follower], since);
    if (script.run.step === step && this.fire(script, leader, HEARTBEAT_TIMER)) script.talk(leader, [follower], since);
  }

  /** False if the timer does not run. */
  private fire(script: Script, server: number, timer: number): boolean {
    const { run } = script;
    const isArmed = run.timers.dueUs[run.timerIndex(server, timer)] !== Infinity;
    if (isArmed) script.take({ do: 'takeTimer', server, timer });
    return isArmed;
  }

  private shuffled(servers: readonly number[]): readonly number[] {
    const mixed: number[] = [];
    for (const server of servers) mixed.splice(this.dice.between(0, mixed.length), 0, server);
    return mixed;
  }
}
