// Prints the size of what the page waits for, and its change since the last release. Fails above a ceiling.
import assert from 'node:assert';
import { readFileSync, statSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Manifest } from 'vite';

const manifest = JSON.parse(readFileSync('dist/.vite/manifest.json', 'utf8')) as Manifest;

/** Returns the gzipped size in kB of the named chunks and their static imports. */
function measureChunks(...names: readonly string[]): number {
  const scripts = Object.values(manifest).filter(({ file }) => file.endsWith('.js'));
  const chunks = new Set(names.map((name) => scripts.find((chunk) => chunk.name === name)));

  // The loop also visits the chunks that it adds.
  let bytes = 0;
  for (const chunk of chunks) {
    const { file, imports = [] } = chunk ?? assert.fail(`The build lacks a chunk of ${names.join(', ')}`);
    bytes += gzipSync(readFileSync(`dist/${file}`), { level: 9 }).length;
    for (const key of imports) chunks.add(manifest[key]);
  }
  return bytes / 1000;
}

/** Returns the gzipped size in kB of the files that the service worker caches. */
function measureOfflineCopy(): number {
  const [, list = ''] = /^const FILES = (.*);$/m.exec(readFileSync('dist/service-worker.js', 'utf8')) ?? [];

  let bytes = 0;
  for (const file of JSON.parse(list) as string[])
    bytes += gzipSync(readFileSync(`dist/${file === './' ? 'index.html' : file}`), { level: 9 }).length;
  return bytes / 1000;
}

/** In kB. A ceiling is a budget with room for a release's growth. Update `released` with each release. */
const BUDGETS = [
  { what: 'before the controls work', size: measureChunks('index'), released: 361.5, ceiling: 368 },
  { what: 'before a run link opens', size: measureChunks('index', 'links'), released: 456.1, ceiling: 486 },
  {
    what: 'before any other link opens',
    size: measureChunks('index', 'links', 'story'),
    released: 527.8,
    ceiling: 540,
  },
  { what: 'before the debugger opens', size: measureChunks('index', 'panels'), released: 707.6, ceiling: 730 },
  { what: 'in the single file', size: statSync('dist/raftlight.html').size / 1000, released: 4040.2, ceiling: 4300 },
  { what: 'in the offline copy', size: measureOfflineCopy(), released: 3121.4, ceiling: 3300 },
];

for (const { what, size, released, ceiling } of BUDGETS) {
  const change = (size - released).toLocaleString('en', { signDisplay: 'exceptZero', maximumFractionDigits: 1 });
  console.log(`${size.toFixed(1).padStart(7)} kB ${what}: ${change} kB since the last release, ceiling ${ceiling} kB`);

  if (size > ceiling) {
    console.error('That is above the ceiling. Load the new code later, or remove some.');
    process.exitCode = 1;
  }
}
