import type { Translated } from '#texts/template.ts';
import type { messages as english } from '../en/index.ts';
import { figures } from './figures.ts';
import { premises } from './premises.ts';

const own = { figures, premises };

export const messages = own satisfies Translated<typeof english, typeof own>;
