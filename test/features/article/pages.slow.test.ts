import { LIBRARY, type ListedScene } from 'virtual:library';
import { assert, describe, expect, test } from 'vitest';
import { renderArticlePages } from '#features/article/build/article-page.tsx';
import { renderScenePage } from '#features/article/build/scene-page.tsx';
import { parseLink } from '#scenario/links/link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { createRasterizer } from '../../../scripts/vite/rasterize.ts';
import { renderDocument, renderSitemap } from '../../../scripts/vite/static-pages.ts';
import { sampleCases } from '../../level.ts';
import { ARTICLE, ARTICLE_PARTS } from './figures.ts';

const ASSETS = { script: 'article/assets/main.js', styles: 'article/assets/main.css' };
const [article, partTwo] = await renderArticlePages();
assert(article !== undefined && partTwo !== undefined);
const rasterize = await createRasterizer();

const PUBLISHED_ANCHORS = `
  raft-by-breaking-it one-server-one-value copies-drift-apart somebody-has-to-decide is-anybody-there votes
  terms breaking-ties why-a-majority the-log when-is-it-done two-leaders repairing-logs the-stale-candidate
  the-last-trap all-of-it-on-one-page every-server a-follower a-candidate a-leader where-to-go-from-here
  figure-one-server figure-three-copies figure-one-order figure-leader-crashes figure-heartbeats
  figure-two-time-out figure-one-vote figure-terms figure-forgotten-vote figure-split-vote figure-quorum
  figure-log figure-copies figure-crash-window figure-two-leaders figure-log-check figure-repair
  figure-stale-candidate figure-figure-8 figure-own-term`
  .trim()
  .split(/\s+/);

function listLinks(html: string): string[] {
  return [...html.matchAll(/href="([^"]+)"/g)].map(([, link = '']) => link.replaceAll('&amp;', '&'));
}

describe.each([
  { ...article, source: ARTICLE_PARTS[0], minRuns: 16 },
  { ...partTwo, source: ARTICLE_PARTS[1], minRuns: 13 },
])('the page $path', ({ body, preview, source = '', minRuns }) => {
  test('has no mention or figure left unexpanded', () => {
    // Figures write a configuration in braces.
    expect(body.replace(/<figure.*?<\/figure>/gs, '')).not.toMatch(/[{}]|<img/);
    expect(body.match(/<figure/g)).toHaveLength(source.match(/^!\[/gm)?.length ?? 0);
  });

  test('links only to anchors that exist, and to runs that open', async () => {
    const links = listLinks(body);
    const anchors = links.filter((link) => link.startsWith('#'));
    expect(anchors.filter((link) => !body.includes(`id="${link.slice(1)}"`))).toEqual([]);
    const runs = links.filter((link) => /^\.\.\/#\/(run|scene)/.test(link));
    expect(runs.length).toBeGreaterThanOrEqual(minRuns);
    for (const link of runs) {
      const parsed = await parseLink(link.slice('../'.length), deflateCompression);
      expect(parsed.ok && parsed.value.screen !== 'damaged', link).toBe(true);
    }
  });

  test('has a preview image of 1200 x 630 pixels', () => {
    const png = Buffer.from(rasterize(preview ?? ''));
    expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([1200, 630]);
  });
});

test('the article keeps the anchors that have been published', () => {
  expect(PUBLISHED_ANCHORS.filter((anchor) => !article.body.includes(`id="${anchor}"`))).toEqual([]);
});

test('part two numbers its chapters from 9, and leads into its own playlist', () => {
  const chapters = [...partTwo.body.matchAll(/data-chapter="(\d+)"/g)].map(([, number]) => Number(number));
  expect(chapters).toEqual([9, 9, 9, 10, 10, 10, 11, 11, 11]);
  expect(listLinks(partTwo.body).filter((link) => link.endsWith('?list=course-2'))).toHaveLength(3);
});

const isScript = ({ id }: ListedScene): boolean => ['voting-from-a-snapshot', 'rival-changes'].includes(id);

test.each(LIBRARY.filter(isScript))(
  'the page of the script $id has its lines as stops, and their answer',
  async (scene) => {
    const { body } = await renderScenePage(scene);
    expect(body.match(/<li>S\d /g)?.length).toBeGreaterThan(4);
    expect(body.match(/class="scene-answer">(Yes|No)</g)).toHaveLength(1);
  },
);

test.each(
  sampleCases(
    LIBRARY.filter((scene) => !isScript(scene)),
    12,
    'release',
  ),
)('the page of the scene $id folds away an answer for each question', async (scene) => {
  const { body, path } = await renderScenePage(scene);
  expect(path).toBe(`scene/${scene.id}/`);
  expect(listLinks(body)).toContain(`../../#/scene/${scene.id}`);
  expect(body.match(/<details><summary>/g) ?? []).toHaveLength(scene.questions.length);
});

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

test('no section opens by pointing at the text before it, since the course enters the article at its headings', () => {
  const openings = [...ARTICLE.matchAll(/^## .*\n\n(.*)/gm)].map(([, paragraph = '']) => paragraph);
  expect(openings.length).toBeGreaterThan(8);
  expect(openings.filter((paragraph) => /^(That|This|These|Those|It|Here) /.test(paragraph))).toEqual([]);
});
