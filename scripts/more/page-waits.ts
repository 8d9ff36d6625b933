// npm run more -- page-waits: measures how long the built page makes a user wait, in Chromium. Prints figures and
// asserts nothing. An argument selects one part:
//
// - start: a first visit with the CPU throttled four times.
// - link: the same for shared links to a run, a scene, a script and a demonstration, until a picture shows, and until
//   the page has drawn the moment with its controls.
// - serve: the first and the second `npm start` in a fresh clone.
// - tasks: the longest main-thread task of each interaction, in five runs of 160,000 events, or in the run of RUN=FILE.
// - search: the time from the last key to the first hits, and between frames while scrolling, in a million events.
// - cards: the time until a card and its history show, in a million events.
//
// BASELINE=FOLDER names a built checkout of another version, which `link` and `serve` measure in turns with this one.
//
// The page is served compressed, at 1.6 Mbit/s with 150 ms of latency. The server does the throttling, because the
// browser would not throttle its service worker.
import assert from 'node:assert';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname } from 'node:path';
import { setTimeout as rest } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import type { Locator, Page } from '@playwright/test';
import { startChromium } from '../lib/chromium.ts';
import { median } from '../lib/statistics.ts';
import { timeNpmStart } from '../lib/time-npm-start.ts';
import { namesMainThread, recordTrace } from '../lib/trace.ts';

const DIST = process.env['PAGE_DIST'] ?? 'dist';
const { BASELINE } = process.env;
const VISITS = Number(process.env['VISITS'] ?? 5);
const BYTES_PER_MS = 200;
const LATENCY_MS = 150;
const PACKET = 4000;
const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

interface Host {
  readonly dist: string;
  readonly url: string;
  readonly server: Server;
  /** Every requested file, with the bytes sent so far. */
  readonly sent: { readonly name: string; bytes: number }[];
}

interface SharedLink {
  readonly what: string;
  readonly hash: string;
  /** Matches once the link's moment is drawn. */
  readonly selector: string;
}

type Visit<Figure extends string> = Readonly<Record<Figure | 'bytes' | 'files', number>>;
type LinkVisit = Visit<'picture' | 'shown' | 'words'>;
type Scenario = Readonly<Record<string, unknown> & { title: string }>;
type Interaction = () => Promise<unknown>;

/** Starts a throttled server whose responses share the bandwidth packet by packet. */
async function slowHost(dist: string): Promise<Host> {
  const names = readdirSync(dist, { recursive: true, encoding: 'utf8' }).filter((name) => extname(name) !== '');
  const files = new Map(names.map((name) => [`/${name}`, gzipSync(readFileSync(`${dist}/${name}`))]));
  const sent: Host['sent'] = [];
  let freeAtMs = 0;
  const answer = async (url: string, response: ServerResponse): Promise<ServerResponse> => {
    const name = url === '/' ? '/index.html' : url;
    const body = files.get(name);
    const file = { name, bytes: 0 };
    sent.push(file);
    await rest(LATENCY_MS);
    if (body === undefined) return response.writeHead(404).end();
    const type = TYPES[extname(name)] ?? 'application/octet-stream';
    response.writeHead(200, { 'content-type': type, 'content-encoding': 'gzip', 'cache-control': 'max-age=600' });
    while (file.bytes < body.length) {
      const packet = body.subarray(file.bytes, file.bytes + PACKET);
      freeAtMs = Math.max(freeAtMs, performance.now()) + packet.length / BYTES_PER_MS;
      await rest(freeAtMs - performance.now());
      response.write(packet);
      file.bytes += packet.length;
    }
    return response.end();
  };
  const server = createServer(({ url = '/' }, response) => void answer(url, response));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { dist, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, sent, server };
}

const printRow = (what: string, figure: string): void => console.log(`  ${what.padEnd(58)}${figure}`);
const newPage = (width: number, height: number): Promise<Page> => browser.newPage({ viewport: { width, height } });

/** Runs in the page: resolves with the time of the frame after the one in which the selector first matches. */
function waitUntilRendered(selector: string): Promise<number> {
  return new Promise((resolve) => {
    const poll = (): void => {
      requestAnimationFrame(document.querySelector(selector) === null ? poll : () => resolve(performance.now()));
    };
    poll();
  });
}

/**
 * Runs in the page: records when the static frame shows, when the app has taken over, and when the crash is drawn. Also
 * logs the position of the first bet, because Playwright's locators would add load to the throttled page.
 */
