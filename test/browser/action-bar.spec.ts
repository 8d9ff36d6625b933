import { en } from '#texts/en/index.ts';
import { expect, test } from './fixture.ts';
import { openFirstVisit } from './raftlight.ts';

test.use({ restartsPage: true, viewport: { width: 1366, height: 650 } });

test('the row of actions adapts to its own width, and stays on one line down to 600 px', async ({ page }) => {
  await openFirstVisit(page);
  const row = page.locator('.live-foot');
  const send = row.getByRole('button', { name: en.actionBar.send, exact: true });

  for (const width of [1200, 1066, 946, 826, 746, 686, 658, 600]) {
    await row.evaluate((element, px) => element.style.setProperty('width', `${px}px`), width);
    await expect(send).toHaveCSS('height', '32px');

    const buttons = await row.getByRole('button').evaluateAll((elements) =>
      elements.map((button) => {
        const { top, bottom } = button.getBoundingClientRect();
        const isCutOff = [button, ...button.querySelectorAll('span')].some(
          ({ scrollWidth, clientWidth }) => scrollWidth > clientWidth,
        );
        return { label: button.textContent, middle: Math.round((top + bottom) / 2), isCutOff };
      }),
    );
    const faulty = buttons.filter(({ middle, isCutOff }) => isCutOff || middle !== buttons[0]?.middle);
    expect.soft(faulty, `at ${width} px`).toEqual([]);
  }
});

test('no action is cut off in the debugger’s pane on a wide screen', async ({ page }) => {
  await page.setViewportSize({ width: 1700, height: 1080 });
  await openFirstVisit(page);
  await page.getByRole('button', { name: en.topbar.debug, exact: true }).click();
  await expect(page.locator('.live-wide.two-columns')).toBeVisible();

  const cutOff = await page
    .locator('.action-bar span')
    .evaluateAll((labels) =>
      labels.filter((label) => label.scrollWidth > label.clientWidth).map((label) => label.textContent),
    );
  expect(cutOff).toEqual([]);
});
