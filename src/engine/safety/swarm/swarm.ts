import { openClusterRun } from '../../cluster/cluster.ts';
import type { ClusterAction, ClusterPlacedAction, ClusterRun, ClusterSpec } from '../../cluster/types.ts';
import { runActionNow } from '../../simulation/actions.ts';
import { healAndCheckRecovery, type RecoveryResult } from '../healing.ts';
import type { Violation } from '../invariants.ts';
import { createInvariantMonitor, type InvariantMonitor } from '../monitor.ts';
import { type SwarmFault, sampleClientCommand, sampleConfigurationChange, sampleFault } from './faults.ts';
import { RandomStream } from './random-stream.ts';
import { commandBudget, sampleClusterSpec, sampleMembership } from './settings.ts';

/** The result of one randomized (swarm) test run. */
export interface SwarmResult {
  /** A spec that reproduces the fault phase: the settings, and each action placed after the step that it followed. */
  readonly spec: ClusterSpec;
  /** The number of steps in the fault phase. `steps` also includes the recovery phase. */
  readonly faultySteps: number;
  readonly steps: number;
  readonly faults: ReadonlyMap<SwarmFault, number>;
  readonly violations: readonly Violation[];
  /** The steps of the answers whose linearizability is neither proved nor refuted. */
  readonly uncheckedAnswers: readonly number[];
  readonly healing: RecoveryResult;
}

/**
 * Simulates a cluster with settings, faults and commands sampled from `seed`, checking all invariants after every step.
 * Then all faults are repaired and the cluster must make progress. `change` alters the settings before the run, for
 * instance to break a rule; `observe` is called for every step of the fault phase.
 */
export function runSwarm(
  seed: number,
  change: (spec: ClusterSpec) => ClusterSpec = (spec) => spec,
  observe: (run: ClusterRun) => void = () => undefined,
): SwarmResult {
  const random = new RandomStream(seed);
  const changes = new RandomStream(seed, MEMBERSHIP_STREAM);
  const swarm = new Swarm(change(sampleMembership(sampleClusterSpec(seed, random), changes)), random, changes, observe);
  swarm.injectFaults();
  return swarm.heal();
}

/** Faults are injected for at least this many election timeouts. */
export const MIN_FAULTY_TIMEOUTS = 20;

/** Membership uses its own random stream, so that it does not affect runs without membership changes. */
const MEMBERSHIP_STREAM = 1;

class Swarm {
  private readonly spec: ClusterSpec;
  private readonly dice: RandomStream;
  private readonly changes: RandomStream;
  private readonly observe: (run: ClusterRun) => void;
  private readonly run: ClusterRun;
  private readonly monitor: InvariantMonitor;
  private readonly violations: Violation[] = [];
  private readonly actions: ClusterPlacedAction[] = [];
  private readonly faults = new Map<SwarmFault, number>();

  constructor(spec: ClusterSpec, random: RandomStream, changes: RandomStream, observe: (run: ClusterRun) => void) {
    this.spec = spec;
    this.dice = random;
    this.changes = changes;
    this.observe = observe;
    this.run = openClusterRun(spec);
    this.monitor = createInvariantMonitor(spec, this.run.world());
  }

  /** Injects faults and commands at random times, for a few dozen election timeouts. */
  injectFaults(): void {
    const { dice: random, run, spec } = this;
    const { lowUs } = spec.electionTimeout;
    const endUs = lowUs * random.between(MIN_FAULTY_TIMEOUTS, 80);
    const faultGapUs = Math.floor((lowUs * random.between(1, 16)) / 4);
    const commandGapUs = Math.floor((lowUs * random.between(1, 16)) / 8);

    let faultAtUs = random.between(0, 2 * faultGapUs);
    let commandAtUs = random.between(0, 2 * commandGapUs);
    let commandsLeft = commandBudget(spec);
    while (Math.min(faultAtUs, commandAtUs) < endUs) {
      this.advanceTo(Math.min(faultAtUs, commandAtUs));
      if (faultAtUs < commandAtUs) {
        faultAtUs += random.between(0, 2 * faultGapUs);
        const { fault, actions } = sampleFault(run, spec, random);
        if (actions.length > 0) this.faults.set(fault, (this.faults.get(fault) ?? 0) + 1);
        for (const action of actions) this.act(action);
        this.changeConfiguration();
      } else {
        commandAtUs += random.between(0, 2 * commandGapUs);
        if (spec.clients > 0 && commandsLeft-- > 0) this.act(sampleClientCommand(run, spec, random));
      }
    }

    this.advanceTo(endUs);
  }

  heal(): SwarmResult {
    const { run, spec, faults, violations, actions } = this;
    const withActions = { ...spec, actions };
    const healing = healAndCheckRecovery(withActions, run.world(), this.monitor);
    return {
      spec: withActions,
      faultySteps: run.step,
      steps: healing.run.step,
      faults,
      violations: [...violations, ...healing.violations],
      uncheckedAnswers: this.monitor.uncheckedAnswers,
      healing,
    };
  }

  private advanceTo(limitUs: number): void {
    while (this.run.advance(limitUs)) this.checkStep();
  }

  /** With some probability, orders a server to change the configuration. */
  private changeConfiguration(): void {
    const { run, spec, changes, faults } = this;
    if (spec.raft.membership === 'off' || !changes.chance(60)) return;
    const action = sampleConfigurationChange(run, spec, changes);
    if (action === null) return;
    faults.set('changeConfiguration', (faults.get('changeConfiguration') ?? 0) + 1);
    this.act(action);
  }

  private act(action: ClusterAction): void {
    this.actions.push({ place: { afterStep: this.run.step }, action });
    runActionNow(this.run, action);
    this.checkStep();
  }

  private checkStep(): void {
    this.observe(this.run);
    const found = this.monitor.observe(this.run);
    if (found.length > 0) this.violations.push(...found);
  }
}
