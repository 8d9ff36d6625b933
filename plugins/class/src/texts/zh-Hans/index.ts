import type { Translated } from '#texts/template.ts';
import type { messages as english } from '../en/index.ts';
import { theClass } from './class.ts';

const own = { theClass };

export const messages = own satisfies Translated<typeof english, typeof own>;
