import { diffArrays } from 'diff';
import { describeInheritedCuts } from '#texts/describe/inherited-cuts.ts';
import type { Texts } from '#texts/texts.ts';
import { useDisplayedStep } from '../hooks/displayed-step.ts';
import { useLayout } from '../layout/use-layout.ts';
import { getCurrentBranch } from '../store/current-run.ts';
import { useAppState } from '../store/hooks.ts';
import { useTextContext } from '../store/texts.ts';
import type { Branch } from '../store/types.ts';
import { useBranchChanges, useBranchSetup } from './use-branch-changes.ts';

/** Names the lines that only one of two versions of a script has. */
function describeLineChanges(before: string, after: string, { branches }: Texts): string[] {
  const toLines = (text: string): string[] => text.split('\n').map((line) => line.trim());
  const sentences: string[] = [];

  let number = 1;
  for (const { value, added, removed } of diffArrays(toLines(before), toLines(after))) {
    const quoted = value.filter(Boolean).map(branches.side.quote);
    const lines = branches.received.list(quoted, 0);
    if (added && quoted.length > 0)
      sentences.push(branches.received.addedAtLine(lines, number + value.findIndex(Boolean)));
    if (removed && quoted.length > 0) sentences.push(branches.received.removed(lines));
    if (!removed) number += value.length;
  }
  return sentences;
}

/** Says how the current what-if from a link differs from its original. Its recipient has not seen the change being made. */
export function useReceivedChanges(original: Branch): string {
  const context = useTextContext();
  const changed = useAppState(getCurrentBranch);
  const runChanges = useBranchChanges(original, changed);
  const scriptBefore = useBranchSetup(original).script;
  const textBefore = scriptBefore?.text ?? original.writtenAs ?? '';
  const textAfter = useBranchSetup(changed).script?.text ?? '';
  const isVersion = changed.parent === null;
  const sentences = isVersion ? describeLineChanges(textBefore, textAfter, context.texts) : runChanges;
  if (isVersion && scriptBefore === undefined) sentences.unshift(context.texts.branches.received.rewritten);
  return sentences.join(context.texts.betweenSentences);
}

/** The changes of a received what-if as a line of the headline, with the cuts that it has inherited. */
export default function ReceivedChanges({ original }: { readonly original: Branch }) {
  const context = useTextContext();
  const { branches, betweenSentences } = context.texts;
  const changed = useAppState(getCurrentBranch);
  const isVersion = changed.parent === null;
  const sentences = [useReceivedChanges(original)];
  const { isReader } = useLayout();

  const { timeline, step } = useDisplayedStep();
  const cuts = isVersion ? null : describeInheritedCuts(timeline, changed.forkStep, step, context);
  if (cuts !== null) sentences.push(cuts);

  return (
    <p className="headline-above headline-changes">
      {!isReader && <b>{isVersion ? branches.received.scriptTag : branches.received.tag}</b>}{' '}
      {sentences.join(betweenSentences)}
    </p>
  );
}
