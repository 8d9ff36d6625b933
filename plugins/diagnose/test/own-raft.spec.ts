import { fillTemplate } from '#texts/template.ts';
import { findAxeViolations } from '../../../test/browser/axe.ts';
import { expect, test } from '../../../test/browser/fixture.ts';
import { runPaletteCommand } from '../../../test/browser/palette.ts';
import { ANY, exactly, patternOf } from '../../../test/text-patterns.ts';
import { createSampleTrace } from './own-raft/samples.ts';
import { ScriptedCluster, scriptDeadlock } from './own-raft/scripted-cluster.ts';
import { toJsonLines } from './own-raft/trace-writer.ts';
import { en } from './texts.ts';

const { ownRaft: words } = en;

test('a trace opens at its first dangerous step, Raft continues from there, and a reload asks for the file', async ({
  page,
}) => {
  const buffer = Buffer.from(toJsonLines([...createSampleTrace(), ...createSampleTrace(['forgetTailOnRestart'])]));
  const open = () =>
    page.locator('input[type=file]').setInputFiles({ name: 'my.jsonl', mimeType: 'text/plain', buffer });
  const headline = page.locator('.headline');
  await page.goto('./#/diagnose');
  await expect(page.locator('.first-trace')).toContainText('NewTracer');
  await open();
  await expect(headline).toContainText(words.dangers.losesState.did);
  await expect(page.locator('.trace-outcomes')).toContainText(words.dangers.losesState.raft);
  expect(await findAxeViolations(page)).toEqual([]);

  await page.getByRole('button', { name: words.playOn }).click();
  await expect(headline).toContainText(words.takesOver);
  await page.getByRole('button', { name: en.scenePlayback.toRecord }).click();
  await expect(headline).toContainText(words.dangers.losesState.did);

  await page.getByLabel(words.clusters).selectOption('0');
  await expect(page.locator('.trace-outcomes')).toHaveCount(0);
  await page.getByRole('button', { name: en.transport.stepForward }).click();
  await expect(headline).toContainText('my.jsonl');
  const said = await headline.textContent();
  await page.reload();
  await expect(page.getByText(words.wanted)).toBeVisible();
  await open();
  await expect(headline).toHaveText(said ?? '');
});

test('a trace without a dangerous step opens at what kept the cluster from working', { tag: '@release' }, async ({
  page,
}) => {
  const buffer = Buffer.from(
    toJsonLines([...new ScriptedCluster().elect(0, 1).stopAll().lines, ...scriptDeadlock().lines]),
  );
  await page.goto('./#/diagnose');
  await page.locator('input[type=file]').setInputFiles({ name: 'my.jsonl', mimeType: 'text/plain', buffer });
  const headline = page.locator('.headline');
  const card = page.locator('.trace-card');
  await expect(headline).toContainText(fillTemplate(en.ownRaft.stalls.silentLeader.what, { who: 'S1', at: '0.9 s' }));
  await expect(page.locator('.story-context')).toContainText(patternOf(en.workbench.about(ANY)));
  await expect(card).toContainText(words.stalls.silentLeader.hint);
  await expect(card).toContainText('S0 has started 20 elections');
  expect(await findAxeViolations(page)).toEqual([]);
  await card
    .getByRole('button', { name: exactly(patternOf(en.ownRaft.line, { line: /\d+/, file: 'my.jsonl' })) })
    .click();
  await expect(headline).toContainText(fillTemplate(en.ownRaft.stalls.silentLeader.what, { who: 'S2', at: '1.3 s' }));
});

test('watches and the event search use the numbers of the trace', { tag: '@release' }, async ({ page }) => {
  const buffer = Buffer.from(toJsonLines(new ScriptedCluster().elect(0, 1).stopAll().lines));
  await page.goto('./#/diagnose');
  await page.locator('input[type=file]').setInputFiles({ name: 'my.jsonl', mimeType: 'text/plain', buffer });
  await expect(page.locator('.trace-card')).toBeVisible();
  await page.keyboard.press('e');
  const search = page.getByRole('combobox', { name: en.events.search });
  await search.fill('event.type == "TimerFired" && event.server == S0');
  await expect(page.getByText(en.events.found(1))).toBeVisible();
  await search.press('Enter');
  await runPaletteCommand(page, en.menus.watches);
  const field = page.getByLabel(en.watches.condition, { exact: true });
  await field.fill('S0.votedFor');
  await field.press('Enter');
  await expect(page.locator('.watches output')).toHaveText('S0');
});
