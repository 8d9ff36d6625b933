import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterAction, ClusterPlacedAction, ClusterRun, ClusterSpec, World } from '#engine/cluster/types.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import { type Assumption, listBrokenByAction, listBrokenBySettings } from './assumptions.ts';
import type { Check, Finding, Observer } from './check.ts';
import { type ServerStep, ServerStepReader } from './server-step.ts';

export interface FuzzResult {
  /** The settings and all actions, from which the engine replays the run. */
  readonly spec: ClusterSpec;
  readonly finalWorld: World;
  readonly findings: readonly Finding[];
  /** The checks that a broken assumption has ended, each with the first step that it did not judge. */
  readonly skippedFrom: ReadonlyMap<string, number>;
}

interface ActiveCheck extends Observer {
  readonly name: string;
  readonly assumes: readonly Assumption[];
}

/** A run that records its actions, and applies a list of checks after every step. */
export class CheckedRun {
  readonly spec: ClusterSpec;
  readonly run: ClusterRun;
  private readonly broken = new Set<Assumption>();
  private readonly actions: ClusterPlacedAction[] = [];
  private readonly findings = new Map<string, Finding>();
  private readonly skippedFrom = new Map<string, number>();
  private readonly reader: ServerStepReader;
  private active: readonly ActiveCheck[];

  /** With `explain`, the engine also builds its trace events, which is slower but runs more of its code. */
  constructor(spec: ClusterSpec, checks: readonly Check[], explain: boolean) {
    this.spec = spec;
    this.run = openClusterRun(spec, null, explain);
    this.reader = new ServerStepReader(spec, this.run);

    this.active = checks.map((check) => {
      const report = (detail: string, clause?: string): void =>
        this.report(clause === undefined ? check.name : `${check.name}.${clause}`, detail);
      const skip = (): void => this.skip(check.name);
      const { onStep, onServerStep } = check.start({ spec, run: this.run, broken: this.broken, report, skip });
      return {
        name: check.name,
        assumes: check.assumes,
        ...(onStep && { onStep }),
        ...(onServerStep && { onServerStep }),
      };
    });
    this.markBroken(listBrokenBySettings(spec, this.run));
  }

  /** Lets `drive` take the steps of the run. An exception ends the run, and becomes a finding. */
  play(drive: () => void): FuzzResult {
    try {
      drive();
    } catch (error) {
      this.report('exception', error instanceof Error ? (error.stack ?? error.message) : String(error));
    }

    const spec = { ...this.spec, actions: this.actions };
    return { spec, finalWorld: this.run.world(), findings: [...this.findings.values()], skippedFrom: this.skippedFrom };
  }

  /** Adds an observer that judges nothing, and so needs no assumption. */
  watch(observer: Observer): void {
    this.active = [...this.active, { ...observer, name: 'watcher', assumes: [] }];
  }

  /** Takes the next step, unless none is due by `limitUs`. */
  advance(limitUs: number): boolean {
    if (!this.run.advance(limitUs)) return false;
    this.checkStep();
    return true;
  }

  act(action: ClusterAction): void {
    this.actions.push({ place: { afterStep: this.run.step }, action });
    runActionNow(this.run, action);
    this.markBroken(listBrokenByAction(action, this.spec, this.run));
    this.checkStep();
  }

  holds(assumptions: readonly Assumption[]): boolean {
    return assumptions.every((assumption) => !this.broken.has(assumption));
  }

  /** Keeps only the first finding of each check, because later ones usually follow from it. */
  report(check: string, detail: string): void {
    if (this.findings.has(check)) return;
    this.findings.set(check, { check, detail, step: this.run.step, atUs: this.run.nowUs });
  }

  skip(check: string): void {
    if (!this.skippedFrom.has(check)) this.skippedFrom.set(check, this.run.step);
  }

  private markBroken(assumptions: readonly Assumption[]): void {
    if (assumptions.length === 0) return;
    for (const assumption of assumptions) this.broken.add(assumption);
    for (const { name, assumes } of this.active) if (!this.holds(assumes)) this.skip(name);
    this.active = this.active.filter(({ assumes }) => this.holds(assumes));
  }

  private checkStep(): void {
    const serverStep: ServerStep | null = this.reader.read();
    for (const { onStep, onServerStep } of this.active) {
      onStep?.();
      if (serverStep !== null) onServerStep?.(serverStep);
    }
  }
}
