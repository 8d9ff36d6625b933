import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';

/** Files that are for other programs, a first visit or importing a PDF, or that are another build. */
const NOT_PRECACHED =
  /^(\.vite\/|covers\/|pdf\/|service-worker\.js$|(raftlight|404)\.html$|preview\.png$|licenses\.txt$|oembed\.json$|scenario\.schema\.json$)|\.map$/;

/** Makes the page installable, and writes the service worker that caches all of it for offline use. */
export function offlinePlugin(): Plugin {
  return {
    name: 'offline',
    apply: 'build',
    transformIndexHtml: () => [
      { tag: 'link', attrs: { rel: 'manifest', href: './manifest.webmanifest' }, injectTo: 'head' },
      { tag: 'link', attrs: { rel: 'apple-touch-icon', href: './icon-180.png' }, injectTo: 'head' },
    ],
    writeBundle: ({ dir = 'dist' }) => writeFileSync(join(dir, 'service-worker.js'), serviceWorker(dir)),
  };
}

function serviceWorker(dir: string): string {
  const files = readdirSync(dir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) =>
      join(entry.parentPath, entry.name)
        .slice(dir.length + 1)
        .replaceAll('\\', '/'),
    )
    .filter((file) => !NOT_PRECACHED.test(file))
    .sort();
  const version = createHash('sha256');
  for (const file of files) version.update(file).update(readFileSync(join(dir, file)));
  const names = files.map((file) => (file === 'index.html' ? './' : file));
  return [
    `const VERSION = '${version.digest('hex').slice(0, 16)}';`,
    `const FILES = ${JSON.stringify(names)};`,
    readFileSync(new URL('service-worker.js', import.meta.url), 'utf8'),
  ].join('\n');
}
