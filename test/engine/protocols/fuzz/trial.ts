import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterAction, ClusterPlacedAction, ClusterRun, ClusterSpec } from '#engine/cluster/types.ts';
import type { ProcessNote, ProcessValues, ProtocolSetting, SmallProtocol } from '#engine/protocols/process.ts';
import type { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { getActionTime, runActionStep } from '#engine/simulation/actions.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { FaultKind } from './faults.ts';

export const MS = 1000;
/** The highest latency of a healthy link. A round trip is shorter than every protocol's default timeout. */
export const MAX_LATENCY_US = 25 * MS;

const MAX_STEPS = 200_000;
const MAX_QUEUED = 5000;

/** What the fuzzer knows about one small protocol. */
export interface ProtocolModel {
  readonly create: (setting: ProtocolSetting) => SmallProtocol;
  /** The faults that keep the assumptions in docs/reference/scenario-format.md. */
  readonly tolerates: readonly FaultKind[];
  /** Set if the protocol assumes that all messages take equally long, and so arrive in order. */
  readonly needsFixedLatency?: true;
  readonly plan: (random: RandomStream, processes: number) => TrialPlan;
}

/** The setting, workload and properties of one run. Properties are checked only if it keeps the assumptions. */
export interface TrialPlan {
  readonly setting?: Partial<ProtocolSetting>;
  /** Takes one of the protocol's own actions, if any is possible. */
  act(trial: Trial): void;
  /** Narrows the tolerated faults to those that keep the assumptions in the current state. */
  allows?(trial: Trial, fault: ClusterAction): boolean;
  checkStep?(trial: Trial): void;
  /** Runs after the network has healed and the run has settled. Crashed processes are still down. */
  checkEnd(trial: Trial): void;
}

/** Ends a run. `check` names the property that failed. */
export class PropertyViolation extends Error {
  readonly check: string;

  constructor(check: string, detail: string) {
    super(detail);
    this.check = check;
  }
}

export function verify(check: string, holds: boolean, evidence: unknown): void {
  if (!holds) throw new PropertyViolation(check, JSON.stringify(evidence));
}

/** One random run of a small protocol. */
export class Trial {
  readonly run: ClusterRun;
  readonly addresses: readonly Address[];
  readonly keepsAssumptions: boolean;
  /** All events that the processes have emitted so far. */
  readonly notes: (ProcessNote & { readonly address: Address })[] = [];
  /** The actions taken so far, from which the engine can replay the run. */
  readonly actions: ClusterPlacedAction[] = [];
  private readonly plan: TrialPlan;
  private waitedUntilUs = 0;

  constructor(spec: ClusterSpec, plan: TrialPlan, keepsAssumptions: boolean) {
    this.run = openClusterRun(spec, null, true);
    this.addresses = this.run.hosts.map(({ address }) => address);
    this.keepsAssumptions = keepsAssumptions;
    this.plan = plan;
  }

  /** The run's own time stays at its last step, even while the trial waits. */
  private get nowUs(): number {
    return Math.max(this.run.nowUs, this.waitedUntilUs);
  }

  running(): readonly Address[] {
    return this.addresses.filter((address) => this.run.host(address).up);
  }

  value(address: Address, name: string): ProcessValues[string] | undefined {
    const { state } = this.run.host(address);
    return state.kind === 'process' ? state.values[name] : undefined;
  }

  /** Returns a value of every running process. */
  values(name: string): readonly (ProcessValues[string] | undefined)[] {
    return this.running().map((address) => this.value(address, name));
  }

  take(action: ClusterAction): void {
    const { step, nowUs } = this.run;
    this.actions.push({ place: this.nowUs > nowUs ? { atUs: this.nowUs } : { afterStep: step }, action });

    runActionStep(this.run, action, getActionTime(this.run, action, this.nowUs));
    this.observeStep();
  }

  /** Gives a process an order. Returns false if it is crashed or paused, and so cannot take one. */
  tell(address: Address, what: string, to: Address | null = null): boolean {
    const { up, paused } = this.run.host(address);
    if (!up || paused) return false;

    this.take({ do: 'tell', address, order: { type: 'Act', what, to } });
    return true;
  }

  restartAll(): void {
    for (const server of this.addresses.filter((address) => !this.run.host(address).up)) {
      this.take({ do: 'restart', server });
      // A timer stays frozen through a crash, and can only be unfrozen while its process runs.
      this.unfreezeTimers(server);
    }
  }

  unfreezeTimers(server: Address): void {
    for (const [timer, isFrozen] of this.run.host(server).frozen.entries()) {
      if (isFrozen) this.take({ do: 'unfreezeTimer', server, timer });
    }
  }

  runFor(us: number): void {
    this.waitedUntilUs = this.nowUs + us;
    while (this.run.advance(this.waitedUntilUs)) this.observeStep();
  }

  /** Checks that no message or timer is left after a few seconds. */
  runToRest(): void {
    this.runFor(5000 * MS);
    verify('termination', this.run.nextAtUs() === Infinity, 'the run does not come to rest');
  }

  private observeStep(): void {
    const { run } = this;
    for (const { server, fact } of run.events) {
      if (fact.type === 'Did' && server !== null) this.notes.push({ ...fact, address: server });
    }

    verify('hang', run.step < MAX_STEPS, 'too many steps');
    if (run.step % 256 === 0) verify('flood', run.queue.items().length < MAX_QUEUED, 'too many messages in flight');
    if (this.keepsAssumptions) this.plan.checkStep?.(this);
  }
}
