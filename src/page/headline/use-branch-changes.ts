import { useCallback } from 'react';
import { formatNotRaftWarning } from '#picture/not-raft.ts';
import { getVisibleBrokenRules } from '#scenario/types.ts';
import { describeActionChanges } from '#texts/describe/action-changes.ts';
import { findActionChanges } from '#timeline/editing/action-changes.ts';
import { findScriptLine } from '#timeline/source-map.ts';
import { describeSettingChanges } from '../dialogs/setting-changes.ts';
import { useJob } from '../hooks/use-job.ts';
import { getCurrentRun } from '../store/current-run.ts';
import { useAppState } from '../store/hooks.ts';
import { useTextContext } from '../store/texts.ts';
import type { Branch } from '../store/types.ts';

/** Returns a scenario with the branch's settings, rules and script, but not necessarily its stops. */
export function useBranchSetup({ id, setup }: Branch) {
  return useAppState((state) => (id === state.branchId ? state : (setup ?? state)).scenario);
}

/** Returns sentences about the settings and actions in which a branch differs from another. No hidden rule is named. */
export function useBranchChanges(original: Branch, changed: Branch): string[] {
  const { texts, name } = useTextContext();
  const before = useBranchSetup(original);
  const after = useBranchSetup(changed);
  const base = useAppState((state) => getCurrentRun(state).base);

  // A timeline takes new actions in place, which replaces its spec.
  const originalSpec = useAppState(() => original.timeline.spec);
  const changedSpec = useAppState(() => changed.timeline.spec);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the specs stand for the actions of the timelines
  const compare = useCallback(
    () => findActionChanges(original.timeline, changed.timeline),
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- as above
    [original.timeline, changed.timeline, originalSpec, changedSpec],
  );
  const changes = useJob(compare, { isUrgent: true });

  const labels = texts.branches.received;
  const settings = describeSettingChanges(before, after, texts);
  const sentences = settings.length === 0 ? [] : [labels.settings(labels.list(settings, 0))];
  const bugs = getVisibleBrokenRules(after).filter((rule) => before.broken?.includes(rule) !== true);
  const notRaft = bugs.map((rule) => texts.brokenRules[rule]);
  if (notRaft.length > 0) sentences.push(formatNotRaftWarning({ notRaft, texts }) + texts.fullStop);
  if (changes === null || base === 'task' || base === 'recording') return sentences;

  // What another what-if has added is not "the rest of the scene".
  const kind = original.parent === null ? base : 'free';
  const line = findScriptLine(originalSpec, changed.forkStep);
  return [
    ...sentences,
    ...describeActionChanges(changes, { texts, name, base: kind, line, serverCount: changedSpec.servers }),
  ];
}
