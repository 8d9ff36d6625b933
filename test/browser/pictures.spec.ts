import { en } from '../english.ts';
import { ANY, anyOf, startingWith } from '../text-patterns.ts';
import { findAxeViolations } from './axe.ts';
import { expect, test } from './fixture.ts';
import { runPaletteCommand } from './palette.ts';
import { openScenePage, setTheme } from './raftlight.ts';

/** The scenes with their own diagram: the link, the number of presses, and what must be visible after the question. */
const PICTURES: readonly (readonly [hash: string, stops: number, seen: string])[] = [
  ['#/scene/election-timeout/t30', 2, '.elections-block'],
  ['#/scene/request-vote-slide/off', 2, '.vote-line.parts'],
  ['#/scene/term-is-a-clock', 3, '.two-clocks tr[aria-current]'],
];

test('the pictures of scenes appear beside the cluster and are accessible', { tag: '@release' }, async ({ page }) => {
  for (const [hash, stops, seen] of PICTURES) {
    await page.setViewportSize({ width: 1366, height: 768 });
    await openScenePage(page, hash);
    for (let index = 0; index < stops; index++) await page.keyboard.press('ArrowRight');
    await expect(page.locator(seen).first()).toBeVisible();
    expect.soft(await findAxeViolations(page), `${hash}, light`).toEqual([]);
    await page.setViewportSize({ width: 390, height: 844 });
    await setTheme(page, 'dark');
    await expect(page.locator(seen).first()).toBeAttached();
    expect.soft(await findAxeViolations(page), `${hash}, dark on a phone`).toEqual([]);
  }
});

test('a picture opens in any scene, and its times are set by keyboard', { tag: '@release' }, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await openScenePage(page, '#/scene/first-election');
  await runPaletteCommand(page, en.pictures.names.elections);
  const slider = page.getByRole('slider', { name: en.pictures.elections.timeout });
  await slider.focus();
  await page.keyboard.press('Home');
  await expect(slider).toHaveAttribute('aria-valuetext', '15 to 30 ms');
  await expect(
    page.getByText(
      startingWith(
        anyOf(
          en.pictures.elections.noneLed(200, ANY),
          en.pictures.elections.fewerThanHalf(ANY, 200, ANY),
          en.pictures.elections.half(200, ANY),
        ),
      ),
    ),
  ).toBeVisible();
  await page.getByRole('button', { name: en.shell.closePane(en.pictures.names.elections) }).press('Enter');
  await expect(slider).toHaveCount(0);
});

test('in presentation mode, an entry, a name and a message of the diagram open their menus', async ({ page }) => {
  await openScenePage(page, '#/scene/two-leaders?m=stage&s=60');
  for (const thing of ['[data-entry]', '[data-server]']) {
    await page.locator(`.log-table ${thing}`).first().click();
    await expect(page.getByRole('menu')).toBeVisible();
    await page.keyboard.press('Escape');
  }
  await openScenePage(page, '#/scene/vector-clocks?m=stage&s=5');
  await page.locator('.st-words text', { hasText: 'm1' }).click();
  await expect(page.locator('.message-card').getByRole('button', { name: en.menus.drop })).toBeVisible();
});
