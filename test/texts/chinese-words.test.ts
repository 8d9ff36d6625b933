import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const FILES = ['src', 'plugins']
  .filter((root) => existsSync(root)) // the plugins are optional
  .flatMap((root) => readdirSync(root, { recursive: true, encoding: 'utf8' }).map((path) => join(root, path)))
  .filter((path) => /zh-Hans.+\.(?:ts|json)$/.test(path))
  .map((path) => ({ path, text: readFileSync(path, 'utf8') }));

it.each([
  ['addresses the reader as 您', /你/],
  ['says 崩溃 for “crashed”', /宕机|停机|死机|挂掉|挂了/],
  ['says 候选人 for “candidate”', /候选者/],
  ['says 查找 or 查询 for a lookup that travels', /问题(?:转给|发给|走)|转发问题/],
])('Chinese %s', (_, otherWords) => {
  expect(FILES.length).toBeGreaterThan(100);
  expect(FILES.filter(({ text }) => otherWords.test(text)).map(({ path }) => path)).toEqual([]);
});
