import type { Language } from './index.ts';

/** Each language's native name, so that users can find theirs from any other language. */
export const LANGUAGE_NAMES: { readonly [L in Language]: string } = { en: 'English', 'zh-Hans': '中文' };
