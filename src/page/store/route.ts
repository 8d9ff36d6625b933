import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { appStore } from './store.ts';

/** The pages other than the picture, in top-bar order. Each has a URL hash such as `#/learn`. */
export const ROUTE_NAMES = ['learn', 'practise', 'diagnose', 'experiment'] as const;
export type RouteName = (typeof ROUTE_NAMES)[number];

/** A route displayed instead of the picture. `part` names a subpage, and is empty for the route's main page. */
export interface RouteLocation {
  readonly place: RouteName;
  readonly part: string;
}

/** Parses a hash such as `#/learn/elections`. Returns null if it is not a route. */
export function parseRouteHash(hash: string): RouteLocation | null {
  // Chat programs percent-encode slashes, and Markdown escapes hyphens.
  const unescaped = hash.replace(/%(25)*2F/gi, '/').replace(/\\|%5C/gi, '');
  const [, name, part = ''] = /^#\/(\w+)\/?([\w-]*)/.exec(unescaped) ?? [];
  const place = ROUTE_NAMES.find((one) => one === name);
  return place === undefined ? null : { place, part };
}

export function formatRouteHash({ place, part }: RouteLocation): string {
  return part === '' ? `#/${place}` : `#/${place}/${part}`;
}

/** The open route, or null while the picture is displayed. src/page/sharing/url-sync.ts syncs it with the URL. */
export const routeStore = createStore<RouteLocation | null>()(() => parseRouteHash(location.hash));

export function useRoute(): RouteLocation | null {
  return useStore(routeStore);
}

/** Opens a route page. The run is paused and keeps its position. */
export function openRoute(place: RouteName, part = ''): void {
  appStore.getState().pause();
  appStore.getState().setNotice(null);
  routeStore.setState({ place, part }, true);
}

export function closeRoute(): void {
  routeStore.setState(null, true);
}
