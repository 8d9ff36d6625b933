// npm run compare -- COMMIT [--seeds N] [--first SEED] [--random-only]: compares the engine of that commit with the
// working tree's; see scripts/compare/main.ts. Each engine is driven by the `play.ts` of its own commit.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';

const [commit, ...options] = process.argv.slice(2);
if (commit === undefined) {
  console.error('usage: npm run compare -- COMMIT [--seeds N] [--first SEED] [--random-only]');
  process.exit(2);
}
const git = (...args) => execFileSync('git', args, { maxBuffer: 1e9 });
const folder = resolve('.cache/compare', git('rev-parse', '--short=12', `${commit}^{commit}`).toString().trim());
// Without its own package.json, the commit's `#` imports would resolve to the working tree.
if (!existsSync(join(folder, 'package.json'))) {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const parts = ['src', 'test', 'scripts', 'package.json', 'package-lock.json'];
  execFileSync('tar', ['-x', '-C', folder], { input: git('archive', commit, ...parts) });
  symlinkSync(resolve('node_modules'), `${folder}/node_modules`, 'junction'); // needs no privilege on Windows
}
const player =
  git('ls-tree', '-r', '--name-only', commit)
    .toString()
    .match(/^.*\/compare\/play\.ts$/m)?.[0] ?? 'scripts/compare/play.ts';
if (!existsSync(join(folder, player))) {
  console.error(
    `${commit} has no scripts/compare/play.ts, which plays a scenario and tells the states. Copy today's into ` +
      `${relative('.', folder)}/scripts/compare/, let it import what it needs from where ${commit} has it, and try again.`,
  );
  process.exit(2);
}
const bundle =
  "import('./scripts/lib/bundle.mjs').then(async (m) => console.log(await m.bundleForNode(process.argv[1])))";
const built = execFileSync(process.execPath, ['-e', bundle, player], { cwd: folder }).toString().trim();
const run = ['scripts/run-ts.mjs', 'scripts/compare/main.ts', resolve(folder, built), ...options];
process.exitCode = spawnSync(process.execPath, run, { stdio: 'inherit' }).status ?? 1;
