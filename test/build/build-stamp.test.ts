import { mkdirSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { checkBuild } from '../../scripts/lib/build-stamp.ts';

const FOLDER = '.cache/build-stamp-test';
const SOURCE = `${FOLDER}/src/deep/a.ts`;
const OUTPUT = `${FOLDER}/out.js`;

const check = () => checkBuild(OUTPUT, [`${FOLDER}/src`]);

/** Keeps the size and the modification time, as unpacking an archive can. */
function replaceQuietly(): void {
  const { atime, mtime, ctimeMs } = statSync(SOURCE);
  // The file system's clock is coarse.
  while (statSync(SOURCE).ctimeMs === ctimeMs) writeFileSync(SOURCE, 'two');
  utimesSync(SOURCE, atime, mtime);
}

beforeEach(() => {
  mkdirSync(`${FOLDER}/src/deep`, { recursive: true });
  writeFileSync(SOURCE, 'one');
  writeFileSync(OUTPUT, 'built');
  check().markFresh();
});

afterEach(() => {
  rmSync(FOLDER, { recursive: true });
  vi.unstubAllEnvs();
});

it.each<[string, () => unknown]>([
  ['a source is replaced', replaceQuietly],
  ['a source is added', () => writeFileSync(`${FOLDER}/src/b.ts`, '')],
  ['a source is renamed', () => renameSync(SOURCE, `${SOURCE}x`)],
  ['a source is removed', () => rmSync(SOURCE)],
  ['another build overwrites it', () => writeFileSync(OUTPUT, 'half')],
  ['it is deleted', () => rmSync(OUTPUT)],
  ['the public address changes', () => vi.stubEnv('RAFTLIGHT_URL', 'https://example.org/other/')],
])('reuses a build until %s', (_, change) => {
  expect(check().isFresh).toBe(true);
  change();
  expect(check().isFresh).toBe(false);
});

it('does not reuse a build during which a source was edited', () => {
  const { markFresh } = check();
  writeFileSync(SOURCE, 'edited');
  markFresh();
  expect(check().isFresh).toBe(false);
});
