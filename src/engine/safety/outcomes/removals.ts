import { hasLostEntries, type ServerChange } from '../change.ts';
import type { MonitorFacts } from '../facts/facts.ts';

/** Records a step that may have erased entries. Whether a snapshot covers them or others is left to the reader. */
export function recordRemoval(change: ServerChange, facts: MonitorFacts): void {
  const { was, is, ran, step } = change;
  const isReplacedBySnapshot =
    is.log.baseIndex > was.log.baseIndex && is.log.baseTerm !== was.log.termAt(is.log.baseIndex);
  if (step === null || !(hasLostEntries(change) || isReplacedBySnapshot)) return;

  facts.removals.add({ step: step.step, before: was.log, after: is.log, isOverwrite: ran && step.envelope !== null });
}
