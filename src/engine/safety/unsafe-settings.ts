import { hasUnchangedRules } from '../cluster/run-traits.ts';
import type { ServerChange } from './change.ts';
import type { MonitorFacts } from './facts/facts.ts';
import type { EarlyChange } from './facts/settings.ts';

/** Two combinations of settings let servers that follow every rule violate an invariant. */

/** The settings that have caused a violation. With `scanLogAfterSnapshot`, a snapshot has hidden a duplicate. */
export type SettingsCause = EarlyChange | { readonly kind: 'scanLogAfterSnapshot' };

export function recordEarlyChange({ was, is, ran }: ServerChange, facts: MonitorFacts): void {
  if (is.configurationIndex <= was.configurationIndex || is.role !== 'leader' || !ran) return;
  if (facts.spec.raft.membership !== 'single' || was.log.termAt(was.commitIndex) === is.currentTerm) return;

  // No earlier leader can have left a rival configuration in the first term.
  if (is.currentTerm > 1) facts.earlyChanges.add({ kind: 'changeBeforeCommit', server: is.id, term: is.currentTerm });
}

/** Returns the settings behind a violation, unless a changed rule or tampering could explain it as well. */
export function findSettingsCause(invariant: string, facts: MonitorFacts): SettingsCause | undefined {
  if (!hasUnchangedRules(facts.spec) || facts.tamperingSteps.count > 0) return undefined;

  const isSeenByClients = invariant === 'exactlyOnce' || invariant === 'linearizability';
  const hasDuplicate = facts.sessions === 'scanLog' && facts.reappendedRequests.count > 0 && facts.snapshots.count > 0;
  return isSeenByClients && hasDuplicate ? { kind: 'scanLogAfterSnapshot' } : facts.earlyChanges.last;
}
