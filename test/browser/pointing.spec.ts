import type { Locator, Page } from '@playwright/test';
import { boxesOverlap } from '#picture/layout/point.ts';
import { markKinds } from '#picture/legend/texts/en/index.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { findAxeViolations } from './axe.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { getCursorStep, openPage } from './raftlight.ts';

test.use({ restartsPage: true });

const RUN = '#/run?do=set-a-1@400ms,crash-leader@600ms,set-b-2@1100ms&at=1300ms';

function locateKind(page: Page, kind: string, values = ''): Locator {
  return page.locator(`[data-picture] [data-meaning*='"kind":"${kind}"${values}']`).filter({ visible: true });
}

function getBox(locator: Locator) {
  // Playwright's own box includes a margin for the stroke.
  return locator.evaluate((element) => element.getBoundingClientRect().toJSON() as DOMRect);
}

async function getCentre(locator: Locator): Promise<[number, number]> {
  const { x, y, width, height } = await getBox(locator);
  return [x + width / 2, y + height / 2];
}

test('a tip appears near a thin mark, can be hovered over, and goes on Escape', { tag: '@fresh' }, async ({ page }) => {
  await openPage(page, RUN);
  await waitUntilIdle(page);
  const arc = await getBox(locateKind(page, 'timer').first());
  await page.mouse.move(arc.x + arc.width + 3, arc.y + arc.height / 2);
  const tip = page.getByRole('tooltip');
  await expect(tip).toContainText(/S\d’s election timer: \d+ ms left/);
  expect(boxesOverlap(await getBox(tip), arc)).toBe(false);

  await page.clock.install();
  await page.mouse.move(...(await getCentre(tip)), { steps: 4 });
  await page.clock.runFor(2000);
  await expect(tip).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(tip).toBeHidden();
});

test('a parked pointer highlights nothing', async ({ page }) => {
  await openPage(page, RUN);
  await page.mouse.move(...(await getCentre(page.locator('.server-node').first())));
  await expect(page.locator('.server-node.hovered')).toHaveCount(1);
  await page.keyboard.press('ArrowLeft');
  await expect(page.locator('.hovered, .card')).toHaveCount(0);
});

test('a value’s card leads to its cause, Back returns, and a breakpoint stops there', { tag: '@fresh' }, async ({
  page,
}) => {
  await openPage(page, RUN);
  const start = await getCursorStep(page);
  const value = await getCentre(locateKind(page, 'commitIndex', ',"server":2'));
  await page.mouse.click(...value);
  await page.getByRole('menuitem', { name: en.markCard.pauseOnChange }).click();

  await page.mouse.click(...value);
  const link = page.getByRole('menuitem', { name: /1 → 2/ });
  await expect(link).toBeVisible();
  expect(await findAxeViolations(page)).toEqual([]);
  const entries = await page.evaluate(() => history.length);
  await link.click();
  const cause = await getCursorStep(page);
  expect(cause).toBeLessThan(start);

  await expect.poll(() => page.evaluate(() => history.length)).toBe(entries + 1);
  await page.goBack();
  await expect.poll(() => getCursorStep(page)).toBe(start);
  await page.keyboard.press('Shift+F8');
  await expect(page.locator('.notice')).toContainText('S2.commitIndex: 1 → 2');
  expect(await getCursorStep(page)).toBe(cause);
});

test('dropping a server opens no card for the mark below the pointer', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await openPage(page, '#/run?at=500ms');
  const server = page.locator('.server-node[data-server="4"]');
  const { x, y, height } = await server.evaluate((node) => node.getBoundingClientRect());
  await server.hover();
  await page.mouse.down();
  // This is where the partition's line will be.
  await page.mouse.move(x - 9, y + height / 2 - 18, { steps: 5 });
  await page.mouse.up();

  await expect(page.locator('.pin')).toHaveCount(1);
  await expect(page.locator('.card')).toHaveCount(0);
});

