import type { Page } from '@playwright/test';
import { author } from '#features/lecture/texts/en/author.ts';
import { author as chineseAuthor } from '#features/lecture/texts/zh-Hans/author.ts';
import { findAxeViolations } from './axe.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { openScenePage } from './raftlight.ts';

test.use({ viewport: { width: 1366, height: 768 } });

/** A state of the page: the link that opens it, the keys to press from there, and a selector that confirms it. */
interface State {
  readonly what: string;
  readonly hash: string;
  readonly keys?: readonly string[];
  readonly shows: string;
}

const times = (key: string, count: number): string[] => Array.from({ length: count }, () => key);
const TO_QUESTION = times('PageDown', 7);
const TRAP = '#/scene/old-term-trap?';

const QUESTION: State = { what: 'a question', hash: TRAP, keys: TO_QUESTION, shows: '.answer' };
const SERVERS: State = {
  what: 'a question about servers',
  hash: '#/scene/who-could-win?',
  keys: ['PageDown'],
  shows: '.answers-taps',
};
const ON_STAGE: State = {
  what: 'a question on the stage',
  hash: `${TRAP}m=stage`,
  keys: TO_QUESTION,
  shows: '.answer',
};

/**
 * Excludes what has its own tests: dialogs and panels (accessibility.spec.ts), a question in presentation mode, the
 * speaker view, embedding, small protocols and the summary in English, and a stop in Chinese.
 */
const STATES: { readonly [language in 'en' | 'zh-Hans']: readonly State[] } = {
  en: [
    { ...ON_STAGE, what: 'an answer on the stage', keys: [...TO_QUESTION, '2'], shows: '.right' },
    { what: 'a lesson on the stage', hash: '#/scene/vector-clocks?m=stage', shows: '.presentation-box .headline-main' },
    { what: 'a picture of a scene', hash: '#/scene/election-timeout?', shows: '.headline' },
    { ...QUESTION, what: 'an answer', keys: [...TO_QUESTION, '1'], shows: '.answer.right' },
  ],
  'zh-Hans': [
    ON_STAGE,
    { ...ON_STAGE, what: 'the speaker’s window', hash: `${TRAP}m=speaker` },
    { ...QUESTION, what: 'a frame', hash: `${TRAP}m=embed` },
    QUESTION,
  ],
};
const AUTHOR_TEXTS = { en: author, 'zh-Hans': chineseAuthor } as const;

async function goTo(page: Page, { hash, keys = [], shows }: State, language: string): Promise<void> {
  await openScenePage(page, `${hash}&l=${language}`);
  for (const key of keys) await page.keyboard.press(key);
  await expect(page.locator(shows).first()).toBeVisible();
  await waitUntilIdle(page);
}

async function expectAccessible(page: Page, what: string): Promise<void> {
  await test.step(what, async () => expect.soft(await findAxeViolations(page), what).toEqual([]));
}

/** The scene editor has no link, so it is opened from the command palette. */
async function openAuthor(page: Page, { title }: { readonly title: string }): Promise<void> {
  await page.keyboard.press('Control+k');
  const palette = page.getByRole('dialog').getByRole('combobox');
  await palette.fill(title);
  await expect(page.getByRole('option', { selected: true })).toContainText(title);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: title })).toBeVisible();
}

for (const language of ['en', 'zh-Hans'] as const) {
  test(`axe finds nothing serious in any mode, ${language}`, { tag: '@release' }, async ({ page }) => {
    for (const state of STATES[language]) {
      await goTo(page, state, language);
      await expectAccessible(page, state.what);
    }
    await openAuthor(page, AUTHOR_TEXTS[language]);
    await expectAccessible(page, 'writing a scene');
  });
}

test('axe finds nothing serious in a question on a phone', { tag: '@release' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await goTo(page, SERVERS, 'en');
  await expectAccessible(page, SERVERS.what);
});
