import { useMemo } from 'react';
import { findLapsedActions, type LapsedAction } from '../../run/timeline/lapsed-actions.ts';
import { useAppState } from '../state/hooks.ts';
import type { Branch } from '../state/types.ts';
import { useWork } from './use-work.ts';

const NONE: readonly LapsedAction[] = [];

/** Returns the actions that a what-if has kept from its parent, but that do something else in it. */
export function useLapsedActions({ timeline, parent, forkStep }: Branch): readonly LapsedAction[] {
  const original = useAppState((state) => state.branches.find(({ id }) => id === parent)?.timeline);
  const start = useMemo(
    () => (original === undefined ? null : () => findLapsedActions(original, timeline, forkStep)),
    [original, timeline, forkStep],
  );
  return useWork(start, { renderSliceMs: 0 }) ?? NONE;
}
