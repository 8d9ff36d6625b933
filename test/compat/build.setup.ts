import { execFileSync } from 'node:child_process';
import { test } from '@playwright/test';
import { buildRelease, RELEASES } from './releases.ts';

test('the releases and the current package build', () => {
  test.setTimeout(900_000);
  for (const release of RELEASES) buildRelease(release);
  execFileSync(process.execPath, ['scripts/lib/build-package.mjs']);
});
