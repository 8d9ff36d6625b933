import type { Translated } from '#texts/template.ts';
import type { messages as english } from '../en/index.ts';
import { figures } from './figures.ts';

const own = { figures };

export const messages = own satisfies Translated<typeof english, typeof own>;
