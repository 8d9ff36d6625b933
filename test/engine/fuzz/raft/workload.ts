import { listRaftStates } from '#engine/cluster/hosts.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type { ClusterAction } from '#engine/cluster/types.ts';
import { sampleClientCommand } from '#engine/safety/swarm/faults.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import type { Operation } from '#raft/command.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { MoveContext } from './move.ts';

/** Bounds the logs, and with them the cost of a run. */
const MAX_COMMANDS = 400;
/** The swarm's commands write values below this one. */
const FIRST_UNIQUE_VALUE = 1000;
const PROBE_KEY = 'x';

/** The clients' commands. Load comes in phases, from none to one that keeps the disks busy. */
export class Workload {
  private readonly context: MoveContext;
  private readonly readPercent: number;
  /** Many keys make snapshots of many chunks. */
  private readonly keyCount: number;
  private readonly gapChoicesUs: readonly number[];
  private commands = 0;
  private gapUs = 0;
  private phaseEndUs = 0;

  constructor(context: MoveContext, isBusy: boolean) {
    const { random, timeoutUs } = context;
    this.context = context;
    this.readPercent = random.pick(isBusy ? [0, 30] : [0, 30, 60, 90]);
    this.keyCount = random.pick([1, 3, 60]);

    const sustainedGapUs = timeoutUs / random.pick([8, 20, 40]);
    const usualGapUs = timeoutUs * random.pick([0.25, 1, 4]);
    const peakGapUs = random.chance(35) ? sustainedGapUs : usualGapUs;
    this.gapChoicesUs = isBusy ? [usualGapUs, sustainedGapUs] : [usualGapUs, usualGapUs, 4 * timeoutUs, peakGapUs];
  }

  /** Returns the time from `nowUs` until the next command. */
  sampleGapUs(nowUs: number): number {
    const { random, timeoutUs } = this.context;
    if (nowUs >= this.phaseEndUs) {
      this.gapUs = random.pick(this.gapChoicesUs);
      this.phaseEndUs = nowUs + timeoutUs * random.between(2, 8);
    }
    return random.between(Math.ceil(this.gapUs / 2), Math.ceil(1.5 * this.gapUs));
  }

  sampleCommand(): ClusterAction[] {
    const { run, spec, random } = this.context;
    if (this.commands >= MAX_COMMANDS) return [];
    if (random.chance(20)) {
      this.commands++;
      return [sampleClientCommand(run, spec, random)];
    }

    const leader = random.chance(80) ? findCurrentLeader(run)?.raft.id : undefined;
    const server = leader ?? random.between(1, run.serverCount);
    const keyNumber = random.between(1, this.keyCount);
    const key = keyNumber === 1 ? PROBE_KEY : `k${keyNumber}`;
    return [random.chance(this.readPercent) ? this.submit({ kind: 'get', key }, server) : this.write(key, server)];
  }

  /** Changes a value at a new leader, which makes a deposed leader's copy stale. */
  writeProbe(server: ServerId): ClusterAction[] {
    return [this.write(PROBE_KEY, server)];
  }

  /** Reads that value from every deposed leader that still believes that it leads. */
  readProbes(): ClusterAction[] {
    const { run } = this.context;
    const current = findCurrentLeader(run)?.raft;
    const deposed = listRaftStates(run).filter((server) => server.role === 'leader' && server !== current);
    if (this.commands >= MAX_COMMANDS) return [];
    return deposed.map(({ id }) => this.submit({ kind: 'get', key: PROBE_KEY }, id));
  }

  /** Every value is unique, so that no stale read can pass for a fresh one. */
  private write(key: string, server: ServerId): ClusterAction {
    return this.submit({ kind: 'set', key, value: FIRST_UNIQUE_VALUE + this.commands }, server);
  }

  private submit(operation: Operation, server: ServerId): ClusterAction {
    const { spec, random } = this.context;
    this.commands++;
    const address = CLIENT_ADDRESS_BASE + random.between(1, spec.clients);
    return { do: 'tell', address, order: { operation, server } };
  }
}
