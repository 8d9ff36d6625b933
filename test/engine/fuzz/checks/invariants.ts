import type { Violation } from '#engine/safety/invariants.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { RAFT_ASSUMPTIONS } from '../assumptions.ts';
import type { Check } from '../check.ts';

/**
 * The monitor finds no violation, and blames the settings only where they are at fault. It keeps running after a broken
 * assumption, because it must not throw then either.
 */
export const invariants: Check = {
  name: 'invariants',
  assumes: [],
  start({ spec, run, broken, report, skip }) {
    const monitor = createInvariantMonitor(spec, run.world());
    let excusedCount = 0;

    function breaksRaftAssumption(): boolean {
      return RAFT_ASSUMPTIONS.some((assumption) => broken.has(assumption));
    }

    function isExpected({ invariant }: Violation): boolean {
      if (breaksRaftAssumption()) return true;
      return broken.has('scannedLogIsComplete') && (invariant === 'exactlyOnce' || invariant === 'linearizability');
    }

    function checkViolation(violation: Violation): void {
      if (isExpected(violation)) return;
      const mayNeedExcuse = violation.invariant === 'linearizability' && broken.has('leasesAreSound');
      report(JSON.stringify(violation), mayNeedExcuse ? 'missingExcuse' : violation.invariant);
    }

    function checkExcuse(violation: Violation): void {
      const isJustified = violation.allowedBy === 'localRead' || broken.has('leasesAreSound');
      if (!isJustified && !isExpected(violation)) report(JSON.stringify(violation), 'falseExcuse');
    }

    return {
      onStep() {
        if (breaksRaftAssumption()) skip();
        for (const violation of monitor.observe(run)) checkViolation(violation);

        const excused = monitor.staleReads;
        if (excused.length > excusedCount) excused.slice(excusedCount).forEach(checkExcuse);
        excusedCount = excused.length;
      },
    };
  },
};
