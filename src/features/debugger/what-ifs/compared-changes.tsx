import { splitLines } from '#languages/script/model/source-lines.ts';
import { describeSettingChanges } from '#page/dialogs/setting-changes.ts';
import { useBranchChanges, useBranchSetup } from '#page/headline/use-branch-changes.ts';
import { useTexts } from '#page/store/texts.ts';
import type { Branch } from '#page/store/types.ts';
import type { Scenario } from '#scenario/types.ts';
import type { Texts } from '#texts/texts.ts';

/** A list quotes this many lines, and counts the others. */
const MAX_QUOTED_LINES = 2;

/** Says what was changed in the second of two compared runs. */
export function ComparedChanges({ original, changed }: { readonly original: Branch; readonly changed: Branch }) {
  const texts = useTexts();
  const before = useBranchSetup(original);
  const after = useBranchSetup(changed);
  const runChanges = useBranchChanges(original, changed);
  const sentences = describeScriptChanges(before, after, texts) ?? runChanges;
  if (sentences.length === 0) return null;

  return (
    <p className="comparison-changes">
      <b>{texts.branches.side.changed(changed.name)}</b> {sentences.join(texts.betweenSentences)}
    </p>
  );
}

/** Two versions of a script differ in lines, each of which stands for many actions. Null for any other pair. */
function describeScriptChanges(before: Scenario, after: Scenario, texts: Texts): string[] | null {
  if (before.script === undefined || after.script === undefined || before.script.text === after.script.text)
    return null;
  const { received: labels, side } = texts.branches;

  // A line could name the hidden rule.
  if (before.secret === true || after.secret === true)
    return describeSettingChanges(before, after, texts).map(labels.settings);

  const removed = splitLines(before.script.text).lines.map(({ text }) => text);
  const added: string[] = [];
  for (const { text } of splitLines(after.script.text).lines) {
    const index = removed.indexOf(text);
    if (index < 0) added.push(text);
    else removed.splice(index, 1);
  }

  const list = (lines: readonly string[]): string =>
    labels.list(lines.slice(0, MAX_QUOTED_LINES).map(side.quote), lines.length - MAX_QUOTED_LINES);
  return [
    ...(added.length > 0 ? [labels.added(list(added))] : []),
    ...(removed.length > 0 ? [labels.removed(list(removed))] : []),
  ];
}
