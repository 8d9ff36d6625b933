import { useAppState } from '../store/hooks.ts';
import { currentBranch } from '../store/store.ts';
import { useTexts } from '../store/texts.ts';
import type { Branch } from '../store/types.ts';
import { useBranchChanges } from './use-branch-changes.ts';

/** Says how a what-if from a link differs from its original, since its recipient has not seen the change being made. */
export default function ReceivedChanges({ original }: { readonly original: Branch }) {
  const { branches, betweenSentences } = useTexts();
  const sentences = useBranchChanges(original, useAppState(currentBranch));

  return (
    <p className="headline-above headline-changes">
      <b>{branches.received.tag}</b> {sentences.join(betweenSentences)}
    </p>
  );
}
