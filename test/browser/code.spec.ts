import type { Page } from '@playwright/test';
import { en } from '../english.ts';
import { findAxeViolations } from './axe.ts';
import { expect, test } from './fixture.ts';
import { getCursorStep, openScenePage } from './raftlight.ts';

test.use({ restartsPage: true });

const RUN = '#/run?do=set-x-1@400ms&at=300ms';

const locateLine = (page: Page, id: string) => page.locator(`[data-row="${id}"]`);

test('the keyboard sets a breakpoint, which survives a reload and stops with its line in sight', {
  tag: '@fresh',
}, async ({ page }) => {
  await openScenePage(page, RUN);
  await page.keyboard.press('s');
  await page.getByLabel(en.listing.search).fill('commitIndex = known');
  await page.keyboard.press('Enter');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('F9');
  await expect(locateLine(page, 'append.commit')).toHaveAttribute('data-breakpoint');

  await page.reload();
  const line = locateLine(page, 'append.commit');
  await expect(line).toHaveAttribute('data-breakpoint');
  await page.keyboard.press('F8');
  await expect(line).toContainText('0 → 1');
  await expect(line).toBeInViewport({ ratio: 0.9 });
  expect(await findAxeViolations(page)).toEqual([]);
});

test('the listing opens at the deciding line, and not within the calls before it', async ({ page }) => {
  await openScenePage(
    page,
    '#/run?do=set-x-1@400ms,cut-off-leader@600ms,set-x-2@620ms,set-x-3@1200ms,heal@1400ms&event=314',
  );
  await page.keyboard.press('s');
  const path = page.locator('.code-path');

  await expect(path.getByText('for new in entries')).toBeInViewport();
  const [view, line] = await Promise.all([
    page.locator('.code-view').boundingBox(),
    path.getByText('log.deleteFrom').boundingBox(),
  ]);
  expect((line?.y ?? Infinity) - (view?.y ?? 0)).toBeLessThan(100);
});

test('the line that answered a read is in sight, although a broken rule lies before it', async ({ page }) => {
  const actions = 'set-x-7@441ms,partition-S1-S2/S3-S4-S5@673ms,set-x-9-at-S3@982ms,get-x-at-S1@1185ms';
  await openScenePage(page, `#/run?reads=readIndex&break=answerBeforeRound&noOpOnElection=on&do=${actions}&at=1300ms`);
  await page.getByRole('button', { name: /sent “get x”/ }).click();
  await page.getByRole('button', { name: en.requestCard.code }).click();

  await expect(page.locator('[data-row$="/answer.respond"][data-key]')).toBeInViewport({ ratio: 0.9 });
});

test('the listing stands still during playback', async ({ page }) => {
  await openScenePage(page, RUN);
  await page.keyboard.press('s');
  await expect(page.locator('.code-view')).toBeVisible();
  await page.keyboard.press('Space');
  await expect(page.getByText(en.card.playing)).toBeVisible();

  const before = await locateLine(page, 'append').boundingBox();
  const step = await getCursorStep(page);
  await expect.poll(() => getCursorStep(page)).toBeGreaterThan(step + 12);
  expect(await locateLine(page, 'append').boundingBox()).toEqual(before);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a demonstration renders its harm together with its diff, and before its lanes', { tag: '@fresh' }, async ({
    page,
  }) => {
    await page.addInitScript(() => {
      const has = (selector: string) => document.querySelector(selector) !== null;
      new MutationObserver((_, observer) => {
        if (!has('.counterexample-harm')) return;
        observer.disconnect();
        const parts = ['.counterexample-picture', '.code-diff', '.counterexample-run'];
        document.body.dataset['firstParts'] = parts.filter(has).join(' ');
      }).observe(document, { childList: true, subtree: true });
    });
    await page.goto('#/experiment/bug-countUnwritten');

    await expect(page.locator('body')).toHaveAttribute('data-first-parts', '.counterexample-picture .code-diff');
    await expect(page.locator('.counterexample-run')).toBeVisible();
  });

  test('a demonstration shows its diff at once, and a tap leads to the wrong line', async ({ page }) => {
    await page.goto('#/experiment/bug-answerOwnLength');
    await expect(page.getByRole('figure', { name: en.listing.diff })).toBeInViewport({ ratio: 1 });
    await page.getByRole('button', { name: en.listing.debug }).tap();

    const line = locateLine(page, 'append.accept');
    await expect(line).toBeInViewport({ ratio: 0.9 });
    await line.locator('.code-margin').tap();
    await expect(line).toHaveAttribute('data-breakpoint');
  });
});

for (const [reply, ms] of [
  ['that commits', 440],
  ['without a key row', 445],
] as const) {
  test(`at a reply ${reply}, the path is in sight, and the handler’s name cuts no line`, async ({ page }) => {
    await page.setViewportSize({ width: 1440, height: 900 });
    await openScenePage(page, `#/run?servers=5&seed=10&do=set-x-1@400ms&at=${ms}ms`);
    await page.keyboard.press('p');
    await page.getByRole('tab', { name: en.shell.code }).click();
    await expect(page.locator('.code-path .code-line').nth(5)).toBeInViewport();

    const countCutLines = (path: Element): number => {
      const edge = path.querySelector('.code-path-name[data-pinned]')?.getBoundingClientRect().bottom ?? 0;
      const lines = [...path.querySelectorAll('.code-line')].map((line) => line.getBoundingClientRect());
      return lines.filter(({ top, bottom }) => top < edge - 2 && bottom > edge + 2).length;
    };
    await expect.poll(() => page.locator('.code-path').evaluate(countCutLines)).toBe(0);
  });
}
