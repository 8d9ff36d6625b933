import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { appStore } from './hooks.ts';

/** The pages beside the picture, in the order of the bar. Each has its address, such as `#/learn`. */
export const ROUTE_NAMES = ['learn', 'practise', 'diagnose', 'experiment'] as const;
export type RouteName = (typeof ROUTE_NAMES)[number];

/** A place on show instead of the picture. `part` names a page within it, and is empty for its first page. */
export interface RouteLocation {
  readonly place: RouteName;
  readonly part: string;
}

/** The place that an address such as `#/learn/elections` names; null for every other address. */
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

/** Null while the picture is on show. The address follows it (src/page/start/url-sync.ts). */
export const routeStore = createStore<RouteLocation | null>()(() => parseRouteHash(location.hash));

export function useRoute(): RouteLocation | null {
  return useStore(routeStore);
}

/** The run waits behind the place, at the moment on show. */
export function openRoute(place: RouteName, part = ''): void {
  appStore.getState().pause();
  appStore.getState().setNotice(null);
  routeStore.setState({ place, part }, true);
}

export function closeRoute(): void {
  routeStore.setState(null, true);
}
