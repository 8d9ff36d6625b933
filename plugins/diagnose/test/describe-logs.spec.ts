import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { fillTemplate } from '#texts/template.ts';
import { findAxeViolations } from '../../../test/browser/axe.ts';
import { expect, test } from '../../../test/browser/fixture.ts';
import { waitUntilIdle } from '../../../test/browser/idle.ts';
import { anyOf, consecutive, patternOf } from '../../../test/text-patterns.ts';
import { en } from './texts.ts';

const { form } = en.logFormat;

const LOG = [
  '--- a test',
  '001501 VOTE S1 is candidate, term 1',
  '001513 LEAD S1 now leads term 1 (2/3)',
  '024001 VOTE S2 is candidate, term 2',
  '024013 LEAD S2 now leads term 2 (2/3)',
].join('\n');

type DroppedFiles = readonly (readonly [name: string, text: string])[];

async function openWith(page: Page, files: DroppedFiles, url = './'): Promise<void> {
  await page.goto(`${url}#/scene/split-vote`);
  await waitUntilIdle(page);
  await page.evaluate((all) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of all) dataTransfer.items.add(new File([text], name));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, files);
  await expect(page.getByRole('main', { name: en.topbar.places.diagnose })).toBeVisible();
}

test('a user describes a custom log format, reads the report and saves the description', { tag: '@release' }, async ({
  browser,
}) => {
  // Uses the single-file build, because this feature may be used offline.
  const url = pathToFileURL('dist/raftlight.html').href;
  const page = await browser.newPage();
  await openWith(page, [['out.log', LOG]], url);
  const status = page.locator('.describe').getByRole('status');
  const line = page.getByLabel(form.line, { exact: true });

  // Fields that are easy to guess are already marked.
  await page.getByRole('button', { name: 'S1 is candidate' }).click();
  await expect(line).toHaveValue('{time} VOTE S{server} is candidate, term {term}');
  await expect(status).toHaveText(fillTemplate(en.logFormat.form.fits, { count: 2, lines: 5 }));
  await page.getByRole('button', { name: form.add }).click();

  // The remaining fields are selected (here with the keyboard) or typed in.
  await page.getByRole('button', { name: 'S1 now leads' }).click();
  await line.fill('{time} LEAD S1 now leads term ');
  await line.press('End');
  // Text pasted into the field must not be opened as a log.
  await page.evaluate(() => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', '{term}');
    document.activeElement?.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  });
  await line.pressSequentially('{term}');
  await expect(status).toHaveText(fillTemplate(en.logFormat.form.fits, { count: 1, lines: 5 }));
  await line.press('Home');
  for (let letter = 0; letter < '{time} LEAD S'.length; letter++) await line.press('ArrowRight');
  await line.press('Shift+ArrowRight');
  await page.getByRole('button', { name: form.parts.server }).press('Enter');
  await expect(line).toHaveValue('{time} LEAD S{server} now leads term {term}');
  await expect(status).toHaveText(fillTemplate(en.logFormat.form.fits, { count: 2, lines: 5 }));
  await page.getByLabel(form.means).selectOption('became leader');
  await page.getByLabel(form.unit).selectOption('0.1 ms');
  expect(await findAxeViolations(page)).toEqual([]);

  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: form.save }).click();
  const description = readFileSync(await (await download).path(), 'utf8');
  await page.getByRole('button', { name: form.read }).click();
  const finding = page.getByRole('button', {
    name: anyOf(
      patternOf(en.clusterLogs.found.electedInTerm, { leader: 'S2', term: 2 }),
      patternOf(en.clusterLogs.found.electedWithVotes, { leader: 'S2', term: 2 }),
    ),
  });
  await expect(finding).toContainText('00:00:02.4');

  // The format description is preserved when the form is reopened to describe more lines.
  await page.getByRole('button', { name: form.open }).click();
  await expect(page.getByRole('list', { name: form.known }).getByRole('listitem')).toHaveCount(2);

  // The saved format file can be reused for other logs in a fresh session.
  await page.reload();
  const both = [
    ['lab.json', description],
    ['out.log', LOG],
  ] as const;
  await openWith(page, both, url);
  await expect(finding).toContainText('00:00:02.4');
  await page.close();
});

test('an error in a description is reported with its location', { tag: '@release' }, async ({ page }) => {
  await openWith(page, [
    ['lab.json', '{\n  "logFormat": 1,\n  "lines": [{ "line": "{sever} leads", "means": "started" }]\n}'],
  ]);
  await expect(page.getByRole('alert')).toContainText(
    consecutive(
      /lab\.json: line 3, column 23: lines\[0\]\.line:/,
      patternOf(en.logFormat.problems.unknownPart, { name: '{sever}' }),
    ),
  );
});
