import { messages as deviationTexts } from '#languages/code/texts/zh-Hans/deviations.ts';
import type { Translated } from '#texts/template.ts';
import type { messages as english } from '../en/index.ts';
import { codeVerdict } from './code-verdict.ts';
import { findRun } from './find-run.ts';

const own = { findRun, codeVerdict, ...deviationTexts };

export const messages = own satisfies Translated<typeof english, typeof own>;
