import { fileURLToPath } from 'node:url';
import { type Plugin, runnerImport } from 'vite';
import { findCurrentLeader } from '../../src/engine/cluster/leader.ts';
import type { World } from '../../src/engine/cluster/types.ts';
import { FIRST_MOMENT_US, firstMoment } from '../../src/page/state/first-moment.ts';
import type { shell } from '../../src/texts/en/first.ts';
import { type Language, listLanguages } from '../../src/texts/languages.ts';
import { BROWSER_CHECK } from './browsers.ts';
import { buildLanguageMatcher } from './html-texts.ts';

const MODULE = '/src/page/state/first-moment.ts';

/**
 * Simulates the start of the first visit's run at build time, so that the page can show it immediately. The engine
 * loads during the first render.
 */
export function precomputedStatePlugin(): Plugin {
  return {
    name: 'first-moment',
    apply: 'build',
    load: (id) =>
      id.endsWith(MODULE)
        ? `export const FIRST_MOMENT_US = ${FIRST_MOMENT_US}; export const firstMoment = ${JSON.stringify(firstMoment)};`
        : null,
  };
}

/** Picks the first sentence before the first paint; links and restored sessions show none. ES5, as it ships with the browser check. */
const EARLY_SCRIPT = `document.documentElement.dataset.early = location.hash.length > 2 || history.state ? '' :
  ${buildLanguageMatcher('(/[?&]l=([\\w-]+)/.exec(location.href) || [])[1] || navigator.language')};
if (matchMedia('(prefers-color-scheme: dark)').matches) document.documentElement.dataset.theme = 'dark';`;

/** Hides the first sentence in all languages but the one that `EARLY_SCRIPT` has picked. */
const EARLY_STYLE = listLanguages()
  .map((language) => `:root:not([data-early="${language}"]) #early > :lang(${language}) { display: none }`)
  .join('\n');

async function renderFirstSentence(language: Language, leader: string): Promise<string> {
  const file = fileURLToPath(new URL(`../../src/texts/${language}/first.ts`, import.meta.url));
  // Node 20 cannot import TypeScript by itself.
  const { module } = await runnerImport<{ readonly shell: typeof shell }>(file);
  return `<p class="first-hint" lang="${language}">${module.shell.hint(leader)}</p>`;
}

/** Writes the first sentence into index.html, so that it shows before the application has loaded. */
export function inlineFirstSentencePlugin(): Plugin {
  const { world } = JSON.parse(firstMoment) as { readonly world: World };
  const leader = `S${findCurrentLeader(world)?.host.address}`;
  return {
    name: 'first-sentence',
    apply: 'build',
    buildStart() {
      // The content security policy forbids inline scripts. This file loads in parallel with the styles, so it adds no
      // delay.
      this.emitFile({ type: 'asset', fileName: 'early.js', source: `${BROWSER_CHECK}\n${EARLY_SCRIPT}` });
    },
    async transformIndexHtml(html) {
      const sentences = await Promise.all(listLanguages().map((language) => renderFirstSentence(language, leader)));
      return {
        html: html.replace('<div id="root">', `$&<div id="early" class="first-words">${sentences.join('')}</div>`),
        tags: [
          { tag: 'style', children: EARLY_STYLE, injectTo: 'head' },
          { tag: 'script', attrs: { src: './early.js' }, injectTo: 'head' },
        ],
      };
    },
  };
}
