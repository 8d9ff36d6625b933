import type { Page } from '@playwright/test';
import { testWithInputMethod } from './each-input-method.ts';
import { expect, test } from './fixture.ts';
import { createInputMethod, type InputMethod } from './input-methods.ts';
import { createMomentLink, defaultScenarioWith, LEADER_ELECTED_MS } from './moments.ts';
import { getCursorPosition, getCursorStep, getEventsBetween, openMoment } from './raftlight.ts';
import { findClickPoint, messageTarget, serverTarget } from './targets.ts';
import { USER_ACTION_SEQUENCES, type UserActionCase } from './user-actions.ts';

test.use({ restartsPage: true });

async function performAction(action: UserActionCase, input: InputMethod, page: Page): Promise<void> {
  const own = action.by?.[input.name];
  if (own !== undefined) {
    await own(input, page);
    return;
  }
  await input.choose(action.thing, action.item);
  await action.fill?.(input, page);
}

/** Performs the action and checks the events of all resulting steps. */
async function verifyAction(action: UserActionCase, input: InputMethod, page: Page): Promise<void> {
  const before = await getCursorStep(page);
  await performAction(action, input, page);
  await expect.poll(() => getCursorStep(page), 'a step for what was done').toBeGreaterThan(before);
  const events = await getEventsBetween(page, before, await getCursorStep(page));
  for (const expected of action.expect) expect(events).toContainEqual(expect.objectContaining(expected));
  expect(events.map((event) => event.type)).not.toContain('ActionIgnored');
}

for (const story of USER_ACTION_SEQUENCES) {
  testWithInputMethod(story.inputMethod, `what can be done to ${story.about}`, async (input, page) => {
    await openMoment(page, await createMomentLink(story.scenario, story.atMs));
    for (const action of story.actions) await test.step(action.name, () => verifyAction(action, input, page));
  });
}

for (const [where, view, leastPx] of [
  ['on a laptop', {}, 15],
  ['in a presentation', { mode: 'presentation' }, 23],
] as const) {
  test(`${where}, the small menu is legible and does not capture the keyboard`, async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 768 });
    const moment = await createMomentLink(defaultScenarioWith(), LEADER_ELECTED_MS, view);
    await openMoment(page, moment);
    const input = createInputMethod('pointer', page);
    const menu = page.getByRole('menu');
    await input.select(messageTarget(1, 3));
    const card = page.locator('.message-card');
    await expect(card).toBeInViewport({ ratio: 1 });
    expect(await card.evaluate((element) => parseFloat(getComputedStyle(element).fontSize))).toBeGreaterThanOrEqual(
      leastPx,
    );
    await page.keyboard.press('Escape');
    await input.select(serverTarget(5));
    await expect(menu.locator('.menu-item')).toHaveCount(6);
    expect(await menu.evaluate((element) => parseFloat(getComputedStyle(element).fontSize))).toBeGreaterThanOrEqual(
      leastPx,
    );
    await page.keyboard.press('Shift+ArrowLeft');
    await page.keyboard.press('Shift+ArrowLeft');
    await expect.poll(() => getCursorStep(page)).toBe(moment.step - 2);
    await expect(menu).toHaveCount(0);
    await input.select(serverTarget(3));
    const ground = await findClickPoint(page, 'cluster');
    await page.mouse.click(ground.x, ground.y);
    await expect(menu, 'a click beside a menu only closes it').toHaveCount(0);
    await input.select(serverTarget(3));
    await page.keyboard.press('Space');
    await expect.poll(async () => (await getCursorPosition(page)).playing).toBe(true);
  });
}
