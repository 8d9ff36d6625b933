import type { Page } from '@playwright/test';
import { messages as ruleTexts } from '#features/rules/texts/en/index.ts';
import { markKinds } from '#picture/legend/texts/en/index.ts';
import { en } from '#texts/en/index.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { openFirstVisit, openPage } from './raftlight.ts';

test.use({ restartsPage: true, viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

async function openLegendFromMenu(page: Page): Promise<void> {
  await page.getByRole('button', { name: en.topbar.more, exact: true }).tap();
  await page.getByRole('menuitem', { name: en.marks.legend }).tap();
}

test('a question keeps its answers until the verdict, and then shows its buttons whole', async ({ page }) => {
  await openPage(page, '#/scene/shared-voter');
  await page.getByRole('button', { name: en.scenePlayback.start, exact: true }).click();
  await page.getByRole('button', { name: en.scenePlayback.goOn, exact: true }).click();
  const answer = page.locator('button.answer').last();
  const before = await answer.boundingBox();

  const pending = await answer.evaluate(async (button: HTMLElement) => {
    button.click();
    await new Promise(requestAnimationFrame);
    return { y: button.getBoundingClientRect().y, canContinue: document.querySelector('.headline-next') !== null };
  });
  expect(pending).toEqual({ y: before?.y, canContinue: false });
  await expect(page.getByRole('button', { name: en.scenePlayback.send })).toBeInViewport({ ratio: 1 });
});

test('a scene has one way forward, in the playback bar, and its speed in the menu', async ({ page }) => {
  await openPage(page, '#/scene/split-vote?stop=1');
  await expect(page.locator('.primary')).toHaveText([en.scenePlayback.goOn]);
  await expect(page.locator('.transport > .primary')).toBeVisible();
  await expect(page.getByRole('button', { name: en.transport.nextStop })).toHaveCount(0);

  await page.getByRole('button', { name: en.topbar.more, exact: true }).tap();
  await page.getByRole('menuitem', { name: en.transport.speed }).tap();
  await expect(page.getByRole('menu', { name: en.menus.speed })).toBeVisible();
});

test('a what-if from class leaves one’s own and the right choice in sight', async ({ page }) => {
  const title = 'What if you wipe S2’s disk, restart S2 and fire S5’s election timer?';
  const whatIf = {
    id: 'a',
    stop: 2,
    title,
    outcome: '',
    startStep: 0,
    endStep: 20,
    scenario: { raftlight: 1, servers: 5 },
  };
  const lecture = { raftlightPlaylist: 1, scenes: [{ scene: 'shared-voter', whatIfs: [whatIf] }, 'split-vote'] };
  await page.goto('./#/teach');
  await page
    .locator('.teach-new input[type="file"]')
    .setInputFiles({ name: 'list.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(lecture)) });
  await page.getByRole('button', { name: en.scenePlayback.start, exact: true }).click();
  await page.getByRole('button', { name: en.scenePlayback.goOn, exact: true }).click();
  await page.locator('button.answer').first().tap();

  for (const part of ['.answer.wrong', '.answer.right', '.live-more .tinted'])
    await expect(page.locator(part)).toBeInViewport({ ratio: 1 });
});

test('the welcome of a first visit can be closed', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await openFirstVisit(page);
  await page.locator('.first-steps').getByRole('button', { name: en.shell.dismiss }).tap();
  await expect(page.locator('.first-steps')).toHaveCount(0);
});

test('a Chinese action does not break inside a word', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto('./#/run?at=500ms&l=zh-Hans');
  const label = page.locator('.action-servers span').filter({ hasText: '崩溃' });
  // The widths depend on the machine's Chinese font, so this tries each.
  const breaks = await label.evaluate((span) => {
    const text = span.firstChild as Text;
    const range = new Range();
    range.setStart(text, text.data.indexOf('崩溃'));
    range.setEnd(text, text.length);
    return [20, 30, 40, 50, 60, 70].filter((width) => {
      span.style.width = `${width}px`;
      return new Set([...range.getClientRects()].map(({ top }) => top)).size > 1;
    });
  });
  expect(breaks).toEqual([]);
});

test('a second tap on Continue does not answer the question that takes its place', async ({ page }) => {
  await openPage(page, '#/scene/shared-voter');
  await page.getByRole('button', { name: en.scenePlayback.start, exact: true }).click();
  const reachesAnswer = await page.locator('.headline-next').evaluate(async (button: HTMLElement) => {
    button.click();
    while (document.querySelector('button.answer') === null) await new Promise(requestAnimationFrame);
    const { x = 0, y = 0 } = document.querySelector('button.answer')?.getBoundingClientRect() ?? {};
    return document.elementFromPoint(x + 20, y + 20)?.closest('.answer') !== null;
  });
  expect(reachesAnswer).toBe(false);
  await page.locator('button.answer').first().tap();
  await expect(page.locator('.answer.right')).toBeVisible();
});

test('a hint fits above the action bar and moves no button', async ({ page }) => {
  await openPage(page, '#/task/remove-an-entry');
  const before = await page.locator('.task-main').boundingBox();
  await page.locator('.task-card .quiet').first().click();
  await expect(page.locator('.task-acts')).toBeInViewport({ ratio: 1 });
  expect(await page.locator('.task-main').boundingBox()).toEqual(before);
});

test('a long hint gives way to the moves of the solution', async ({ page }) => {
  await openPage(page, '#/task/replace-a-majority');
  const hintThenSolution = page.locator('.task-card .quiet').first();
  await hintThenSolution.click();
  await hintThenSolution.click();
  await expect(page.locator('.task-move').first()).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.task-card [role=status]').first()).toBeEmpty();
});

test('a press outside a popover closes it, also where the browser does not do so', async ({ page }) => {
  await openPage(page, '#/run?at=400ms');
  const button = page.locator('button.safety');
  const popover = page.locator('.safety-list');
  await button.tap();
  // The browser itself ignores synthetic events, as older versions of iOS ignore real ones.
  await popover.dispatchEvent('pointerdown');
  await button.dispatchEvent('pointerdown');
  await expect(popover).toBeVisible();
  await page.locator('.headline').dispatchEvent('pointerdown');
  await expect(popover).toBeHidden();
});

async function breakNaiveRule(page: Page): Promise<void> {
  await page.goto('./#/practise');
  await page.getByRole('button', { name: ruleTexts.rules.questions.win }).tap();
  await page.getByRole('button', { name: ruleTexts.rules.tryIt }).tap();
  await page.locator('.counterexample').waitFor();
}

test('a counterexample plays in view, below its editor', async ({ page }) => {
  await breakNaiveRule(page);
  await page.getByRole('button', { name: ruleTexts.rules.play, exact: true }).tap();
  await expect(page.locator('.cluster-drawing')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.headline')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.rule-pane')).toBeInViewport();

  await openLegendFromMenu(page);
  await expect(page.getByText(markKinds.termBand.name)).toBeAttached();
});

test('the legend explains a counterexample, and not the run that it covers', async ({ page }) => {
  await breakNaiveRule(page);
  await page.getByRole('button', { name: en.marks.legend }).tap();
  const legend = page.getByRole('region', { name: en.marks.legend });
  await expect(legend).toContainText(markKinds.election.name);
  await expect(legend).not.toContainText(markKinds.termBand.name);
});

test('the legend switches the columns', async ({ page }) => {
  await openPage(page, '#/scene/half-copied?stop=3');
  await openLegendFromMenu(page);
  await page.getByRole('checkbox', { name: en.table.columns.votedFor }).check();
  await expect(page.locator('.column-votedFor')).toHaveCount(5);
});

test('a double tap on Heal does not open Partition, which takes its place', { tag: '@fresh' }, async ({ page }) => {
  await openPage(page, '#/run?at=400ms');
  await page.getByRole('button', { name: en.actionBar.partition, exact: true }).tap();
  await page.getByRole('menuitem').first().tap();
  const heal = page.getByRole('button', { name: en.actionBar.healShort, exact: true });
  const { x, y } = await heal.evaluate((button) => button.getBoundingClientRect());

  // The clock of the events is set, so that a busy machine does not make two single taps of them.
  const session = await page.context().newCDPSession(page);
  const start = Date.now() / 1000 + 1;
  const tapAt = async (timestamp: number): Promise<void> => {
    const touchPoints = [{ x: x + 20, y: y + 20 }];
    await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints, timestamp });
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [], timestamp: timestamp + 0.03 });
  };
  await tapAt(start);
  await expect(heal).toBeHidden();
  await tapAt(start + 0.2);
  await waitUntilIdle(page);
  await expect(page.getByRole('menu')).toHaveCount(0);

  await tapAt(start + 1.5);
  await expect(page.getByRole('menu')).toBeVisible();
});

test('on a low screen, the table does not run under the buttons', async ({ page }) => {
  await page.setViewportSize({ width: 740, height: 360 });
  await openFirstVisit(page);
  await page.locator('.live-head').evaluate((head) => head.style.setProperty('min-height', '94px'));
  const covered = await page.locator('.action-bar button').evaluateAll((buttons) =>
    buttons.filter((button) => {
      const { x, y, width } = button.getBoundingClientRect();
      return document.elementsFromPoint(x + width / 2, y + 4).some((element) => element.closest('.region-logs'));
    }),
  );
  expect(covered).toEqual([]);
});

test('touch alone leads from the first screen to a commit’s line of code, and back', async ({ page }) => {
  const tap = (name: string) => page.getByRole('button', { name, exact: true }).tap();
  await openFirstVisit(page);
  await tap(en.topbar.debug);
  await page.getByRole('button', { name: /copies y=2 .* commits it/ }).tap({ position: { x: 300, y: 12 } });
  await page.getByRole('tab', { name: en.shell.code }).tap();
  await expect(page.locator('.code-view').getByText('commitIndex = n').first()).toBeInViewport();

  await tap(en.topbar.watch);
  await expect(page.locator('.cluster-drawing')).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('tab')).toHaveCount(0);
});
