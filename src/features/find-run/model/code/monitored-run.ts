import type { Job } from '#base/job.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterRun, ClusterSpec } from '#engine/cluster/types.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { findCauseOfViolation } from '#languages/code/model/deviations/cause.ts';
import { DeviationChecker } from '#languages/code/model/deviations/checker.ts';
import type { Scenario } from '#scenario/types.ts';
import type { CodeFinding } from './finding.ts';
import { violationToHarm } from './harm.ts';
import { type Observations, recordDeviation, toObservedSpec } from './observations.ts';

/** Whether the latest step has crashed a server although no action asked for that. It needs no trace events. */
export function hasCodeFailed({ record: { action, before, after } }: ClusterRun): boolean {
  if (after?.up !== false || action?.do === 'crash' || action?.do === 'wipe') return false;
  return before?.up === true || action?.do === 'restart';
}

/** Plays a scenario with code, and keeps its first violation or else its first crash, with the cause. */
export class MonitoredRun {
  readonly spec: ClusterSpec;
  readonly run: ClusterRun;
  readonly checker: DeviationChecker;
  finding: CodeFinding | null = null;
  private readonly scenario: Scenario;
  private readonly observations: Observations | undefined;
  private readonly monitor: ReturnType<typeof createInvariantMonitor>;

  constructor(scenario: Scenario, observations?: Observations) {
    const spec = toObservedSpec(scenario, observations);
    this.scenario = scenario;
    this.observations = observations;
    this.spec = spec;
    this.run = openClusterRun(spec);
    this.checker = new DeviationChecker(spec, this.run);
    this.monitor = createInvariantMonitor(spec, this.run.world());
    if (this.run.hosts.some(({ up }) => !up)) this.finding = this.explainCrash();
  }

  /** Takes one step. Returns false if none is due by `limitUs`, or once the run is unsafe. */
  advance(limitUs?: number): boolean {
    const { run, scenario } = this;
    if (this.finding?.kind === 'unsafe' || !run.advance(limitUs)) return false;

    if (scenario.code !== undefined) this.checkAgainstPaper();

    const violation = this.monitor.observe(run).at(-1);
    if (violation !== undefined) {
      const cause = findCauseOfViolation(this.checker, violationToHarm(violation, run));
      this.finding = { kind: 'unsafe', violation, scenario, step: run.step, cause };
    } else if (hasCodeFailed(run)) {
      this.finding ??= this.explainCrash();
    }
    return true;
  }

  private checkAgainstPaper(): void {
    const { run, checker, observations, scenario } = this;
    const deviations = checker.observe(run);
    if (observations === undefined) return;

    for (const deviation of deviations) recordDeviation(observations, deviation, scenario);
  }

  /** Replays the latest step with trace events, which name the line that has failed. */
  private explainCrash(): CodeFinding | null {
    const { scenario, checker } = this;
    const { step } = this.run;
    const replay = openClusterRun(this.spec, null, step === 0);
    while (replay.step < step - 1 && replay.advance());
    replay.explaining = true;
    if (step > 0) replay.advance();

    for (const { server, fact } of replay.events) {
      if (fact.type !== 'CodeFailed' || server === null) continue;

      // A missing entry can be the result of an earlier step. Any other failure is its own explanation.
      const { line, failure } = fact;
      const cause =
        failure.kind === 'noEntry' ? findCauseOfViolation(checker, { stage: 'apply', servers: [server] }) : null;
      return { kind: 'crashes', server, line, failure, scenario, step, cause };
    }
    return null;
  }
}

/** Returns the first violation or else the first crash of a run, up to a step and a time. */
export function* findFailure(
  scenario: Scenario,
  lastStep: number,
  limitUs?: number,
  observations?: Observations,
): Job<CodeFinding | null> {
  const monitored = new MonitoredRun(scenario, observations);
  while (monitored.run.step < lastStep && monitored.advance(limitUs)) yield;
  return monitored.finding;
}
