// node scripts/run-ts.ts ENTRY.ts [arguments]: bundles a TypeScript program, and runs it.
//
// Node strips types, but knows neither JSX nor Vite's virtual modules and `import.meta.glob`. So Vite first bundles the
// program into one file under .cache/run/, if a source is newer than that file.
// Nothing is printed here: the output belongs to the program.
// It runs in a process of its own, so that a benchmark does not share a heap with the bundler.
import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import { bundleForNode } from './lib/bundle.ts';
import { NODE_FLAGS } from './lib/node-flags.ts';

const [entry, ...args] = process.argv.slice(2);
if (!entry) {
  console.error('usage: node scripts/run-ts.ts ENTRY.ts [arguments]');
  process.exit(2);
}

const program = await bundleForNode(entry).catch((error: unknown) => {
  console.error((error as Error).message);
  process.exit(1);
});
const child = spawn(process.execPath, [...NODE_FLAGS, '--enable-source-maps', program, ...args], { stdio: 'inherit' });
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => child.kill(signal));
child.on('exit', (code, signal) => {
  process.exitCode = signal === null ? code : 128 + constants.signals[signal];
});
