import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { PhoneClient, type PhoneSession, type PostPhoneRequest } from '../src/command/phone.ts';
import { PHONE_POLL_INTERVAL_MS } from '../src/model/protocol.ts';

/**
 * Test harness for a class: runs the real `class` command on 127.0.0.1, with simulated phones that use the real client
 * code without a page.
 */

const REQUEST_TIMEOUT_MS = 5_000;

/** Sends a POST request. A string body is sent unchanged; anything else is serialized as JSON. */
export function postJson(url: string, body: unknown, agent?: Agent): Promise<{ status: number; body: unknown }> {
  return new Promise((onResponse, onError) => {
    const options = {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      timeout: REQUEST_TIMEOUT_MS,
      agent,
    };
    const sent = request(url, options, (response) => {
      const parts: Buffer[] = [];
      const isJson = response.headers['content-type'] === 'application/json';
      response.on('data', (part: Buffer) => parts.push(part)).on('error', onError);
      response.on('end', () => {
        const text = Buffer.concat(parts).toString();
        onResponse({ status: response.statusCode ?? 0, body: isJson ? JSON.parse(text) : text });
      });
    });
    sent.on('error', onError).on('timeout', () => sent.destroy());
    sent.end(typeof body === 'string' ? body : JSON.stringify(body));
  });
}

/** Returns phone request bodies that the server must reject. `poll` must be an open poll with three options. */
export function createInvalidRequestBodies(code: string, token: string, poll: string): string[] {
  const own = { class: code, token };
  const values = [3, -1, 0.5, '0', null, 1e308, [0]];
  const bodies = [
    ...[
      null,
      7,
      [],
      {},
      { class: null },
      { class: '__proto__' },
      { ...own, name: 'Ada' },
      { ...own, token: 'x'.repeat(5_000) },
    ],
    ...values.map((value) => ({ ...own, answer: { poll, value } })),
    { ...own, answer: { poll: 'another', value: 0 } },
  ];
  return ['', '{', 'x'.repeat(5_000), ...bodies.map((body) => JSON.stringify(body))];
}

/** Runs `raftlight class` as a child process in an empty folder, which is also its HOME and TMPDIR. */
export class ClassServerProcess {
  page = '';
  phones = '';
  printed = '';
  private readonly folder = mkdtempSync(join(tmpdir(), 'class-'));
  private child: ReturnType<typeof spawn> | null = null;

  private readonly program: string | null;

  /** `program` is the path of a built CLI. If it is null, the CLI is bundled from the sources. */
  constructor(program: string | null = null) {
    this.program = program;
  }

  get pid(): number {
    return this.child?.pid ?? 0;
  }

  /** Starts the server on free ports. A restart reuses the same ports. */
  async start(): Promise<this> {
    const { bundleForNode } = (await import(/* @vite-ignore */ pathToFileURL('scripts/lib/bundle.ts').href)) as {
      bundleForNode: (entry: string) => Promise<string>;
    };
    const program = resolve(this.program ?? (await bundleForNode('src/package/cli/main.ts')));
    const portOf = (url: string): string => (url === '' ? '0' : new URL(url).port);
    const where = ['--host', '127.0.0.1', '--port', portOf(this.phones), '--page-port', portOf(this.page)];
    const env = { HOME: this.folder, TMPDIR: this.folder };
    const child = spawn(process.execPath, [program, 'class', ...where, '--no-open', '--page', resolve('dist')], {
      cwd: this.folder,
      env,
    });
    this.child = child;
    this.printed = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (part: Buffer) => (this.printed += part.toString()));
    await Promise.race([once(child.stdout, 'data'), once(child, 'exit')]);
    const [page, phones] = this.printed.match(/http:\/\/127\.0\.0\.1:\d+\//g) ?? [];
    if (page === undefined || phones === undefined)
      throw new Error(`the class server has not started: ${this.printed}`);
    this.page = page;
    this.phones = phones;
    return this;
  }

  async kill(): Promise<void> {
    const { child } = this;
    this.child = null;
    if (child?.kill('SIGKILL') === true) await once(child, 'exit');
  }

  /** Kills the server, removes its folder and returns the names of the files it wrote there. */
  async stop(): Promise<string[]> {
    await this.kill();
    const files = readdirSync(this.folder);
    rmSync(this.folder, { recursive: true });
    return files;
  }
}

/** A simulated phone with its own HTTP connection, which polls as often as the real phone page. */
export class SimulatedPhone {
  readonly line: PhoneClient;
  readonly refusals: string[] = [];
  readonly answerTimesMs: number[] = [];
  /** An offline phone keeps polling, but its requests fail. A sleeping phone does not poll. */
  state: 'awake' | 'asleep' | 'offline' | 'gone' = 'awake';
  /** Called when the phone receives a different poll. */
  onPoll: (line: PhoneClient) => unknown = () => undefined;
  private readonly agent = new Agent({ keepAlive: true, maxSockets: 1 });

  constructor(server: ClassServerProcess, remembered: PhoneSession, delayMs: number) {
    this.line = new PhoneClient(structuredClone(remembered), async (asks) => {
      if (this.state === 'offline') throw new Error('no network');
      const startMs = performance.now();
      const response = (await postJson(`${server.phones}phone`, asks, this.agent)).body as Awaited<
        ReturnType<PostPhoneRequest>
      >;
      if ('refused' in response) this.refusals.push(response.refused);
      else if (asks.answer !== undefined) this.answerTimesMs.push(performance.now() - startMs);
      return response;
    });
    void this.pollLoop(delayMs);
  }

  private async pollLoop(delayMs: number): Promise<void> {
    await sleep(delayMs);
    for (let poll = ''; this.state !== 'gone';) {
      if (this.state !== 'asleep') await this.line.sync();
      const { screen } = this.line;
      if (screen !== null && screen.poll !== poll) this.onPoll(this.line);
      poll = screen?.poll ?? '';
      await sleep(PHONE_POLL_INTERVAL_MS);
    }
    this.agent.destroy();
  }
}

/** Creates phones whose first requests are spread evenly over one polling interval. */
export function createSimulatedPhones(server: ClassServerProcess, code: string, count: number): SimulatedPhone[] {
  return Array.from(
    { length: count },
    (_, index) => new SimulatedPhone(server, { class: code }, (index * PHONE_POLL_INTERVAL_MS) / count),
  );
}
