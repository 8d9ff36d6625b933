import { en } from '#texts/en/index.ts';
import { expect, test } from './fixture.ts';
import { openPage } from './raftlight.ts';

test.use({ restartsPage: true });

const PLAYLIST = '#/scene/direct-switch/off?list=split-vote,direct-switch/off,first-election';
/** The narrowest width of each arrangement. */
const WIDTHS = [360, 700, 900, 1000, 1200];

/** Runs in the page. Returns what leaves the bar or overlaps its neighbour, and a title without room for a word. */
function findMisfits(bar: HTMLElement): string[] {
  const parts = [...bar.querySelectorAll('a, button, h1, p')].filter((part) => part.checkVisibility());
  const boxes = parts.map((part) => part.getBoundingClientRect());
  const misfits = parts.filter((part, index) => {
    const { left, right, width } = part.getBoundingClientRect();
    const isCramped = part.matches('h1') && width < 36;
    return isCramped || left < 0 || right > Math.min(boxes[index + 1]?.left ?? Infinity, innerWidth) + 1;
  });
  return misfits.map((part) => part.getAttribute('aria-label') ?? part.textContent);
}

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true });

  for (const language of ['en', 'zh-Hans']) {
    test(`the top bar fits with a playlist and "Not Raft" (${language})`, async ({ page }) => {
      await page.goto(`./${PLAYLIST}&l=${language}`);
      const bar = page.locator('.topbar');
      await expect(bar.locator('.topbar-not-raft ~ nav')).toBeVisible();

      for (const width of WIDTHS) {
        await page.setViewportSize({ width, height: 800 });
        await expect(bar.locator('.workspace-switch')).toHaveCount(width < 700 ? 0 : 1);
        await expect.poll(() => bar.evaluate(findMisfits), `${width} px`).toEqual([]);
        expect((await bar.boundingBox())?.height).toBe(44);
      }
    });
  }
});

test('the main menu has the links that the top bar has no room for', async ({ page }) => {
  await page.setViewportSize({ width: 820, height: 1000 });
  await openPage(page, '#/scene/split-vote');
  await expect(page.getByRole('link', { name: en.topbar.places.teach })).toBeHidden();

  await page.getByRole('button', { name: en.topbar.more, exact: true }).click();
  await page.getByRole('menuitem', { name: en.topbar.places.teach }).click();
  await expect(page).toHaveURL(/#\/teach$/);

  await openPage(page, PLAYLIST);
  await page.getByRole('button', { name: en.topbar.more, exact: true }).click();
  await expect(page.getByRole('menuitem', { name: en.topbar.places.learn })).toBeVisible();
});

test('the main menu has Share only where the top bar hides it', async ({ page }) => {
  for (const [width, count] of [
    [1366, 0],
    [340, 1],
  ] as const) {
    await page.setViewportSize({ width, height: 740 });
    await openPage(page, '#/scene/split-vote');
    await page.getByRole('button', { name: en.topbar.more, exact: true }).click();
    await expect(page.getByRole('menuitem', { name: en.menus.theme })).toBeVisible();
    await expect(page.getByRole('menuitem', { name: en.menus.share })).toHaveCount(count);
    await page.keyboard.press('Escape');
  }
});

test('the keyboard walks through the switch, and keeps its place', async ({ page }) => {
  await openPage(page, '#/scene/split-vote');
  const pressed = page.getByRole('group', { name: en.topbar.workspace }).getByRole('button', { pressed: true });
  await pressed.focus();

  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(pressed).toHaveText(en.topbar.debug);
  await expect(pressed).toBeFocused();

  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Space');
  await expect(pressed).toHaveText(en.topbar.watch);
});
