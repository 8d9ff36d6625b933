import { messages } from '#features/find-run/texts/en/index.ts';
import { messages as chinese } from '#features/find-run/texts/zh-Hans/index.ts';
import type { messages as scripts } from '#languages/script/texts/en/index.ts';
import { messages as chineseScripts } from '#languages/script/texts/zh-Hans/index.ts';
import { texts as chinesePage } from '#texts/zh-Hans/index.ts';
import { en as page } from '../../english.ts';

/** The texts of the page and the feature. Imported by path, because Playwright has no `import.meta.glob`. */
export const en = { ...page, ...messages };
export const zhHans = {
  ...chinesePage,
  ...(chineseScripts as unknown as typeof scripts),
  ...(chinese as unknown as typeof messages),
};
