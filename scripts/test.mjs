// npm test: types, lint, build, the unit tests, and the main user flows in a browser.
// npm run test:all: the same, followed by all slower checks.
// npm test -- --only unit,browser: only the named stages.
//
// Single-core stages run in parallel if there are enough cores; test runners get all cores. A failed stage does not
// stop the others. Failures are listed at the end, and the last line is `tests: N passed, N failed, N skipped`. A check
// that is not a test suite counts as one test.
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { availableParallelism } from 'node:os';
import { parseArgs, stripVTControlCharacters } from 'node:util';

const node = (...args) => [process.execPath, ...args];
const bin = (path, ...args) => node(`node_modules/${path}`, ...args);
const ALL_CORES = availableParallelism();

const vitest = (name, ...args) => ({
  name,
  cores: ALL_CORES,
  commands: [
    bin('vitest/vitest.mjs', ...args, '--reporter=default', '--reporter=json', `--outputFile.json=.cache/${name}.json`),
  ],
  report: `.cache/${name}.json`,
  read: readVitest,
});

const playwright = (name, ...args) => ({
  name,
  cores: ALL_CORES,
  needs: ['build', 'browsers', 'headless'],
  commands: [bin('@playwright/test/cli.js', 'test', ...args)],
  env: { BROWSER_REPORT: `.cache/${name}.json` },
  report: `.cache/${name}.json`,
  read: readPlaywright,
});

const quick = [
  // A download is network-bound and needs no core.
  { name: 'browsers', cores: 0, commands: [node('scripts/lib/ensure-browsers.mjs')] },
  { name: 'types', commands: [bin('oxlint/bin/oxlint', '-c', 'oxlint.config.mjs', '--type-aware', '--type-check')] },
  { name: 'format', commands: [bin('@biomejs/biome/bin/biome', 'check', '--error-on-warnings')] },
  { name: 'unused', commands: [bin('knip/bin/knip.js')] },
  {
    name: 'build',
    commands: [node('scripts/build.mjs'), node('scripts/more/page-size.mjs')],
  },
  vitest('unit', 'run'),
  playwright('browser', '--project=main'),
];

/**
 * The additional stages of `npm run test:all`. They run with WHOLE set, which makes randomized and sampled tests use
 * all their cases.
 */
const rest = [
  vitest('whole', 'run'),
  { name: 'headless', cores: 0, needs: ['browsers'], commands: [node('scripts/lib/ensure-browsers.mjs')] },
  playwright('page', '--project=window', '--project=rest', '--project=firefox'),
  playwright('compat', '--project=compat'),
  // Checks that each tool can be removed.
  { name: 'tools', commands: [node('scripts/more/without-tool.mjs')] },
  {
    name: 'package',
    needs: ['build', 'browsers', 'compat'],
    commands: [node('scripts/more/installed-package.mjs', '--git')],
  },
  {
    name: 'engines',
    needs: ['browsers'],
    commands: [node('scripts/more/javascript-engines.mjs')],
    report: '.cache/engines.json',
    read: (tally) => tally,
  },
].map((stage) => ({ ...stage, env: { ...stage.env, WHOLE: '1' } }));

/** Reads a Vitest report: the numbers of passed and skipped tests, and the names of the failed ones. */
function readVitest({ numPassedTests, numPendingTests, numTodoTests, testResults }) {
  const failed = testResults.flatMap(({ name, message, assertionResults }) => {
    const tests = assertionResults.filter(({ status }) => status === 'failed');
    // The test file could not be loaded.
    if (tests.length === 0 && message) return [`${name}: ${message.split('\n')[0]}`];
    return tests.map(({ fullName }) => `${name}: ${fullName}`);
  });
  return { passed: numPassedTests, failed, skipped: numPendingTests + numTodoTests };
}

function readPlaywright({ stats, suites, errors }) {
  const listSpecs = (suite) => [...(suite.specs ?? []), ...(suite.suites ?? []).flatMap(listSpecs)];
  const specs = suites.flatMap(listSpecs);
  const formatSpec = ({ file, line, title }) => `test/${file}:${line}: ${title}`;
  return {
    passed: stats.expected + stats.flaky,
    // A test that passes on retry is not a failure, since the machine may be busy, but one that often needs a retry
    // should be fixed.
    unsteady: specs.filter(({ tests }) => tests.some(({ status }) => status === 'flaky')).map(formatSpec),
    failed: [
      ...specs.filter(({ ok }) => !ok).map(formatSpec),
      ...errors.map(({ message }) => stripVTControlCharacters(message).split('\n')[0]),
    ],
    skipped: stats.skipped,
  };
}

/**
 * Runs a command to completion, reporting its latest line of output. The full output is kept, to be shown on failure.
 */
function run([command, ...args], env, onLine) {
  return new Promise((resolve) => {
    const child = spawn(command, args, { stdio: ['ignore', 'pipe', 'pipe'], timeout: 20 * 60_000, env });
    let output = '';
    const append = (chunk) => {
      output += chunk;
      onLine(stripVTControlCharacters(String(chunk)).trim().split('\n').at(-1));
    };
    child.stdout.on('data', append);
    child.stderr.on('data', append);
    child.on('error', (error) => append(`${error.message}\n`));
    child.on('close', (code) => resolve({ ok: code === 0, output }));
  });
}

