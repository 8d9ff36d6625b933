import { lazyModule } from '#base/lazy-module.ts';

/** The page loads this before it opens a link or a file. A first visit does not wait for it. */
export const runAnalysis = lazyModule(() => import('./run-analysis-functions.ts'));

/** The automatic speed follows the story, and loads with it. */
export const pacer = lazyModule(() => import('./playback/pacer.ts'));
