import { loadFeatures, providePagePorts } from '#page/extensions.ts';
import { type PageOptions, type RunningPage, startPage } from '#page/shell/start-page.tsx';

const features = await loadFeatures();

let page: RunningPage | null = null;

/**
 * Starts a new page in place of the running one. test/setup.ts does so before each test. By default the page renders
 * nothing and ignores its address, so that the test chooses the run and the components.
 */
export function startTestPage(options: Partial<PageOptions> = {}): Promise<void> {
  providePagePorts();
  page = startPage({
    loadFeatures: () => Promise.resolve(features),
    container: null,
    followsAddress: false,
    ...options,
  });
  return page.ready;
}

export function stopTestPage(): void {
  page?.stop();
}
