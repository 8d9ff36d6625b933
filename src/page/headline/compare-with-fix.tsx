import type { Scenario } from '#scenario/types.ts';
import { Button } from '../controls/button.tsx';
import { compareWith } from '../store/branches/comparison.ts';
import { openVariant } from '../store/branches/variants.ts';
import { appStore } from '../store/store.ts';
import { useTexts } from '../store/texts.ts';

/** The no-op gives a new leader the entry from its own term that the fix waits for. */
function withMembershipFix(scenario: Scenario): Scenario {
  return { ...scenario, raft: { ...scenario.raft, noOpOnElection: true, commitBeforeChange: true } };
}

/** Replays a run of single-server changes with the 2015 fix, beside the run that lacks it. */
export default function CompareWithFix() {
  const { narration } = useTexts();

  const compare = (): void => {
    const { branchId } = appStore.getState();
    openVariant((scenario) => ({ ...withMembershipFix(scenario), title: narration.withFix }), narration.withFix);
    compareWith(branchId);
  };

  return (
    <Button variant="quiet" onClick={compare}>
      {narration.compareWithFix}
    </Button>
  );
}
