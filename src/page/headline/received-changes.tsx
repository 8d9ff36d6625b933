import { describeInheritedCuts } from '#texts/describe/inherited-cuts.ts';
import { useDisplayedStep } from '../hooks/displayed-step.ts';
import { useAppState } from '../store/hooks.ts';
import { currentBranch } from '../store/store.ts';
import { useTextContext } from '../store/texts.ts';
import type { Branch } from '../store/types.ts';
import { useBranchChanges } from './use-branch-changes.ts';

/** Says how a what-if from a link differs from its original, since its recipient has not seen the change being made. */
export default function ReceivedChanges({ original }: { readonly original: Branch }) {
  const context = useTextContext();
  const { branches, betweenSentences } = context.texts;
  const changed = useAppState(currentBranch);
  const sentences = useBranchChanges(original, changed);

  const { timeline, step } = useDisplayedStep();
  const cuts = describeInheritedCuts(timeline, changed.forkStep, step, context);
  if (cuts !== null) sentences.push(cuts);

  return (
    <p className="headline-above headline-changes">
      <b>{branches.received.tag}</b> {sentences.join(betweenSentences)}
    </p>
  );
}
