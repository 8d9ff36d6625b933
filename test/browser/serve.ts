import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import type { Page } from '@playwright/test';

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
  '.webmanifest': 'application/manifest+json',
};

/** A static file server whose files a test can change to simulate a deployment. Null removes a file. */
interface StaticServer {
  readonly url: string;
  readonly changed: Map<string, string | null>;
  readonly close: () => void;
}

/** Serves a folder or, if `folder` is null, only the files that the test provides. */
export async function serveStaticFiles(
  folder: string | null,
  files: Readonly<Record<string, string>> = {},
): Promise<StaticServer> {
  const changed = new Map<string, string | null>([['favicon.ico', ''], ...Object.entries(files)]);
  const read = (path: string): Promise<Buffer | string | null> | string | null => {
    const own = changed.get(path);
    if (own !== undefined) return own;
    return folder === null ? null : readFile(join(folder, path)).catch(() => null);
  };
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? '/', 'http://host');
    const path = pathname.slice(1) + (pathname.endsWith('/') ? 'index.html' : '');
    void Promise.resolve(read(path)).then((content) => {
      response.writeHead(content === null ? 404 : 200, {
        'content-type': CONTENT_TYPES[extname(path)] ?? 'application/octet-stream',
        'cache-control': 'no-cache',
      });
      response.end(content ?? '');
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const close = (): void => {
    server.closeAllConnections();
    server.close();
  };
  return { url: `http://127.0.0.1:${port}/`, changed, close };
}

/** Waits until the service worker has cached the page and controls it. */
export function expectControlled(page: Page): Promise<void> {
  return page.evaluate(async () => {
    await navigator.serviceWorker.ready;
    const { serviceWorker } = navigator;
    if (serviceWorker.controller !== null) return;
    await new Promise((resolve) => serviceWorker.addEventListener('controllerchange', resolve, { once: true }));
  });
}