test('the first tab stop skips to the actions', async ({ page }) => {
  await openPage(page, RUN);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page.locator('.action-bar button').first()).toBeFocused();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('a card covers neither its mark nor the other copies of its entry', async ({ page }) => {
    await openPage(page, RUN);
    const copies = page.locator('[data-entry="2 2"]');
    await copies.last().tap();
    const card = page.getByRole('menu');
    await expect(card).toContainText(fillTemplate(en.commandHistory.title, { command: 'b=2' }));
    for (const copy of await copies.all())
      await expect.poll(async () => boxesOverlap(await getBox(card), await getBox(copy))).toBe(false);

    await page.touchscreen.tap(...(await getCentre(locateKind(page, 'commitBar').last())));
    await expect(card).toContainText('S5’s commitIndex is 2');
  });

  test('a demonstration has cards, and a legend below it', async ({ page }) => {
    await page.goto('#/experiment/bug-voteTwice');
    await page.getByRole('button', { name: en.marks.legend }).tap();
    const legend = page.getByRole('region', { name: en.marks.legend });
    await legend.getByRole('button', { name: markKinds.election.name }).tap();
    await expect(page.getByRole('dialog')).toContainText(/starts an election for term 1/);
    expect(boxesOverlap(await getBox(legend), await getBox(page.getByRole('main')))).toBe(false);
  });

  test('a figure of the article has tips', async ({ page }) => {
    await page.goto('article/index.html');
    // A figure has tips once it has scrolled into view.
    const figure = page.locator('#figure-heartbeats');
    await figure.scrollIntoViewIfNeeded();
    await figure.locator(locateKind(page, 'leader')).filter({ hasText: 'leader' }).first().tap();
    await expect(page.getByRole('tooltip')).toContainText(markKinds.leader.sentence);
  });
});

test('a click on a message’s name opens its card, which leads to its arrival', async ({ page }) => {
  await openPage(page, RUN);
  await waitUntilIdle(page);
  const before = await getCursorStep(page);
  await page.mouse.click(...(await getCentre(page.locator('.message-name').first())));

  await page.locator('.message-card-ends button').last().click();
  await expect.poll(() => getCursorStep(page)).toBeGreaterThan(before);
});

test('E opens the debugger at Find, where a command leads to its history', async ({ page }) => {
  await openPage(page, RUN);
  await waitUntilIdle(page);
  await page.keyboard.press('e');
  await waitUntilIdle(page);
  await expect(page.locator('.workbench-tools input[type="search"]')).toBeFocused();

  await page.keyboard.type('a=1');
  await page.getByRole('button', { name: fillTemplate(en.commandHistory.title, { command: 'a=1' }) }).click();
  const committed = fillTemplate(en.commandHistory.fates.committed, { command: 'a=1', count: 1, indexes: '1' });
  await expect(page.getByRole('dialog')).toContainText(committed);
});

test('a card acts on the connection of the arrow that it describes, also where that crosses another', async ({
  page,
}) => {
  await openPage(page, '#/scene/when-it-is-done?stop=2&m=stage');
  await waitUntilIdle(page);
  const arrow = locateKind(page, 'messagePath', ',"from":1,"to":3').nth(1);
  const points = await arrow.evaluate((path: SVGPathElement) =>
    Array.from({ length: 10 }, (_, index) => {
      const onPath = path.getPointAtLength((0.5 + 0.04 * index) * path.getTotalLength());
      const { x, y } = new DOMPoint(onPath.x, onPath.y).matrixTransform(path.getScreenCTM() ?? undefined);
      return { x, y };
    }),
  );

  const cards: string[] = [];
  for (const { x, y } of points) {
    await page.mouse.click(x, y);
    cards.push(await page.locator('.card').innerText());
    await page.keyboard.press('Escape');
  }

  const aboutArrow = cards.filter((text) => text.includes('from S1 to S3'));
  expect(aboutArrow.filter((text) => text.includes('S1–S3'))).not.toEqual([]);
  expect(aboutArrow.filter((text) => text.includes('S2–S4'))).toEqual([]);
});
