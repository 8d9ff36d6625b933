import { figures } from './figures.ts';

export const messages = { figures };
