import { expect, type Page } from '@playwright/test';
import { en } from '#texts/en/index.ts';

type Screen = 'course' | 'article' | 'stop' | 'question' | 'task' | 'rule' | 'recap';

/** Each screen is recognised by an element that those before it in this list do not have. */
const MARKERS: readonly (readonly [Screen, selector: string])[] = [
  ['course', '.course'],
  ['article', 'main.article'],
  ['recap', '.recap'],
  ['rule', '.rule-pane'],
  ['task', '.task-card'],
  ['question', '[data-asking] button.answer'],
  ['stop', '.headline-next'],
];

async function findScreen(page: Page): Promise<Screen> {
  await expect(page.locator(MARKERS.map(([, selector]) => selector).join()).first()).toBeVisible();
  const isPresent = await Promise.all(MARKERS.map(async ([, selector]) => (await page.locator(selector).count()) > 0));
  return MARKERS[isPresent.indexOf(true)]?.[0] ?? findScreen(page);
}

/** Bets, and accepts each invitation of the first visit, of which the last leads to the course. */
export async function finishFirstVisit(page: Page): Promise<void> {
  const offer = page.getByRole('group', { name: en.firstSteps.region }).locator('.button').first();
  for (let isLast = false; !isLast;) {
    const label = (await offer.textContent({ timeout: 90_000 })) ?? '';
    isLast = label.startsWith('Continue');
    await offer.click();
    await expect(offer.getByText(label, { exact: true })).toHaveCount(0);
  }
}

/** Presses the way on that a screen offers, and waits until the screen has changed. */
async function goOn(page: Page, screen: Screen): Promise<void> {
  if (screen === 'article') {
    const start = page.locator(new URL(page.url()).hash);
    await start.locator('~ .course-link a').first().click();
    await expect(page.locator('main.article')).toHaveCount(0);
  } else if (screen === 'question') {
    await page.locator('button.answer').first().click();
    await expect(page.locator('[data-asking]')).toHaveCount(0);
  } else {
    const before = await readHeading(page);
    await page.getByRole('button', { name: /^(Continue|Start$|Start chapter)/ }).click();
    await expect.poll(() => readHeading(page)).not.toBe(before);
  }
}

/** Returns null while the browser moves between the app and the article. */
function readHeading(page: Page): Promise<string | null> {
  return page
    .locator('h1, .headline')
    .allTextContents()
    .then(String, () => null);
}

/** Goes from the Learn page to the recap by going on, and answers each question with its first choice. */
export async function walkCourse(page: Page, visit: (screen: Screen) => Promise<void>): Promise<void> {
  // The run then jumps from stop to stop.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  for (;;) {
    const screen = await findScreen(page);
    await visit(screen);
    if (screen === 'recap') return;
    await goOn(page, screen);
  }
}
