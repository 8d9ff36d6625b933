import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener, request } from 'node:http';
import { type NetworkInterfaceInfo, tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, assert, describe, expect, it } from 'vitest';
import { listen, withErrorHandling } from '#package/cli/http.ts';
import { pageHandler } from '#package/cli/page.ts';
import { runCliInMemory } from '../../../test/package/cli/memory-io.ts';
import { sendRandomRequests } from '../../../test/package/cli/random-requests.ts';
import { ClassRegistry } from '../src/command/class-registry.ts';
import { createLocalhostListener, createPublicListener } from '../src/command/server.ts';
import { formatStartupMessage, listServerUrls } from '../src/command.ts';
import type { LecturerResponse, PhoneResponse } from '../src/model/protocol.ts';
import { createInvalidRequestBodies, postJson } from './class-harness.ts';
import { createPollScreen, LECTURER_KEY, withCounts } from './support.ts';

const PASSWORD = 'a long password';
const folder = mkdtempSync(join(tmpdir(), 'class-page-'));
const FILES = {
  'index.html': 'the page',
  'raftlight.html': 'the page with all scenes',
  'assets/engine.js': 'export{e as engine}',
  'early.js': 'the first script',
  'assets/scenes/scene.js': 'an answer',
  'assets/search/scene-texts.js': 'all answers',
  'assets/scene-translations/zh-Hans.js': 'a translated answer',
};
function writeFiles(): void {
  for (const [file, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }
}
writeFiles();
afterAll(() => rmSync(folder, { recursive: true }));

async function served(listener: RequestListener): Promise<string> {
  const server = createServer(listener);
  afterAll(() => {
    server.closeAllConnections();
    server.close();
  });
  return `http://127.0.0.1:${await listen(server, 0, false)}/`;
}

const serving = { classes: new ClassRegistry(Date.now), folder, hash: '', addresses: () => [], password: null };
const own = await served(createLocalhostListener(serving));
const phones = await served(createPublicListener(serving));
const hosted = await served(createPublicListener({ ...serving, password: PASSWORD }));
const plain = await served(withErrorHandling(pageHandler(folder, '')));
const failing = await served(
  createLocalhostListener({ ...serving, addresses: () => assert.fail('no network interfaces') }),
);

const lead = async (screen = createPollScreen('one')) => {
  const { body } = await postJson(`${own}class`, { key: LECTURER_KEY, isDoorOpen: true, screen });
  return withCounts(body as LecturerResponse, screen);
};
const statusOf = async (url: string, headers = {}) => (await fetch(url, { headers })).status;

describe('a phone', () => {
  it('gets one small page, without a cookie and without a field for text', async () => {
    const response = await fetch(`${phones}123456`);
    const html = await response.text();
    expect(gzipSync(html).length).toBeLessThan(15_000);
    expect(response.headers.get('set-cookie')).toBeNull();
    expect(html).not.toMatch(/input|textarea|innerHTML/);
  });

  it('is redirected to that page from an address with a trailing slash', async () => {
    expect(await fetch(`${phones}123456/`)).toMatchObject({ status: 200, url: `${phones}123456` });
  });

  it('cannot access the page, a scene or the lecturer’s endpoints', async () => {
    const paths = [
      ...Object.keys(FILES),
      'open',
      'class',
      'lecture/',
      'run/',
      'run/guess/',
      'run/guess/assets/engine.js',
    ];
    expect(await Promise.all(paths.map((path) => statusOf(phones + path)))).toEqual(paths.map(() => 404));
    expect((await postJson(`${phones}class`, { key: LECTURER_KEY, isDoorOpen: true, screen: null })).status).toBe(404);
  });

  it('opens the run that it takes home, but no scene, and nothing after the class has ended', async () => {
    const { code } = await lead({ ...createPollScreen('one'), home: '#/run/abc' });
    const { screen } = (await postJson(`${phones}phone`, { class: code })).body as PhoneResponse;
    const home = phones + (screen?.home?.split('#')[0] ?? '');
    const paths = [
      '',
      'early.js',
      'assets/engine.js',
      'assets/scenes/scene.js',
      'assets/search/scene-texts.js',
      'raftlight.html',
      'assets/scenes%2Fscene.js',
    ];
    expect(await Promise.all(paths.map((path) => statusOf(home + path)))).toEqual([200, 200, 200, 404, 404, 404, 404]);
    expect(await (await fetch(`${home}assets/scene-translations/zh-Hans.js`)).text()).toBe('export const scenes = {};');
    await postJson(`${own}class`, { key: LECTURER_KEY, isDoorOpen: true, screen: null });
    expect(await statusOf(home)).toBe(404);
  });

  it('cannot change a count with invalid requests', async () => {
    const { code } = await lead();
    const { token } = (await postJson(`${phones}phone`, { class: code, answer: { poll: 'one', value: 1 } }))
      .body as PhoneResponse;
    for (const body of createInvalidRequestBodies(code, token, 'one')) {
      expect((await postJson(`${phones}phone`, body)).status, body.slice(0, 80)).toBeGreaterThanOrEqual(400);
    }
    expect((await lead()).counts).toEqual([{ 1: 1 }]);
  });
});

describe('a lecturer', () => {
  it('gets the page on another computer only with the password', async () => {
    const withPassword = (password: string) => ({ authorization: `Basic ${btoa(`me:${password}`)}` });
    const tries = [{}, withPassword(''), withPassword('a wrong password'), withPassword(PASSWORD)];
    const statuses = await Promise.all(
      tries.map((headers) => statusOf(`${hosted}lecture/assets/scenes/scene.js`, headers)),
    );
    expect(statuses).toEqual([401, 401, 401, 200]);
  });

  it('gets the local page only under this computer’s host name, and controls a class only with JSON requests', async () => {
    const status = await new Promise((resolve) => {
      request(own, { headers: { host: 'example.org' } }, (response) => resolve(response.resume().statusCode)).end();
    });
    expect([await statusOf(own), status]).toEqual([200, 403]);
    const body = JSON.stringify({ key: LECTURER_KEY, isDoorOpen: true, screen: createPollScreen('one') });
    expect((await fetch(`${own}class`, { method: 'POST', body })).status).toBe(400);
  });
});

describe('the servers', () => {
  it('ignore a range that ends before it starts', async () => {
    expect(await (await fetch(own, { headers: { range: 'bytes=5-2' } })).text()).toBe('the page');
  });

  it('serve files that were replaced after startup', async () => {
    rmSync(folder, { recursive: true });
    expect(await statusOf(own)).toBe(404);
    writeFiles();
    writeFileSync(join(folder, 'assets/upgraded.js'), 'new');
    expect(await (await fetch(`${own}assets/upgraded.js`)).text()).toBe('new');
  });

  it('serve nothing outside the folder', async () => {
    const path = `/assets/../../${basename(folder)}/index.html`;
    const status = await new Promise((resolve) => {
      request(own, { path }, (response) => resolve(response.resume().statusCode)).end();
    });
    expect(status).toBe(404);
  });

  it('answer 500 when a handler throws', async () => {
    expect(
      (await postJson(`${failing}class`, { key: LECTURER_KEY, isDoorOpen: true, screen: createPollScreen('one') }))
        .status,
    ).toBe(500);
  });

  it('survive random requests, which change no count', async () => {
    const { code } = await lead(createPollScreen('random'));
    const { token } = (await postJson(`${phones}phone`, { class: code, answer: { poll: 'random', value: 2 } }))
      .body as PhoneResponse;
    const statuses = await sendRandomRequests({
      seed: 1,
      count: 1000,
      ports: [own, phones, hosted, plain].map((url) => Number(new URL(url).port)),
      paths: ['/', '/open', '/class', '/phone', '/assets/engine.js', '/lecture/', `/${code}`, '/%23'],
      bodies: createInvalidRequestBodies(code, token, 'random'),
    });
    expect(statuses).toEqual(expect.arrayContaining([0, 200, 302, 400, 404]));
    expect(statuses).not.toContain(500);
    expect((await lead(createPollScreen('random'))).counts).toEqual([{ 2: 1 }]);
  });
});

describe('the command', () => {
  const network = (address: string, internal = false) => [
    { address, internal, family: 'IPv4' } as NetworkInterfaceInfo,
  ];
  const networks = () => ({
    lo: network('127.0.0.1', true),
    docker0: network('192.0.2.1'),
    wlan0: network('192.0.2.20'),
  });

  it('prints its addresses, the physical network first', () => {
    const addresses = listServerUrls('0.0.0.0', 4176, networks);
    expect(addresses).toEqual(['http://192.0.2.20:4176/', 'http://192.0.2.1:4176/']);
    expect(listServerUrls('::1', 4176, networks)).toEqual(['http://[::1]:4176/']);
    const said = formatStartupMessage('http://127.0.0.1:4175/open', '0.0.0.0', 4176, addresses, false);
    expect(said).toMatch(/127\.0\.0\.1 only.*port 4176 of 0\.0\.0\.0, which means every network.*192\.0\.2\.20/s);
    expect(said).toContain('A lecture from another address or port');
  });

  it('listens on this computer only, unless a host is given', async () => {
    const server = createServer();
    await listen(server, 0, false);
    expect(server.address()).toMatchObject({ address: '127.0.0.1' });
    server.close();
  });

  it.each([
    ['--host campus', '--host: expected an address such as 192.168.1.20, found "campus"'],
    ['--port 70000', '--port: expected a number up to 65535'],
    ['--home example.org', '--home: expected an address such as https://'],
    ['--host 127.0.0.1 --page nowhere', '--page: the built page is not in nowhere'],
    [`--host 127.0.0.1 --page ${folder} --port ${new URL(phones).port}`, '--port: 127.0.0.1 cannot listen on port'],
  ])('reports an invalid option (%#)', async (options, sentence) => {
    expect(await runCliInMemory(`class ${options}`)).toMatchObject({
      exit: 2,
      errors: expect.stringContaining(sentence) as string,
    });
  });
});
