import type { Plugin } from 'vite';
import { findCurrentLeader } from '../../src/engine/cluster/leader.ts';
import type { World } from '../../src/engine/cluster/types.ts';
import { FIRST_MOMENT_US, firstMoment } from '../../src/page/state/first-moment.ts';
import { shell as english } from '../../src/texts/en/first.ts';
import { shell as chinese } from '../../src/texts/zh-Hans/first.ts';
import { BROWSER_CHECK } from './browsers.ts';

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
  /^zh/i.test((/[?&]l=([\\w-]+)/.exec(location.href) || [])[1] || navigator.language) ? 'zh-Hans' : 'en';
if (matchMedia('(prefers-color-scheme: dark)').matches) document.documentElement.dataset.theme = 'dark';`;

/** Writes the first sentence into index.html, so that it shows before the application has loaded. */
export function inlineFirstSentencePlugin(): Plugin {
  const { world } = JSON.parse(firstMoment) as { readonly world: World };
  const leader = `S${findCurrentLeader(world)?.host.address}`;
  const sentences = Object.entries({ en: english, 'zh-Hans': chinese }).map(
    ([language, { hint }]) => `<p class="first-hint" lang="${language}">${hint(leader)}</p>`,
  );
  return {
    name: 'first-sentence',
    apply: 'build',
    buildStart() {
      // The content security policy forbids inline scripts. This file loads in parallel with the styles, so it adds no
      // delay.
      this.emitFile({ type: 'asset', fileName: 'early.js', source: `${BROWSER_CHECK}\n${EARLY_SCRIPT}` });
    },
    transformIndexHtml: (html) => ({
      html: html.replace('<div id="root">', `$&<div id="early" class="first-words">${sentences.join('')}</div>`),
      tags: [{ tag: 'script', attrs: { src: './early.js' }, injectTo: 'head' }],
    }),
  };
}
