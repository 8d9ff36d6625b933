import { Marked, type Token, type TokenizerAndRendererExtension, type Tokens } from 'marked';
import { renderToStaticMarkup } from 'react-dom/server';
import { getTermCssVariables } from '#picture/marks/term-pattern.ts';
import { COURSE_PARTS, type CoursePart } from '#scenario/library/course.ts';
import { toAnchor } from '../anchor.ts';
import partOne from '../article.md?raw';
import partTwo from '../article-2.md?raw';
import { loadFigure } from '../figure-run.ts';
import { runFigure } from '../model/figure.ts';
import { drawPanels } from '../pictures/draw.ts';
import { findChapterNumber, renderCourseLink } from './course-link.tsx';
import { renderFigure } from './figure.tsx';
import { Contents, renderBody, type StaticPage } from './layout.tsx';
import { drawPreview } from './preview.ts';

interface Article {
  /** Markdown that begins with a title and a summary. */
  readonly source: string;
  readonly part: CoursePart;
  /** The figure in its link preview. */
  readonly previewFigure: string;
}

const ARTICLES: readonly Article[] = [
  { source: partOne, part: COURSE_PARTS[0], previewFigure: 'two-leaders' },
  { source: partTwo, part: COURSE_PARTS[1], previewFigure: 'three-to-five' },
];

/** `{S1 leader 2}` and `{x=7 committed 1}` are words that look like their thing in the picture, in a term's colour. */
const mentions: TokenizerAndRendererExtension = {
  name: 'mention',
  level: 'inline',
  start: (text) => text.indexOf('{'),
  tokenizer: (text) => {
    const [raw, word, look, term] = /^\{(\S+) (\w+) (\d+)\}/.exec(text) ?? [];
    return raw === undefined ? undefined : { type: 'mention', raw, word, look, term };
  },
  renderer: (token) => {
    const { word, look, term } = token as Token & Record<'word' | 'look' | 'term', string>;
    const kind = word.includes('=') ? 'entry' : 'server';
    return renderToStaticMarkup(
      <span className={`mention mention-${kind}`} data-look={look} style={getTermCssVariables(Number(term))}>
        {word}
      </span>,
    );
  },
};

function createMarkdown({ source, part }: Article): Marked {
  const sectionAnchors = (source.match(/^## .*/gm) ?? []).map(toAnchor);
  return new Marked({
    extensions: [mentions],
    renderer: {
      heading({ depth, text, tokens }) {
        const id = toAnchor(text);
        const chapter = findChapterNumber(part, id, sectionAnchors);
        const label = chapter === null ? '' : ` data-chapter="${chapter}"`;
        return `${renderCourseLink(part, id)}<h${depth} id="${id}"${label}><a href="#${id}">${this.parser.parseInline(tokens)}</a></h${depth}>`;
      },
    },
  });
}

/** A paragraph that consists of `![description](figures/NAME.json)` is a figure. A second line is its legend. */
async function expandFigure(token: Token, markdown: Marked): Promise<Token> {
  const [, description = '', name, legend] =
    /^!\[(.+)\]\(figures\/([\w-]+)\.json\)(?:\n(.+))?\s*$/.exec(token.raw) ?? [];
  if (name === undefined) return token;

  const legendHtml = legend === undefined ? undefined : await markdown.parseInline(legend);
  const text = await renderFigure(name, description, legendHtml);
  return { type: 'html', raw: token.raw, block: true, pre: false, text };
}

/** Renders a page for each part of the article. */
export function renderArticlePages(): Promise<StaticPage[]> {
  return Promise.all(ARTICLES.map(renderArticlePage));
}

/** The table of contents comes before the first section. */
async function renderArticlePage(article: Article): Promise<StaticPage> {
  const { source, part, previewFigure } = article;
  const markdown = createMarkdown(article);
  const tokens = markdown.lexer(source).filter(({ type }) => type !== 'space');
  const [{ text: title }, { text: description }] = tokens as [Tokens.Heading, Tokens.Paragraph];
  const sections = tokens.filter((token): token is Tokens.Heading => token.type === 'heading' && token.depth === 2);
  const blocks = await Promise.all(tokens.map((token) => expandFigure(token, markdown)));
  const first = blocks.indexOf(sections[0] as Token);
  const html = [
    markdown.parser(blocks.slice(0, first)),
    renderToStaticMarkup(<Contents headings={sections.map(({ text }) => text)} toId={toAnchor} />),
    markdown.parser(blocks.slice(first)),
  ].join('');
  // biome-ignore lint/security/noDangerouslySetInnerHtml: rendered from the project's own Markdown
  const body = renderBody('../', <main className="pane prose article" dangerouslySetInnerHTML={{ __html: html }} />);
  const preview = drawPreview(title, drawPanels(runFigure(await loadFigure(previewFigure))).slice(0, 1));
  return { path: part.articlePage, title, description, body, isLive: true, preview };
}
