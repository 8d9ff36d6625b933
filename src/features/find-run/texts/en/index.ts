import { messages as deviationTexts } from '#languages/code/texts/en/deviations.ts';
import { codeVerdict } from './code-verdict.ts';
import { findRun } from './find-run.ts';

export const messages = { findRun, codeVerdict, ...deviationTexts };