function watchFirstVisit(whenShown: typeof waitUntilRendered): Promise<number[]> {
  const bet = 'body:not(:has(#first-frame)) .first-steps button';
  const moments = ['#first-frame svg', bet, '[data-server="1"][aria-label*="crashed"]'].map((selector) =>
    whenShown(selector),
  );
  void moments[1]?.then(() => {
    const { x, y, width, height } = document.querySelector(bet)?.getBoundingClientRect() ?? new DOMRect();
    console.log(JSON.stringify([x + width / 2, y + height / 2]));
  });
  return Promise.all(moments);
}

/** Opens a page with an empty cache and a slow processor. */
async function newThrottledPage({ sent }: Host = host): Promise<Page> {
  const page = await newPage(1366, 768);
  await (await page.context().newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: 4 });
  sent.length = 0;
  return page;
}

/** Returns what the host has sent to that page so far. FILES=1 lists it. */
function countTraffic({ sent }: Host = host): Visit<never> {
  if (process.env['FILES']) console.log(sent.map((file) => `${file.name} ${file.bytes}`).join('\n'));
  return { bytes: sent.reduce((sum, file) => sum + file.bytes, 0), files: sent.length };
}

/** Returns the median of each figure of these visits. */
function medianOfVisits<Figures extends Visit<never>>(visits: readonly Figures[]): Figures {
  const names = Object.keys(visits[0] ?? {}) as (keyof Figures)[];
  const medians = names.map((name) => [name, Math.round(median(visits.map((figures) => Number(figures[name]))))]);
  return Object.fromEntries(medians) as Figures;
}

/** Simulates a first visit in which the user places a bet as soon as its button works. */
async function firstVisit(): Promise<Visit<'frame' | 'picture' | 'answered'>> {
  const page = await newThrottledPage();
  await page.addInitScript(`window.times = (${String(watchFirstVisit)})(${String(waitUntilRendered)})`);
  const aim = page.waitForEvent('console');
  await page.goto(host.url, { waitUntil: 'commit' });
  await page.mouse.click(...(JSON.parse((await aim).text()) as [number, number]));

  const [frame, picture, answered] = await page.evaluate<[number, number, number]>('window.times');
  const traffic = countTraffic();
  await page.close();
  return { frame, picture, answered, ...traffic };
}

async function start(): Promise<void> {
  const visits = [];
  for (let nth = 0; nth < VISITS; nth++) visits.push(await firstVisit());

  const { frame, picture, answered, bytes, files } = medianOfVisits(visits);
  printRow('the first frame shows after', `${frame} ms`);
  printRow('the controls work after', `${picture} ms`);
  printRow('the first click is answered after', `${answered} ms`);
  printRow('until then arrive', `${Math.round(bytes / 1000)} kB in ${files} files`);
}

const FRONT_PAGE: SharedLink = {
  what: 'the front page',
  hash: '',
  selector: 'body:not(:has(#first-frame)) .first-steps button',
};

const SHARED_LINKS: readonly SharedLink[] = [
  {
    what: 'a run',
    hash: '#/run/v1.jZBNjsIwDIWvUnkdjdqQTiFbpLnAiBWaRSY4xVKboMSgQah3H5efDRvY-dnPn613AYw9RQTbKAgUe8yHTJHBgm5bUwfjUC_CEmsPClIIBXlTwLbGGAXFY3SZEtgLOM-Uooy2Usu-bmoFfiC8wtaNrPs0ji7uRAql-qvm3i7N8vg7EosqmE-YpfPdwKRuoEX9AnSu9Fsg0778qHsP1OmPz-Xd6bMr-2fjj4LsAg_U7_kabUGUK3MkN98coQImHiR6-KITVo_BJB7GA9hVN_0D.0ad06d23',
    selector: '[data-server="1"][aria-label*="crashed"]',
  },
  { what: 'a scene', hash: '#/scene/old-term-trap', selector: '[data-server="1"]' },
  {
    what: 'a script in its editor',
    hash: '#/run/v2.pVRNj9owEP0rkfeaA7GBQKRWCmyPe6I3ysExA7FIHGSbLu2K_96xN9nmY0uQKiGFGb95M37jmTci8koKMCR5I_xgQZOE0ElG58sFkJDoi8Kj7ZaFLCTp-luakl24jaIQfyRdPafpM9ntbiEBdZQKSILug1RH0GctlUWyBeMLKuII5nNGOQgkNQIU17LyOYWVlc9R599YOJNkEpI9npODBvgN32WJhWEg6J--wk2ElvXehEABnoTcwg5HNMJBH-CgIxzsAY5FzbHX1RnhJRjDj-Bv8XVDn2gfv7yHZ0N8hGKJQoKXe-2UEVVZcrVH04ANroHzeUpzyUppe0r26eIafFH_pX5zbaG5yUdSNle2_PSRLq-MfbhNkxbBSy1YRzrqpBskptFYHHMtGsbRf_YIE0VPbBDA7gdMBwHTewGfvAI6G23bQ0rOR2k-f_O7kCiwr5U-ubEuuAUlfr3gYFPcDhozFPKYWz-VRmh5th6GO-N99kUO4mQupVs_PHaVFtzYvw-88NuFumpb0JjHsy40bqCsB52wLO5Clw102oNm8aELpR-sM3fPojLGl43_LVytnzOnjkmCNFgF6x8qDV6lMu7rZlFaE1y_RN500wB4svIIlL-J9TLIfTNfBc-gQCP1HXr305Z_1fKzln-NrXCkdeG3Pw.869c90dd?show=q1YqTi7KLCjxycxLVbIyrQUAe53e3610',
    selector: '.work:has(.cm-line) [data-server="1"][aria-label*="crashed"]',
  },
  { what: 'a demonstration', hash: '#/experiment/bug-commitOldTerm', selector: '.counterexample-picture svg' },
];

