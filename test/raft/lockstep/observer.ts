import { at } from '#base/assert.ts';
import { isServerHost, type ServerHost } from '#engine/cluster/hosts.ts';
import {
  type ClusterAction,
  type ClusterRun,
  type ClusterSpec,
  ELECTION_TIMER,
  HEARTBEAT_TIMER,
  isClientOrder,
} from '#engine/cluster/types.ts';
import { getDiskSpeed } from '#engine/simulation/disk.ts';
import { StepKind } from '#engine/simulation/simulation-core.ts';
import { DEFAULT_SWITCHES, SWITCH_NAMES } from '#raft/switches.ts';
import type { ChoiceName } from './choices.ts';
import { ExpectedServer, type ServerInput } from './expected-server.ts';
import { translateMessage } from './messages.ts';
import { findMismatch, type Mismatch } from './mismatch.ts';
import { viewActual, viewExpected } from './views.ts';

/** A step in which a server of the engine departs from the reference. `path` leads into a `ServerView`. */
export interface Difference extends Mismatch {
  readonly step: number;
  readonly server: number;
  readonly input: ServerInput | null;
}

/** Whether the spec describes basic Raft, on a fixed set of servers that start empty. Broken rules are allowed. */
export function supportsLockstep(spec: ClusterSpec): boolean {
  const hasDefaultSwitches = SWITCH_NAMES.every(
    (name) => name === 'maxEntriesPerAppend' || spec.raft[name] === DEFAULT_SWITCHES[name],
  );
  const hasOverrides = spec.serverFlags?.some((flags) => flags !== null) ?? false;
  const runsRaft = spec.code === undefined && spec.smallProtocol === undefined && spec.recorded === undefined;
  const startsEmpty = spec.initial.every((initial) => initial === null) && spec.messages.length === 0;

  return (
    hasDefaultSwitches &&
    !hasOverrides &&
    runsRaft &&
    startsEmpty &&
    spec.configuration.length === spec.servers &&
    spec.actions.every(({ action }) => isBasicAction(action))
  );
}

/** False for actions that take a run outside basic Raft, such as edits, forced decisions and lost disks. */
function isBasicAction(action: ClusterAction): boolean {
  if (action.do === 'tell') return isClientOrder(action.order) && (action.order.read ?? 'log') === 'log';
  return !['join', 'wipe', 'decide', 'setSwitches'].includes(action.do);
}

/** Compares every step of every server in one run with the reference. It does not modify the run. */
export class LockstepObserver {
  /** The first difference. The comparison ends there, because later ones would follow from it. */
  difference: Difference | null = null;
  comparedSteps = 0;
  readonly choiceCounts = new Map<ChoiceName, number>();

  private readonly spec: ClusterSpec;
  private readonly servers: readonly ExpectedServer[];
  /** For each server, the timer that is due first. A step record does not say which timer has fired. */
  private readonly nextTimers: number[];
  private lastStep = 0;

  constructor(spec: ClusterSpec) {
    if (!supportsLockstep(spec)) throw new Error('the reference covers only basic Raft on servers that start empty');
    this.spec = spec;

    const ids = spec.configuration.map(String);
    const countChoice = (name: ChoiceName) => this.choiceCounts.set(name, (this.choiceCounts.get(name) ?? 0) + 1);
    this.servers = ids.map((id) => {
      const peers = ids.filter((other) => other !== id);
      return new ExpectedServer(id, peers, spec.raft.maxEntriesPerAppend, countChoice);
    });

    // Every server starts as a follower, which has no heartbeat timer.
    this.nextTimers = ids.map(() => ELECTION_TIMER);
  }

  /** Call this after every step, starting with step 1. Returns the difference in the step that causes it, else null. */
  observe(run: ClusterRun): Difference | null {
    const { step, address, action } = run.record;
    if (step !== ++this.lastStep) throw new Error(`expected step ${this.lastStep}, but the run is at step ${step}`);
    if (action !== null && !isBasicAction(action))
      throw new Error(`basic Raft has no action ${JSON.stringify(action)}`);

    const host = address === null ? null : run.host(address);
    if (this.difference !== null || !isServerHost(host)) return null;

    const server = at(this.servers, host.address - 1);
    const input = this.findInput(run, host, server.isUp);
    const effects = server.step(input, hasInstantDisk(run, host));
    this.nextTimers[host.address - 1] = findNextTimer(run, host.address);
    this.comparedSteps++;

    const mismatch = findMismatch(viewExpected(server, effects, run, this.spec), viewActual(host, run));
    if (mismatch !== null) this.difference = { step, server: host.address, input, ...mismatch };
    return this.difference;
  }

  private findInput({ record }: ClusterRun, host: ServerHost, wasUp: boolean): ServerInput | null {
    const { kind, action, envelope } = record;
    if (action?.do === 'crash') return { type: 'crash' };
    if (action?.do === 'restart' && !wasUp) return { type: 'restart' };
    if (!wasUp || host.paused) return null;

    if (kind === StepKind.write) return { type: 'writeCompleted' };
    if (action?.do === 'fireTimer' || (action?.do === 'takeTimer' && kind === StepKind.timer))
      return toTimerInput(action.timer);
    if (kind === StepKind.timer) return toTimerInput(at(this.nextTimers, host.address - 1));
    if (envelope === null) return null;

    const message = translateMessage(envelope.from, envelope.to, envelope.message);
    return message.type === 'ClientResponse' ? null : message;
  }
}

function toTimerInput(timer: number): ServerInput {
  return { type: timer === ELECTION_TIMER ? 'electionTimeout' : 'heartbeatTimeout' };
}

/** If both timers are due at the same time, the simulator fires the election timer first. */
function findNextTimer(run: ClusterRun, address: number): number {
  const getDueUs = (timer: number): number => at(run.timers.dueUs, run.timerIndex(address, timer));
  return getDueUs(ELECTION_TIMER) <= getDueUs(HEARTBEAT_TIMER) ? ELECTION_TIMER : HEARTBEAT_TIMER;
}

function hasInstantDisk(run: ClusterRun, host: ServerHost): boolean {
  const speed = getDiskSpeed(run, host);
  return speed !== 'hangs' && speed.highUs === 0 && speed.slow === undefined;
}
