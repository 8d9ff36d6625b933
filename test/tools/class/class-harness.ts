import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { PhoneClient, type PhoneSession, type PostPhoneRequest } from '../../../src/tools/class/command/phone.ts';
import { PHONE_POLL_INTERVAL_MS } from '../../../src/tools/class/model/protocol.ts';

/** A lecture hall on this machine: the real command on 127.0.0.1, and phones that run the real program without a page. */

const REQUEST_TIMEOUT_MS = 5_000;

/** A text is sent as it is. */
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

/** What a phone must not get through with. `poll` is open, and has three options. */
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

/** `raftlight class`, in an empty folder that is also its home and its folder for temporary files. */
export class ClassServerProcess {
  page = '';
  phones = '';
  printed = '';
  private readonly folder = mkdtempSync(join(tmpdir(), 'class-'));
  private child: ReturnType<typeof spawn> | null = null;

  private readonly program: string | null;

  /** Without a `program` it runs the sources. */
  constructor(program: string | null = null) {
    this.program = program;
  }

  get pid(): number {
    return this.child?.pid ?? 0;
  }

  /** It takes free ports at first, and the same ones when it starts again. */
  async start(): Promise<this> {
    const { bundleForNode } = (await import(/* @vite-ignore */ pathToFileURL('scripts/lib/bundle.mjs').href)) as {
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

  /** Returns the files that it has written. */
  async stop(): Promise<string[]> {
    await this.kill();
    const files = readdirSync(this.folder);
    rmSync(this.folder, { recursive: true });
    return files;
  }
}

/** A phone with a connection of its own, which asks as often as the page of a phone does. */
export class SimulatedPhone {
  readonly line: PhoneClient;
  readonly refusals: string[] = [];
  readonly answerTimesMs: number[] = [];
  /** An offline phone asks in vain, and one that sleeps does not ask. */
  state: 'awake' | 'asleep' | 'offline' | 'gone' = 'awake';
  /** Called when another poll is on show. */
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
    for (let poll = ''; this.state !== 'gone'; ) {
      if (this.state !== 'asleep') await this.line.sync();
      const { screen } = this.line;
      if (screen !== null && screen.poll !== poll) this.onPoll(this.line);
      poll = screen?.poll ?? '';
      await sleep(PHONE_POLL_INTERVAL_MS);
    }
    this.agent.destroy();
  }
}

/** They arrive one after the other, all within the time between two requests. */
export function createSimulatedPhones(server: ClassServerProcess, code: string, count: number): SimulatedPhone[] {
  return Array.from(
    { length: count },
    (_, nth) => new SimulatedPhone(server, { class: code }, (nth * PHONE_POLL_INTERVAL_MS) / count),
  );
}
