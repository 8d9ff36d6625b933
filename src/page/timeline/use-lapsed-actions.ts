import { useMemo, useState } from 'react';
import { findLapsedActions, type LapsedAction } from '#timeline/editing/lapsed-actions.ts';
import { useJob } from '../hooks/use-job.ts';
import { useAppState } from '../store/hooks.ts';
import type { Branch } from '../store/types.ts';

const NONE: readonly LapsedAction[] = [];

/** Returns the actions that a what-if has kept from its parent, but that do something else in it. */
export function useLapsedActions({ timeline, parent, forkStep }: Branch): readonly LapsedAction[] {
  const original = useAppState((state) => state.branches.find(({ id }) => id === parent)?.timeline);
  // The timeline grows in place, and each action that it reaches may lapse.
  const reached = useAppState(() => timeline.appliedActions.length);
  const isSettled = useAppState((state) => !state.playing);
  const [checked, setChecked] = useState(reached);
  if (isSettled && checked !== reached) setChecked(reached);
  const start = useMemo(
    () => (original === undefined || checked === 0 ? null : () => findLapsedActions(original, timeline, forkStep)),
    [original, timeline, forkStep, checked],
  );
  return useJob(start, { renderSliceMs: 0 }) ?? NONE;
}
