import { FEATURES } from '#features/list.ts';
import { type PageOptions, type RunningPage, startPage } from '#page/shell/start-page.tsx';

let page: RunningPage | null = null;

/**
 * Starts a new page in place of the running one. test/setup.ts does so before each test. By default the page renders
 * nothing and ignores its address, so that the test chooses the run and the components.
 */
export function startTestPage(options: Partial<PageOptions> = {}): Promise<void> {
  page = startPage({
    loadFeatures: () => Promise.resolve(FEATURES),
    container: null,
    followsAddress: false,
    ...options,
  });
  return page.ready;
}

export function stopTestPage(): void {
  page?.stop();
}
