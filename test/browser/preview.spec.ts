import { readFileSync } from 'node:fs';
import { LIBRARY } from 'virtual:library';
import type { Page } from '@playwright/test';
import { at } from '#base/assert.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { appendLinkMoment, appendLinkNotes, appendLinkScreen } from '#scenario/links/link.ts';
import type { Scenario } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import html from '#texts/en/html.json' with { type: 'json' };
import { generateScenario } from '../features/why-not/model/outages.ts';
import { firstSeed, sampleCases, sampleSize } from '../level.ts';
import { expect, test } from './fixture.ts';
import { holdBack } from './hold-back.ts';
import { waitUntilIdle } from './idle.ts';
import { createMomentLink, defaultScenarioWith } from './moments.ts';

/** A link shows its picture before the app has loaded, and the app then takes its place. */

const APP_SCRIPT = '**/assets/index-*.js';
const PHONE = { width: 390, height: 844 };
const LAPTOP = { width: 1366, height: 650 };
const WIDE = { width: 1920, height: 1080 };
const VIEWPORTS = [
  PHONE,
  { width: 360, height: 640 },
  { width: 844, height: 390 },
  { width: 820, height: 1100 },
  LAPTOP,
  WIDE,
];

/** Returns each server's disc by its name: its circle on the screen, and the words in it. */
function readDiscs(page: Page, root: string) {
  return page.locator(`${root} .region-cluster svg`).evaluate((svg) => {
    const names = [...svg.querySelectorAll('text')].filter(({ textContent }) => /^S\d+$/.test(textContent));
    return names.flatMap((name) => {
      const disc = name.parentElement?.closest('g:has(circle)');
      const circle = disc?.querySelector('circle')?.getBoundingClientRect();
      if (!disc || circle === undefined) return [];

      const words = [...disc.querySelectorAll('text')].map(({ textContent }) => textContent);
      const radius = circle.width / 2;
      return { name: name.textContent, words, radius, x: circle.x + radius, y: circle.y + radius };
    });
  });
}

/** Opens a link, and returns the discs of its preview and of the page. */
async function watchTakeover(page: Page, hash: string) {
  const release = await holdBack(page, APP_SCRIPT);
  await page.goto(`./${hash}`, { waitUntil: 'commit' });
  const previewed = await readDiscs(page, '#preview');
  const text = await page.locator('#preview').textContent();

  release();
  await waitUntilIdle(page);
  await expect(page.locator('#preview, #opening')).toHaveCount(0);
  return { previewed, text, shown: await readDiscs(page, '#root') };
}

type Discs = Awaited<ReturnType<typeof readDiscs>>;

/** A few pixels decide whether a disc has room for its role and its term, so one of the two may say less. */
function expectSameServers(previewed: Discs, shown: Discs): void {
  expect(previewed.map(({ name }) => name)).toEqual(shown.map(({ name }) => name));
  for (const [index, { name, words, x, y, radius }] of shown.entries()) {
    const before = at(previewed, index);
    expect(Math.hypot(x - before.x, y - before.y), name).toBeLessThan(radius);

    const [fewer, more] = [words, before.words].sort((a, b) => a.length - b.length);
    expect(more).toEqual(expect.arrayContaining(fewer ?? []));
  }
}

async function createRandomLink(seed: number, dice: RandomStream) {
  const scenario = generateScenario(seed, 'plain', dice) as Scenario;
  const view = dice.chance(20) ? { language: 'zh-Hans' } : {};
  const timeMs = dice.between(1, 2000);
  const { hash, step, stateHash } = await createMomentLink(scenario, timeMs, view);
  const remark = dice.pick(['', 'Why does <b>S2</b> & nobody else time out?', 'Look at the terms. '.repeat(9)]);
  if (remark === '') return { hash, remark };
  if (remark.length < 100 && dice.chance(50))
    return { hash: await appendLinkMoment(hash, { title: remark }, deflateCompression), remark };

  // Where only one drawing fits, the one with the mark stays.
  const note = {
    text: remark,
    mark: { kind: 'server', id: 1 } as const,
    cursor: { step, atUs: timeMs * 1000 },
    fingerprint: stateHash,
  };
  const named = await appendLinkMoment(hash, { openingNote: 0 }, deflateCompression);
  return { hash: await appendLinkNotes(named, [note], deflateCompression), remark };
}

for (let seed = firstSeed(); seed < firstSeed() + sampleSize(6, 200); seed++) {
  test(`the preview of random link ${seed} has the page’s servers in the page’s places`, async ({ page }) => {
    const { hash, remark } = await createRandomLink(seed, new RandomStream(seed, 91));
    await page.setViewportSize(at(VIEWPORTS, seed % VIEWPORTS.length));
    const { previewed, shown, text } = await watchTakeover(page, hash);

    expect(text).toContain(remark);
    expect(previewed.length).toBeGreaterThan(2);
    expectSameServers(previewed, shown);
  });
}

for (const [index, { id }] of sampleCases(LIBRARY, 12, 'release').entries()) {
  test(`the cover of ${id} has the scene’s servers in the page’s places`, async ({ page }) => {
    test.skip(readFileSync(`dist/covers/${id}.en.json`, 'utf8') === 'null', 'The scene has no cover.');
    await page.setViewportSize(at(VIEWPORTS, index % VIEWPORTS.length));
    const { previewed, shown } = await watchTakeover(page, `#/scene/${id}`);
    expectSameServers(previewed, shown);
  });
}

test('the notice stays where the page could show something else', async ({ context }) => {
  const link = async (change: Partial<Scenario>) => (await createMomentLink(defaultScenarioWith([], change), 400)).hash;
  const debugging = { panes: { isOpen: true, tabs: ['story'], maximised: null } };
  const hashes = [
    await link({ broken: ['voteTwice'], secret: true }),
    await link({ beats: [{ at: 400, text: { en: 'Who leads?' } }] }),
    await appendLinkScreen(await link({}), debugging, deflateCompression),
    (await link({})).replace(/.{4}\.\w{8}$/, ''),
  ];

  for (const hash of hashes) {
    const page = await context.newPage();
    await holdBack(page, APP_SCRIPT);
    await page.goto(`./${hash}`, { waitUntil: 'commit' });
    // The preview has run by the time that the stages of downloads have ended.
    await page.waitForRequest(/\/links-.{8}\.js/);
    await expect(page.locator('#opening span:visible')).toHaveText(html.opening.run);
    await expect(page.locator('#preview')).toHaveCount(0);
    await page.close();
  }
});
