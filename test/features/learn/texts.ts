import { messages } from '#features/learn/texts/en/index.ts';
import { en as page } from '../../english.ts';

/** The texts of the page and the feature. Imported by path, because Playwright has no `import.meta.glob`. */
export const en = { ...page, ...messages };
