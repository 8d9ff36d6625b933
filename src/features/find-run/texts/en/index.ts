import { findRun } from './find-run.ts';

export const messages = { findRun };
