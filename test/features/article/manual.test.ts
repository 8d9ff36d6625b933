import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { MANUAL_PAGES } from 'virtual:manual';
import { expect, test, vi } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { renderManualPages } from '#features/article/build/manual-page.tsx';
import { listManualEntries } from '#features/article/search-entries.ts';
import { labels } from '#features/article/texts/en/labels.ts';
import { describeDraft } from '#languages/script/describe/script-draft.ts';
import { readDraft } from '#languages/script/model/draft.ts';
import { en } from '#languages/script/texts/english.ts';
import RELEASED_ANCHORS from '../../docs/released-anchors.json' with { type: 'json' };
import { listManualPages } from '../../project-files.ts';

const SITE = 'https://example.org/courses/raft/';
const pages = renderManualPages();

function exists(url: string) {
  const [path = '', anchor] = url.replace(SITE, '').split('#');
  if (path === '' || path === 'article/') return true;

  return pages.some((page) => {
    if (page.path === path) return anchor === undefined || page.body.includes(`id="${anchor}"`);
    return page.files?.some((file) => existsSync(file) && page.path + basename(file) === path);
  });
}

test('each of the users’ pages has a folder of its own', () => {
  const forUsers = listManualPages().filter(
    (file) => file !== 'docs/README.md' && file.includes('docs/') && !file.includes('contributing/'),
  );
  expect(MANUAL_PAGES.map(({ file }) => file)).toEqual(expect.arrayContaining(forUsers));
  expect(new Set(pages.map(({ path }) => path)).size).toBe(pages.length);
});

test.each(pages)('$path has no broken link or picture on a site in a subfolder', ({ path, body }) => {
  const links = [...body.matchAll(/<(?:a|img) [^>]*?(?:href|src)="([^"]*)"/g)].map(([, link = '']) => link);
  const own = links.filter((link) => !link.startsWith('https:')).map((link) => new URL(link, SITE + path).href);
  expect(own.length).toBeGreaterThan(MANUAL_PAGES.length);
  expect(own.filter((url) => !exists(url))).toEqual([]);
});

test.each(MANUAL_PAGES)('the site keeps every released anchor of $name', ({ name, file }) => {
  const released: Readonly<Record<string, readonly string[]>> = RELEASED_ANCHORS;
  expect(released[file]?.filter((anchor) => !exists(`${SITE}manual/${name}/#${anchor}`)) ?? []).toEqual([]);
});

test('help, the palette and a script’s messages lead to headings that exist', () => {
  const scripts = ['wait 200ms', 'with: clientRetries=2\nS1 wins'];
  const cited = scripts.flatMap((text) => [
    ...describeDraft(runToCompletion(readDraft(text)), en).manualPaths.values(),
  ]);
  expect(cited).toHaveLength(scripts.length);

  const paths = [...cited, ...Object.keys(labels.manualPages), ...listManualEntries(vi.fn()).map(({ id }) => id)];
  expect(paths.filter((path) => !exists(`${SITE}manual/${path}`))).toEqual([]);
});
