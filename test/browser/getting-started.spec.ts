import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { messages as learnTexts } from '#features/learn/texts/en/index.ts';
import { en } from '#texts/en/index.ts';
import { patternOf } from '../text-patterns.ts';
import { saveDocScreenshot } from './doc-picture.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { getCursorStep, getStateHash, openPage } from './raftlight.ts';

/**
 * Follows the pages in docs/getting-started, using the labels that they name. With PICTURES set, also regenerates their
 * screenshots: `npm run more -- manual-pictures`.
 */

const { actionBar, dialogs, topbar, transport } = en;
const TUTORIAL = readFileSync('docs/getting-started/tutorial.md', 'utf8');
/** The automatic speed leaves time to read each headline. */
const WHILE_PLAYING = { timeout: 90_000 };
const PARTITIONED_RUN =
  '#/run?servers=5&seed=3&do=set-x-1@300ms,crash-S5@400ms,cut-off-S4@410ms,set-y-2@420ms&at=440ms';

test.use({ viewport: { width: 1280, height: 720 }, contextOptions: { reducedMotion: 'no-preference' } });

function savePicture(page: Page, name: string, subject?: Locator): Promise<void> {
  return saveDocScreenshot(page, `docs/images/${name}.webp`, subject);
}

/** Asserts that the tutorial names this label, and returns it. */
function quoted(label: string): string {
  expect(TUTORIAL).toContain(`*${label}*`);
  return label;
}

function locateActionBar(page: Page): Locator {
  return page.getByRole('group', { name: actionBar.region, exact: true });
}

function clickAction(page: Page, label: string): Promise<void> {
  const name = new RegExp(`^${quoted(label)}`);
  return locateActionBar(page).getByRole('button', { name }).first().click();
}

function clickButton(page: Page, label: string): Promise<void> {
  return page.getByRole('button', { name: quoted(label), exact: true }).click();
}

function readScript(markdown: string): string {
  const script = /^```text \S+\.raft\n(.*?)\n```/ms.exec(markdown)?.[1];
  if (script === undefined) throw new Error('the page has no script');
  return script;
}

/** Runs in the page. Outlines an element, and puts a number on the outline. */
function drawCallout(element: Element, number: number): void {
  const { left, top, width, height } = element.getBoundingClientRect();
  const hasMargin = left > 0;
  const inset = hasMargin ? -4 : 2;
  const outline = document.createElement('div');
  outline.style.cssText = `position: fixed; z-index: 9999; left: ${left + inset}px; top: ${top + 1}px;
    width: ${width - 2 * inset}px; height: ${height - 2}px; border: 2px solid #c2185b; border-radius: 6px`;

  const badge = document.createElement('b');
  badge.textContent = String(number);
  badge.style.cssText = `position: absolute; left: ${hasMargin ? -20 : 0}px; top: 0; width: 20px; line-height: 22px;
    text-align: center; color: white; background: #c2185b`;
  outline.append(badge);
  document.body.append(outline);
}