/** Runs in the page. */
function waitForFirstWords(): Promise<number> {
  return new Promise((resolve) => {
    new PerformanceObserver((entries) => {
      for (const { startTime } of entries.getEntriesByName('first-contentful-paint')) resolve(startTime);
    }).observe({ type: 'paint', buffered: true });
  });
}

async function followLink(version: Host, { hash, selector }: SharedLink): Promise<LinkVisit> {
  const page = await newThrottledPage(version);
  await page.addInitScript(`window.shown = (${String(waitUntilRendered)})(${JSON.stringify(selector)})`);
  await page.addInitScript(
    `window.pictured = (${String(waitUntilRendered)})(${JSON.stringify(`#preview svg, ${selector}`)})`,
  );
  await page.goto(version.url + hash, { waitUntil: 'commit' });

  const picture = await page.evaluate<number>('window.pictured');
  const shown = await page.evaluate<number>('window.shown');
  const traffic = countTraffic(version);
  const words = await page.evaluate(waitForFirstWords);
  await page.close();
  return { picture, shown, words, ...traffic };
}

async function link(): Promise<void> {
  // Each round makes every visit once, so that a change in the machine's load affects all alike.
  const rows = [FRONT_PAGE, ...SHARED_LINKS].flatMap((shared) =>
    hosts.map((version) => ({ shared, version, visits: [] as LinkVisit[] })),
  );
  for (let nth = 0; nth < VISITS; nth++) {
    for (const { shared, version, visits } of rows) visits.push(await followLink(version, shared));
  }

  for (const { shared, version, visits } of rows) {
    const { picture, shown, words, bytes, files } = medianOfVisits(visits);
    const front = medianOfVisits(rows.find((row) => row.version === version)?.visits ?? []);
    const waits = `words after ${words} ms, a picture after ${picture} ms, controls after ${shown} ms, ${shown - front.shown} ms beyond the front page`;
    printRow(`${shared.what}, from ${version.dist}`, `${waits}; ${Math.round(bytes / 1000)} kB in ${files} files`);
  }
}

async function serve(): Promise<void> {
  const checkPage = async (url: string): Promise<void> => {
    const page = await newPage(1366, 768);
    await page.goto(url);
    await page.locator(FRONT_PAGE.selector).first().click();
    await page.close();
  };

  for (const checkout of BASELINE === undefined ? ['.'] : ['.', BASELINE]) {
    const { firstMs, secondMs } = await timeNpmStart(checkout, checkPage);
    printRow(
      `npm start in a clone of ${checkout} serves after`,
      `${Math.round(firstMs)} ms, then ${Math.round(secondMs)} ms`,
    );
  }
}

/** Opens the page and waits until it has finished loading in the background. */
async function openWarmPage(hash = ''): Promise<Page> {
  const page = await newPage(1920, 1080);
  await page.goto(host.url + hash);
  await page.evaluate(() => navigator.serviceWorker.ready);
  await rest(1000);
  return page;
}

