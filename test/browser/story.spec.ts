import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { expect, test } from './fixture.ts';
import { createInputMethod } from './input-methods.ts';
import { runPaletteCommand } from './palette.ts';
import { getCursorPosition, getCursorStep, getEventsBetween, getStateHash, openFirstVisit } from './raftlight.ts';
import { serverTarget } from './targets.ts';

const { jumpNext, jumpPrevious, kinds } = en.transport;

test.use({ viewport: { width: 1366, height: 768 } });

test('a full session by keyboard: crash the leader, watch the election, rewind, branch and share', {
  tag: '@release',
}, async ({ page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const hand = createInputMethod('keys', page);
  await openFirstVisit(page);
  await test.step('a bet on the first visit crashes the leader', async () => {
    await hand.press(page.getByRole('button', { name: fillTemplate(en.firstSteps.bet.on, { who: 'S3' }) }));
    // Pause immediately, or on a slow machine the election would happen before the test searches for it.
    await page.keyboard.press('k');
    await expect.poll(async () => (await getCursorPosition(page)).playing).toBe(false);
    await page.keyboard.press('p');
    await expect(page.getByRole('region', { name: en.shell.logs })).toBeVisible();
    const { step } = await getCursorPosition(page);
    const types = (await getEventsBetween(page, 0, step)).map(({ type }) => type);
    expect(types).toContain('Crashed');
  });
  let elected = 0;
  await test.step('another server is elected', async () => {
    for (let tries = 0; tries < 10 && elected === 0; tries++) {
      const before = await getCursorStep(page);
      await runPaletteCommand(page, jumpNext(kinds.roleChanged));
      await expect.poll(() => getCursorStep(page)).toBeGreaterThan(before);
      const step = await getCursorStep(page);
      const changes = await getEventsBetween(page, step - 1, step);
      if (changes.some((event) => event.type === 'RoleChanged' && event['to'] === 'leader')) elected = step;
    }
    expect(elected).toBeGreaterThan(0);
    await expect(page.locator('.headline')).toContainText(/leader/);
  });
  const oldFuture = await getStateHash(page);
  await test.step('rewind, and crash another server instead', async () => {
    await runPaletteCommand(page, jumpPrevious(kinds.roleChanged));
    await expect.poll(() => getCursorStep(page)).toBeLessThan(elected);
    await hand.choose(serverTarget(3), en.menus.crash);
    await expect.poll(async () => (await getCursorPosition(page)).branch).toBe(2);
  });
  await test.step('one key returns to the original branch', async () => {
    await page.keyboard.press('o');
    await expect.poll(async () => (await getCursorPosition(page)).branch).toBe(1);
    await runPaletteCommand(page, jumpNext(kinds.roleChanged));
    await expect.poll(() => getCursorStep(page)).toBe(elected);
    expect(await getStateHash(page)).toBe(oldFuture);
  });
  await test.step('the moment is shared as a link', async () => {
    await page.keyboard.press('Control+k');
    await page.getByRole('dialog').getByRole('combobox').waitFor();
    await page.keyboard.type(en.menus.share);
    await page.keyboard.press('Enter');
    await hand.press(page.getByRole('button', { name: en.dialogs.share.copy, exact: true }));
    await expect(page.getByText(en.dialogs.share.copied)).toBeVisible();
    expect(await page.evaluate(() => navigator.clipboard.readText())).toContain('#/run/v7.');
  });
});
