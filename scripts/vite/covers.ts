import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'vite';
import { bundleForNode } from '../lib/bundle.ts';

/** Writes the pictures that a link to a scene shows while the page is loading (src/page/preview). */
export function sceneCoversPlugin(): Plugin {
  return {
    name: 'scene-covers',
    apply: 'build',
    async generateBundle() {
      const program = pathToFileURL(resolve(await bundleForNode('src/page/preview/draw-covers.ts'))).href;
      const { drawCovers } = (await import(program)) as { drawCovers: () => Promise<Map<string, unknown>> };

      for (const [name, cover] of await drawCovers())
        this.emitFile({ type: 'asset', fileName: `covers/${name}`, source: JSON.stringify(cover) });
    },
  };
}
