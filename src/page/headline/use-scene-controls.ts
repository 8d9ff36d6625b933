import { lazyModule } from '#base/lazy-module.ts';
import { useAppState } from '../store/hooks.ts';
import type * as SceneControls from './scene-controls.ts';

export const sceneControls = lazyModule(() => import('./scene-controls.ts'));

/** Null until the page has started. */
export function useSceneControls(): typeof SceneControls | null {
  return useAppState(sceneControls.peek);
}
