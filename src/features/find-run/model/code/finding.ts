import type { Work } from '#base/work.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterRun, CodeFailure } from '#engine/cluster/types.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import type { Address } from '#engine/simulation/types.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import type { CodeTestName } from './tests.ts';

/** What Raft achieves in a run, and the code does not. */
export type Stall =
  | { readonly symptom: 'noLeader' | 'changingLeaders' | 'noCommit' | 'noAnswer' | 'flood' }
  | { readonly symptom: 'notApplied'; readonly servers: readonly Address[] };

export type CostMeasure = 'elections' | 'answerMs' | 'settleMs' | 'messages';

type CodeHarm =
  | { readonly kind: 'unsafe'; readonly violation: Violation }
  | { readonly kind: 'crashes'; readonly server: Address; readonly line: number; readonly failure: CodeFailure }
  | ({ readonly kind: 'stuck'; readonly waitedSeconds: number } & Stall)
  | { readonly kind: 'slower'; readonly measure: CostMeasure; readonly own: number; readonly raft: number };

/** Harm that edited code does, with the run that shows it. Plain data, so that a worker can send it. */
export type CodeFinding = CodeHarm & {
  readonly scenario: Scenario;
  /** The step at which the harm shows. */
  readonly step: number;
  /** Present if the run is that of a test. */
  readonly test?: CodeTestName;
};

const KINDS_BY_SEVERITY = [undefined, 'slower', 'stuck', 'crashes', 'unsafe'] as const;

export function isAtLeast(finding: CodeFinding | null, kind: CodeFinding['kind']): boolean {
  return KINDS_BY_SEVERITY.indexOf(finding?.kind) >= KINDS_BY_SEVERITY.indexOf(kind);
}

/** Returns the more severe finding, or the first on a tie. */
export function pickWorse(first: CodeFinding | null, second: CodeFinding | null): CodeFinding | null {
  return second === null || isAtLeast(first, second.kind) ? first : second;
}

/** Whether the latest step has crashed a server although no action asked for that. It needs no trace events. */
export function hasCodeFailed({ record: { action, before, after } }: ClusterRun): boolean {
  if (after?.up !== false || action?.do === 'crash' || action?.do === 'wipe') return false;
  return before?.up === true || action?.do === 'restart';
}

/** Plays a scenario with code, and keeps its first violation or else its first crash. */
export class MonitoredRun {
  readonly run: ClusterRun;
  finding: CodeFinding | null = null;
  private readonly scenario: Scenario;
  private readonly monitor: ReturnType<typeof createInvariantMonitor>;

  constructor(scenario: Scenario) {
    const spec = scenarioToSpec(scenario);
    this.scenario = scenario;
    this.run = openClusterRun(spec);
    this.monitor = createInvariantMonitor(spec, this.run.world());
    if (this.run.hosts.some(({ up }) => !up)) this.finding = explainCrash(scenario, 0);
  }

  /** Takes one step. Returns false if none is due by `limitUs`, or once the run is unsafe. */
  advance(limitUs?: number): boolean {
    const { run, scenario } = this;
    if (this.finding?.kind === 'unsafe' || !run.advance(limitUs)) return false;

    const violation = this.monitor.observe(run).at(-1);
    if (violation !== undefined) this.finding = { kind: 'unsafe', violation, scenario, step: run.step };
    else if (hasCodeFailed(run)) this.finding ??= explainCrash(scenario, run.step);
    return true;
  }
}

/** Returns the first violation or else the first crash of a run, up to a step and a time. */
export function* findFailure(scenario: Scenario, lastStep: number, limitUs?: number): Work<CodeFinding | null> {
  const monitored = new MonitoredRun(scenario);
  while (monitored.run.step < lastStep && monitored.advance(limitUs)) yield;
  return monitored.finding;
}

/** Replays a step with trace events, which name the line that has failed. */
function explainCrash(scenario: Scenario, step: number): CodeFinding | null {
  const run = openClusterRun(scenarioToSpec(scenario), null, true);
  while (run.step < step && run.advance());

  for (const { server, fact } of run.events) {
    if (fact.type === 'CodeFailed' && server !== null)
      return { kind: 'crashes', server, line: fact.line, failure: fact.failure, scenario, step };
  }
  return null;
}
