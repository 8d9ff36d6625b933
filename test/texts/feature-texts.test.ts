import { expect, it, vi } from 'vitest';
import { extendTexts, selectByLanguage } from '#texts/feature-texts.ts';
import { getTexts, loadMissingTranslations, loadTexts } from '#texts/index.ts';

const CHINESE = { messages: { greeting: '你好' } };

it('falls back to English for a language into which a feature is not translated', () => {
  expect(selectByLanguage({ './en/labels.ts': 'Open' })('zh-Hans')).toBe('Open');
});

it("adds the page's messages to a feature's, and returns the same object each time", async () => {
  const getOwnTexts = extendTexts({ greeting: 'Hello' }, { './zh-Hans/index.ts': () => Promise.resolve(CHINESE) });
  await loadTexts('zh-Hans');
  expect(getOwnTexts('en').greeting).toBe('Hello');
  expect(getOwnTexts('zh-Hans').greeting).toBe('你好');
  expect(getOwnTexts('zh-Hans').menus).toBe(getTexts('zh-Hans').menus);
  expect(getOwnTexts('zh-Hans')).toBe(getOwnTexts('zh-Hans'));
});

it('shows a feature in English if its translation fails to load, and tries again with the next import', async () => {
  const load = vi.fn<() => Promise<unknown>>().mockRejectedValueOnce(new Error('offline')).mockResolvedValue(CHINESE);
  const getOwnTexts = extendTexts({ greeting: 'Hello' }, { './zh-Hans/index.ts': load });
  await loadTexts('zh-Hans');
  expect(getOwnTexts('zh-Hans').greeting).toBe('Hello');

  await loadMissingTranslations();
  expect(getOwnTexts('zh-Hans').greeting).toBe('你好');
});
