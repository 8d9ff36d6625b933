import type { Page } from '@playwright/test';
import { author } from '#features/lecture/texts/en/author.ts';
import { encodeRunLink } from '#scenario/links/link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { en } from '../english.ts';
import { sampleSize } from '../level.ts';
import { demonstrate } from '../story/demonstration.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { runPaletteCommand } from './palette.ts';
import { openPage } from './raftlight.ts';

/** Visits every headline of the extended demonstration, and checks that neither the picture nor a button moves. */

test.use({ restartsPage: true });

const SCREENS = [
  { name: 'a sideways phone', width: 844, height: 390, view: {} },
  { name: 'a phone', width: 390, height: 844, view: {} },
  { name: 'a laptop', width: 1366, height: 768, view: {} },
  { name: 'a projector', width: 1024, height: 768, view: { mode: 'presentation' } },
] as const;

/** A line's box is higher than its letters by at least this share of the head's height. */
const OVERFLOW_TOLERANCE = 0.04;

function visit(page: Page, moment: { readonly hash: string; readonly step: number }) {
  return page.evaluate(async ({ hash, step }) => {
    const { raftlight } = window as unknown as { raftlight: { position(): { step: number } } };
    location.hash = hash;
    do await new Promise(requestAnimationFrame);
    while (raftlight.position().step !== step || document.querySelector('.headline[data-kind="row"]') === null);

    const measure = (selector: string): DOMRect[] =>
      [...document.querySelectorAll(selector)].map((element) => element.getBoundingClientRect());
    const [head = new DOMRect()] = measure('.live-head');
    const overflows = measure('.headline > *').flatMap(({ top, bottom }) => [head.top - top, bottom - head.bottom]);
    const buttons = measure('.action-bar > *').flatMap(({ x, y, width }) => [x, y, width]);
    return {
      text: document.querySelector('.headline')?.textContent,
      overflow: Math.max(...overflows) / head.height,
      picture: [head.bottom, measure('.live .region')[0]?.top ?? 0].map(Math.round).join(),
      buttons: buttons.map(Math.round).join(),
    };
  }, moment);
}

for (let index = 0; index < sampleSize(1, 3 * SCREENS.length); index++) {
  const seed = 500 + index;
  const { name, view, ...size } = SCREENS[index % SCREENS.length] ?? SCREENS[0];

  test(`with seed ${seed} on ${name}, nothing shifts and every headline fits`, async ({ page }) => {
    await page.setViewportSize(size);
    const seen: Awaited<ReturnType<typeof visit>>[] = [];
    for (const { scenario, step, fingerprint } of demonstrate(seed).moments) {
      const link = { scenario, position: { step, offsetUs: 0 }, fingerprint, branch: null, view };
      const hash = await encodeRunLink(link, deflateCompression);
      if (seen.length === 0) await openPage(page, hash);
      seen.push(await visit(page, { hash, step }));
    }

    expect.soft(seen.map(({ text }) => text).join()).toMatch(/Split vote.*S6.*snapshot/);
    expect.soft([...new Set(seen.map(({ picture }) => picture))]).toHaveLength(1);
    expect.soft([...new Set(seen.map(({ buttons }) => buttons))]).toHaveLength(1);
    expect(seen.filter(({ overflow }) => overflow > OVERFLOW_TOLERANCE)).toEqual([]);
  });
}

test('a notice moves no button', async ({ page }) => {
  await openPage(page, '#/scene/two-leaders');
  for (const { width, height } of SCREENS) {
    await page.setViewportSize({ width, height });
    await runPaletteCommand(page, en.logs.toDifference);
    await expect(page.locator('.notice')).toBeInViewport({ ratio: 1 });
    await waitUntilIdle(page);
    const button = page.locator('.transport-play');
    const unfold = page.locator('.action-unfold');
    const withNotice = [await button.boundingBox(), await unfold.boundingBox()];

    await page.locator('.notice-box').getByRole('button', { name: en.shell.dismiss }).click();
    await expect(page.locator('.notice')).toBeHidden();
    expect([await button.boundingBox(), await unfold.boundingBox()]).toEqual(withNotice);
  }
});

for (const { name, width, hasTouch } of [
  { name: 'at 1024 px', width: 1024, hasTouch: false },
  { name: 'on a tablet', width: 1024, hasTouch: true },
]) {
  test.describe(name, () => {
    test.use({ viewport: { width, height: 768 }, hasTouch });

    test('the action bar has one row', async ({ page }) => {
      await openPage(page, '');
      const bar = await page.locator('.action-bar').boundingBox();
      expect((await page.locator('.live-foot').boundingBox())?.height).toBeLessThan(2 * (bar?.height ?? 0));
      expect(bar?.height).toBeLessThan(50);
    });
  });
}

test('the group of answers stays in place from a wrong guess to its feedback', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await openPage(page, '#/scene/shared-voter');
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await page.getByRole('button', { name: 'Continue', exact: true }).click();
  const answer = page.getByRole('button', { name: 'rejects both' });
  const answers = page.locator('.answers');
  const { y = 0 } = (await answers.boundingBox()) ?? {};

  await answer.click();
  expect((await answers.boundingBox())?.y).toBeCloseTo(y, 0);
  await expect(page.locator('.answers-reply')).toBeVisible();
  expect((await answers.boundingBox())?.y).toBeCloseTo(y, 0);
});

test('a field of the scene editor grows with its text, also in a browser without field-sizing', async ({ page }) => {
  await openPage(page, '');
  await runPaletteCommand(page, en.menus.author);
  await page.getByRole('button', { name: author.addHere }).click();
  const field = page.locator('.author textarea').first();
  await field.evaluate((element) => element.style.setProperty('field-sizing', 'fixed'));

  await field.fill('The leader crashes, and the others elect a new one. '.repeat(6));

  const { clientHeight, scrollHeight } = await field.evaluate(({ clientHeight, scrollHeight }) => ({
    clientHeight,
    scrollHeight,
  }));
  expect(clientHeight).toBeGreaterThan(60);
  expect(scrollHeight).toBeLessThanOrEqual(clientHeight + 1);
});

test('Start stands by its sentence in the reading column', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openPage(page, '#/scene/split-vote');
  const { y = 0, height = 0 } = (await page.locator('.reading-column .headline').boundingBox()) ?? {};
  const start = await page.getByRole('button', { name: en.scenePlayback.start, exact: true }).boundingBox();
  expect(start?.y).toBeLessThan(y + height + 48);
});
