import { assert } from '#base/assert.ts';
import type { Job } from '#base/job.ts';
import { withProgressBar } from '#page/store/resource-loading.ts';
import { appStore } from '#page/store/store.ts';
import type { Scenario } from '#scenario/types.ts';
import { delay, runJob, runSlice } from '#scheduler/run-job.ts';
import type { Language } from '#texts/index.ts';
import { type DescribedDraft, describeDraft } from '../describe/script-draft.ts';
import { readDraft } from '../model/draft.ts';
import { getScriptTexts } from '../texts/index.ts';

/**
 * Compiles each text once for the run, the verdicts, the headline and the suggested lines. It imports the parser, so
 * only lazy chunks may import it.
 */

const MAX_CACHED_DRAFTS = 30;
const drafts = new Map<string, DescribedDraft>();
/** The latest compilation, so that a second caller resumes it. */
let latest: { readonly key: string; readonly work: Job } | null = null;

/** A script runs under the code of a scenario. By default, that is the current one. */
export type CodeOwner = Pick<Scenario, 'code'>;

function getKey(text: string, language: Language, { code }: CodeOwner): string {
  return JSON.stringify([language, text.trimEnd(), code]);
}

function* compileIntoCache(key: string, text: string, language: Language, { code }: CodeOwner): Job {
  const draft = describeDraft(yield* readDraft(text, code), getScriptTexts(language));
  const [oldest] = drafts.keys();
  if (drafts.size >= MAX_CACHED_DRAFTS && oldest !== undefined) drafts.delete(oldest);
  drafts.set(key, draft);
}

function getWork(text: string, language: Language, under: CodeOwner): Job {
  const key = getKey(text, language, under);
  if (latest?.key !== key) latest = { key, work: compileIntoCache(key, text, language, under) };
  return latest.work;
}

/** Returns null if the text is not compiled within `maxMs`. */
export function tryGetDraft(
  text: string,
  maxMs: number,
  language: Language = appStore.getState().language,
  under: CodeOwner = appStore.getState().scenario,
): DescribedDraft | null {
  const key = getKey(text, language, under);
  if (!drafts.has(key)) runSlice(getWork(text, language, under), maxMs);
  return drafts.get(key) ?? null;
}

/** Blocks until the text is compiled. For a text that may be new and long, await `prepareDraft` first. */
export function getDraft(text: string, language?: Language, under?: CodeOwner): DescribedDraft {
  const draft = tryGetDraft(text, Infinity, language, under);
  assert(draft !== null, 'a compilation without a time limit ends');
  return draft;
}

/** A script of a few dozen lines compiles in one slice, without showing progress. */
export const FIRST_SLICE_MS = 50;

/** Compiles a text in time slices, unless the signal aborts that. */
export async function prepareDraft(
  text: string,
  signal = new AbortController().signal,
  under: CodeOwner = appStore.getState().scenario,
): Promise<void> {
  const { language } = appStore.getState();
  if (tryGetDraft(text, FIRST_SLICE_MS, language, under) !== null) return;
  await withProgressBar(runJob(getWork(text, language, under), { signal }));
  // Showing a long run is a long task of its own.
  await delay();
}
