import { expect, it } from 'vitest';
import { extendTexts, selectByLanguage } from '#texts/feature-texts.ts';
import { getTexts, loadTexts } from '#texts/index.ts';

it('falls back to English for a language into which a feature is not translated', () => {
  expect(selectByLanguage({ './en/labels.ts': 'Open' })('zh-Hans')).toBe('Open');
});

it("adds the page's messages to a feature's, and returns the same object each time", async () => {
  const getOwnTexts = extendTexts({
    './en/index.ts': { greeting: 'Hello' },
    './zh-Hans/index.ts': { greeting: '你好' },
  });
  await loadTexts('zh-Hans');
  expect(getOwnTexts('en').greeting).toBe('Hello');
  expect(getOwnTexts('zh-Hans').greeting).toBe('你好');
  expect(getOwnTexts('zh-Hans').menus).toBe(getTexts('zh-Hans').menus);
  expect(getOwnTexts('zh-Hans')).toBe(getOwnTexts('zh-Hans'));
});
