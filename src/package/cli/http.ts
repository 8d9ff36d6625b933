import { readFile, stat } from 'node:fs/promises';
import type { IncomingMessage, RequestListener, Server, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';

export type RequestHandler = (request: IncomingMessage, response: ServerResponse) => void | Promise<void>;

/** Confines a handler's failure to its own request. Every server goes through this, so no request can end the process. */
export function withErrorHandling(handler: RequestHandler): RequestListener {
  const handle: RequestHandler = async (request, response) => {
    try {
      await handler(request, response);
    } catch {
      if (response.headersSent) response.destroy();
      else sendText(response, 500, 'The server could not answer this request.');
    }
  };
  return (request, response) => void handle(request, response);
}

export const PRIVATE_HEADERS = {
  'cache-control': 'no-store',
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
};

export function sendText(response: ServerResponse, status: number, sentence: string): void {
  response.writeHead(status, { ...PRIVATE_HEADERS, 'content-type': 'text/plain; charset=utf-8' }).end(`${sentence}\n`);
}

/** The request's URL without its query string. */
export function requestPath({ url = '' }: IncomingMessage): string {
  return url.replace(/\?.*/s, '');
}

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.webmanifest': 'application/manifest+json',
  '.xml': 'application/xml',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.webp': 'image/webp',
  '.txt': 'text/plain; charset=utf-8',
  '.woff2': 'font/woff2',
};

/** No segment starts with a dot, which excludes `..` and hidden files. The build emits no name that needs escaping. */
const SAFE_PATH = /^(\/[\w-][\w.-]*)+$/;

/**
 * Serves a file of the built page. It is looked up on each request, because an upgrade replaces the files under a running
 * server. `Range` is ignored, as RFC 9110 allows: the files are small.
 */
export async function sendFile(
  folder: string,
  path: string,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const name = path.endsWith('/') ? `${path}index.html` : path;
  const file = join(folder, name);
  const stats = SAFE_PATH.test(name) ? await stat(file).catch(() => null) : null;
  if (stats?.isFile() !== true) {
    sendText(response, 404, 'There is no such file here.');
    return;
  }

  // Package managers may give every version of a file the same modification time, but never the same change time.
  const headers = { etag: `W/"${stats.size}-${stats.ctimeMs}"`, 'cache-control': 'no-cache' };
  if (request.headers['if-none-match'] === headers.etag) return void response.writeHead(304, headers).end();

  const content = await readFile(file);
  const type = CONTENT_TYPES[extname(name)] ?? 'application/octet-stream';
  response.writeHead(200, { ...headers, 'content-type': type, 'content-length': content.length }).end(content);
}

/** Resolves with the bound port, or with null if `port` is unavailable. With `orAnyPort`, falls back to a free port. */
export async function listen(
  server: Server,
  port: number,
  orAnyPort: boolean,
  host = '127.0.0.1',
): Promise<number | null> {
  const bound = await new Promise<number | null>((resolve) => {
    // This listener stays: a later error, such as running out of file descriptors in accept(), must not end the process.
    server.on('error', () => resolve(null));
    server.listen(port, host, () => resolve((server.address() as AddressInfo).port));
  });
  return bound === null && orAnyPort ? listen(server, 0, false, host) : bound;
}