/** Measures the time from an action's last input event until the selector matches. */
async function timed(page: Page, action: Interaction, selector: string): Promise<string> {
  await page.evaluate(() =>
    addEventListener('input', ({ timeStamp }) => Object.assign(window, { askedMs: timeStamp }), true),
  );
  const seen = page.evaluate(waitUntilRendered, selector);
  await action();
  return `${Math.round((await seen) - (await page.evaluate<number>('window.askedMs')))} ms`;
}

/** A thousand commands a second. */
const LOAD = { at: 500, every: 1, until: 99_000, do: 'submit', client: 'C1', command: 'set k 1' };
const createScenario = (title: string, actions: readonly object[]): Scenario => ({
  raftlight: 1,
  title,
  seed: 10,
  servers: 5,
  clients: 1,
  actions,
});

const S1_FIRST = { at: 0, do: 'fireTimer', server: 'S1', timer: 'election' };
const crash = (at: number, server: string): object => ({ at, do: 'crash', server });
const times = (count: number, make: (nth: number) => object): object[] =>
  Array.from({ length: count }, (_, nth) => make(nth));

/** Each run stresses something different: entries, crashes, terms, waiting reads, and entries applied in one step. */
const RUNS: readonly Scenario[] = [
  createScenario('Load', [LOAD]),
  {
    ...createScenario('Crashes', [
      ...times(3, (nth) => ({ ...LOAD, every: 15, client: `C${nth + 1}`, command: `add k${nth} 1` })),
      ...times(40, (nth) => crash(2000 + 2500 * nth, 'leader')),
      ...times(9, (nth) => ({ at: 3200, every: 2500, until: 99_000, do: 'restart', server: `S${nth + 1}` })),
    ]),
    servers: 9,
    clients: 3,
    raft: { preVote: true, checkQuorum: true, sessions: 'sessions', clientRetries: 3, snapshotEntries: 200 },
    network: { latencyMs: [5, 30], lossPercent: 3 },
  },
  {
    ...createScenario('Elections', []),
    servers: 7,
    raft: { electionTimeoutMs: [20, 25], heartbeatMs: 10 },
    network: { latencyMs: [10, 30] },
  },
  {
    ...createScenario('Reads', [
      S1_FIRST,
      { ...LOAD, command: 'get k', server: 'S1' },
      crash(900, 'S2'),
      crash(900, 'S3'),
    ]),
    servers: 3,
    raft: { reads: 'readIndex', noOpOnElection: true },
  },
  {
    ...createScenario('Catching up', [
      S1_FIRST,
      LOAD,
      crash(30_000, 'S3'),
      { at: 30_100, do: 'restart', server: 'S3' },
    ]),
    servers: 3,
    raft: { sessions: 'scanLog', clientRetries: 2 },
  },
];

/** Creates the files in the page, and returns a function that drops them. */
async function prepareDrop(
  page: Page,
  files: readonly (readonly [name: string, text: string])[],
): Promise<Interaction> {
  const dataTransfer = await page.evaluateHandle((all) => {
    const carried = new DataTransfer();
    for (const [name, text] of all) carried.items.add(new File([text], name));
    return carried;
  }, files);
  return () => page.dispatchEvent('body', 'drop', { dataTransfer });
}

async function prepareOpen(page: Page, scenario: Scenario): Promise<Interaction> {
  const drop = await prepareDrop(page, [['run.json', JSON.stringify(scenario)]]);
  return () => drop().then(() => page.locator(`.topbar-title:text-is("${scenario.title}")`).waitFor());
}

async function runPaletteCommand(page: Page, words: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.locator('.palette-input').fill(words);
  await page.keyboard.press('Enter');
}

/** Polls at a low rate, because polling is also work for the page. */
const POLLING = { timeout: 300_000, polling: 200 };

async function atStep(page: Page, step: number): Promise<void> {
  await page.waitForFunction((wanted) => window.raftlight?.position().step === wanted, step, POLLING);
}

async function whenDone(page: Page, ms = 300): Promise<void> {
  await rest(ms);
  await page.waitForFunction(() => document.querySelector('progress') === null, null, POLLING);
}

async function pressKey(page: Page, key: string, count = 1, waitMs = 300): Promise<void> {
  for (let nth = 0; nth < count; nth++) await page.keyboard.press(key).then(() => rest(350));
  await whenDone(page, waitMs);
}

