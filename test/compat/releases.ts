import { execFileSync, execSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Raftlight from '#package/index.ts';
import { findScript } from '../../scripts/lib/other-commit.ts';

/** The commits that count as released, oldest first. After adding one, run `npm run more -- record-releases`. */
export const RELEASES = [
  '5a562a50',
  '939acb1f',
  'dfa322c2',
  'b14aa8cb',
  '0e6a481b',
  '781c9155',
  '4b3821f9',
  '9eaeef55',
  'd8c7f5af',
  '928e9ab0',
  'fa0a7893',
  '4eb6c184',
  '6831a7f1',
  '941c5397f',
  'f09974880',
  '0760ba453',
  'e521e76a1',
];

/** Returns whether a release is `first` or a later one. */
export const isSince = (release: string, first: string): boolean =>
  RELEASES.indexOf(release) >= RELEASES.indexOf(first);

export type RecordKind = 'manual' | 'programs' | 'results' | 'scripts';

export const recordPath = (release: string, kind: RecordKind): string => `test/compat/records/${release}-${kind}.jsonl`;

/** Reads the stored outputs of these releases. What several releases share is stored for only one of them. */
export function readRecords<Row>(
  kind: RecordKind,
  releases: readonly string[] = RELEASES,
): (Row & { release: string })[] {
  return releases
    .filter((release) => existsSync(recordPath(release, kind)))
    .flatMap((release) => {
      const lines = readFileSync(recordPath(release, kind), 'utf8').trim().split('\n');
      return lines.map((line) => ({ ...(JSON.parse(line) as Row), release }));
    });
}

/** The folder of the current build: after `npm run test:build` it has `lib` and `dist`, like a release. */
export const CURRENT = resolve('.');

export const releaseFolder = (release: string): string => resolve('.cache/releases', release);

/**
 * Builds a release from the git history with its own dependencies, unless that has been done before. Its page takes
 * most of the time.
 */
export function buildRelease(release: string, { needsPage = false } = {}): void {
  const cwd = releaseFolder(release);
  const hasPage = existsSync(join(cwd, 'dist/index.html'));
  if (existsSync(join(cwd, 'lib/element.d.ts')) && (hasPage || !needsPage)) return;
  if (spawnSync('git', ['cat-file', '-e', release]).status !== 0)
    throw new Error(`The commit ${release} is not in this clone. Run "git fetch --unshallow" first.`);

  mkdirSync(join(cwd, 'dist'), { recursive: true });
  execFileSync('tar', ['-x'], { cwd, input: execFileSync('git', ['archive', release], { maxBuffer: 1e9 }) });
  execSync('npm ci --include=dev --ignore-scripts --prefer-offline --no-audit --no-fund', { cwd });
  if (needsPage) {
    execFileSync(process.execPath, [findScript(cwd, 'scripts/prepare')], {
      cwd,
      env: { ...process.env, npm_command: 'pack' },
    });
  } else {
    // The package's build embeds this file.
    writeFileSync(join(cwd, 'dist/raftlight.html'), '');
    const folder = isSince(release, '939acb1f') ? 'scripts/lib' : 'scripts';
    execFileSync(process.execPath, [findScript(cwd, `${folder}/build-package`)], { cwd });
  }
  rmSync(join(cwd, 'node_modules'), { recursive: true });
}

/** Imports the package of a built release. */
export async function importLibrary(release: string): Promise<typeof Raftlight> {
  return (await import(pathToFileURL(join(releaseFolder(release), 'lib/index.js')).href)) as typeof Raftlight;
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

export function runNode(cwd: string, ...args: string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--no-warnings', ...args], {
    cwd,
    encoding: 'utf8',
    maxBuffer: 1e8,
  });
  return { status, stdout, stderr };
}
