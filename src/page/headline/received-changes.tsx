import { useCallback } from 'react';
import { describeActionChanges } from '#texts/describe/action-changes.ts';
import { findActionChanges } from '#timeline/editing/action-changes.ts';
import { findScriptLine } from '#timeline/source-map.ts';
import { describeSettingChanges } from '../dialogs/setting-changes.ts';
import { useWork } from '../hooks/use-work.ts';
import { getCurrentRun } from '../store/current-run.ts';
import { useAppState } from '../store/hooks.ts';
import { currentBranch } from '../store/store.ts';
import { useTextContext } from '../store/texts.ts';
import type { Branch } from '../store/types.ts';

/** Says how a what-if from a link differs from its original, since its recipient has not seen the change being made. */
export default function ReceivedChanges({ original }: { readonly original: Branch }) {
  const { texts, name } = useTextContext();
  const { timeline, forkStep } = useAppState(currentBranch);
  const scenario = useAppState((state) => state.scenario);
  const base = useAppState((state) => getCurrentRun(state).base);
  const compare = useCallback(() => findActionChanges(original.timeline, timeline), [original.timeline, timeline]);
  const changes = useWork(compare, { isUrgent: true });

  const labels = texts.branches.received;
  const settings = describeSettingChanges(original.setup?.scenario ?? scenario, scenario, texts);
  const sentences = settings.length === 0 ? [] : [labels.settings(labels.list(settings, 0))];
  if (changes !== null && base !== 'task' && base !== 'recording') {
    const line = findScriptLine(original.timeline.spec, forkStep);
    sentences.push(...describeActionChanges(changes, { texts, name, base, line }));
  }

  return (
    <p className="headline-above headline-changes">
      <b>{labels.tag}</b> {sentences.join(texts.betweenSentences)}
    </p>
  );
}
