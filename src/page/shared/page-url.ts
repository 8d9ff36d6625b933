/** The page without what stands after `#`, to make links of. */
export interface PageBaseUrl {
  readonly url: string;
  /** Whether others can open it: a page that lies on a disk is nowhere else. */
  readonly isPublic: boolean;
}

/** Whether a link leads to the machine that it is opened on: to a file on its disk, or to a page that it serves to itself. */
export function isLocalUrl(url: string): boolean {
  return !/^https?:/.test(url) || /^https?:\/\/(localhost|127\.|\[::1\])/.test(url);
}

/** Where this page is; if it was opened from a disk, where the same page is served, as far as it was told when built. */
export function getPageBaseUrl(): PageBaseUrl {
  // A link says for itself in which language it opens.
  const current = location.href.replace(/#.*$/, '').replace(/\?l=[\w-]+$/, '');
  if (/^https?:/.test(current)) return { url: current, isPublic: true };
  const canonical = document.querySelector<HTMLLinkElement>('link[rel="canonical"]')?.href;
  return canonical === undefined ? { url: current, isPublic: false } : { url: canonical, isPublic: true };
}

/**
 * Whether the page around this frame keeps it in a sandbox without an origin. What else is forbidden there, browsers do not
 * tell: links that open a window, saving and printing then do nothing.
 */
export function isSandboxed(): boolean {
  return origin === 'null' && location.protocol !== 'file:';
}

/**
 * In a sandbox without `allow-forms` the browser drops a form that is submitted, and says nothing to the page. No form here
 * is sent anywhere: its own handler is all that it needs. Enter in a field presses the form's button, too.
 */
export function enableSandboxedFormSubmit(): () => void {
  const submit = (event: MouseEvent): void => {
    const button = event.target instanceof Element ? event.target.closest('button[type="submit"]') : null;
    const form = button instanceof HTMLButtonElement && !button.disabled ? button.form : null;
    if (form === null || event.defaultPrevented) return;
    event.preventDefault();
    if (form.reportValidity()) form.dispatchEvent(new SubmitEvent('submit', { bubbles: true, cancelable: true }));
  };
  document.addEventListener('click', submit);
  return () => document.removeEventListener('click', submit);
}

/** The code of a frame that shows a link in another page. */
export function buildIframeHtml(url: string, title: string): string {
  // Course systems keep these attributes, and often remove a style.
  const size = 'width="100%" height="480" style="border: 0"';
  return `<iframe src="${escapeHtml(url)}" title="${escapeHtml(title)}" ${size} allow="fullscreen; clipboard-write" loading="lazy"></iframe>`;
}

/** A text that stays text, between tags and in an attribute. */
export function escapeHtml(text: string): string {
  return text.replace(/&/g, '&amp;').replace(/"/g, '&quot;').replace(/</g, '&lt;');
}
