import { LIBRARY } from 'virtual:library';
import type { Job } from '#base/job.ts';
import { runJob } from '#scheduler/run-job.ts';
import { type Language, loadTexts } from '#texts/index.ts';
import type { Feature } from '../store/feature.ts';
import type { SearchEntry } from '../store/search-entry.ts';
import { listBeliefEntries, loadSceneEntries, toSceneEntry } from './scene-entries.ts';
import { compareMatches, EXACTNESS, type Match, SearchIndex } from './search-index.ts';

export interface SearchResults {
  /** In the order in which they are shown. The causes of failures are together, first or last. */
  readonly entries: readonly SearchEntry[];
  /** The headings of the manual that have all words. They are about the tool, so they do not compete with the library. */
  readonly manual: readonly SearchEntry[];
  readonly isNear: boolean;
  /** True if the best match has only some of the query's words. */
  readonly lacksWords: boolean;
}

export interface LibrarySearch {
  readonly search: (query: string, kind?: SearchEntry['kind']) => SearchResults;
  /** True if some texts could not be loaded. */
  readonly isPartial: boolean;
}

/**
 * The most scenes and parts of the article in a result. Exact matches are listed beyond this and the following limits.
 */
const MAX_EXPLANATIONS = 16;
const MAX_CAUSES = 8;
const MAX_MANUAL_HEADINGS = 4;
/** A result needs this share of the best score in its group. */
const MIN_SCORE_SHARE = 0.3;
/** A result that lacks some words also needs this share of the first score, so that a group can be empty. */
const MIN_OVERALL_SHARE = 0.05;

/** By language and entries. Indexing takes about a second, and its result does not depend on the page. */
const completeSearches = new Map<string, LibrarySearch['search']>();

/** Indexes the scenes and the features' entries, in English and in `language`. */
export async function loadLibrarySearch(language: Language, features: readonly Feature[]): Promise<LibrarySearch> {
  const messages = await Promise.allSettled([loadTexts(language)]);
  const [scenes, ...others] = await Promise.allSettled([
    loadSceneEntries(language),
    ...features.flatMap(({ loadSearchEntries }) => loadSearchEntries?.(language) ?? []),
  ]);

  // Without their texts, the scenes can still be found by title and keyword.
  const sceneEntries =
    scenes.status === 'fulfilled' ? scenes.value : LIBRARY.map((scene) => toSceneEntry(scene, language));
  const featureEntries = others.filter((result) => result.status === 'fulfilled').flatMap(({ value }) => value);

  const all: SearchEntry[] = [...sceneEntries, ...listBeliefEntries(language), ...featureEntries];
  const isPartial = [...messages, scenes, ...others].some(({ status }) => status === 'rejected');

  const key = [language, isPartial, ...all.map(({ id }) => id)].join();
  const search = completeSearches.get(key) ?? (await createSearch(all));
  if (!isPartial) completeSearches.set(key, search);
  return { search, isPartial };
}

async function createSearch(all: readonly SearchEntry[]): Promise<LibrarySearch['search']> {
  const entries = all.filter(({ kind }) => kind !== 'manual');
  const index = await runJob(buildIndex(entries));
  const manualIndex = await runJob(buildIndex(all.filter(({ kind }) => kind === 'manual')));

  return (query, kind) => {
    const { matches, isNear } = index.search(query);
    const candidates = entries.filter((entry) => kind === undefined || entry.kind === kind);
    const rated = applyRatings(candidates, matches, query);
    // An entry that recognizes the query, such as the name of a test, needs none of its words.
    const isRecognized = (rated[0]?.document.rate?.(query).bonus ?? 0) > 0;
    return {
      entries: arrangeResults(rated),
      manual: findHeadings(manualIndex, query),
      isNear: isNear && !isRecognized,
      lacksWords: rated[0]?.hasAllWords === false,
    };
  };
}

function* buildIndex(entries: readonly SearchEntry[]): Job<SearchIndex<SearchEntry>> {
  const index = new SearchIndex<SearchEntry>();
  for (const entry of entries) {
    index.add(entry);
    yield;
  }
  return index;
}

function findHeadings(index: SearchIndex<SearchEntry>, query: string): SearchEntry[] {
  const { matches, isNear } = index.search(query, { isNameLookup: true });
  if (isNear) return [];

  const complete = matches.filter(({ hasAllWords }) => hasAllWords);
  return complete.slice(0, MAX_MANUAL_HEADINGS).map(({ document }) => document);
}

type EntryMatch = Match<SearchEntry>;

function applyRatings(entries: readonly SearchEntry[], matches: readonly EntryMatch[], query: string): EntryMatch[] {
  const matchesByEntry = new Map(matches.map((match) => [match.document, match]));
  const rated = entries.map((document): EntryMatch => {
    const { score = 0, exactness = EXACTNESS.none, hasAllWords = false } = matchesByEntry.get(document) ?? {};
    const { factor = 1, bonus = 0 } = document.rate?.(query) ?? {};
    return { document, exactness, hasAllWords, score: score * factor + bonus };
  });
  return rated.filter(({ score }) => score > 0).sort(compareMatches);
}

function arrangeResults(matches: readonly EntryMatch[]): SearchEntry[] {
  const minScore = MIN_OVERALL_SHARE * (matches[0]?.score ?? 0);
  const relevant = matches.filter(({ score, hasAllWords }) => hasAllWords || score >= minScore);

  const filterByKind = (...kinds: SearchEntry['kind'][]): EntryMatch[] =>
    relevant.filter(({ document }) => kinds.includes(document.kind));
  const explanations = takeBest(filterByKind('scene', 'article'), MAX_EXPLANATIONS);
  const beliefs = filterByKind('belief').filter(({ hasAllWords }) => hasAllWords);
  const causes = takeBest(filterByKind('cause'), MAX_CAUSES);

  const areCausesFirst = matches[0]?.document.kind === 'cause';
  const groups = areCausesFirst ? [causes, explanations, beliefs] : [explanations, beliefs, causes];
  return groups.flat().map(({ document }) => document);
}

function takeBest(matches: readonly EntryMatch[], limit: number): EntryMatch[] {
  const minScore = MIN_SCORE_SHARE * (matches[0]?.score ?? 0);
  return matches.filter(
    ({ score, exactness }, rank) => exactness > EXACTNESS.none || (rank < limit && score >= minScore),
  );
}