test('the tutorial works as documented', { tag: '@release' }, async ({ page, context }) => {
  test.slow();
  const leaders = page.locator('.cluster-drawing .leader-disc');
  const committedAt = (index: number) => page.locator(`.log-cell.committed[data-entry^="${index} "]`);
  await openPage(page, '');

  await test.step('crash', async () => {
    await expect(committedAt(3)).toHaveCount(5, WHILE_PLAYING);
    await page.getByRole('button', { name: `${quoted('Bet on')} S3` }).click();
    await expect(leaders).toHaveCount(0);
    await expect(leaders).toHaveCount(1, WHILE_PLAYING);
    await savePicture(page, 'tutorial-crash');
    await clickAction(page, actionBar.restart('S1'));
    await expect(committedAt(3)).toHaveCount(5, WHILE_PLAYING);
  });

  await test.step('partition', async () => {
    await clickAction(page, actionBar.partition);
    await page.getByRole('menuitem', { name: quoted('Leave the leader with a minority') }).click();
    await clickAction(page, actionBar.send);
    await expect(leaders).toHaveCount(2, WHILE_PLAYING);
    await clickAction(page, 'Send to');
    await expect(committedAt(4)).toHaveCount(3, WHILE_PLAYING);
    await expect(page.locator('.log-cell.uncommitted[data-entry^="4 "]')).toHaveCount(2);
    await savePicture(page, 'tutorial-partition');
    await clickAction(page, actionBar.healShort);
    await expect(committedAt(4)).toHaveCount(5, WHILE_PLAYING);
    await expect(leaders).toHaveCount(1);
  });

  await test.step('rewind', async () => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await clickButton(page, transport.pause);
    while ((await leaders.count()) < 2) {
      const before = await getCursorStep(page);
      await page.keyboard.press('ArrowLeft');
      await expect.poll(() => getCursorStep(page)).toBeLessThan(before);
    }
    await clickButton(page, topbar.debug);
    await expect(page.getByRole('button', { name: patternOf(en.story.faults.split) }).first()).toBeAttached();
    await savePicture(page, 'tutorial-rewind');
    await page.keyboard.press('p');
  });

  await test.step('script', async () => {
    await clickButton(page, actionBar.script);
    const editor = page.getByRole('textbox', { name: actionBar.script, exact: true });
    await expect(editor).toBeFocused();
    await expect(editor).toContainText('S1 crashes');
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.insertText(readScript(TUTORIAL));
    await expect(page.locator('.script-current')).toContainText('C becomes leader');
    await expect(editor).toContainText('more up to date');
    await editor.blur();
    await expect(page.locator('.cm-tooltip-autocomplete')).toBeHidden();
    await savePicture(page, 'tutorial-script');
  });

  await test.step('share', async () => {
    await clickButton(page, topbar.share);
    const link = page.locator('input.share-link');
    const note = 'Why can B win, but not C?';
    await page.getByPlaceholder(dialogs.share.notes.example).fill(note);
    await expect(link).toHaveValue(/#\/run.*notes=/);
    await savePicture(page, 'tutorial-share', page.getByRole('region', { name: dialogs.share.title }));
    const url = await link.inputValue();
    await clickButton(page, dialogs.share.copy);

    const otherTab = await context.newPage();
    await otherTab.goto(url);
    await expect(otherTab.locator('.script-current')).toContainText('C becomes leader');
    await expect(otherTab.getByRole('blockquote')).toHaveText(note);
    expect(await getStateHash(otherTab)).toBe(await getStateHash(page));
  });
});

test('the README and the guide show the script that is in the picture', () => {
  for (const file of ['README.md', 'docs/guides/scripts.md'])
    expect(readScript(readFileSync(file, 'utf8'))).toBe(readScript(TUTORIAL));
});

test('the page has the areas that the manual shows', { tag: '@release' }, async ({ page }) => {
  await openPage(page, PARTITIONED_RUN);

  const areas = [
    page.locator('.topbar'),
    page.locator('.headline'),
    page.locator('.region-cluster'),
    page.locator('.region-logs'),
    locateActionBar(page),
    page.getByRole('region', { name: transport.region, exact: true }),
  ];
  for (const [index, area] of areas.entries()) {
    await expect(area).toBeInViewport();
    await area.evaluate(drawCallout, index + 1);
  }
  await savePicture(page, 'page');
});

test('Learn and Teach have the main actions that the manual shows', { tag: '@release' }, async ({ page }) => {
  const thumbnails = page.locator('.place-picture > svg');
  await page.goto('./#/learn');
  await expect(page.getByText(learnTexts.course.start(1))).toBeVisible();
  // Only the thumbnails in sight are drawn, which include the eight of part one.
  await expect(thumbnails.nth(7)).toBeVisible();
  await waitUntilIdle(page);
  await savePicture(page, 'learn');

  await page.goto('./#/teach');
  await expect(page.getByRole('button', { name: 'Present: A 45-minute lecture' })).toBeVisible();
  await expect(thumbnails).toHaveCount(3);
  await savePicture(page, 'teach');
});
