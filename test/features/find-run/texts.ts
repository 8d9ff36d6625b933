import { messages } from '../../../src/features/find-run/texts/en/index.ts';
import { messages as chinese } from '../../../src/features/find-run/texts/zh-Hans/index.ts';
import { en as page } from '../../../src/texts/en/index.ts';
import { messages as chinesePage } from '../../../src/texts/zh-Hans/index.ts';

/** The texts of the page and the tool. Imported by path, because Playwright has no `import.meta.glob`. */
export const en = { ...page, ...messages };
export const zhHans = { ...chinesePage, ...chinese };
