import { onPageEnd, setPageTimeout } from '#scheduler/page-lifetime.ts';
import { findSavedLectureElement, isHomeHash } from '../store/view/page-url.ts';

/** The longest time for which the static frame covers an app whose parts are still loading. */
const MAX_WAIT_MS = 1000;

const PREVIEW_FADE_MS = 150;

function isPictureComplete(root: HTMLElement): boolean {
  return root.querySelector('main .region') !== null && root.querySelector('main [data-coming]') === null;
}

/** Resolves once the app's picture is complete. */
export function waitForCompletePicture(root: HTMLElement): Promise<void> {
  return new Promise((resolve) => {
    const finish = (): void => {
      disconnect();
      cancelTimer();
      resolve();
    };
    const observer = new MutationObserver(() => {
      if (isPictureComplete(root)) finish();
    });
    const cancelTimer = setPageTimeout(finish, MAX_WAIT_MS);
    const disconnect = onPageEnd(() => observer.disconnect());
    observer.observe(root, { childList: true, subtree: true });
  });
}

/** Removes the static picture that the build has put into index.html (scripts/vite/first-frame.ts). */
export function removeFirstFrame(): void {
  document.getElementById('first-frame')?.remove();
}

/** A run that has a preview is free play, whose controls work without the story. */
export function hasRunPreview(): boolean {
  return document.getElementById('preview') !== null && location.hash.startsWith('#/run');
}

/** Removes a link's preview (src/page/preview) once the link is open and the app has drawn it. */
export async function removePreview(root: HTMLElement, linkOpened: Promise<unknown>): Promise<void> {
  const preview = document.getElementById('preview');
  if (preview === null) return;

  // The seek to the moment and the note follow the app's first picture, which the preview covers for a limited time.
  preview.toggleAttribute('data-covers-app', true);
  await Promise.race([linkOpened, new Promise<void>((resolve) => setPageTimeout(resolve, MAX_WAIT_MS))]);
  if (!isPictureComplete(root)) await waitForCompletePicture(root);

  const durationMs = matchMedia('(prefers-reduced-motion: reduce)').matches ? 0 : PREVIEW_FADE_MS;
  await preview.animate({ opacity: 0 }, durationMs).finished;
  preview.remove();
}

/** Keeps the notice of what is opening (scripts/vite/opening-notice.ts) until the app has something in its place. */
export function removeOpeningNoticeWhenReady(root: HTMLElement): void {
  const observer = new MutationObserver(() => {
    const isWaiting = root.querySelector('.shell-opening, .shell-place') !== null;
    if (isWaiting && root.querySelector('main > :not([hidden])') === null) return;

    disconnect();
    document.getElementById('opening')?.remove();
    document.documentElement.removeAttribute('data-opening');
  });
  const disconnect = onPageEnd(() => observer.disconnect());
  observer.observe(root, { childList: true, subtree: true });
}

/** Returns whether the address asks for the first screen, and not for a link, a route, an earlier session or a saved lecture. */
export function isFirstVisitUrl(): boolean {
  return isHomeHash(location.hash) && history.state === null && findSavedLectureElement() === null;
}
