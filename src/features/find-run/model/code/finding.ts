import type { CodeFailure } from '#engine/cluster/types.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Scenario } from '#scenario/types.ts';
import type { Deviation } from '#story/deviation-kinds.ts';
import type { Stall } from './expectations.ts';
import type { CodeTestName } from './tests.ts';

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
  /** The deviation from the paper that leads to the harm, if one was found. */
  readonly cause: Deviation | null;
  /** Present if the run is that of a test. */
  readonly test?: CodeTestName;
};

const KINDS_BY_SEVERITY = [undefined, 'slower', 'stuck', 'crashes', 'unsafe'] as const;

export function isAtLeast(finding: CodeFinding | null, kind: CodeFinding['kind']): boolean {
  return KINDS_BY_SEVERITY.indexOf(finding?.kind) >= KINDS_BY_SEVERITY.indexOf(kind);
}

/** Figure 2 does not say how a single server gets by without replies, so such a stall must not hide any other. */
export function isSingleServerStall(finding: CodeFinding | null): boolean {
  return finding?.kind === 'stuck' && finding.scenario.servers === 1;
}

/** Whether the code fails, other than by stalling as a single server. */
export function failsAsCluster(finding: CodeFinding | null): boolean {
  return isAtLeast(finding, 'stuck') && !isSingleServerStall(finding);
}

/** Returns the more severe finding, or the first on a tie. */
export function pickWorse(first: CodeFinding | null, second: CodeFinding | null): CodeFinding | null {
  if (isSingleServerStall(first) && failsAsCluster(second)) return second;
  return second === null || isAtLeast(first, second.kind) ? first : second;
}
