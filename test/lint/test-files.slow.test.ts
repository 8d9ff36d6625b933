import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { listTestFiles } from '../project-files.ts';

function listWith(runner: string, ...args: string[]): string {
  const env = { ...process.env, TEST_LEVEL: 'release' };
  return execFileSync(process.execPath, [`node_modules/${runner}`, ...args], {
    encoding: 'utf8',
    env,
    maxBuffer: 1e8,
  }).replaceAll('\\', '/');
}

test('every test file is run by some level', () => {
  const listed =
    listWith('vitest/vitest.mjs', 'list', '--filesOnly', '--mode=quick') +
    listWith('vitest/vitest.mjs', 'list', '--filesOnly', '--mode=heavy') +
    listWith('@playwright/test/cli.js', 'test', '--list', '--reporter=json');

  const files = listTestFiles(/\.(?:test|spec)\.\w+$/);
  expect(files.length).toBeGreaterThan(0);
  expect(files.filter((file) => !listed.includes(file))).toEqual([]);
});

test('the checks run the commands whose files are listed above', () => {
  expect(manifest.scripts['test:all']).toMatch(/ test .* test:heavy .* test:browser /);
  expect(manifest.scripts.test).toMatch(/ vitest run --mode quick --reporter=minimal$/);
  expect(manifest.scripts['test:heavy']).toBe('vitest run --mode heavy');
  expect(manifest.scripts['test:browser']).toMatch(/ playwright test$/);
});
