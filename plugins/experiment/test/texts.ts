import { en as page } from '#texts/en/index.ts';
import { messages } from '../src/texts/en/index.ts';

/** The texts of the page and the feature. Imported by path, because Playwright has no `import.meta.glob`. */
export const en = { ...page, ...messages };
