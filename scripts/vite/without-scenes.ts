import type { Plugin } from 'vite';
import { scenes } from '../lib/scenes.ts';

/**
 * Provides the virtual modules with an empty list of scenes. The link module imports that list, so a bundle that opens
 * no scene, such as the article or a worker, would otherwise contain all of them a second time.
 */
export function withoutScenes(): Plugin[] {
  const emptyList: Plugin = {
    name: 'without-scenes',
    load: (id) => (id === '\0virtual:scenes' ? 'export const SCENES = [];' : undefined),
  };
  return [emptyList, scenes()];
}
