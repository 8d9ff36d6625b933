import { MANUAL_PAGES, type ManualPage } from 'virtual:manual';
import { Marked, Renderer, type RendererObject } from 'marked';
import { escapeHtml } from '#base/escape-html.ts';
import { formatScriptLink } from '#scenario/links/handwritten-link.ts';
import { toManualAnchor } from '../anchor.ts';

/** The app, relative to a page of the manual. */
export const APP_ROOT = '../../';

/** A whole link, as opposed to a pattern such as `#/scene/<id>` or `#/run/v2.…`. */
const EXAMPLE_LINK = /^#\/\w[^\s<…]*$/;

interface RenderedMarkdown {
  readonly html: string;
  /** The pictures and downloads that must be copied beside the page, by their paths in the project. */
  readonly files: readonly string[];
}

/** Renders a page of the manual. Its links lead to the site's pages, and its examples open in the app. */
export function renderManualMarkdown(page: ManualPage): RenderedMarkdown {
  const files = new Set<string>();

  /** Returns null for a page that is for contributors, which the site does not have. */
  const toSiteHref = (href: string): string | null => {
    if (/^(?:https?:|#)/.test(href)) return href;

    const { file, hash } = resolveHref(href, page);
    if (!file.endsWith('.md')) {
      files.add(file);
      return file.replace(/.*\//, '');
    }

    const target = MANUAL_PAGES.find((other) => other.file === file);
    return target === undefined ? null : `../${target.name}/${hash}`;
  };

  const links: RendererObject = {
    link({ href, tokens }) {
      const label = this.parser.parseInline(tokens);
      const target = toSiteHref(href);
      if (target === null) return `${label} (<code>${resolveHref(href, page).file}</code> in the source code)`;
      return `<a href="${escapeHtml(target)}">${label}</a>`;
    },
    // A screenshot is too small to read on a phone, so it links to itself.
    image({ href, text }) {
      const source = escapeHtml(toSiteHref(href) ?? '');
      return `<a href="${source}"><img src="${source}" alt="${escapeHtml(text)}"></a>`;
    },
  };

  const html = new Marked({ renderer: { ...BLOCKS, ...links } }).parse(page.source, { async: false });
  return { html, files: [...files] };
}

function resolveHref(href: string, from: ManualPage): { file: string; hash: string } {
  const { pathname, hash } = new URL(href, `file:///${from.file}`);
  return { file: pathname.slice(1), hash };
}

function linkToApp(hash: string, html: string): string {
  return `<a href="${APP_ROOT}${escapeHtml(hash)}">${html}</a>`;
}

/** Code and tables scroll sideways on a phone, so they must be reachable by keyboard. */
const BLOCKS: RendererObject = {
  heading({ depth, text, tokens }) {
    const id = toManualAnchor(text);
    return `<h${depth} id="${id}"><a href="#${id}">${this.parser.parseInline(tokens)}</a></h${depth}>`;
  },
  codespan({ text }) {
    const code = `<code>${escapeHtml(text)}</code>`;
    return EXAMPLE_LINK.test(text) ? linkToApp(text, code) : code;
  },
  code({ text, lang = '' }) {
    const block = `<pre tabindex="0"><code>${escapeHtml(text)}</code></pre>`;
    const fileName = /\S+\.\w+$/.exec(lang)?.[0];
    if (fileName === undefined) return block;

    const opener = fileName.endsWith('.raft') ? linkToApp(formatScriptLink(text, null, {}), 'Open this script') : '';
    return `<div><p class="manual-file"><code>${escapeHtml(fileName)}</code> ${opener}</p>${block}</div>`;
  },
  table(token) {
    return `<div class="manual-table" tabindex="0">${Renderer.prototype.table.call(this, token)}</div>`;
  },
};
