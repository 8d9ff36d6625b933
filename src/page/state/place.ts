import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { appStore } from './hooks.ts';

/** The pages beside the picture, in the order of the bar. Each has its address, such as `#/learn`. */
export const PLACES = ['learn', 'practise', 'diagnose', 'experiment'] as const;
export type Place = (typeof PLACES)[number];

/** A place on show instead of the picture. `part` names a page within it, and is empty for its first page. */
export interface OpenedPlace {
  readonly place: Place;
  readonly part: string;
}

/** The place that an address such as `#/learn/elections` names; null for every other address. */
export function placeAt(hash: string): OpenedPlace | null {
  // Chat programs percent-encode slashes, and Markdown escapes hyphens.
  const unescaped = hash.replace(/%(25)*2F/gi, '/').replace(/\\|%5C/gi, '');
  const [, name, part = ''] = /^#\/(\w+)\/?([\w-]*)/.exec(unescaped) ?? [];
  const place = PLACES.find((one) => one === name);
  return place === undefined ? null : { place, part };
}

export function hashOfPlace({ place, part }: OpenedPlace): string {
  return part === '' ? `#/${place}` : `#/${place}/${part}`;
}

/** Null while the picture is on show. The address follows it (src/page/start/address.ts). */
export const openedPlace = createStore<OpenedPlace | null>()(() => placeAt(location.hash));

export function usePlace(): OpenedPlace | null {
  return useStore(openedPlace);
}

/** The run waits behind the place, at the moment on show. */
export function openPlace(place: Place, part = ''): void {
  appStore.getState().pause();
  appStore.getState().setNotice(null);
  openedPlace.setState({ place, part }, true);
}

export function closePlace(): void {
  openedPlace.setState(null, true);
}
