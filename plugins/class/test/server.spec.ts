import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { sendRandomRequests } from '../../../test/package/cli/random-requests.ts';
import type { LecturerResponse, PhoneResponse } from '../src/model/protocol.ts';
import { ClassServerProcess, createInvalidRequestBodies, postJson } from './class-harness.ts';
import { createPollScreen, LECTURER_KEY, withCounts } from './support.ts';

/** The real `raftlight class` process with the real build, without a browser. */

let server: ClassServerProcess;
test.beforeEach(async () => {
  server = await new ClassServerProcess().start();
});
test.afterEach(() => server.stop());

async function lead(poll: string) {
  const screen = { ...createPollScreen(poll), home: '#/run/abc' };
  const { body } = await postJson(`${server.page}class`, { key: LECTURER_KEY, isDoorOpen: true, screen });
  return withCounts(body as LecturerResponse, screen);
}

const askAsPhone = async (body: object) => (await postJson(`${server.phones}phone`, body)).body as PhoneResponse;
const takeHomePath = ({ screen }: PhoneResponse) => screen?.home?.split('#')[0] ?? '';

const ROUNDS = 20;

test('the server survives thousands of random requests, and a class loses no answer meanwhile', {
  tag: '@release',
}, async () => {
  test.setTimeout(600_000);
  const { code } = await lead('');
  const phones = await Promise.all(Array.from({ length: 30 }, () => askAsPhone({ class: code })));
  const [first] = phones as [PhoneResponse];
  const home = `/${takeHomePath(first)}`;
  const asset = `assets/${readdirSync('dist/assets').find((name) => name.startsWith('engine-'))}`;
  const paths = ['/', '/open', '/class', '/phone', `/${code}`, `/${code}/`, '/%23', `/${asset}`, home, home + asset];
  const ports = [server.page, server.phones].map((url) => Number(new URL(url).port));
  const greeting = server.printed;
  for (let seed = 1; seed <= ROUNDS; seed++) {
    const poll = `question ${seed}`;
    await lead(poll);
    const requests = sendRandomRequests({
      seed,
      count: 2000,
      ports,
      paths,
      bodies: createInvalidRequestBodies(code, first.token, poll),
    });
    for (const [index, { token }] of phones.entries())
      await askAsPhone({ class: code, token, answer: { poll, value: index % 3 } });
    expect(await requests).not.toContain(500);
    expect(await lead(poll)).toMatchObject({ counts: [{ 0: 10, 1: 10, 2: 10 }] });
  }
  expect(server.printed).toBe(greeting);
});

/** Every explanation and reply to an answer in the library, in English and Chinese. */
function explanations(): string[] {
  const found: string[] = [];
  for (const name of readdirSync('src/scenes').filter((file) => file.endsWith('.json'))) {
    const chinese = JSON.parse(readFileSync(`src/scenes/zh-Hans/${name}`, 'utf8')) as Record<string, string>;
    JSON.parse(readFileSync(`src/scenes/${name}`, 'utf8'), (key, value: { en: string }) => {
      if (key === 'because' || key === 'reply') found.push(value.en, chinese[value.en] ?? value.en);
      return value;
    });
  }
  return found;
}

test('no file that a phone can fetch explains a question of the library', async () => {
  const home = server.phones + takeHomePath(await askAsPhone({ class: (await lead('')).code }));
  const files = readdirSync('dist', { recursive: true, encoding: 'utf8' }).filter((file) =>
    /\.(js|json|html)$/.test(file),
  );
  const secrets = explanations();
  const builtText = files.map((file) => readFileSync(`dist/${file}`, 'utf8')).join('\n');
  // Proves that the search below would find them, however the build writes strings.
  expect(secrets.filter((text) => builtText.includes(text)).length).toBeGreaterThan(0.9 * secrets.length);
  for (const file of files) {
    const text = await (await fetch(home + file.replaceAll('\\', '/'))).text();
    expect(
      secrets.filter((secret) => text.includes(secret)),
      file,
    ).toEqual([]);
  }
});
