// node scripts/check.ts SCRIPT...: runs these npm scripts in order, even after one has failed. Ends with the last lines
// of each one that has failed, and with the time and result of all. Fails if any has failed.
import { once } from 'node:events';
import { stripVTControlCharacters } from 'node:util';
import { spawn } from 'cross-spawn'; // on Windows, npm is a batch file, which Node cannot start directly

/**
 * How many of a failed stage's last lines are repeated at the end. Later stages print thousands of lines, which would
 * push a failure out of a scrollback or a truncated log.
 */
const REPEATED_LINES = 60;

process.env['TEST_LEVEL'] ??= 'ci';

interface Stage {
  readonly name: string;
  readonly ms: number;
  readonly hasPassed: boolean;
  readonly output: string;
}

async function runStage(name: string): Promise<Stage> {
  const startMs = performance.now();
  const child = spawn('npm', ['run', name], { stdio: ['inherit', 'pipe', 'pipe'] });

  const chunks: Buffer[] = [];
  child.stdout.on('data', (chunk: Buffer) => chunks.push(chunk)).pipe(process.stdout);
  child.stderr.on('data', (chunk: Buffer) => chunks.push(chunk)).pipe(process.stderr);

  await once(child, 'close');
  return {
    name,
    ms: performance.now() - startMs,
    hasPassed: child.exitCode === 0,
    output: Buffer.concat(chunks).toString(),
  };
}

const stages: Stage[] = [];
for (const name of process.argv.slice(2)) stages.push(await runStage(name));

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
