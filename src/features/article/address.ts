import { getPageBaseUrl } from '#page/store/view/page-url.ts';

/**
 * Returns the folder that has the static pages, or null if there is none: on the development server, and in a single
 * file that was built without a public address.
 */
export function getSiteUrl(): string | null {
  const built = document.querySelector('link[rel="manifest"]') === null ? null : getPageBaseUrl().url;
  const url = built ?? document.querySelector<HTMLLinkElement>('link[rel="canonical"]')?.href;
  return url === undefined ? null : new URL('.', url).href;
}

/** Moves a link to a scene to that scene's static page, which has a preview of its own and forwards to the link. */
export function toScenePageUrl(link: string): string | null {
  const { hash } = new URL(link);
  const scene = /^#\/scene\/([a-z\d-]+)/.exec(hash)?.[1];
  const site = getSiteUrl();
  return scene === undefined || site === null ? null : `${site}scene/${scene}/${hash}`;
}
