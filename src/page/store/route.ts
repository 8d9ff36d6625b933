import { useAppState } from './hooks.ts';
import { appStore } from './store.ts';
import type { RouteLocation, RouteName } from './view-types.ts';
import { ROUTE_NAMES } from './view-types.ts';

/** Parses a hash such as `#/learn/elections`. Returns null if it is not a route. */
export function parseRouteHash(hash: string): RouteLocation | null {
  // Chat programs percent-encode slashes, and Markdown escapes hyphens.
  const unescaped = hash.replace(/%(25)*2F/gi, '/').replace(/\\|%5C/gi, '');
  const [, name, part = ''] = /^#\/(\w+)\/?([\w-]*)/.exec(unescaped) ?? [];
  const place = ROUTE_NAMES.find((routeName) => routeName === name);
  return place === undefined ? null : { place, part };
}

export function formatRouteHash({ place, part }: RouteLocation): string {
  return part === '' ? `#/${place}` : `#/${place}/${part}`;
}

/** Returns the page that shows the demonstration of a broken rule. */
export function toDemonstrationRoute(rule: string): RouteLocation {
  return { place: 'experiment', part: `bug-${rule}` };
}

export function useRoute(): RouteLocation | null {
  return useAppState((state) => state.route);
}

/** Opens a route page. The run is paused and keeps its position. */
export function openRoute(place: RouteName, part = ''): void {
  appStore.getState().pause();
  appStore.setState({ route: { place, part } });
}

export function closeRoute(): void {
  appStore.setState({ route: null });
}
