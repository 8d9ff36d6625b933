import { execFileSync, execSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { atLevel } from '../level.ts';

/** The commits that count as released, oldest first. Add each new release here. */
const ALL_RELEASES = ['5a562a50', '939acb1f', 'dfa322c2', 'b14aa8cb', '0e6a481b', '781c9155'];

/** The releases whose whole manual is tried. That takes minutes for each, so CI takes only the last. */
export const RELEASES = atLevel('release') ? ALL_RELEASES : ALL_RELEASES.slice(-1);

const listReleasesSince = (first: string): string[] => ALL_RELEASES.slice(ALL_RELEASES.indexOf(first));

/** The releases whose results are compared by value. Each has to be built, so CI takes the oldest and the last two. */
export const COMPARED_RELEASES = atLevel('release')
  ? listReleasesSince('dfa322c2')
  : ['dfa322c2', ...ALL_RELEASES.slice(-2)];

/** The releases that have scripts. */
export const SCRIPT_RELEASES = listReleasesSince('0e6a481b').filter((release) => COMPARED_RELEASES.includes(release));

/** The releases whose marks (✓, →, (✗), ✗) are compared too. The package does not export them, so their source is read. */
export const MARK_RELEASES = listReleasesSince('781c9155').filter((release) => COMPARED_RELEASES.includes(release));

/** The folder of the current build: after `npm run test:build` it has `lib` and `dist`, like a release. */
export const CURRENT = resolve('.');

export const releaseFolder = (release: string): string => resolve('.cache/releases', release);

/**
 * Builds a release from the git history with its own dependencies, unless that has been done before. A release that is
 * only compared by value needs no page, which takes most of the time.
 */
export function buildRelease(release: string): void {
  const cwd = releaseFolder(release);
  const needsPage = RELEASES.includes(release);
  const hasPage = existsSync(join(cwd, 'dist/index.html'));
  if (existsSync(join(cwd, 'lib/element.d.ts')) && (hasPage || !needsPage)) return;
  if (spawnSync('git', ['cat-file', '-e', release]).status !== 0)
    throw new Error(`The commit ${release} is not in this clone. Run "git fetch --unshallow" first.`);

  mkdirSync(join(cwd, 'dist'), { recursive: true });
  execFileSync('tar', ['-x'], { cwd, input: execFileSync('git', ['archive', release], { maxBuffer: 1e9 }) });
  execSync('npm ci --ignore-scripts --prefer-offline --no-audit --no-fund', { cwd });
  if (needsPage) {
    execFileSync(process.execPath, ['scripts/prepare.mjs'], { cwd, env: { ...process.env, npm_command: 'pack' } });
  } else {
    // The package's build embeds this file.
    writeFileSync(join(cwd, 'dist/raftlight.html'), '');
    execFileSync(process.execPath, ['scripts/lib/build-package.mjs'], { cwd });
  }
  rmSync(join(cwd, 'node_modules'), { recursive: true });
}

/** The fenced code blocks of a release's README and manual. `file` is the name that follows the language. */
export function manualBlocks(release: string) {
  const folder = releaseFolder(release);
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const pages = files.filter((file) => /\bdocs\b.*\.md$/.test(file));
  return ['README.md', ...pages].flatMap((page) =>
    [...readFileSync(join(folder, page), 'utf8').matchAll(/^```(\w*) ?(\S*)\n([\s\S]*?)^```/gm)].map(
      ([, language = '', file = '', text = '']) => ({ page, language, file, text }),
    ),
  );
}

/** Starts a version's `raftlight` as a server, and resolves with the first address that it prints. */
export async function startServer(folder: string, args: readonly string[]) {
  const child = spawn(process.execPath, [join(folder, 'lib/raftlight.js'), ...args, '--no-open']);
  const exited = once(child, 'exit');
  const [printed] = (await Promise.race([once(child.stdout, 'data'), once(child.stderr, 'data')])) as [Buffer];
  const [url] = /http:\/\/127\.0\.0\.1:\d+\/\w*/.exec(printed.toString()) ?? [];
  if (url === undefined) throw new Error(`The server has not started: ${printed.toString()}`);
  const stop = async (): Promise<void> => {
    child.kill();
    await exited;
  };
  return { url, port: new URL(url).port, stop };
}
