import { useEffect, useMemo, useState } from 'react';
import { pageState } from '#scheduler/page-lifetime.ts';
import type { Language } from '#texts/index.ts';
import { getFeatures, useHasStarted } from '../store/feature.ts';
import { useAppState } from '../store/hooks.ts';
import { loadWithRetry, withProgressBar } from '../store/resource-loading.ts';
import type { SearchEntry } from '../store/search-entry.ts';
import type { LibrarySearch, SearchResults } from './library-search.ts';

const searches = pageState(() => new Map<Language, Promise<LibrarySearch>>());

async function createSearch(language: Language): Promise<LibrarySearch> {
  const { loadLibrarySearch } = await loadWithRetry('rest', () => import('./library-search.ts'));
  const search = await loadLibrarySearch(language, getFeatures());
  // The next search tries the missing texts again.
  if (search.isPartial) searches().delete(language);
  return search;
}

/** Searches the library, whose index loads at the first query. Returns null until then, and for an empty query. */
export function useLibrarySearch(
  query: string,
  kind?: SearchEntry['kind'],
): (SearchResults & Pick<LibrarySearch, 'isPartial'>) | null {
  const pageLanguage = useAppState((state) => state.language);
  const language: Language = /\p{sc=Han}/u.test(query) ? 'zh-Hans' : pageLanguage;
  const isActive = useHasStarted() && query.trim() !== '';
  const [loaded, setLoaded] = useState<Partial<Record<Language, LibrarySearch>>>({});

  useEffect(() => {
    if (!isActive) return;
    const loading = searches().get(language) ?? withProgressBar(createSearch(language));
    searches().set(language, loading);
    void loading.then((search) => setLoaded((others) => ({ ...others, [language]: search })));
  }, [isActive, language]);

  const library = isActive ? loaded[language] : undefined;
  return useMemo(
    () => (library === undefined ? null : { ...library.search(query, kind), isPartial: library.isPartial }),
    [library, query, kind],
  );
}
