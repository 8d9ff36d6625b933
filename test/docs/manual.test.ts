import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { describe, expect, test } from 'vitest';
import { toManualAnchor } from '#features/article/anchor.ts';
import { FEATURE_CLI_COMMANDS } from '#features/commands.ts';
import { listSubcommands } from '#package/cli/command.ts';
import { drawLegendPicture, LEGEND_PICTURE } from '../../scripts/docs/legend.ts';
import { PAGES_WITH_TABLES, regenerateTables } from '../../scripts/docs/tables.ts';
import RARE_COMMANDS from '../../scripts/more/commands.json' with { type: 'json' };
import { isInDeletedPlugin, listManualPages, listSourceFiles, listTestFiles } from '../project-files.ts';
import RELEASED_ANCHORS from './released-anchors.json' with { type: 'json' };

const PAGES = ['README.md', 'CHANGELOG.md', ...listSourceFiles(/README\.md$/), ...listManualPages()];
const CODE_FILES = listTestFiles(/\.(?:tsx?|css)$/);

const isMissing = (path: string): boolean => !existsSync(path) && !isInDeletedPlugin(path);

/** The anchors of a page's headings, as GitHub makes them. */
function listAnchors(page: string): string[] {
  return [...readFileSync(page, 'utf8').matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) => toManualAnchor(heading));
}

/** The anchors that stand in for a page's former headings. */
function listFormerAnchors(page: string): string[] {
  return [...readFileSync(page, 'utf8').matchAll(/<a id="([^"]+)"><\/a>/g)].map(([, anchor = '']) => anchor);
}

/** Whether a link leads to a file and, if it names one, to a heading in it. */
function isValidLink(page: string, link: string): boolean {
  const [path = '', anchor] = link.split('#');
  const file = path === '' ? page : join(dirname(page), path);
  if (isInDeletedPlugin(file)) return true;
  return existsSync(file) && (anchor === undefined || listAnchors(file).includes(anchor));
}

test.each(PAGES_WITH_TABLES)('the tables of %s match the code (npm run docs regenerates them)', (page) => {
  const text = readFileSync(page, 'utf8');
  expect(regenerateTables(text)).toBe(text);
});

test('the contents link to every page of the manual', () => {
  const contents = readFileSync('docs/README.md', 'utf8');
  const pages = PAGES.filter((page) => page.includes('docs/') && page !== 'docs/README.md');
  expect(pages.filter((page) => !contents.includes(`](${posix.relative('docs', page)})`))).toEqual([]);
});

test.each(Object.entries(RELEASED_ANCHORS))('every released anchor of %s leads somewhere', (page, released) => {
  if (isInDeletedPlugin(page)) return;
  const anchors = [...listAnchors(page), ...listFormerAnchors(page)];
  expect(released.filter((anchor) => !anchors.includes(anchor))).toEqual([]);
});

test('every page of the manual that the source names exists', () => {
  const sources = listSourceFiles(/\.(tsx?|css)$/);
  const named = sources.flatMap(
    (file) => readFileSync(file, 'utf8').match(/(?:plugins\/\w+\/)?docs\/[\w/-]+\.md/g) ?? [],
  );
  expect(named.length).toBeGreaterThan(0);
  expect(named.filter((page) => !existsSync(page))).toEqual([]);
});

test('each rare command runs a file that exists', () => {
  const commands: readonly { readonly runs: readonly string[] }[] = Object.values(RARE_COMMANDS).flatMap(Object.values);
  const files = commands.flatMap(({ runs }) => runs.filter((word) => word.includes('/')));
  expect(files.length).toBeGreaterThan(0);
  expect(files.filter(isMissing)).toEqual([]);
});

describe.each(PAGES)('%s', (page) => {
  const text = readFileSync(page, 'utf8');

  test('has no broken links', () => {
    const links = [...text.matchAll(/\]\(([^)\s]+)\)/g)].map(([, link = '']) => link);
    expect(links.filter((link) => !/^https?:/.test(link) && !isValidLink(page, link))).toEqual([]);
  });

  test('names only commands and source files that exist', () => {
    const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { readonly scripts: object };
    const commands = [...text.matchAll(/(?:`|^)npm (?:run (?:--silent )?)?([a-z:]+)/gm)].map(([, name = '']) => name);
    const npmsOwn = ['ci', 'install', 'pack', 'publish'];
    expect(commands.filter((name) => !npmsOwn.includes(name) && !Object.hasOwn(scripts, name))).toEqual([]);
    const rare = Object.values(RARE_COMMANDS).flatMap(Object.keys);
    const named = [...text.matchAll(/npm run more -- ([\w-]+)/g)].map(([, name = '']) => name);
    expect(named.filter((name) => !rare.includes(name))).toEqual([]);
    const files = [...text.matchAll(/\b(?:plugins|src|test|scripts)\/[\w./-]*\w/g)].map(([file]) => file);
    expect(files.filter(isMissing)).toEqual([]);
  });

  test('names only files that exist, also where it leaves out their folders', () => {
    const names = [...text.matchAll(/`(\w[\w./-]*\.(?:tsx?|mjs|css))`/g)].map(([, name = '']) => name);
    const isKnown = (name: string) => !isMissing(name) || CODE_FILES.some((file) => file.endsWith(`/${name}`));
    expect(names.filter((name) => !isKnown(name))).toEqual([]);
  });

  // The manual may still mention the subcommands of deleted plugins.
  test.runIf(existsSync('plugins'))('names only subcommands of raftlight that exist', () => {
    const known = ['help', ...listSubcommands(FEATURE_CLI_COMMANDS).map(({ name }) => name)];
    const uses = text.matchAll(/(?:(?:`|^|\$ |npx )raftlight|npm run (?:--silent )?sim --) ([a-z]+)[\s`]/gm);
    expect([...uses].map(([, name = '']) => name).filter((name) => !known.includes(name))).toEqual([]);
  });
});

test('the figures in the README are those of the measurements', () => {
  const listResults = (page: string): string[][] =>
    [...readFileSync(page, 'utf8').matchAll(/^\|[^|]+\|([^|]*\d[^|]*)\|/gm)].map(
      ([, result = '']) => result.match(/\d+(?:[.,]\d+)*/g) ?? [],
    );
  const measured = listResults('docs/reference/figures.md');
  const repeated = listResults('README.md');

  expect(repeated.length).toBeGreaterThan(0);
  for (const numbers of repeated) expect(measured.map((row) => row.slice(0, numbers.length))).toContainEqual(numbers);
});

test('the picture of the legend is up to date: npm run docs', () => {
  expect(readFileSync(LEGEND_PICTURE, 'utf8')).toBe(drawLegendPicture());
});
