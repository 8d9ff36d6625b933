import { useAppState } from '../hooks.ts';
import { appStore } from '../store.ts';
import type { RouteLocation, RouteName } from './view-types.ts';
import { ROUTE_NAMES } from './view-types.ts';

/** Parses a hash such as `#/learn/elections`. Returns null if it is not a route. */
export function parseRouteHash(hash: string): RouteLocation | null {
  // Chat programs percent-encode slashes, and Markdown escapes hyphens.
  const unescaped = hash.replace(/%(25)*2F/gi, '/').replace(/\\|%5C/gi, '');
  const [, name, part = ''] = /^#\/(\w+)\/?([\w-]*)/.exec(unescaped) ?? [];
  const place = ROUTE_NAMES.find((routeName) => routeName === name);
  if (place === undefined) return null;

  const query = parseRouteParams(hash).get('q');
  return query === null ? { place, part } : { place, part, query };
}

export function parseRouteParams(hash: string): URLSearchParams {
  return new URLSearchParams(hash.replace(/^[^?]*/, ''));
}

/** Returns a route's hash without its query, such as the text of a search. */
export function formatRouteHash({ place, part }: RouteLocation): string {
  return part === '' ? `#/${place}` : `#/${place}/${part}`;
}

/** Returns the page that shows the demonstration of a broken rule. */
export function toDemonstrationRoute(rule: string): RouteLocation {
  return { place: 'experiment', part: `bug-${rule}` };
}

/** The subpage of Learn and Teach that shows all scenes. */
export const LIBRARY_PART = 'scenes';

/** The subpage of Teach on which a class is graded. */
export const GRADING_PART = 'grading';

/** Whether the page belongs to Learn's tab *Scenes*: any subpage but the recap, playlists and symptoms. */
export function isLibraryRoute({ place, part }: RouteLocation): boolean {
  return place === 'learn' && part !== '' && !/^(recap|playlists|bugs)/.test(part);
}

export function useRoute(): RouteLocation | null {
  return useAppState((state) => state.route);
}

/** Opens a route page. The run is paused and keeps its position. */
export function openRoute(place: RouteName, part = ''): void {
  appStore.getState().pause();
  appStore.setState({ route: { place, part } });
}

export function setRouteQuery(query: string): void {
  appStore.setState(({ route }) => ({ route: route && { ...route, query } }));
}

/** Makes Share and the address bar lead to a result of the open page. Returns a function that withdraws the link. */
export function offerResultLink(hash: string): () => void {
  appStore.setState(({ resultLinks }) => ({ resultLinks: [...resultLinks, hash] }));
  return () => appStore.setState(({ resultLinks }) => ({ resultLinks: resultLinks.filter((link) => link !== hash) }));
}

export function closeRoute(): void {
  appStore.setState({ route: null });
}
