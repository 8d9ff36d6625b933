// node scripts/check.ts SCRIPT...: runs these npm scripts, even after one has failed. Ends with the last lines
// of each one that has failed, and with the time and result of all. Fails if any has failed.
import { once } from 'node:events';
import { stripVTControlCharacters } from 'node:util';
import { spawn } from 'cross-spawn'; // on Windows, npm is a batch file, which Node cannot start directly

/**
 * How many of a failed stage's last lines are repeated at the end. Later stages print thousands of lines, which would
 * push a failure out of a scrollback or a truncated log.
 */
const REPEATED_LINES = 60;

/** These would leave cores idle, so they run beside the others. Each of the two groups keeps its order. */
const BACKGROUND_STAGES = new Set(['lint', 'lint:unused', 'test:build', 'test:package']);

/** This one waits for the background stages: it needs the builds, and its timeouts suffer most from load. */
const BROWSER_STAGE = 'test:browser';

process.env['TEST_LEVEL'] ??= 'ci';

interface Stage {
  readonly name: string;
  readonly ms: number;
  readonly hasPassed: boolean;
  readonly output: string;
}

/** A background stage prints its output when it ends, so that the lines of two stages do not alternate. */
async function runStage(name: string): Promise<Stage> {
  const isInBackground = BACKGROUND_STAGES.has(name);
  const startMs = performance.now();
  const child = spawn('npm', ['run', name], { stdio: ['inherit', 'pipe', 'pipe'] });

  const chunks: Buffer[] = [];
  child.stdout.on('data', (chunk: Buffer) => chunks.push(chunk));
  child.stderr.on('data', (chunk: Buffer) => chunks.push(chunk));
  if (!isInBackground) {
    child.stdout.pipe(process.stdout);
    child.stderr.pipe(process.stderr);
  }

  await once(child, 'close');
  const output = Buffer.concat(chunks).toString();
  if (isInBackground) process.stdout.write(output);
  return { name, ms: performance.now() - startMs, hasPassed: child.exitCode === 0, output };
}

const names = process.argv.slice(2);
const stages: Stage[] = [];

async function runBackgroundStages(): Promise<void> {
  for (const name of names) if (BACKGROUND_STAGES.has(name)) stages.push(await runStage(name));
}

const background = runBackgroundStages();
for (const name of names) {
  if (name === BROWSER_STAGE) await background;
  if (!BACKGROUND_STAGES.has(name)) stages.push(await runStage(name));
}
await background;

const failed = stages.filter(({ hasPassed }) => !hasPassed);
for (const { name, output } of failed) {
  const lines = stripVTControlCharacters(output).trimEnd().split(/\n+/);
  console.log(`\nThe last lines of ${name}:\n${lines.slice(-REPEATED_LINES).join('\n')}`);
}

console.log();
const total = { name: 'total', ms: performance.now(), hasPassed: failed.length === 0 };
for (const { name, ms, hasPassed } of [...stages, total]) {
  const seconds = (ms / 1000).toFixed(0);
  console.log(`${name.padEnd(14)}${seconds.padStart(5)} s  ${hasPassed ? 'passed' : 'FAILED'}`);
}
if (!total.hasPassed) process.exitCode = 1;
