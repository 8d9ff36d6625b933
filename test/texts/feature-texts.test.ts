import { expect, it } from 'vitest';
import { extendMessages, selectByLanguage } from '#texts/feature-texts.ts';
import { getMessages, loadMessages } from '#texts/index.ts';

it('falls back to English for a language into which a tool is not translated', () => {
  expect(selectByLanguage({ './en/labels.ts': 'Open' })('zh-Hans')).toBe('Open');
});

it("adds the page's messages to a tool's, and returns the same object each time", async () => {
  const getTexts = extendMessages({
    './en/index.ts': { greeting: 'Hello' },
    './zh-Hans/index.ts': { greeting: '你好' },
  });
  await loadMessages('zh-Hans');
  expect(getTexts('en').greeting).toBe('Hello');
  expect(getTexts('zh-Hans').greeting).toBe('你好');
  expect(getTexts('zh-Hans').menus).toBe(getMessages('zh-Hans').menus);
  expect(getTexts('zh-Hans')).toBe(getTexts('zh-Hans'));
});
