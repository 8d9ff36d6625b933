import { LIBRARY } from 'virtual:library';
import { renderArticlePages } from './article-page.tsx';
import type { StaticPage } from './layout.tsx';
import { renderManualPages } from './manual-page.tsx';
import { renderScenePage } from './scene-page.tsx';

/** Renders the article, the manual and a page for each scene. Runs in Node, at build time. */
export async function renderPages(): Promise<StaticPage[]> {
  return [
    ...(await renderArticlePages()),
    ...renderManualPages(),
    ...(await Promise.all(LIBRARY.map(renderScenePage))),
  ];
}
