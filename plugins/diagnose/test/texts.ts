import { texts as chinesePage } from '#texts/zh-Hans/index.ts';
import { en as page } from '../../../test/english.ts';
import { messages } from '../src/texts/en/index.ts';
import { messages as chinese } from '../src/texts/zh-Hans/index.ts';

/** The texts of the page and the feature. Imported by path, because Playwright has no `import.meta.glob`. */
export const en = { ...page, ...messages };
export const zhHans = { ...chinesePage, ...chinese };
