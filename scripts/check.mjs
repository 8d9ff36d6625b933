// node scripts/check.mjs SCRIPT...: runs these npm scripts in order, even after one has failed. Ends with the time and
// result of each, and fails if any has failed.
import spawn from 'cross-spawn'; // on Windows, npm is a batch file, which Node cannot start directly

process.env.TEST_LEVEL ??= 'ci';

function runStage(name) {
  const startMs = performance.now();
  const { status } = spawn.sync('npm', ['run', name], { stdio: 'inherit' });
  return { name, ms: performance.now() - startMs, hasPassed: status === 0 };
}

const stages = process.argv.slice(2).map(runStage);
const total = { name: 'total', ms: performance.now(), hasPassed: stages.every(({ hasPassed }) => hasPassed) };

console.log();
for (const { name, ms, hasPassed } of [...stages, total]) {
  const seconds = (ms / 1000).toFixed(0);
  console.log(`${name.padEnd(14)}${seconds.padStart(5)} s  ${hasPassed ? 'passed' : 'FAILED'}`);
}
if (!total.hasPassed) process.exitCode = 1;
