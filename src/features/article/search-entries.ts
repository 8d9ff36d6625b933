import { MANUAL_HEADINGS } from 'virtual:search/manual';
import type { SearchEntry } from '#page/store/search-entry.ts';
import { COURSE_PARTS } from '#scenario/library/course.ts';
import { toAnchor, toManualAnchor } from './anchor.ts';
import partOne from './article.md?raw';
import partTwo from './article-2.md?raw';

const EXCERPT_WORDS = 30;
/** A section follows the scene on the same topic, which is translated and opens in the page. */
const ARTICLE_BOOST = 0.95;

/** Returns an entry for each section of the article. `site` is the folder of the static pages. */
export function listArticleEntries(site: string): SearchEntry[] {
  return [
    ...listSections(partOne, site + COURSE_PARTS[0].articlePage),
    ...listSections(partTwo, site + COURSE_PARTS[1].articlePage),
  ];
}

/** Returns an entry for each page and heading of the manual. */
export function listManualEntries(openManual: (path: string) => void): SearchEntry[] {
  const createEntry = (path: string, heading: string, label: string): SearchEntry => ({
    kind: 'manual',
    id: path,
    titles: [heading],
    body: [label, 'manual'],
    getLabel: () => label,
    open: () => openManual(path),
  });

  return MANUAL_HEADINGS.flatMap(({ name, title, headings }) => [
    createEntry(`${name}/`, title, title),
    ...headings.map((heading) => createEntry(`${name}/#${toManualAnchor(heading)}`, heading, `${title}: ${heading}`)),
  ]);
}

function listSections(source: string, pageUrl: string): SearchEntry[] {
  const [, ...sections] = source.split(/^## /m);

  return sections.map((section) => {
    const [heading = '', ...paragraphs] = section.trim().split(/[\r\n]+/);
    const id = toAnchor(heading);
    const body = paragraphs.map(toPlainText);
    const rulesAndCaptions = paragraphs.filter((paragraph) => /^[>!]/.test(paragraph));
    const definedTerms = section.match(/(?<= \*)\w[\w -]*(?=\*)/g) ?? [];
    return {
      kind: 'article',
      id,
      titles: [],
      topics: [heading],
      boost: ARTICLE_BOOST,
      summary: [...rulesAndCaptions.map(toPlainText), ...definedTerms],
      body,
      excerpt: `${body.join(' ').split(' ', EXCERPT_WORDS).join(' ')} …`,
      getLabel: () => heading,
      open: () => location.assign(`${pageUrl}#${id}`),
    };
  });
}

/** Keeps the words of links, figures, mentions such as `{S1 leader 2}`, and emphasis. */
function toPlainText(markdown: string): string {
  return markdown
    .replace(/!?\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/\{(\S+) \w+ \d+\}/g, '$1')
    .replace(/^(?:>|#+|-) |[*`]/g, '');
}
