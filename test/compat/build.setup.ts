import { test } from '@playwright/test';
import { buildRelease, RELEASES } from './releases.ts';

test('the releases build', () => {
  test.setTimeout(900_000);
  for (const release of RELEASES) buildRelease(release);
});
