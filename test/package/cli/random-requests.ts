import { connect } from 'node:net';
import * as fc from 'fast-check';

/** Seeded HTTP requests, valid and malformed, for servers that a test has started on 127.0.0.1. */

interface RawRequest {
  readonly text: string;
  /** When the client resets the connection, if at all. */
  readonly abort: 'never' | 'midRequest' | 'beforeResponse' | 'midResponse';
}

const noise = fc.string({ unit: 'binary', maxLength: 20 });
const often = <T>(usual: fc.Arbitrary<T>, rare: fc.Arbitrary<T>) =>
  fc.oneof({ arbitrary: usual, weight: 9 }, { arbitrary: rare, weight: 1 });

const method = often(fc.constantFrom('GET', 'GET', 'POST', 'POST', 'HEAD', 'PUT', 'OPTIONS', 'CONNECT'), noise);
const segment = fc.constantFrom(
  ...'.. . %2e%2e %00 % %23 %E4 \\ é assets run lecture open 123456 __proto__ ? //'.split(' '),
);
const range = fc
  .tuple(fc.integer({ min: -9, max: 99 }), fc.integer({ min: -9, max: 99 }))
  .map(([from, to]) => `Range: bytes=${from}-${to}`);
const header = fc.oneof(
  range,
  fc.constantFrom(
    'Range: bytes=0-1,5-2',
    'Accept-Encoding: gzip',
    'If-None-Match: *',
    'Expect: 100-continue',
    'Transfer-Encoding: chunked',
    'Content-Length: 99999999',
    'Upgrade: websocket\r\nConnection: upgrade',
    'Authorization: Basic ====',
    `Cookie: ${'x'.repeat(20_000)}`,
  ),
  fc.tuple(fc.constantFrom('Range', 'Host', 'Authorization', 'Content-Type'), noise).map((pair) => pair.join(': ')),
);

function rawRequest(paths: readonly string[], bodies: readonly string[]): fc.Arbitrary<RawRequest> {
  const path = fc
    .tuple(
      often(fc.constantFrom(...paths), noise),
      often(fc.constant<string[]>([]), fc.array(segment, { maxLength: 4 })),
    )
    .map(([known, more]) => [known, ...more].join('/'));
  const body = fc.oneof(fc.constantFrom('', '['.repeat(900), ...bodies), fc.json({ maxDepth: 2 }), noise);
  const abort = fc.constantFrom('never', 'never', 'never', 'midRequest', 'beforeResponse', 'midResponse');
  return fc
    .tuple(method, path, fc.array(header, { maxLength: 2 }), body, abort)
    .map(([verb, url, headers, content, when]) => {
      const usual = [
        'Host: 127.0.0.1',
        'Content-Type: application/json',
        `Content-Length: ${Buffer.byteLength(content)}`,
      ];
      return { text: [`${verb} ${url} HTTP/1.1`, ...usual, ...headers, '', content].join('\r\n'), abort: when };
    });
}

/** Resolves with the response's status code, or 0 without a response. Rejects if nothing listens on the port. */
function send(port: number, { text, abort }: RawRequest): Promise<number> {
  return new Promise((resolve, reject) => {
    let status = 0;
    const socket = connect(port, '127.0.0.1', () => {
      const sent = abort === 'midRequest' ? text.slice(0, -3) : text;
      socket.write(sent, () => {
        if (abort === 'midRequest' || abort === 'beforeResponse') socket.resetAndDestroy();
      });
    });
    socket.once('data', (data: Buffer) => {
      status = Number(data.toString('latin1', 9, 12));
      if (abort === 'midResponse') socket.resetAndDestroy();
      else socket.end();
    });
    // A server rightly waits for the rest of a request that announces more than it sends.
    socket.setTimeout(500, () => socket.destroy());
    socket.on('error', (error: NodeJS.ErrnoException) => error.code === 'ECONNREFUSED' && reject(error));
    socket.on('close', () => resolve(status));
  });
}

interface RequestBatch {
  readonly seed: number;
  readonly count: number;
  readonly ports: readonly number[];
  /** Paths and bodies that the servers know, to which random ones are added. */
  readonly paths: readonly string[];
  readonly bodies: readonly string[];
}

const CONNECTIONS = 32;

/** Sends the requests to the ports in turn, and returns the status codes of the responses. */
export async function sendRandomRequests({ seed, count, ports, paths, bodies }: RequestBatch): Promise<number[]> {
  const requests = await fc.sample(rawRequest(paths, bodies), { seed, numRuns: count });
  const queue = requests.entries();
  const statuses: number[] = [];
  const work = async () => {
    for (const [index, request] of queue) statuses.push(await send(ports[index % ports.length] ?? 0, request));
  };
  await Promise.all(Array.from({ length: CONNECTIONS }, work));
  return statuses;
}
