import { scenes } from 'virtual:sayings/zh-Hans';
import type { Locator, Page } from '@playwright/test';
import { course } from '#features/learn/texts/zh-Hans/course.ts';
import { en } from '#texts/en/index.ts';
import { texts as zhHans } from '#texts/zh-Hans/index.ts';
import { findAxeViolations } from './axe.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { getCursorStep, getStateHash } from './raftlight.ts';

const SCENE = '#/scene/old-term-trap?s=75';
const TITLE = 'The old-term trap';

/** Opens the page in whichever language it picks, and waits until it has fully loaded. */
async function open(page: Page, hash: string): Promise<void> {
  await page.goto(`./${hash}`);
  await waitUntilIdle(page);
}

function learnLink(page: Page, texts: typeof en): Locator {
  return page.getByRole('link', { name: texts.topbar.places.learn, exact: true });
}

function languageOf(page: Page): Promise<string> {
  return page.evaluate(() => document.documentElement.lang);
}

async function switchTo(page: Page, from: typeof en, name: string): Promise<void> {
  await page.getByRole('button', { name: from.topbar.more }).click();
  await page.getByRole('menuitem', { name: from.menus.language(name) }).click();
}

test.describe('a browser that prefers Chinese', () => {
  test.use({ locale: 'zh-CN' });

  test('requests the translation before the app runs', async ({ page }) => {
    const requested: string[] = [];
    page.on('request', (request) => requested.push(request.url()));
    await page.route('**/assets/index-*.js', () => undefined);

    await page.goto('./', { waitUntil: 'commit' });
    await expect.poll(() => requested.join()).toContain('/assets/zh-Hans-');
    await expect.poll(() => requested.join()).toContain('/assets/scene-translations/');
  });

  test('gets Chinese from the first render', async ({ page }) => {
    const english: string[] = [];
    // Record all text that appears on the page at any time.
    await page.exposeFunction('sawEnglish', (text: string) => english.push(text));
    await page.addInitScript((word) => {
      new MutationObserver(() => {
        // biome-ignore lint/performance/useDomNodeTextContent: only visible text counts
        const text = document.documentElement.innerText;
        if (text.includes(word)) (window as unknown as { sawEnglish: (seen: string) => void }).sawEnglish(text);
      }).observe(document, { subtree: true, childList: true, characterData: true });
    }, en.topbar.places.learn);
    await open(page, '');
    await expect(learnLink(page, zhHans)).toBeVisible();
    expect(await languageOf(page)).toBe('zh-Hans');
    expect(english).toEqual([]);
  });

  test('gets a scene in Chinese, and axe finds nothing serious', { tag: '@release' }, async ({ page }) => {
    await open(page, SCENE);
    await expect(page.getByText(scenes[TITLE] ?? '')).toBeVisible();
    await expect(page.locator('.headline-main')).toHaveCSS('opacity', '1'); // Wait for the fade-in.
    expect(await findAxeViolations(page)).toEqual([]);
  });

  test('shows no English sentence in any kind of scene', { tag: '@release' }, async ({ page }) => {
    for (const scene of ['old-term-trap?s=75', 'state-transfer?s=7', 'snapshot?s=1']) {
      await open(page, `#/scene/${scene}`);
      await expect(page.locator('.headline-main')).toBeVisible();
      expect(await findEnglishSentences(page)).toEqual([]);
    }
    await learnLink(page, zhHans).click();
    await expect(page.getByRole('heading', { name: course.title })).toBeVisible();
    expect(await findEnglishSentences(page)).toEqual([]);
  });
});

/** Returns the visible or announced texts that contain three English words in a row. */
function findEnglishSentences(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const labels = [...document.querySelectorAll('[aria-label]')].map(
      (thing) => thing.getAttribute('aria-label') ?? '',
    );
    // biome-ignore lint/performance/useDomNodeTextContent: only visible text counts
    const texts = [...document.body.innerText.split('\n'), ...labels];
    return texts.filter((text) => /(?:\b[A-Za-z][a-z]+\b[ ,:;.]+){2}\b[a-z]+\b/.test(text));
  });
}

test('a link selects the language, and links shared from it keep that language', { tag: '@release' }, async ({
  page,
}) => {
  await open(page, `${SCENE}&l=zh-Hans`);
  await expect(page.getByRole('button', { name: zhHans.topbar.share })).toBeVisible();
  expect(await languageOf(page)).toBe('zh-Hans');
  await page.getByRole('button', { name: zhHans.topbar.share }).click();
  const link = page.getByRole('textbox', { name: zhHans.dialogs.share.link });
  await expect(link).toHaveValue(/[?&]l=zh-Hans$/);
  await page.getByRole('checkbox', { name: zhHans.dialogs.share.inLanguage }).uncheck();
  await expect(link).not.toHaveValue(/l=zh-Hans/);
});

test('switching the language keeps the current moment, and is persisted', async ({ page }) => {
  await open(page, SCENE);
  await expect.poll(() => getCursorStep(page)).toBe(75);
  const before = [await getCursorStep(page), await getStateHash(page)];
  await switchTo(page, en, '中文');
  await expect(learnLink(page, zhHans)).toBeVisible();
  expect([await getCursorStep(page), await getStateHash(page)]).toEqual(before);
  await page.reload();
  await expect(learnLink(page, zhHans)).toBeVisible();
  await switchTo(page, zhHans, 'English');
  await expect(learnLink(page, en)).toBeVisible();
  expect(await languageOf(page)).toBe('en');
});
