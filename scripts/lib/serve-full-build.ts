import type { IncomingMessage, ServerResponse } from 'node:http';
import sirv from 'sirv';

type Middleware = (request: IncomingMessage, response: ServerResponse, next: () => void) => void;

/** The addresses that only the full build has. */
const FULL_BUILD_PATH = /^\/(article|manual|scene\/|raftlight\.html|sitemap\.xml)/;

const WAITING_PAGE = `<!doctype html>
<html lang="en">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta http-equiv="refresh" content="2">
<title>Raftlight</title>
<p style="font: 1.2rem system-ui; margin: 2rem">This page is still being built. It will open here when it is ready.</p>
</html>`;

/** Whether a request opens a page. The single file is HTML too, but it is downloaded. */
function isPageVisit({ url = '', headers }: IncomingMessage): boolean {
  return headers.accept?.includes('text/html') === true && !url.startsWith('/raftlight.html');
}

/**
 * Returns a middleware for the files that `build` is writing into a folder. Until that resolves, to whether it has
 * succeeded, a visitor gets a page that reloads itself, and any other request waits.
 */
export function serveFullBuild(folder: string, build: Promise<boolean>): Middleware {
  let isBuilding = true;
  const succeeded = build.finally(() => {
    isBuilding = false;
  });

  return (request, response, next) => {
    if (!FULL_BUILD_PATH.test(request.url ?? '')) return next();
    if (isBuilding && isPageVisit(request)) {
      response.writeHead(503, { 'content-type': 'text/html', 'cache-control': 'no-store' }).end(WAITING_PAGE);
      return;
    }

    void succeeded.then((isBuilt) => {
      if (isBuilt) sirv(folder, { dev: true })(request, response, next);
      else response.writeHead(500).end('This page could not be built. The terminal of `npm start` says why.');
    });
  };
}
