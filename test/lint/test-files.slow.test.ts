import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { atLevel } from '../level.ts';
import { listTestFiles } from '../project-files.ts';

function listWith(runner: string, ...args: string[]): string {
  const env = { ...process.env, TEST_LEVEL: 'release' };
  return execFileSync(process.execPath, [`node_modules/${runner}`, ...args], {
    encoding: 'utf8',
    env,
    maxBuffer: 1e8,
  }).replaceAll('\\', '/');
}

function expectListed(pattern: RegExp, listed: string): void {
  const files = listTestFiles(pattern);
  expect(files.length).toBeGreaterThan(0);
  expect(files.filter((file) => !listed.includes(file))).toEqual([]);
}

test('every unit test file is run by some level', () => {
  const quick = listWith('vitest/vitest.mjs', 'list', '--filesOnly', '--mode=quick');
  const heavy = listWith('vitest/vitest.mjs', 'list', '--filesOnly', '--mode=heavy');
  expectListed(/\.test\.\w+$/, quick + heavy);
});

// Playwright can list its tests only by compiling and loading all of them.
test.runIf(atLevel('release'))('every browser test file is run by some level', () => {
  expectListed(/\.spec\.\w+$/, listWith('@playwright/test/cli.js', 'test', '--list', '--reporter=json'));
});

test('the checks run the commands whose files are listed above', () => {
  expect(manifest.scripts['test:all']).toMatch(/ test .* test:heavy .* test:browser /);
  expect(manifest.scripts.test).toMatch(/ vitest run --mode quick --reporter=minimal$/);
  expect(manifest.scripts['test:heavy']).toBe('vitest run --mode heavy');
  expect(manifest.scripts['test:browser']).toMatch(/ playwright test$/);
});
