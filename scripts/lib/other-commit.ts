// Gives comparisons and benchmarks the code of another commit.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';

export const git = (...args: readonly string[]): Buffer => execFileSync('git', args, { maxBuffer: 1e9 });

/** Extracts the sources of a commit into the cache, unless they are there. Returns their folder. */
export function extractCommit(commit: string): string {
  const folder = resolve('.cache/compare', git('rev-parse', '--short=12', `${commit}^{commit}`).toString().trim());
  // Without its own package.json, the commit's `#` imports would resolve to the working tree.
  if (!existsSync(join(folder, 'package.json'))) {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    const parts = ['src', 'test', 'scripts', 'package.json', 'package-lock.json'];
    execFileSync('tar', ['-x', '-C', folder], { input: git('archive', commit, ...parts) });
    symlinkSync(resolve('node_modules'), `${folder}/node_modules`, 'junction'); // needs no privilege on Windows
  }
  return folder;
}

/** Adds the extension that a script has in a commit's folder. Up to version 0.15.0, scripts are JavaScript. */
export function findScript(folder: string, name: string): string {
  return existsSync(join(folder, `${name}.mjs`)) ? `${name}.mjs` : `${name}.ts`;
}

/** Bundles a module of the project in this folder with that project's own bundler. Returns the path of the bundle. */
export function bundleInFolder(folder: string, entry: string): string {
  const bundler = findScript(folder, 'scripts/lib/bundle');
  const bundle = `import('./${bundler}').then(async (m) => console.log(await m.bundleForNode(process.argv[1])))`;
  return resolve(folder, execFileSync(process.execPath, ['-e', bundle, entry], { cwd: folder }).toString().trim());
}
