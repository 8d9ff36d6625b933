import type { Translated } from '#texts/template.ts';
import type { messages as english } from '../en/index.ts';
import { codeVerdict } from './code-verdict.ts';
import { findRun } from './find-run.ts';

const own = { findRun, codeVerdict };

export const messages = own satisfies Translated<typeof english, typeof own>;
