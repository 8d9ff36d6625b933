import { escapeHtml } from '#base/escape-html.ts';

/** The page's URL without the hash, used as the base of share links. */
export interface PageBaseUrl {
  readonly url: string;
  /** Whether other people can open the URL. False for a page loaded from a local file. */
  readonly isPublic: boolean;
}

/** Returns whether a URL works only on this machine, because it points to a local file or to localhost. */
export function isLocalUrl(url: string): boolean {
  return !/^https?:/.test(url) || /^https?:\/\/(localhost|127\.|\[::1\])/.test(url);
}

export function isHomeHash(hash: string): boolean {
  return ['', '#', '#/'].includes(hash);
}

/** In a lecture's web page, returns the element that holds its file (src/features/lecture/web-page/build-page.ts). */
export function findSavedLectureElement(): HTMLElement | null {
  return document.getElementById('saved-lecture');
}

/**
 * Returns the page's URL. For a page opened from a file, returns the canonical URL set at build time, if any. So it does
 * for a page with speaker notes, whose own address must stay unknown.
 */
export function getPageBaseUrl(): PageBaseUrl {
  // Strip the language parameter, because each share link carries its own language.
  const own = location.href.replace(/#.*$/, '').replace(/\?l=[\w-]+$/, '');
  const current = findSavedLectureElement()?.hasAttribute('data-speaker-notes') ? '' : own;
  if (/^https?:/.test(current)) return { url: current, isPublic: true };
  const canonical = document.querySelector<HTMLLinkElement>('link[rel="canonical"]')?.href;
  return canonical === undefined ? { url: current, isPublic: false } : { url: canonical, isPublic: true };
}

/**
 * Returns whether the page runs in a sandboxed iframe with an opaque origin. Browsers do not expose the other sandbox
 * restrictions, so popups, downloads and printing may fail silently.
 */
export function isSandboxed(): boolean {
  return origin === 'null' && location.protocol !== 'file:';
}

/** Returns the HTML of an iframe that embeds the URL in another page. */
export function buildIframeHtml(url: string, title: string): string {
  // Learning management systems keep width and height attributes, but often strip styles.
  const size = 'width="100%" height="480" style="border: 0"';
  return `<iframe src="${escapeHtml(url)}" title="${escapeHtml(title)}" ${size} allow="fullscreen; clipboard-write" loading="lazy"></iframe>`;
}
