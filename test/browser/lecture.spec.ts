import type { Page } from '@playwright/test';
import { speaker } from '#features/lecture/texts/en/speaker.ts';
import { labels } from '#features/practise/texts/en/labels.ts';
import { randomQuestions } from '#features/practise/texts/en/random-questions.ts';
import { en } from '#texts/en/index.ts';
import { findAxeViolations } from './axe.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { advanceToQuestion, getCursorPosition, getStateHash } from './raftlight.ts';

test.use({ restartsPage: true });

const { presentation } = en;

async function openStage(page: Page, scene: string): Promise<void> {
  await page.goto(`/#/scene/${scene}?m=stage`);
  await expect(page.locator('.presentation-box .headline-main')).toBeVisible();
  await waitUntilIdle(page);
}

const asking = (page: Page) => page.evaluate(() => document.documentElement.hasAttribute('data-asking'));

test('three clicks lead from the start page to a chosen prediction', { tag: '@release' }, async ({ page }) => {
  await page.goto('/');
  await page.getByRole('link', { name: en.topbar.places.teach }).click();
  await page.getByRole('link', { name: labels.sheets }).click();
  await page.getByRole('button', { name: 'How many servers can crash?' }).click();
  await expect(page.locator('.live')).toContainText('How many of the four servers can crash without blocking writes?');
  expect(await asking(page)).toBe(true);
  await page.getByRole('button', { name: 'One', exact: true }).click();
  await expect(page.getByRole('button', { name: 'One', pressed: true })).toBeVisible();
});

for (const [width, height] of [
  [1920, 1080],
  [1024, 768],
] as const) {
  test(`text is large enough for the back row at ${width}x${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openStage(page, 'old-term-trap');
    await advanceToQuestion(page);
    const sizes = await page.evaluate(() =>
      [...document.querySelectorAll('.presentation-enlarged *')]
        .filter((node) =>
          [...node.childNodes].some((child) => child.nodeType === 3 && child.textContent?.trim() !== ''),
        )
        .map((node) => {
          const matrix = node instanceof SVGGraphicsElement ? node.getScreenCTM() : null;
          const scale = matrix === null ? innerHeight / 400 : Math.hypot(matrix.a, matrix.b);
          return { size: Number.parseFloat(getComputedStyle(node).fontSize) * scale, said: node.textContent };
        }),
    );
    expect(sizes.length).toBeGreaterThan(10);
    const shareOf = (said: string): number => (said.length === 1 ? 0.025 : 0.03);
    expect(sizes.filter(({ size, said }) => size < height * shareOf(said) * 0.99)).toEqual([]);
  });
}

test('the audience window follows the speaker window, and can be frozen', { tag: '@fresh' }, async ({
  page,
  context,
}) => {
  await page.goto('/#/scene/old-term-trap?m=speaker');
  await expect(page.getByRole('button', { name: speaker.next, exact: true })).toBeVisible();
  expect(await findAxeViolations(page)).toEqual([]);
  const opening = context.waitForEvent('page');
  await page.getByRole('button', { name: speaker.open }).click();
  const projector = await opening;
  await expect(projector.locator('.presentation-box .headline-main')).toBeVisible();
  await waitUntilIdle(projector);
  const go = page.getByRole('button', { name: speaker.next, exact: true });
  await go.click();
  await go.click();
  const step = async (which: Page): Promise<number> => (await getCursorPosition(which)).step;
  await expect.poll(() => step(projector)).toBe(await step(page));
  expect(await getStateHash(projector)).toBe(await getStateHash(page));
  await page.getByRole('button', { name: speaker.hold }).click();
  const frozen = await step(projector);
  await go.click();
  await go.click();
  await expect.poll(() => step(page)).toBeGreaterThan(frozen);
  expect(await step(projector)).toBe(frozen);
  await expect(projector.locator('main')).toHaveAttribute('inert');
  await projector.reload();
  await waitUntilIdle(projector);
  await page.getByRole('button', { name: speaker.unhold }).click();
  await expect.poll(() => step(projector)).toBe(await step(page));
  await test.step('a click in the audience window takes effect in both windows', async () => {
    await projector.locator('.cluster-drawing [data-server="3"]').click();
    await projector.getByRole('menuitem', { name: en.menus.crash, exact: true }).click();
    await expect(page.getByText(speaker.resting)).toBeVisible();
    expect(await getStateHash(page)).toBe(await getStateHash(projector));
    await page.keyboard.press('r');
    await expect.poll(async () => (await getCursorPosition(projector)).branch).toBe(1);
  });
  await page.getByRole('button', { name: speaker.blank }).click();
  await expect(projector.getByLabel(en.shell.blank)).toBeVisible();
});

test('on a phone, without a keyboard or fullscreen, the presenter can advance and exit', { tag: '@release' }, async ({
  browser,
  baseURL,
}) => {
  const context = await browser.newContext({
    viewport: { width: 844, height: 390 },
    isMobile: true,
    hasTouch: true,
  });
  const page = await context.newPage();
  await page.addInitScript(() => Object.defineProperty(document, 'fullscreenEnabled', { value: false }));
  for (const mode of ['stage', 'speaker']) {
    await page.goto('about:blank');
    await page.goto(`${baseURL ?? ''}#/scene/old-term-trap?m=${mode}`);
    await page.getByRole('button', { name: speaker.next, exact: true }).tap();
    await expect(page.locator('.presentation-box .headline-main')).toHaveText(/^Two entries will compete/);
    await expect(page.getByText(presentation.fullScreen)).toHaveCount(0);
    const leave = page.getByRole('button', { name: presentation.leave });
    await expect(leave).toBeInViewport({ ratio: 1 });
    await leave.tap();
    await expect(page.getByRole('button', { name: en.topbar.share, exact: true })).toBeVisible();
  }
  await context.close();
});

test('a question sheet is printed in full, without the rest of the page', { tag: '@fresh' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 300 });
  await page.addInitScript(() => Object.assign(window, { print: () => undefined }));
  await page.goto('/#/practise/questions');
  await page.getByRole('button', { name: randomQuestions.sheet }).click();
  await page.getByRole('button', { name: en.quiz.printKey }).click();
  await page.emulateMedia({ media: 'print' });
  const paper = await page.evaluate(() => {
    const sheet = document.querySelector('.quiz-sheet')?.getBoundingClientRect();
    return { top: sheet?.top, height: sheet?.height, all: document.documentElement.scrollHeight };
  });
  expect(paper.top).toBe(0);
  expect(paper.height).toBeGreaterThan(300);
  // The printout has nothing else except the margin below the last question.
  expect(paper.all - (paper.height ?? 0)).toBeLessThan(20);
});
