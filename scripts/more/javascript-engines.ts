// npm run more -- javascript-engines: does every JavaScript engine at hand compute the same runs as Node?
//
// scripts/lib/engine-report.ts exports `report(count): string`, a text that must be the same everywhere, one line a scenario.
// It is bundled into one file and run in V8 (Node, Chromium), SpiderMonkey (Firefox) and JavaScriptCore (jsc).
// Node and Chromium must be there. The others run at the release level, where they are installed.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { type BrowserType, chromium, firefox } from '@playwright/test';
import { type InstalledBrowser, readBrowsers } from '../lib/browsers.ts';
import { bundleForAnyEngine } from '../lib/bundle.ts';
import type * as EngineReport from '../lib/engine-report.ts';

const IS_RELEASE_LEVEL = process.env['TEST_LEVEL'] === 'release';
/** The number of random clusters. Every small protocol runs as well. */
const COUNT = IS_RELEASE_LEVEL ? 50 : 8;

const bundle = await bundleForAnyEngine('scripts/lib/engine-report.ts');
const browsers = readBrowsers();

/** Runs the report in a JavaScript shell, through a generated module that imports and prints it. */
function inShell(command: string, flags: readonly string[], print: string): string {
  const caller = join('.cache/engines', `in-${basename(command)}.mjs`);
  mkdirSync(dirname(caller), { recursive: true });
  const source = [`import { report } from './${relative(dirname(caller), bundle)}';`, `${print}(report(${COUNT}));`];
  writeFileSync(caller, source.join('\n'));

  const { status, stdout, stderr } = spawnSync(command, [...flags, caller], { encoding: 'utf8', maxBuffer: 1e9 });
  if (status !== 0) throw new Error(stderr || `it ended with exit code ${status}`);
  return stdout.trimEnd();
}

async function inBrowser(type: BrowserType, options: InstalledBrowser | null): Promise<string> {
  await using browser = await type.launch({ ...options, chromiumSandbox: process.getuid?.() !== 0 });
  const page = await browser.newPage();
  const text = await page.evaluate(
    async ({ code, count }) => {
      const url = URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));
      return ((await import(url)) as typeof EngineReport).report(count);
    },
    { code: readFileSync(bundle, 'utf8'), count: COUNT },
  );
  return text.trimEnd();
}

const requiredEngines = [
  { name: 'node', isThere: true, run: () => inShell(process.execPath, [], 'console.log') },
  { name: 'chromium', isThere: true, run: () => inBrowser(chromium, browsers.chromium) },
];
const furtherEngines = [
  { name: 'firefox', isThere: browsers.firefox !== null, run: () => inBrowser(firefox, browsers.firefox) },
  { name: 'jsc', isThere: existsSync('/usr/bin/jsc'), run: () => inShell('/usr/bin/jsc', ['-m'], 'print') },
];
const engines = IS_RELEASE_LEVEL ? [...requiredEngines, ...furtherEngines] : requiredEngines;

/** Describes the first line in which two reports differ. Returns undefined if they are equal. */
function difference(expected: string, actual: string): string | undefined {
  if (expected === actual) return undefined;
  const ours = expected.split('\n');
  const theirs = actual.split('\n');
  const at = ours.findIndex((line, i) => line !== theirs[i]);
  if (at < 0) return `it has ${theirs.length - ours.length} more lines than Node's report`;
  return `line ${at + 1} differs\n    node: ${ours[at] ?? ''}\n    here: ${theirs[at] ?? '(nothing)'}`;
}

const tally = { passed: 0, failed: 0, skipped: 0 };
let expected: string | undefined;
for (const { name, isThere, run } of engines) {
  const printResult = (result: string): void => console.log(`${name.padEnd(9)}${result}`);
  if (!isThere) {
    tally.skipped += 1;
    printResult('skipped: not installed');
    continue;
  }
  const start = performance.now();
  let problem: string | undefined;
  try {
    const report = await run();
    expected ??= report;
    problem = report === '' ? 'it reported nothing' : difference(expected, report);
  } catch (error) {
    problem = (error as Error).message;
  }
  if (problem) tally.failed += 1;
  else tally.passed += 1;
  printResult(
    problem
      ? `FAILED: ${problem}`
      : `${expected?.split('\n').length ?? 0} lines, equal, ${Math.round(performance.now() - start)} ms`,
  );
  if (expected === undefined) break; // nothing to compare with
}
console.log(`${tally.passed} passed, ${tally.failed} failed, ${tally.skipped} skipped`);
if (tally.failed > 0) process.exitCode = 1;
