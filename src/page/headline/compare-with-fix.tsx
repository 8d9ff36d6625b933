import type { SettingsCause } from '#engine/safety/unsafe-settings.ts';
import type { Scenario } from '#scenario/types.ts';
import { Button } from '../controls/button.tsx';
import { compareWith } from '../store/branches/comparison.ts';
import { openVariant } from '../store/branches/variants.ts';
import { appStore } from '../store/store.ts';
import { useTexts } from '../store/texts.ts';

/** The switches that prevent each cause. The no-op gives a new leader the entry of its own term that it then waits for. */
const FIXES = {
  changeBeforeCommit: { noOpOnElection: true, commitBeforeChange: true },
  scanLogAfterSnapshot: { sessions: 'sessions' },
} as const satisfies Record<SettingsCause['kind'], Scenario['raft']>;

/** Replays a run whose settings make Raft unsafe with the switches that prevent it, beside the run that lacks them. */
export default function CompareWithFix({ cause }: { readonly cause: SettingsCause['kind'] }) {
  const { narration } = useTexts();
  const isAboutMembers = cause === 'changeBeforeCommit';
  const title = isAboutMembers ? narration.withFix : narration.withSessions;

  const compare = (): void => {
    const { branchId } = appStore.getState();
    openVariant((scenario) => ({ ...scenario, raft: { ...scenario.raft, ...FIXES[cause] }, title }), title);
    compareWith(branchId);
  };

  return (
    <Button variant="quiet" onClick={compare}>
      {isAboutMembers ? narration.compareWithFix : narration.compareWithSessions}
    </Button>
  );
}
