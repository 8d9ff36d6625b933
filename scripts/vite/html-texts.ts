import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import type english from '#texts/en/html.json';
import { type Language, listLanguages } from '#texts/languages.ts';

/** Returns the texts that a language shows without the application's code. */
export function readHtmlTexts(language: Language): typeof english {
  const file = new URL(`../../src/texts/${language}/html.json`, import.meta.url);
  return JSON.parse(readFileSync(file, 'utf8')) as typeof english;
}

/** Returns an ES5 expression that does what `matchLanguageTag` does to the expression `tag`, or else gives `fallback`. */
export function buildLanguageMatcher(tag: string, fallback: Language | null = 'en'): string {
  const byPrimarySubtag = Object.fromEntries(
    listLanguages().map((language) => [language.replace(/-.*/, ''), language]),
  );
  return `(${JSON.stringify(byPrimarySubtag)}[(${tag}).toLowerCase().split('-')[0]] || ${JSON.stringify(fallback)})`;
}

/** Replaces the comment `<!-- name -->` with a paragraph in each language. */
function insertText(html: string, name: 'notLoaded' | 'notFound'): string {
  const paragraphs = listLanguages().map((language) => `<p lang="${language}">${readHtmlTexts(language)[name]}</p>`);
  return html.replace(`<!-- ${name} -->`, () => paragraphs.join(''));
}

/** Writes the notice that index.html shows while the application does not load. */
export function notLoadedNoticePlugin(): Plugin {
  return { name: 'not-loaded-notice', transformIndexHtml: (html) => insertText(html, 'notLoaded') };
}

/** Emits the page that hosts serve for unknown addresses. */
export function notFoundPagePlugin(): Plugin {
  return {
    name: 'not-found-page',
    apply: 'build',
    buildStart() {
      const template = readFileSync(new URL('404.html', import.meta.url), 'utf8');
      this.emitFile({ type: 'asset', fileName: '404.html', source: insertText(template, 'notFound') });
    },
  };
}
