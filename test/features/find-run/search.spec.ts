import { labels as searchLabels } from '#features/find-run/texts/en/labels.ts';
import { emptyClusterScenario } from '#scenario/defaults.ts';
import { findAxeViolationsInBothThemes } from '../../browser/axe.ts';
import { expect, test } from '../../browser/fixture.ts';
import { createMomentLink, defaultScenarioWith, THREE_CLIENT_COMMANDS } from '../../browser/moments.ts';
import { runPaletteCommand } from '../../browser/palette.ts';
import { openMoment } from '../../browser/raftlight.ts';
import { patternOf } from '../../text-patterns.ts';
import { showWhatGoesWrong, startCounterexampleSearch } from './start-search.ts';
import { en } from './texts.ts';

const { findRun: words, menus } = en;

test.use({ viewport: { width: 1366, height: 768 } });

const STOPPED = new RegExp(words.stopped(7).replace('7', String.raw`\d+`));

test('figure 8 is found in the background, and opens as a script that overwrites a committed entry', {
  tag: '@release',
}, async ({ page }) => {
  test.slow();
  await openMoment(page, await createMomentLink({ ...emptyClusterScenario(3), broken: ['commitOldTerm'] }, 0));
  await runPaletteCommand(page, words.titles.anyRule);
  const show = page.getByRole('button', { name: words.show });
  await expect(show).toBeFocused();
  // A busy machine needs longer than the default 30 seconds.
  await page.getByRole('button', { name: words.lengths[120] }).click();
  await expect(page.getByRole('button', { name: words.stop })).toBeHidden({ timeout: 120_000 });
  const open = page.getByRole('button', { name: en.story.counterexample.openScript });
  await expect(open).toBeVisible({ timeout: 30_000 });
  await expect(page.locator('[data-deciding=true]')).toContainText(patternOf(en.story.deviations.oldTerm));
  expect(await findAxeViolationsInBothThemes(page, 'main')).toEqual([]);
  await expect.poll(() => page.workers().length).toBe(0);

  await open.press('Enter');
  await expect(page.locator('.script-violation').last()).toContainText('committed');
});

test('a broken rule has a demonstration that needs no search, survives a reload and opens as a script', async ({
  page,
}) => {
  await openMoment(page, await createMomentLink(defaultScenarioWith(THREE_CLIENT_COMMANDS), 400));
  await showWhatGoesWrong(page, en.brokenRules.voteTwice);
  await expect(page.locator('[data-deciding=true]')).toContainText('S2 becomes leader with S3');
  expect(page.workers()).toEqual([]);

  await page.reload();
  await expect(page.locator('.counterexample-raft')).toContainText(patternOf(en.story.elections.refuses));
  expect(await findAxeViolationsInBothThemes(page, 'main')).toEqual([]);

  await page.getByRole('button', { name: en.story.counterexample.openScript }).click();
  await expect(page.locator('.script-violation').last()).toContainText('S3 votes for S2');
});

test('a timed demonstration plays as a scene with its two stops', { tag: '@release' }, async ({ page }) => {
  await page.goto('./#/experiment/bug-sameTimeoutAgain');
  await page.getByRole('button', { name: en.story.counterexample.play }).click();
  await page.keyboard.press('ArrowRight');
  await expect(page.locator('.headline').first()).toContainText('S1 and S2 time out together');
});

test('a broken rule that stalls the cluster: the run opens right before the stall', { tag: '@release' }, async ({
  page,
}) => {
  await openMoment(page, await createMomentLink(defaultScenarioWith(THREE_CLIENT_COMMANDS), 400));
  await startCounterexampleSearch(page, en.brokenRules.candidateWaits);
  await page.getByRole('button', { name: words.show }).click();
  await expect(page.locator('.headline').filter({ hasText: words.next.standstill })).toBeVisible();
  await page.getByRole('button', { name: words.showLasting.standstill }).click();
  // After twenty election timeouts, the page reports how long the cluster has had no leader, and why.
  const strip = page.getByRole('region', { name: en.narration.region });
  await expect(strip).toContainText(new RegExp(en.narration.standstill.leader('[\\d.]+')));
});

test('a broken rule after which every cluster recovers: the page explains why, and does not search', {
  tag: '@release',
}, async ({ page }) => {
  await openMoment(page, await createMomentLink(defaultScenarioWith(THREE_CLIENT_COMMANDS), 400));
  await runPaletteCommand(page, searchLabels.page);
  await page.getByLabel(words.breakRule).selectOption('staleTimeoutNow');
  await expect(page.getByRole('main')).toContainText(words.recovers);
  await expect(page.getByRole('main')).toContainText(words.whyRecovers.staleTimeoutNow);
  expect(page.workers()).toEqual([]);
  expect(await findAxeViolationsInBothThemes(page, 'main')).toEqual([]);
});

test('a paused search does no work, and leaving its page ends it', async ({ page }) => {
  await openMoment(page, await createMomentLink(defaultScenarioWith(THREE_CLIENT_COMMANDS), 400));
  await runPaletteCommand(page, words.titles.anyRule);
  await page.getByRole('button', { name: words.lengths[120] }).click();
  await page.getByRole('button', { name: words.pause }).click();
  await expect(page.getByRole('button', { name: words.goOn })).toBeVisible();
  await page.getByRole('button', { name: words.goOn }).click();
  await page.getByRole('button', { name: words.stop }).click();
  await expect(page.getByRole('main')).toContainText(STOPPED);
  await expect.poll(() => page.workers().length).toBe(0);
  await page.getByRole('button', { name: words.lengths[30] }).click();
  await expect.poll(() => page.workers().length).toBe(2);
  await page.keyboard.press('Escape');
  await expect.poll(() => page.workers().length).toBe(0);
});

test('two processors look for a run that breaks a property', { tag: '@release' }, async ({ page }) => {
  await openMoment(page, await createMomentLink(defaultScenarioWith(THREE_CLIENT_COMMANDS), 400));
  await runPaletteCommand(page, menus.properties);
  const source = 'always all(currentTerm < 1000)';
  await page.getByRole('textbox', { name: en.claims.condition }).fill(source);
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: words.buttonFor(source) }).click();
  await expect.poll(() => page.workers().length).toBe(2);
  await page.getByRole('button', { name: words.stop }).click();
  await expect(page.getByRole('main')).toContainText(STOPPED);
});