/**
 * Runs a stage's commands until one fails, and counts its tests from its report. A stage without a report counts as one
 * test.
 */
async function runStage({ name, commands, report, read, env }, onLine) {
  if (report) rmSync(report, { force: true }); // never count the tests of an earlier run
  let result = { ok: true, output: '' };
  for (const command of commands) {
    if (!result.ok) break;
    const { ok, output } = await run(command, { ...process.env, TEST_PORT: port, ...env }, onLine);
    result = { ok, output: result.output + output };
  }
  const { ok, output } = result;
  const counted = report && existsSync(report) ? read(JSON.parse(readFileSync(report, 'utf8'))) : undefined;
  const { passed, failed, skipped, unsteady = [] } = counted ?? { passed: ok ? 1 : 0, failed: [], skipped: 0 };
  // A runner can fail without a failed test.
  if (!ok && failed.length === 0) failed.push('see what it printed above');
  return { passed, failed: failed.map((test) => `${name}: ${test}`), skipped, unsteady, output };
}

function freePort() {
  return new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address();
      server.close(() => resolve(String(port)));
    });
  });
}

function chosenStages() {
  const { values } = parseArgs({ options: { all: { type: 'boolean' }, only: { type: 'string', multiple: true } } });
  const stages = [...quick, ...rest];
  // The stage `whole` has all unit tests, with all their cases.
  if (!values.only) return values.all ? stages.filter(({ name }) => name !== 'unit') : quick;
  const only = values.only.flatMap((names) => names.split(','));
  const unknown = only.find((name) => !stages.some((stage) => stage.name === name));
  if (unknown === undefined) return stages.filter(({ name }) => only.includes(name));
  console.error(`There is no stage "${unknown}". The stages are: ${stages.map(({ name }) => name).join(', ')}.`);
  process.exit(2);
}

const started = performance.now();
const secondsSince = (start) => `${Math.round((performance.now() - start) / 1000)} s`;
const total = { passed: 0, failed: [], skipped: 0 };
const lines = new Map(); // the latest output line of each running stage

/** Shows the running stages: on a terminal as a status line at the bottom, otherwise as a new line every 30 seconds. */
function showProgress() {
  const text = [...lines].map(([name, line]) => `${name}: ${line}`).join(' | ');
  const shown = `${secondsSince(started)}  ${text}`;
  if (process.stdout.isTTY) process.stdout.write(`\r\x1b[K${shown.slice(0, process.stdout.columns - 1)}`);
  else console.log(`          ${shown.slice(0, 160)}`);
}

function print(text) {
  if (process.stdout.isTTY) process.stdout.write('\r\x1b[K');
  console.log(text);
}

/** Runs a stage, prints its result, and returns whether it passed. */
async function runAndReport(stage) {
  const { name } = stage;
  const start = performance.now();
  lines.set(name, 'starts');
  const { passed, failed, skipped, unsteady, output } = await runStage(stage, (line) => lines.set(name, line));
  lines.delete(name);
  total.passed += passed;
  total.failed.push(...failed);
  total.skipped += skipped;
  if (failed.length > 0) print(output);
  const counts = stage.report ? `${passed} passed, ${failed.length} failed, ${skipped} skipped` : '';
  print(`${name.padEnd(9)}${failed.length > 0 ? 'FAILED' : 'ok    '}${secondsSince(start).padStart(7)}  ${counts}`);
  for (const test of unsteady) print(`          passed at the second try: ${test}`);
  return failed.length === 0;
}

/** Starts each stage as soon as enough cores are free and the selected stages that it needs have finished. */
async function runAll(waiting) {
  // Whether each stage passed; undefined until it has finished.
  const ended = new Map(waiting.map(({ name }) => [name, undefined]));
  const running = new Set();
  let free = ALL_CORES;
  const isReady = ({ cores = 1, needs = [] }) =>
    cores <= free && needs.every((name) => !ended.has(name) || ended.get(name) !== undefined);
  while (waiting.length > 0 || running.size > 0) {
    const index = waiting.findIndex(isReady);
    if (index < 0) {
      await Promise.race(running);
      continue;
    }
    const [stage] = waiting.splice(index, 1);
    const { name, needs = [], cores = 1 } = stage;
    const missing = needs.find((other) => ended.get(other) === false);
    if (missing !== undefined) {
      total.skipped += 1;
      ended.set(name, false);
      print(`${name.padEnd(9)}skipped, since ${missing} failed`);
      continue;
    }
    free -= cores;
    const run = runAndReport(stage).then((succeeded) => {
      ended.set(name, succeeded);
      free += cores;
      running.delete(run);
    });
    running.add(run);
  }
}

const port = await freePort();
mkdirSync('.cache', { recursive: true });
const progress = setInterval(showProgress, process.stdout.isTTY ? 500 : 30_000);
await runAll(chosenStages());
clearInterval(progress);

if (total.failed.length > 0) print(`\nFailed:\n${total.failed.map((test) => `  ${test}`).join('\n')}\n`);
print(`tests: ${total.passed} passed, ${total.failed.length} failed, ${total.skipped} skipped`);
if (total.failed.length > 0 || total.passed === 0) process.exitCode = 1;
