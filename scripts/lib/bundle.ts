// Bundles a TypeScript program into one file, for Node or for any JavaScript engine. Vite is loaded only if the cached
// bundle is stale.
import { existsSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Rolldown } from 'vite';
import { checkBuild, PAGE_INPUTS } from './build-stamp.ts';
import { scenes } from './scenes.ts';

/** Bundles for Node, leaving packages external in node_modules. Returns the path of the bundle. */
export function bundleForNode(entry: string): Promise<string> {
  return bundle(entry, join('.cache/run', entry.replace(/\.ts$/, '.mjs')), { ssr: true });
}

/** Bundles for a bare JavaScript engine, with all dependencies included. Returns the path of the bundle. */
export function bundleForAnyEngine(entry: string): Promise<string> {
  return bundle(entry, join('.cache/engines', entry.replace(/\.ts$/, '.mjs')), { ssr: false });
}

async function bundle(entry: string, output: string, { ssr }: { readonly ssr: boolean }): Promise<string> {
  if (!existsSync(entry)) throw new Error(`${entry} does not exist`);
  const { isFresh, markFresh } = checkBuild(output, [entry, 'test', ...PAGE_INPUTS]);
  if (isFresh) return output;

  const { build } = await import('vite');
  const result = await build({
    configFile: false,
    plugins: [scenes()],
    logLevel: 'error',
    publicDir: false,
    build: {
      write: false,
      outDir: dirname(output), // the source map's paths start here
      target: 'es2022',
      minify: false,
      sourcemap: 'inline',
      modulePreload: false,
      ...(ssr ? { ssr: entry } : { lib: { entry, formats: ['es'], fileName: 'bundle' } }),
      rolldownOptions: { output: { codeSplitting: false } },
    },
  });
  const [{ output: chunks }] = [result].flat() as [Rolldown.RolldownOutput];
  // Write to a temporary file and rename it, so that a concurrent run never sees a partial file.
  const temporary = `${output}.${process.pid}`;
  mkdirSync(dirname(output), { recursive: true });
  writeFileSync(temporary, chunks[0].code);
  renameSync(temporary, output);
  markFresh();
  return output;
}
