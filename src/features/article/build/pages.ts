import { LIBRARY } from 'virtual:library';
import { renderArticlePages } from './article-page.tsx';
import type { StaticPage } from './layout.tsx';
import { renderScenePage } from './scene-page.tsx';

/** Renders the article and a page for each scene. Runs in Node, at build time. */
export async function renderPages(): Promise<StaticPage[]> {
  return [...(await renderArticlePages()), ...(await Promise.all(LIBRARY.map(renderScenePage)))];
}
