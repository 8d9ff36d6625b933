import type { Page } from '@playwright/test';
import { en } from '#texts/en/index.ts';
import { ANY, patternOf, startingWith } from '../text-patterns.ts';
import { findAxeViolations } from './axe.ts';
import { compareWithPreVote } from './compare-runs.ts';
import { expect, test } from './fixture.ts';
import { runPaletteCommand } from './palette.ts';
import { getCursorPosition, getStateHash } from './raftlight.ts';

const { branches, dialogs, menus } = en;

async function describeScreen(page: Page) {
  const comparison = page.getByRole('region', { name: branches.side.title });
  await expect(comparison.getByRole('button', { name: startingWith(en.branches.side.part(ANY, ANY)) })).toBeVisible();
  return {
    comparison: await comparison.ariaSnapshot(),
    cursor: await getCursorPosition(page).then(({ step }) => step),
    stateHash: await getStateHash(page),
    tabs: await page.getByRole('tab', { selected: true }).allTextContents(),
    selected: await page.locator('.cluster-drawing .selected[data-server]').getAttribute('data-server'),
  };
}

test('a link to a comparison shows the same runs, moment, panes and selection in a fresh profile', async ({
  page,
  browser,
}) => {
  await compareWithPreVote(page);
  expect(await findAxeViolations(page)).toEqual([]);
  await expect(page.locator('.scrub-difference')).toBeVisible();
  await page.keyboard.press('p');
  await page.locator('.cluster-drawing [data-server="2"]').click();
  await page.keyboard.press('Escape');
  const expected = await describeScreen(page);
  expect(expected).toMatchObject({ selected: '2', tabs: expect.arrayContaining([en.shell.story]) });
  await runPaletteCommand(page, menus.share);
  const field = page.getByLabel(dialogs.share.link, { exact: true });
  await expect(field).toHaveValue(/show=/);
  // Only the dialog's link has the suggested title.
  const withoutMoment = (url: string) => new URL(url).hash.replace(/moment=[^&]*&?/, '');
  const link = await field.inputValue();
  await expect.poll(() => withoutMoment(page.url())).toBe(withoutMoment(link));

  const profile = await browser.newContext({ viewport: page.viewportSize() });
  const other = await profile.newPage();
  await other.goto(page.url());
  await expect.poll(() => describeScreen(other)).toEqual(expected);
  await profile.close();
});

test('both runs move when the comparison plays', { tag: '@release' }, async ({ page }) => {
  await compareWithPreVote(page);
  await page.getByRole('button', { name: startingWith(en.branches.side.part(ANY, ANY)) }).click();
  const side = page.getByRole('region', { name: en.shell.mainBranch, exact: true });
  await page.getByRole('button', { name: en.transport.play, exact: true }).click();
  await expect(side.getByRole('button', { name: patternOf(en.story.elections.wins, { term: 1 }) })).toHaveAttribute(
    'aria-current',
    'step',
    {
      timeout: 15_000,
    },
  );
});

test('the names of runs and servers stay in view when a comparison scrolls', async ({ page }) => {
  await compareWithPreVote(page);
  await page.addStyleTag({ content: '.story-scroll { max-height: 140px }' });
  await page.locator('.story-scroll').evaluate((scroller) => scroller.scrollTo(0, scroller.scrollHeight));
  for (const side of [page.locator('.side').first(), page.locator('.side').last()]) {
    await expect(side.getByRole('heading')).toBeInViewport();
    await expect(side.locator('.comparison-names').getByText('S1')).toBeInViewport();
  }
});