async function listInteractions(page: Page, run: Scenario): Promise<Record<string, Interaction>> {
  const field = page.locator('.story-tools input[type=search]');
  const search = (words: string) => field.fill(words).then(() => whenDone(page));
  const breakAt = async (condition: string, key: string): Promise<void> => {
    await runPaletteCommand(page, 'Breakpoints');
    await page.locator('.query-new textarea').fill(condition);
    await pressKey(page, 'Enter');
    await page.getByRole('tab', { name: 'Story' }).click();
    await pressKey(page, key);
  };
  const click = (locator: Locator) => locator.click({ force: true }).then(() => rest(500));
  const zoom = (name: string) => click(page.getByRole('button', { name }));
  const detailsOf = (selector: string) => click(page.locator(selector).first()).then(() => pressKey(page, 'Escape', 2));
  const sample = 'plugins/diagnose/test/logs/etcd-restarts';
  const logs = readdirSync(sample).map(
    (name) => [name, readFileSync(`${sample}/${name}`, 'utf8').repeat(100)] as const,
  );
  const single = times(20_000, (nth) => ({ ...LOAD, every: undefined, until: undefined, at: 500 + nth }));
  const stops = [0, 4000, 8000].map((at) => ({ at, text: { en: `This is at ${at} ms.` } }));
  const done = (words: string) => runPaletteCommand(page, words).then(() => whenDone(page, 800));
  const dropLogs = await prepareDrop(page, logs);
  return {
    'opening a file': await prepareOpen(page, run),
    'opening all panels': () => pressKey(page, 'p'),
    'playing to event 160,000': () => runPaletteCommand(page, '#160000').then(() => atStep(page, 160_000)),
    'going back, event by event': () => pressKey(page, 'Shift+ArrowLeft', 3),
    'stepping by rows': () => pressKey(page, 'ArrowRight', 5),
    'to the next event of a kind': () => pressKey(page, 'F10').then(() => done('Next role change')),
    'details of a server and of a client': () => detailsOf('[data-server="1"]').then(() => detailsOf('[data-client]')),
    'asking why not': () => pressKey(page, 'w', 1, 1000).then(() => pressKey(page, 'Escape')),
    'to the start and to the end': () => pressKey(page, 'Home').then(() => pressKey(page, 'End')),
    'playing on': () => pressKey(page, 'Space', 1, 1500).then(() => pressKey(page, 'Space')),
    'the diagram of the whole run, and closer': async () => {
      await click(page.getByRole('tab', { name: 'Space and time' }));
      await zoom('Whole run');
      for (let nth = 0; nth < 12; nth++) await zoom('Zoom in');
      await click(page.getByRole('tab', { name: 'Story' }));
    },
    'searching for words': () => search('vote'),
    'searching for a condition': () => search('event.type == "VoteDecided"').then(() => search('')),
    'back to a breakpoint on events': () => breakAt('event.type == "VoteDecided"', 'Shift+F8'),
    'on to a breakpoint on the state': () => breakAt('S1.commitIndex > 9000', 'F8'),
    'a crash in the past': () => done('#80000').then(() => done('S1: Crash')),
    'the list of what-ifs': () => done('All what-ifs').then(() => pressKey(page, 'Escape')),
    'to another place and back': () => done('Experiments').then(() => pressKey(page, 'Escape')),
    'another language and back': () => done('中文').then(() => done('English')),
    'opening logs': () => dropLogs().then(() => page.locator('.diagnose-report').waitFor()),
    'opening a file with 20,000 actions': await prepareOpen(page, createScenario('Single', single)),
    'opening a scene with far stops': await prepareOpen(page, { ...createScenario('Far', [LOAD]), beats: stops }),
    'skipping to its stops': () => pressKey(page, 'ArrowRight', 2).then(() => pressKey(page, 'ArrowRight', 2)),
    'loading the page again': () => page.reload().then(() => whenDone(page, 1500)),
  };
}

/** Returns the longest main-thread task during an interaction, as CPU time and as wall-clock time. */
async function longestTask(page: Page, act: Interaction): Promise<string> {
  const events = await recordTrace(browser, page, ['toplevel'], () => act().then(() => rest(700)));
  const threads = new Set(events.filter(namesMainThread).map(({ tid }) => tid));
  const all = events.filter(({ tid, name }) => threads.has(tid) && name.endsWith('RunTask'));
  const longestMs = (time: 'dur' | 'tdur'): number =>
    Math.round(all.reduce((most, task) => Math.max(most, task[time] ?? 0), 0) / 1000);
  return `${longestMs('tdur')} (${longestMs('dur')})`.padEnd(12);
}

