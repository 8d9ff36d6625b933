// npm run compare -- COMMIT [--seeds N] [--first SEED] [--random-only]: compares the engine of that commit with the
// working tree's; see scripts/compare/main.ts. Each engine is driven by the `play.ts` of its own commit.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { bundleInFolder, extractCommit, git } from './lib/other-commit.ts';

const [commit, ...options] = process.argv.slice(2);
if (commit === undefined) {
  console.error('usage: npm run compare -- COMMIT [--seeds N] [--first SEED] [--random-only]');
  process.exit(2);
}
const folder = extractCommit(commit);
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
const run = ['scripts/run-ts.ts', 'scripts/compare/main.ts', bundleInFolder(folder, player), ...options];
process.exitCode = spawnSync(process.execPath, run, { stdio: 'inherit' }).status ?? 1;
