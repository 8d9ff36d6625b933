import { spawn } from 'node:child_process';
import { createServer } from 'node:http';
import { formatScenario } from '#scenario/format.ts';
import { formatScriptLink } from '#scenario/links/handwritten-link.ts';
import { encodeStartLink } from '#scenario/links/link.ts';
import type { LinkViewOptions } from '#scenario/links/scene-link.ts';
import type { Scenario } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { listen, type RequestHandler, requestPath, sendFile, withErrorHandling } from './http.ts';
import { type CliIo, ExitCode, type ServePageOptions } from './io.ts';
import { launchPage } from './launch-page.ts';
import { readScriptOnce } from './read-script.ts';

/** Browser storage is per origin, so use the same port whenever it is free. */
export const DEFAULT_PORT = 4175;

/** Serves the page on localhost and opens it in a browser. Runs until Ctrl+C. */
export async function servePage(
  folder: string,
  { port, opens }: ServePageOptions,
  target: Scenario | string | null,
  io: CliIo,
): Promise<ExitCode> {
  const hash = typeof target === 'object' && target !== null ? await buildFileHash(target) : (target ?? '');
  const server = createServer(withErrorHandling(pageHandler(folder, hash)));
  const used = await listen(server, port ?? DEFAULT_PORT, port === null);
  if (used === null) {
    io.err(`--port: port ${port} is in use or not allowed; choose a different port\n`);
    return ExitCode.badInput;
  }
  const address = `http://127.0.0.1:${used}/open`;
  io.out(`Raftlight is at ${address} (Ctrl+C stops it)\n`);
  if (opens) openInBrowser(address);
  await new Promise((resolve) => server.on('close', resolve));
  return ExitCode.ok;
}

/** Serves the page's files. `/open` redirects to the link `hash`. */
export function pageHandler(folder: string, hash: string): RequestHandler {
  return async (request, response) => {
    const path = requestPath(request);
    if (path === '/open') {
      response.writeHead(200, { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' });
      response.end(launchPage(hash));
    } else if (path.startsWith('/%23')) {
      // Some chat programs percent-encode the # of a link.
      response.writeHead(302, { location: request.url?.replace('%23', '#') }).end();
    } else await sendFile(folder, path, request, response);
  };
}

/** A script opens as if its file had been dropped on the page: in the editor, at its last line. */
export async function buildFileHash(scenario: Scenario): Promise<string> {
  const { script } = scenario;
  const read = script === undefined ? null : readScriptOnce(script.text);
  const isOnlyScript = read?.ok === true && formatScenario(read.value.scenario) === formatScenario(scenario);
  return script !== undefined && isOnlyScript ? formatScriptLink(script.text, null, {}) : buildScenarioHash(scenario);
}

export function buildScenarioHash(scenario: Scenario, view: LinkViewOptions = {}): Promise<string> {
  return encodeStartLink(scenario, view, deflateCompression);
}

/** Fails silently if no browser can be started, since the URL has been printed. */
export function openInBrowser(address: string): void {
  const [program, ...args] =
    process.platform === 'darwin'
      ? ['open', address]
      : process.platform === 'win32'
        ? ['cmd', '/c', 'start', '""', address]
        : ['xdg-open', address];
  if (process.platform === 'linux' && !process.env['DISPLAY'] && !process.env['WAYLAND_DISPLAY']) return;
  const child = spawn(program, args, { stdio: 'ignore', detached: true });
  child.on('error', () => undefined);
  child.unref();
}
