import { readdirSync, readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { fillTemplate } from '#texts/template.ts';
import { findAxeViolations } from '../../../test/browser/axe.ts';
import { saveDocScreenshot } from '../../../test/browser/doc-picture.ts';
import { expect, test } from '../../../test/browser/fixture.ts';
import { waitUntilIdle } from '../../../test/browser/idle.ts';
import { getPageScenario } from '../../../test/browser/raftlight.ts';
import { sampleCases } from '../../../test/level.ts';
import { ANY, consecutive, patternOf, startingWith } from '../../../test/text-patterns.ts';
import { en } from './texts.ts';

const { logsWindow } = en;
const FOLDER = 'plugins/diagnose/test/logs/etcd-cluster';
const FILES = readdirSync(FOLDER).map((name) => `${FOLDER}/${name}`);

// Also tests the single-file build, which operators use offline.
for (const [where, urlOf] of sampleCases(
  [
    ['served', (baseURL: string) => baseURL],
    ['from a disk', () => pathToFileURL('dist/raftlight.html').href],
  ] as const,
  2,
  'release',
)) {
  test(`the logs of a real cluster explain why there was no leader, ${where}`, async ({ browser, baseURL }) => {
    const context = await browser.newContext({ viewport: { width: 1366, height: 768 } });
    const page = await context.newPage();
    await page.goto(`${urlOf(baseURL ?? '')}#/diagnose`);
    await page.locator('input[type=file]').setInputFiles(FILES);
    const headline = page.getByRole('heading', { level: 1 });
    await expect(headline).toContainText(
      consecutive(
        patternOf(en.clusterLogs.found.noLeaderFor, {
          duration: fillTemplate(en.clusterLogs.lengths.between, { least: 1, most: '1.9 s' }),
        }),
        patternOf(en.clusterLogs.causes.frozen, { leader: 'n1' }),
      ),
    );
    await expect(page.locator('hgroup')).toContainText(logsWindow.causeInferred);
    await expect(page.locator('.diagnose-servers')).toContainText(logsWindow.formerLeader);
    await expect(page.locator('.diagnose-servers').getByText(en.common.roles.leader, { exact: true })).toHaveCount(0);
    await expect(page.locator('.diagnose-chosen')).toBeVisible();
    await expect(page.locator('.diagnose-report .primary')).toHaveText(logsWindow.showLines);
    await expect(page.getByRole('button', { name: /^03:4\d:\d\d\.\d No leader for/ })).toBeVisible();
    if (where === 'served') await saveDocScreenshot(page, 'plugins/diagnose/docs/cluster-logs.webp');
    await page.getByRole('button', { name: patternOf(en.clusterLogs.causes.vanished, { leader: 'n4' }) }).click();
    await expect(headline).toContainText(patternOf(en.clusterLogs.causes.vanished, { leader: 'n4' }));
    await expect(page.getByText(logsWindow.outage(2, 2))).toBeVisible();
    await page.keyboard.press('ArrowLeft');
    await expect(headline).toContainText('n1, the leader');
    await page.getByRole('button', { name: logsWindow.showLines }).click();
    await expect(page.locator('.diagnose-report pre').first()).toContainText('n1.log:');
    expect(await findAxeViolations(page)).toEqual([]);
    await page.getByRole('button', { name: logsWindow.play }).click();
    await expect(page.locator('.place')).toHaveCount(0);
    expect((await getPageScenario(page)).title).toMatch(startingWith(en.logsWindow.playTitle(ANY)));
    await context.close();
  });
}

test('the report is copied with a picture, both anonymized on request', { tag: '@release' }, async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  // The image is rendered from text, so the test can search that text for a name.
  await page.addInitScript(() => {
    const source = Object.getOwnPropertyDescriptor(HTMLImageElement.prototype, 'src');
    Object.defineProperty(HTMLImageElement.prototype, 'src', {
      set(this: HTMLImageElement, url: string) {
        if (url.startsWith('data:image/svg+xml,')) document.body.dataset['drawn'] = decodeURIComponent(url);
        source?.set?.call(this, url);
      },
    });
  });
  await page.goto('./#/diagnose');
  await page.locator('input[type=file]').setInputFiles(FILES);
  for (const [shown, hidden] of [
    ['n3', 'S3'],
    ['S3', 'n3'],
  ] as const) {
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: logsWindow.copy }).click();
    const file = await download;
    expect(
      readFileSync(await file.path())
        .subarray(1, 4)
        .toString(),
    ).toBe('PNG');
    const copied = await page.evaluate(() => navigator.clipboard.readText());
    expect(copied).toContain(`](${file.suggestedFilename()})`);
    const drawn = await page.evaluate(() => document.body.dataset['drawn']);
    for (const text of [copied, drawn]) {
      expect(text).toContain(shown);
      expect(text).not.toContain(hidden);
    }
    await page.getByLabel(logsWindow.neutral).check();
  }
});

test('log files dropped on the page are opened, and distinguished from other files', async ({ page }) => {
  await page.goto('./#/scene/split-vote');
  await waitUntilIdle(page);
  const drop = (name: string, text: string): Promise<void> =>
    page.evaluate(
      ([file, content]) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([content], file));
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
      },
      [name, text] as const,
    );
  await drop('notes.txt', 'Buy milk.');
  await expect(page.getByRole('alert')).toContainText('notes.txt');
  const line = '2026-01-01T10:00:00.000Z [INFO]  raft: entering leader state: leader="Node at 10.0.0.1:8300 [Leader]"';
  await drop('consul.log', `${line}\n`);
  await expect(page).toHaveURL(/#\/diagnose$/);
  await expect(page.locator('.diagnose-report')).toBeVisible();
});
