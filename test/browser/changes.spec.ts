import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { ANY, startingWith } from '../text-patterns.ts';
import { findAxeViolations } from './axe.ts';
import { testWithInputMethod } from './each-input-method.ts';
import { expect, test } from './fixture.ts';
import { createMomentLink, defaultScenarioWith, THREE_CLIENT_COMMANDS } from './moments.ts';
import { getCursorPosition, getPageScenario, openMoment, openPage } from './raftlight.ts';
import { locateMark, locateRow } from './story-pane.ts';

const { dialogs, menus, topbar } = en;

test('a past action is disabled by keyboard, and the two runs are compared side by side', { tag: '@release' }, async ({
  page,
}) => {
  await openMoment(page, await createMomentLink(defaultScenarioWith([{ do: 'crash', server: 'S1', at: 350 }]), 700));
  await page.keyboard.press('p');
  await locateMark(page, fillTemplate(en.eventTitles.Crashed, { who: 'S1' })).press('Enter');
  await page.getByRole('menuitem', { name: menus.switchOff }).press('Enter');
  await page
    .locator('.story-pane')
    .getByRole('button', { name: startingWith(en.branches.compare) })
    .press('Enter');
  const comparison = page.getByRole('region', { name: en.branches.side.title });
  await comparison.getByRole('button', { name: startingWith(en.branches.side.part(ANY, ANY)) }).press('Enter');
  await expect(
    locateRow(
      comparison.getByRole('region', { name: en.shell.mainBranch, exact: true }),
      fillTemplate(en.story.faults.Crashed, { who: 'S1', count: 1 }),
    ),
  ).toBeVisible();
  await expect(locateRow(comparison, fillTemplate(en.story.elections.wins, { candidate: 'S1', term: 1 }))).toHaveCount(
    1,
  );
  expect(await findAxeViolations(page)).toEqual([]);
});

testWithInputMethod('touch', 'saving as a file and opening it again', async (input, page) => {
  await openMoment(page, await createMomentLink(defaultScenarioWith(THREE_CLIENT_COMMANDS), 230));
  await input.press(page.getByRole('button', { name: topbar.share, exact: true }));
  const download = page.waitForEvent('download');
  await input.press(page.locator('summary', { hasText: dialogs.share.file }));
  await input.press(page.getByRole('button', { name: dialogs.share.save, exact: true }));
  const path = await (await download).path();
  const saved = JSON.parse(readFileSync(path, 'utf8')) as unknown;
  expect(saved).toEqual(await getPageScenario(page));
  const chooser = page.waitForEvent('filechooser');
  await input.press(page.getByRole('button', { name: dialogs.share.open, exact: true }));
  await (await chooser).setFiles(path);
  await expectStart(page);
  expect(await getPageScenario(page)).toEqual(saved);
});

async function expectStart(page: Page): Promise<void> {
  await expect.poll(() => getCursorPosition(page)).toMatchObject({ step: 0, branch: 1 });
}

async function dropFile(page: Page, name: string, text: string): Promise<void> {
  await page.evaluate(
    ([fileName, content]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([content], fileName, { type: 'application/json' }));
      for (const type of ['dragenter', 'dragover', 'drop'])
        document.body.dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }));
    },
    [name, text] as const,
  );
}

test('a dropped file opens, and an unreadable one shows an error message', { tag: '@release' }, async ({ page }) => {
  await openPage(page, '');
  const scenario = defaultScenarioWith(THREE_CLIENT_COMMANDS, { title: 'Dropped', servers: 7 });
  await dropFile(page, 'mine.json', JSON.stringify(scenario));
  await expect(page.locator('.cluster-drawing [data-server]')).toHaveCount(7);
  await expectStart(page);
  expect(await getPageScenario(page)).toEqual(scenario);
  await dropFile(page, 'broken.json', '{"raftlight": 1, "seed": "many"}');
  await expect(page.getByRole('alert')).toContainText('broken.json');
  await expect(page.getByRole('alert')).toContainText('seed');
  await expect(page.locator('.cluster-drawing [data-server]')).toHaveCount(7);
});
