import { openClusterRun } from '#engine/cluster/cluster.ts';
import { getRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import {
  type ClusterAction,
  type ClusterEnvelope,
  type ClusterRun,
  type ClusterSpec,
  ELECTION_TIMER,
  HEARTBEAT_TIMER,
  type World,
} from '#engine/cluster/types.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import { messagesInFlight, toMessageRef } from '#engine/simulation/world.ts';
import type { Server } from '#raft/server.ts';

/** A moment of a script: its election timers are frozen, and its delayed messages are held. */
export interface Moment {
  readonly spec: ClusterSpec;
  readonly world: World;
}

type Listener = (before: Server, after: Server) => void;

/** The judge's handle on the engine. It uses nothing from `src/analysis`, which is what it judges. */
export class Cluster {
  readonly run: ClusterRun;
  readonly ids: readonly number[];
  readonly dice: RandomStream;
  readonly timeoutUs: number;
  private readonly spec: ClusterSpec;
  private readonly listeners: Listener[] = [];

  constructor({ spec, world }: Moment, seed: number) {
    this.spec = spec;
    this.run = openClusterRun({ ...spec, seed: 1000 + seed, actions: [] }, world);
    this.ids = listRaftStates(world).map(({ id }) => id);
    this.dice = new RandomStream(seed, 97);
    this.timeoutUs = spec.electionTimeout.highUs;
  }

  server(id: number): Server {
    return getRaftState(this.run.host(id)) as Server;
  }

  isRunning(id: number): boolean {
    const { up, paused } = this.run.host(id);
    return up && !paused;
  }

  listLeaders(): number[] {
    return this.ids.filter((id) => this.isRunning(id) && this.server(id).role === 'leader');
  }

  /** Calls the listener whenever a step changes a server. */
  listen(listener: Listener): void {
    this.listeners.push(listener);
  }

  private notify(): void {
    const before = getRaftState(this.run.record.before);
    const after = getRaftState(this.run.record.after);
    if (before !== null && after !== null) for (const listener of this.listeners) listener(before, after);
  }

  act(action: ClusterAction): void {
    runActionNow(this.run, action);
    this.notify();
  }

  /** Lets a frozen election timer run, with a timeout of this cluster's seed. */
  startTimer(id: number): void {
    if (!this.isRunning(id) || this.run.host(id).frozen[ELECTION_TIMER] !== true) return;
    const { parkedUs } = this.run.timers;
    const index = this.run.timerIndex(id, ELECTION_TIMER);
    const { lowUs, highUs } = this.spec.electionTimeout;
    if ((parkedUs[index] ?? -1) >= 0) parkedUs[index] = this.dice.between(lowUs, highUs);
    this.act({ do: 'unfreezeTimer', server: id, timer: ELECTION_TIMER });
  }

  startTimers(): this {
    for (const id of this.ids) this.startTimer(id);
    return this;
  }

  releaseDelayed(): this {
    for (const envelope of [...this.run.held]) this.act({ do: 'release', message: toMessageRef(envelope) });
    return this;
  }

  repair(): this {
    this.act({ do: 'healAll' });
    for (const server of this.ids) {
      if (this.run.host(server).paused) this.act({ do: 'resume', server });
      if (!this.run.host(server).up) this.act({ do: 'restart', server });
    }
    return this;
  }

  drop(matches: (envelope: ClusterEnvelope) => boolean): void {
    for (const envelope of messagesInFlight(this.run.world()))
      if (matches(envelope)) this.act({ do: 'drop', message: toMessageRef(envelope) });
  }

  submit(server: number, value: number): void {
    const order = { operation: { kind: 'set', key: 'y', value }, server } as const;
    this.act({ do: 'tell', address: CLIENT_ADDRESS_BASE + 1, order });
  }

  runFor(durationUs: number): this {
    const untilUs = this.run.nowUs + durationUs;
    while (this.run.advance(untilUs)) this.notify();
    return this;
  }

  /**
   * Whether a server is elected if only its own timer runs, and only the messages of its elections get through. A leader
   * restarts first. With `isImmediate`, its timer fires at once each time, so that nobody forgets a leader.
   */
  elects(id: number, isImmediate = false): boolean {
    if (!this.isRunning(id)) return false;
    if (this.server(id).role === 'leader') {
      this.act({ do: 'crash', server: id });
      this.act({ do: 'restart', server: id });
    }
    for (const server of this.ids) {
      if (server === id) continue;
      this.act({ do: 'freezeTimer', server, timer: ELECTION_TIMER });
      this.act({ do: 'freezeTimer', server, timer: HEARTBEAT_TIMER });
    }
    if (!isImmediate) this.startTimer(id);

    const isForeign = ({ from, to, message }: ClusterEnvelope): boolean =>
      !message.type.includes('Vote') || (message.type.endsWith('Request') ? from : to) !== id;
    const isRefusal = ({ message }: ClusterEnvelope): boolean => 'voteGranted' in message && !message.voteGranted;
    for (let round = 0; round < 8; round++) {
      const untilUs = this.run.nowUs + (isImmediate ? 9000 : this.timeoutUs);
      // Under a broken rule, a refusal that arrives first can end every election, so the last rounds lose refusals.
      const isLost = (envelope: ClusterEnvelope): boolean => isForeign(envelope) || (round >= 6 && isRefusal(envelope));
      do this.drop(isLost);
      while (this.server(id).role !== 'leader' && this.run.advance(untilUs));

      if (this.server(id).role === 'leader') return true;
      if (isImmediate) this.act({ do: 'fireTimer', server: id, timer: ELECTION_TIMER });
    }
    return false;
  }
}
