import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';
import { launchPage } from '#package/cli/launch-page.ts';

it('names an icon that exists, so that the browser does not request /favicon.ico', () => {
  const icon = /<link rel="icon".* href="(.*)">/.exec(launchPage('#/'))?.[1];
  expect(existsSync(`public/${icon}`)).toBe(true);
});
