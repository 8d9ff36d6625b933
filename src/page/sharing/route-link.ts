import { useEffect } from 'react';
import { formatRouteHash, offerResultLink, parseRouteHash, parseRouteParams } from '../store/view/route.ts';
import type { RouteLocation } from '../store/view/view-types.ts';

/** The links of the pages that are shown instead of the picture. */

/** `result` is the hash of what the page has computed. Its recipient goes there, since computing again may differ. */
export function formatRouteLink(route: RouteLocation, result?: string, language?: string): string {
  const { query = '' } = route;
  const params = new URLSearchParams();
  if (query !== '') params.set('q', query);
  if (language !== undefined) params.set('l', language);
  if (result !== undefined) params.set('result', result.replace(/^#\//, ''));

  const search = params.toString();
  return search === '' ? formatRouteHash(route) : `${formatRouteHash(route)}?${search}`;
}

/** Returns the hash of the result that a route's link carries, or null. */
export function parseResultLink(hash: string): string | null {
  const result = parseRouteHash(hash) === null ? null : parseRouteParams(hash).get('result');
  return result === null ? null : `#/${result}`;
}

/** Shares a result for as long as its component is shown. `buildHash` must be memoized, and gives null without a result. */
export function useResultLink(buildHash: () => Promise<string | null>): void {
  useEffect(() => {
    let isShown = true;
    let withdraw: (() => void) | null = null;
    void buildHash().then((hash) => {
      if (isShown && hash !== null) withdraw = offerResultLink(hash);
    });

    return () => {
      isShown = false;
      withdraw?.();
    };
  }, [buildHash]);
}