async function tasks(): Promise<void> {
  const { RUN } = process.env;
  const runs = RUN === undefined ? RUNS : [JSON.parse(readFileSync(RUN, 'utf8')) as Scenario];
  const rows = new Map([
    ['ms of the processor (and by the clock)', runs.map(({ title }) => title.padEnd(12)).join('')],
  ]);
  for (const run of runs) {
    const page = await openWarmPage('#/scene/split-vote');
    for (const [what, act] of Object.entries(await listInteractions(page, run)))
      rows.set(what, (rows.get(what) ?? '') + (await longestTask(page, act)));
    await page.close();
  }
  for (const [what, figures] of rows) printRow(what, figures);
}

/** Runs in the page: scrolls a little in each of 120 frames, and returns the times between them in ms. */
async function scrollUp(scroller: Element): Promise<number[]> {
  const frames: number[] = [];
  while (frames.length <= 120) {
    frames.push(await new Promise(requestAnimationFrame));
    scroller.scrollTop -= 60;
  }
  return frames.slice(1).map((ms, nth) => Math.round(ms - (frames[nth] ?? ms)));
}

async function search(): Promise<void> {
  const page = await openWarmPage('#/scene/split-vote');
  await (await prepareOpen(page, createScenario('Load', [LOAD, crash(60_000, 'leader')])))();
  await runPaletteCommand(page, '#1000000');
  await atStep(page, 1_000_000);
  await pressKey(page, 'e');
  const field = page.locator('.story-tools input[type=search]');
  for (const words of [
    'vote',
    'committed',
    'crash',
    'event.type == "Crashed"',
    'event.type == "RoleChanged"',
    'S1.commitIndex > 100',
    'S2.commitIndex > 70000',
  ]) {
    await field.fill('nothing < <');
    await rest(500);
    printRow(words, await timed(page, () => field.fill(words), '.story-hits'));
  }
  await field.fill('');
  await page.getByLabel('every event').check();
  await rest(1000);
  const gaps = await page.locator('.story-scroll').evaluate(scrollUp);
  printRow('between frames while scrolling, median and longest', `${median(gaps)} and ${Math.max(...gaps)} ms`);
  await page.close();
}

/** Runs in the page: times a card from its click until it shows, and until its history is complete. */
async function timeCard(): Promise<number[]> {
  const nextFrame = () => new Promise<number>((resolve) => requestAnimationFrame(() => resolve(performance.now())));
  const clickMs = await new Promise<number>((resolve) =>
    addEventListener('click', (event) => resolve(event.timeStamp), true),
  );
  while (document.querySelector('.card') === null) await nextFrame();

  const shownMs = await nextFrame();
  const frames = [shownMs];
  while (document.querySelector('.card')?.textContent.includes('Searching')) frames.push(await nextFrame());
  const longestFrameMs = frames.reduce((longest, ms, nth) => Math.max(longest, ms - (frames[nth - 1] ?? ms)), 0);
  return [shownMs - clickMs, Math.max(...frames) - clickMs, longestFrameMs].map(Math.round);
}

async function cards(): Promise<void> {
  const page = await openWarmPage('#/scene/split-vote');
  const scenario = { ...createScenario('Load', [LOAD]), view: { columns: ['term', 'votedFor'] } };
  await (await prepareOpen(page, scenario))();
  await runPaletteCommand(page, '#1000000');
  await atStep(page, 1_000_000);

  // The term and the vote last changed at the start of the run.
  for (const kind of ['commitBar', 'committedEntry', 'currentTerm', 'votedFor']) {
    await rest(500);
    const box = await page.locator(`.log-table [data-meaning*='"${kind}","server":2']`).last().boundingBox();
    assert(box !== null, `${kind} is not visible`);
    const timing = page.evaluate(timeCard);
    await rest(100);
    await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
    printRow(`${kind}: card, history, longest frame`, `${(await timing).join(', ')} ms`);
    await page.keyboard.press('Escape');
  }
  await page.close();
}

const [host, browser] = await Promise.all([slowHost(DIST), startChromium()]);
const hosts = BASELINE === undefined ? [host] : [host, await slowHost(`${BASELINE}/dist`)];
try {
  for (const [name, part] of Object.entries({ start, link, serve, tasks, search, cards })) {
    if (process.argv.length > 2 && !process.argv.includes(name)) continue;
    console.log(name);
    await part();
  }
} finally {
  await browser.close();
  for (const { server } of hosts) {
    server.closeAllConnections();
    server.close();
  }
}
