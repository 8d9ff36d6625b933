import { createHash, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import { gzipSync } from 'node:zlib';
import type { Result } from '#base/result.ts';
import {
  PRIVATE_HEADERS,
  type RequestHandler,
  requestPath,
  sendFile,
  sendText,
  withErrorHandling,
} from '#package/cli/http.ts';
import { pageHandler } from '#package/cli/page.ts';
import { CLASS_SERVER_LIMITS, HTTP_STATUS_BY_REJECTION, type RejectionReason } from '../model/protocol.ts';
import type { ClassRegistry } from './class-registry.ts';
import { PHONE_CONTENT_SECURITY_POLICY, renderPhonePageHtml } from './phone-page.ts';

export interface ClassServerOptions {
  readonly classes: ClassRegistry;
  /** The folder of the built app. `hash` is the URL fragment that `/open` redirects to. */
  readonly folder: string;
  readonly hash: string;
  /** Returns the URLs at which phones may reach the server. */
  readonly addresses: () => readonly string[];
  /** If set, lecturers on other computers can open the app at `/lecture/` with this password. */
  readonly password: string | null;
}

/** Creates the request handler for localhost, which serves the full app and the lecturer's API. */
export function createLocalhostListener(options: ClassServerOptions): RequestListener {
  const lecturer = lecturerHandler(options);
  return withErrorHandling(async (request, response) => {
    // Guards against DNS rebinding: the browser then still sends the foreign site's name as the host.
    if (/^(127\.0\.0\.1|localhost)(:\d+)?$/.test(request.headers.host ?? '')) await lecturer(request, response);
    else sendText(response, 403, 'Open this page at 127.0.0.1.');
  });
}

function lecturerHandler({ classes, folder, hash, addresses }: ClassServerOptions): RequestHandler {
  const page = pageHandler(folder, hash);
  return (request, response) => {
    if (request.url !== '/class') return page(request, response);
    return handleJsonRequest(request, response, CLASS_SERVER_LIMITS.lecturerBytes, (body) => {
      const result = classes.handleLecturerRequest(body);
      return result.ok ? { ok: true, value: result.value && { ...result.value, addresses: addresses() } } : result;
    });
  };
}

/** Creates the public request handler, which serves the phone page, the phone API and the app for take-home links. */
export function createPublicListener(options: ClassServerOptions): RequestListener {
  const { classes, folder, password } = options;
  const phone = phonePageHandler();
  const lecturer = lecturerHandler(options);

  return withErrorHandling((request, response) => {
    const path = requestPath(request);
    if (path === '/phone')
      return handleJsonRequest(request, response, CLASS_SERVER_LIMITS.phoneBytes, (body) =>
        classes.handlePhoneRequest(body),
      );

    if (/^\/\d*$/.test(path)) return phone(request, response);
    // The phone page uses relative URLs. Redirects are relative too, because a proxy may serve all this under a prefix.
    if (/^\/\d+\/$/.test(path)) return redirect(response, `..${path.slice(0, -1)}`);

    const [, pass, file = ''] = /^\/run\/(\w+)(\/.*)$/.exec(path) ?? [];
    if (pass !== undefined && classes.hasPass(pass)) return sendTakeHomeFile(folder, file, request, response);

    if (password === null || !/^\/lecture(\/|$)/.test(path)) return sendText(response, 404, NOTHING_HERE);
    if (path === '/lecture') return redirect(response, 'lecture/');
    if (hasValidPassword(request, password))
      return lecturer(Object.assign(request, { url: path.slice('/lecture'.length) }), response);
    response.setHeader('www-authenticate', 'Basic realm="Raftlight", charset="UTF-8"');
    return sendText(response, 401, 'This page is for lecturers. Enter any user name and this server’s password.');
  });
}

const NOTHING_HERE = 'There is nothing here. The address of your class is on the main screen.';

function redirect(response: ServerResponse, location: string): void {
  response.writeHead(308, { location }).end();
}

function phonePageHandler(): RequestHandler {
  const html = renderPhonePageHtml();
  const gzipped = gzipSync(html);
  const headers = {
    ...PRIVATE_HEADERS,
    'content-type': 'text/html; charset=utf-8',
    'content-security-policy': PHONE_CONTENT_SECURITY_POLICY,
  };
  return (request, response) => {
    if (/\bgzip\b/.test(String(request.headers['accept-encoding'])))
      response.writeHead(200, { ...headers, 'content-encoding': 'gzip' }).end(gzipped);
    else response.writeHead(200, headers).end(html);
  };
}

/**
 * Matches the app's files that a phone may load through a take-home link. It excludes the subfolders of `assets`, where
 * the build puts scenes, their translations and the texts for the search (vite.config.ts).
 */
const TAKE_HOME_FILE = /^\/(|index\.html|early\.js|[\w-]+\.(png|svg|webmanifest)|assets\/[\w.-]+)$/;

/** Serves the page for a take-home link. Scenes hold the answers to questions that are still to come, so they are withheld. */
async function sendTakeHomeFile(
  folder: string,
  path: string,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  if (TAKE_HOME_FILE.test(path)) await sendFile(folder, path, request, response);
  else if (path.startsWith('/assets/scene-translations/')) {
    // Scene translations are withheld too, but the page cannot switch language if these modules fail to load, so serve
    // empty ones. The take-home link itself contains the translations that it needs.
    response.writeHead(200, { ...PRIVATE_HEADERS, 'content-type': 'text/javascript' }).end('export const scenes = {};');
  } else sendText(response, 404, NOTHING_HERE);
}

function hasValidPassword({ headers }: IncomingMessage, password: string): boolean {
  const given = Buffer.from(/^Basic (.*)$/i.exec(headers.authorization ?? '')?.[1] ?? '', 'base64').toString();
  const digest = (text: string): Buffer => createHash('sha256').update(text).digest();
  return timingSafeEqual(digest(given.slice(given.indexOf(':') + 1)), digest(password));
}

/**
 * Handles a JSON POST. Requiring the JSON content type forces a CORS preflight, which prevents cross-site requests on a
 * lecturer's behalf.
 */
async function handleJsonRequest(
  request: IncomingMessage,
  response: ServerResponse,
  maxBytes: number,
  handle: (body: unknown) => Result<object | null, RejectionReason>,
): Promise<void> {
  const isJson = request.method === 'POST' && request.headers['content-type'] === 'application/json';
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes <= maxBytes) chunks.push(chunk);
  }
  const result = handle(isJson && bytes <= maxBytes ? tryParseJson(Buffer.concat(chunks).toString()) : null);
  const status = result.ok ? 200 : HTTP_STATUS_BY_REJECTION[result.error];
  response.writeHead(status, { ...PRIVATE_HEADERS, 'content-type': 'application/json' });
  response.end(JSON.stringify(result.ok ? result.value : { refused: result.error }));
}

function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
