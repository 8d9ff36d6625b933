import { type FollowUp, useTools } from '../store/feature.ts';
import { useAppStateShallow } from '../store/hooks.ts';

/** Returns where a tool leads from the current scene, task or exercise, or null if none does. */
export function useFollowUp(): FollowUp | null {
  const state = useAppStateShallow(({ source, scenario, view, language }) => ({ source, scenario, view, language }));
  return useTools().flatMap(({ followUp }) => followUp?.(state) ?? [])[0] ?? null;
}
