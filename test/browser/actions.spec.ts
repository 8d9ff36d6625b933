import type { Page } from '@playwright/test';
import { type Deed, STORIES } from './deeds.ts';
import { eachHand } from './each-hand.ts';
import { expect, test } from './fixture.ts';
import { type Hand, handOf } from './hands.ts';
import { cluster, ELECTED_MS, momentAt } from './moments.ts';
import { eventsBetween, openMoment, positionOf, stepOf } from './raftlight.ts';
import { message, server, spotOn } from './things.ts';

async function doIt(deed: Deed, hand: Hand, page: Page): Promise<void> {
  const own = deed.by?.[hand.name];
  if (own !== undefined) {
    await own(hand, page);
    return;
  }
  await hand.choose(deed.thing, deed.item);
  await deed.fill?.(hand, page);
}

/** Does it, and looks at the events of all steps that came of it. */
async function tryDeed(deed: Deed, hand: Hand, page: Page): Promise<void> {
  const before = await stepOf(page);
  await doIt(deed, hand, page);
  await expect.poll(() => stepOf(page), 'a step for what was done').toBeGreaterThan(before);
  const events = await eventsBetween(page, before, await stepOf(page));
  for (const expected of deed.expect) expect(events).toContainEqual(expect.objectContaining(expected));
  expect(events.map((event) => event.type)).not.toContain('ActionIgnored');
}

for (const story of STORIES) {
  eachHand(`what can be done to ${story.about}`, async (hand, page) => {
    await openMoment(page, await momentAt(story.scenario, story.atMs));
    for (const deed of story.deeds) await test.step(deed.name, () => tryDeed(deed, hand, page));
  });
}

/** In the page: the servers, clients, messages and words of the picture that lie under a menu. */
function coveredBy(menu: Element): string[] {
  const { left, right, top, bottom } = menu.getBoundingClientRect();
  return [...document.querySelectorAll('.cluster-drawing :is([data-server], [data-client], .message-hit, text), h2')]
    .filter((thing) => {
      const box = thing.getBoundingClientRect();
      return box.left < right && box.right > left && box.top < bottom && box.bottom > top;
    })
    .map((thing) => thing.textContent);
}

for (const [where, view, leastPx] of [
  ['at the desk', {}, 15],
  ['in the room', { mode: 'stage' }, 23],
] as const) {
  test(`${where}, the small menu covers nothing and leaves the keys to the page`, async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 768 });
    const moment = await momentAt(cluster(), ELECTED_MS, view);
    await openMoment(page, moment);
    const hand = handOf('pointer', page);
    const menu = page.getByRole('menu');
    for (const thing of [message(1, 3), ...[1, 2, 3, 4, 5].map(server)]) {
      await hand.select(thing);
      await expect(menu.getByRole('menuitem')).toHaveCount(5);
      expect(await menu.evaluate(coveredBy), JSON.stringify(thing)).toEqual([]);
    }
    expect(await menu.evaluate((one) => parseFloat(getComputedStyle(one).fontSize))).toBeGreaterThanOrEqual(leastPx);
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.press('ArrowLeft');
    await expect.poll(() => stepOf(page)).toBe(moment.step - 2);
    await expect(menu).toHaveCount(0);
    await hand.select(server(3));
    const ground = await spotOn(page, 'cluster');
    await page.mouse.click(ground.x, ground.y);
    await expect(menu, 'a click beside a menu only closes it').toHaveCount(0);
    await hand.select(server(3));
    await page.keyboard.press('Space');
    await expect.poll(async () => (await positionOf(page)).playing).toBe(true);
  });
}
