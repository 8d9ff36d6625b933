// Decides whether a build can be reused: its stamp records the state of its inputs and of what it wrote.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const STAMPS = '.cache/stamps';
const ENVIRONMENT_VARIABLES = ['RAFTLIGHT_URL'];

/** Everything that a build of the page reads. npm rewrites the last file whenever it changes a package. */
export const PAGE_INPUTS = [
  'src',
  'plugins',
  'public',
  'scripts',
  'docs',
  'README.md',
  'CHANGELOG.md',
  'index.html',
  'LICENSE',
  'vite.config.ts',
  'tsconfig.json',
  'package.json',
  'package-lock.json',
  'node_modules/.package-lock.json',
];

/**
 * Lists each file with its size and change time. The modification time would not do, because copying or unpacking a
 * file can set it back.
 */
function describeFiles(path: string): string[] {
  const stat = statSync(path, { throwIfNoEntry: false });
  if (stat === undefined) return [];
  if (stat.isDirectory()) return readdirSync(path).flatMap((name) => describeFiles(join(path, name)));
  return [`${path} ${stat.size} ${stat.ctimeMs}`];
}

function fingerprint(paths: readonly string[]): string {
  const state = [paths.flatMap(describeFiles), ENVIRONMENT_VARIABLES.map((name) => process.env[name])];
  return createHash('sha256').update(JSON.stringify(state)).digest('hex');
}

/**
 * Returns whether `output`, a file or a folder, is up to date, and a function to call after building it. The inputs
 * are read before the build, so that an edit during the build makes it stale.
 */
export function checkBuild(output: string, inputs: readonly string[]): { isFresh: boolean; markFresh: () => void } {
  const file = join(STAMPS, encodeURIComponent(output));
  const inputState = fingerprint(inputs);
  const createStamp = (): string => `${inputState} ${fingerprint([output])}`;

  return {
    isFresh: existsSync(file) && readFileSync(file, 'utf8') === createStamp(),
    markFresh() {
      mkdirSync(STAMPS, { recursive: true });
      writeFileSync(file, createStamp());
    },
  };
}
