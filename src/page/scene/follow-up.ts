import { type FollowUp, useFeatures } from '../store/feature.ts';
import { useAppStateShallow } from '../store/hooks.ts';

/** Returns where a feature leads from the current scene, task or exercise, or null if none does. */
export function useFollowUp(): FollowUp | null {
  const state = useAppStateShallow(({ source, scenario, linkOptions, language }) => ({
    source,
    scenario,
    linkOptions,
    language,
  }));
  return useFeatures().flatMap(({ followUp }) => followUp?.(state) ?? [])[0] ?? null;
}
