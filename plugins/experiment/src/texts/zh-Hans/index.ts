import type { Translated } from '#texts/template.ts';
import type { messages as english } from '../en/index.ts';
import { experiments } from './experiments.ts';

const own = { experiments };

export const messages = own satisfies Translated<typeof english, typeof own> as unknown as typeof english;
