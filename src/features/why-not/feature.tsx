import { lazyComponent } from '#page/loading/lazy-component.ts';
import type { Feature } from '#page/store/feature.ts';

/** Explains why something has not happened, and what would help. The debugger's details show its answers. */
export const whyNotFeature: Feature = {
  panes: { repairs: lazyComponent(() => import('./view/repair-suggestions.tsx')) },
};
