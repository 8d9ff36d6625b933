import type { Page } from '@playwright/test';
import { en } from '#texts/en/index.ts';
import { testWithInputMethod } from './each-input-method.ts';
import { expect } from './fixture.ts';
import { createMomentLink, defaultScenarioWith, THREE_CLIENT_COMMANDS } from './moments.ts';
import { getCursorPosition, getCursorStep, openMoment } from './raftlight.ts';
import { locateMenuItem } from './targets.ts';

const { transport } = en;

async function expectStep(page: Page, step: number): Promise<void> {
  await expect.poll(() => getCursorStep(page)).toBe(step);
}

testWithInputMethod('pointer', 'scrubbing', async (input, page) => {
  const moment = await createMomentLink(defaultScenarioWith(THREE_CLIENT_COMMANDS), 600);
  await openMoment(page, moment);
  const scrubber = page.getByRole('slider', { name: transport.scrubber });
  if (input.name === 'keys') {
    await scrubber.focus();
    await page.keyboard.press('Home');
    await expectStep(page, 0);
    await page.keyboard.press('PageUp');
    await expectStep(page, 20);
    await page.keyboard.press('End');
    await expectStep(page, moment.step);
    return;
  }
  const box = await scrubber.boundingBox();
  if (box === null) throw new Error('the scrubber is not on the screen');
  // The track is below the row of pins.
  const position = { x: Math.round(box.width / 4), y: box.height * 0.7 };
  if (input.name === 'touch') await scrubber.tap({ position });
  else await scrubber.click({ position });
  await expect.poll(() => getCursorStep(page)).toBeLessThan(moment.step);
  const { atUs, playing } = await getCursorPosition(page);
  expect(playing).toBe(false);
  expect(atUs).toBeGreaterThan(0);
  await expect(scrubber).toHaveAttribute('aria-valuenow', String(await getCursorStep(page)));
});

testWithInputMethod('keys', 'speed', async (input, page) => {
  await openMoment(page, await createMomentLink(defaultScenarioWith(), 200));
  await expect(page.locator('.transport-speed b')).toHaveText(en.transport.automatic);
  if (input.name === 'keys') {
    await page.keyboard.press(']');
    await expect(page.locator('.transport-speed b')).toHaveText('1/50×');
    await page.keyboard.press('[');
    await expect(page.locator('.transport-speed b')).toHaveText('1/100×');
    return;
  }
  await input.press(page.locator('.transport-speed'));
  await input.press(locateMenuItem(page, '1×'));
  await expect(page.locator('.transport-speed b')).toHaveText('1×');
});
