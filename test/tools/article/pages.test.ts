import { LIBRARY } from 'virtual:library';
import { describe, expect, test } from 'vitest';
import { createRasterizer } from '../../../scripts/vite/rasterize.ts';
import { renderDocument, renderSitemap } from '../../../scripts/vite/static-pages.ts';
import { parseLink } from '../../../src/run/scenario/link.ts';
import { deflateCompression } from '../../../src/runner/compression.ts';
import { renderArticlePage } from '../../../src/tools/article/build/article-page.tsx';
import { renderScenePage } from '../../../src/tools/article/build/scene-page.tsx';
import { sampleCases } from '../../full-suite.ts';
import { ARTICLE } from './figures.ts';

const ASSETS = { script: 'article/assets/main.js', styles: 'article/assets/main.css' };
const article = await renderArticlePage();

function listLinks(html: string): string[] {
  return [...html.matchAll(/href="([^"]+)"/g)].map(([, link = '']) => link.replaceAll('&amp;', '&'));
}

describe('the article', () => {
  test('has no mention or figure left unexpanded', () => {
    expect(article.body).not.toMatch(/[{}]|<img/);
    expect(article.body.match(/<figure/g)).toHaveLength(ARTICLE.match(/^!\[/gm)?.length ?? 0);
  });

  test('links only to anchors that exist, and to runs that open', async () => {
    const links = listLinks(article.body);
    const anchors = links.filter((link) => link.startsWith('#'));
    expect(anchors.filter((link) => !article.body.includes(`id="${link.slice(1)}"`))).toEqual([]);
    const runs = links.filter((link) => /^\.\.\/#\/(run|scene)/.test(link));
    expect(runs.length).toBeGreaterThan(15);
    for (const link of runs) {
      const parsed = await parseLink(link.slice('../'.length), deflateCompression);
      expect(parsed.ok && parsed.value.screen !== 'damaged', link).toBe(true);
    }
  });

  test('has a preview image of 1200 x 630 pixels', async () => {
    const png = Buffer.from((await createRasterizer())(article.preview));
    expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([1200, 630]);
  });
});

test.each(sampleCases(LIBRARY, 12))(
  'the page of the scene $id folds away an answer for each question',
  async (scene) => {
    const { body, path } = await renderScenePage(scene);
    expect(path).toBe(`scene/${scene.id}/`);
    expect(listLinks(body)).toContain(`../../#/scene/${scene.id}`);
    expect(body.match(/<details><summary>/g) ?? []).toHaveLength(scene.questions.length);
  },
);

describe('the head', () => {
  const page = { ...article, path: 'scene/a/', title: 'A "<b>" & B', isLive: false };

  test('has the tags that need an address only if there is one', () => {
    expect(renderDocument(page, ASSETS, null)).not.toMatch(/og:image|canonical/);
    const html = renderDocument(page, ASSETS, 'https://example.org/raft/');
    expect(html).toContain('<meta property="og:image" content="https://example.org/raft/scene/a/preview.png">');
    expect(html).toContain('<link rel="canonical" href="https://example.org/raft/scene/a/">');
    expect(html).toContain('<link rel="stylesheet" href="../../article/assets/main.css">');
  });

  test('keeps a title as text', () => {
    expect(renderDocument(page, ASSETS, null)).toContain('content="A &quot;&lt;b>&quot; &amp; B"');
  });
});

test('the sitemap lists the app and each page', () => {
  const xml = renderSitemap('https://example.org/raft/', ['article/']);
  const urls = [...xml.matchAll(/<loc>(.*)<\/loc>/g)].map(([, url]) => url);
  expect(urls).toEqual(['https://example.org/raft/', 'https://example.org/raft/article/']);
});
