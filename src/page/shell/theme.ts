import { getPageSignal, onPageEnd } from '#scheduler/page-lifetime.ts';
import { waitForRetry } from '../store/resource-loading.ts';
import { appStore } from '../store/store.ts';

/** Keeps the document's theme, motion and language in sync with the user's preferences and the system settings. */
export function applyPreferencesToDocument(): void {
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const forcedColours = matchMedia('(forced-colors: active)');
  const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');

  const apply = (): void => {
    const { language, preferences, linkOptions } = appStore.getState();
    // Forced colours replace the page's background, but not the colours of the drawings on it.
    const theme = forcedColours.matches ? 'system' : (linkOptions.theme ?? preferences.theme);
    const { dataset } = document.documentElement;
    document.documentElement.lang = language;
    dataset['theme'] = theme === 'system' ? (dark.matches ? 'dark' : 'light') : theme;
    dataset['motion'] = reducedMotion.matches ? 'reduced' : 'full';
  };

  appStore.playhead.reducedMotion = () => document.documentElement.dataset['motion'] === 'reduced';
  for (const query of [dark, forcedColours, reducedMotion])
    query.addEventListener('change', apply, { signal: getPageSignal() });
  const unsubscribe = appStore.subscribe((state, before) => {
    const isSame = state.preferences === before.preferences && state.linkOptions === before.linkOptions;
    if (!isSame || state.language !== before.language) apply();
  });
  onPageEnd(unsubscribe);
  apply();
}

/** Requests failed stylesheets again, because Vite's `import()` helper requests each one only once. */
export function retryFailedStylesheets(): void {
  addEventListener('error', ({ target }) => void reloadStylesheet(target), { capture: true, signal: getPageSignal() });
  // Module scripts wait for the page's own stylesheets, so any that are missing at this point have failed.
  const isStyled = getComputedStyle(document.documentElement).getPropertyValue('--text') !== '';
  if (!isStyled) for (const link of document.querySelectorAll('link')) void reloadStylesheet(link);
}

async function reloadStylesheet(failed: EventTarget | null): Promise<void> {
  if (!(failed instanceof HTMLLinkElement) || failed.rel !== 'stylesheet') return;
  await waitForRetry();
  failed.replaceWith(failed.cloneNode());
}
