import { markKinds } from '#picture/legend/texts/en/index.ts';
import { messageCard } from '#picture/legend/texts/en/message-card.ts';
import { en } from '#texts/en/index.ts';
import { expect, test } from './fixture.ts';
import { createMomentLink, defaultScenarioWith, LEADER_ELECTED_MS } from './moments.ts';
import { openMoment } from './raftlight.ts';
import { findClickPoint, locateTarget, messageTarget } from './targets.ts';

test.use({ restartsPage: true });

test.beforeEach(async ({ page }) => {
  await openMoment(page, await createMomentLink(defaultScenarioWith(), LEADER_ELECTED_MS));
});

test('the pointer gets from a message to its card, and drops the message there', async ({ page }) => {
  const { x, y } = await findClickPoint(page, messageTarget(1, 3));
  await page.mouse.move(x, y);
  const card = page.getByRole('dialog', { name: messageCard.title(en.nouns.heartbeat, 'S1', 'S3') });
  await expect(card).toContainText('prevLogIndex');
  await page.mouse.move(1, 1);
  await expect(card).toBeHidden();
  await page.mouse.move(x, y);
  await card.getByRole('button', { name: en.menus.drop }).click();
  await expect(locateTarget(page, messageTarget(1, 3))).toHaveCount(0);
});

test('one button opens the legend, and Escape closes it', async ({ page }) => {
  await expect(page.locator('.legend:visible')).toHaveCount(0);
  await page.getByRole('button', { name: en.marks.legend }).click();
  const legend = page.getByRole('region', { name: en.marks.legend });
  await expect(legend).toContainText(markKinds.heartbeat.name);
  await page.keyboard.press('Escape');
  await expect(legend).toBeHidden();
});
