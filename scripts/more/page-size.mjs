// Prints the gzipped size of the JavaScript that the page waits for, from the static imports in Vite's manifest. Fails
// above the recorded sizes.
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';

/** Each limit is a tripwire, a little above the present size. Raise it in a commit that says why. */
const STAGES = [
  { what: 'before the controls work', chunk: 'index', maxBytes: 285_400 },
  { what: 'before a link opens', chunk: 'desk', maxBytes: 445_000 },
];

const manifest = JSON.parse(readFileSync('dist/.vite/manifest.json', 'utf8'));
const counted = new Set();
const print = (bytes, what) => console.log(`${(bytes / 1000).toFixed(1).padStart(7)} kB ${what}`);

/** Returns the size of a chunk and its imports, without those that are already counted. */
function measure(chunk) {
  if (counted.has(chunk)) return 0;
  counted.add(chunk);

  const bytes = gzipSync(readFileSync(`dist/${chunk.file}`), { level: 9 }).length;
  print(bytes, ` ${chunk.file}`);
  return (chunk.imports ?? []).reduce((sum, name) => sum + measure(manifest[name]), bytes);
}

let total = 0;
for (const { what, chunk, maxBytes } of STAGES) {
  total += measure(Object.values(manifest).find(({ name, file }) => name === chunk && file.endsWith('.js')));
  print(total, what);
  if (total > maxBytes) {
    console.error(
      `That is more than ${maxBytes / 1000} kB. Load the new code later, or raise the limit in scripts/more/page-size.mjs.`,
    );
    process.exitCode = 1;
  }
}
