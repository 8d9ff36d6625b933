import { readFileSync } from 'node:fs';
import { minifySync, type Plugin, type Rolldown } from 'vite';
import { listLanguages } from '../../src/texts/languages.ts';
import { isRemoved, resolveModuleId } from './chunks.ts';

const ROUTE_PAGE = 'src/page/shell/route-page.tsx';

/** What `loadTexts` imports for each language but English. The part has the name of the language. */
const TRANSLATIONS = listLanguages()
  .filter((language) => language !== 'en')
  .map((language) => [language, [`src/texts/${language}/index.ts`, `virtual:sayings/${language}`]] as const);

/** The lazily loaded modules of each part that preload.js can ask for. */
const PARTS: { readonly [part: string]: readonly string[] } = {
  runPreview: ['src/page/preview/run-preview.ts'],
  sceneCover: ['src/page/preview/scene-cover.ts'],
  freePlay: ['src/page/shell/deferred.ts'],
  links: ['src/page/shell/deferred.ts', 'src/page/scene/narrator.ts'],
  commands: ['src/page/commands/key-handlers.ts'],
  whatIf: ['src/page/headline/received-changes.tsx'],
  parser: ['src/languages/script/page/open-script.ts'],
  script: ['src/languages/script/page/runtime.ts'],
  editor: ['src/features/editor/script-pane.tsx'],
  debugger: ['src/page/shell/debugger-column.tsx', 'src/features/debugger/story/story-pane.tsx'],
  demonstration: [ROUTE_PAGE, 'src/features/find-run/view/demonstration-page.tsx'],
  cause: ['src/features/debugger/code/mistake-diff.tsx', 'src/features/learn/causes/code-check.tsx'],
  '#/learn': [ROUTE_PAGE, 'src/features/learn/learn-page.tsx'],
  '#/teach': [ROUTE_PAGE, 'src/features/lecture/teach-page.tsx'],
  '#/practise': [ROUTE_PAGE, 'src/features/practise/view/practise-page.tsx'],
  ...Object.fromEntries(TRANSLATIONS),
};

/** Matches the scripts that the page requests itself. */
const SHARED_SCRIPT = /^assets\/(engine|picture)-.{8}\.js$/;
/** Matches the scripts that preload.js requests, after a link's preview. */
const APP_SCRIPT = /^assets\/(core|index)-.{8}\.js$/;
const APP_SCRIPT_TAG = /\s*<(?:script type="module"[^>]*><\/script>|link rel="modulepreload"[^>]*\/core-.{8}\.js">)/g;
const SCENE_FILE = /^assets\/scenes\/(.+)-(.{8})\.js$/;

/** Returns the chunk of a module, followed by its static imports and their styles. None if it has been removed. */
function listFiles(bundle: Rolldown.OutputBundle, module: string): readonly string[] {
  if (isRemoved(module)) return [];

  // The whole path must match, because a plugin has a folder `src` with files of the same names.
  const id = module.startsWith('virtual:') ? `\0${module}` : resolveModuleId(module);
  const chunk = Object.values(bundle).find((file) => file.type === 'chunk' && file.moduleIds.includes(id));
  if (chunk === undefined) throw new Error(`scripts/vite/preload.ts names ${module}, which is in no chunk`);

  // The loop also visits the files that it adds.
  const names = new Set([chunk.fileName]);
  for (const name of names) {
    const file = bundle[name];
    if (file?.type !== 'chunk') continue;
    for (const imported of [...file.imports, ...(file.viteMetadata?.importedCss ?? [])]) names.add(imported);
  }
  return [...names];
}

interface PreloadOptions {
  readonly hasCovers: boolean;
}

function buildScript(bundle: Rolldown.OutputBundle, { hasCovers }: PreloadOptions): string {
  const names = Object.keys(bundle);
  const initial = listFiles(bundle, 'src/page/main.tsx');
  const filesByPart = new Map<string, readonly string[]>();
  for (const [part, modules] of Object.entries(PARTS)) {
    const needed = modules.flatMap((module) => listFiles(bundle, module)).filter((name) => !initial.includes(name));
    filesByPart.set(part, [...new Set(needed)]);
  }

  const files = [...new Set([...filesByPart.values()].flat())];
  const indexesByPart = [...filesByPart].map(([part, own]) => [part, own.map((name) => files.indexOf(name))]);
  const sceneHashes = names.map((name) => SCENE_FILE.exec(name)?.slice(1)).filter((pair) => pair !== undefined);
  const constants = [
    `const SHARED_SCRIPTS = ${JSON.stringify(initial.filter((name) => SHARED_SCRIPT.test(name)))};`,
    `const APP_SCRIPTS = ${JSON.stringify(initial.filter((name) => APP_SCRIPT.test(name)))};`,
    `const HAS_COVERS = ${hasCovers};`,
    `const FILES = ${JSON.stringify(files)};`,
    `const PARTS = ${JSON.stringify(Object.fromEntries(indexesByPart))};`,
    `const SCENES = ${JSON.stringify(Object.fromEntries(sceneHashes))};`,
  ];

  // The script is in assets/ itself.
  const tables = constants.join('\n').replaceAll('"assets/', '"');
  const code = readFileSync(new URL('preload.js', import.meta.url), 'utf8');
  return minifySync('preload.js', `(() => {\n${tables}\n${code}})();`).code;
}

/** Puts preload.js, with the names of this build's files, in place of the page's script. */
export function preloadPlugin(options: PreloadOptions): Plugin {
  return {
    name: 'preload',
    apply: 'build',
    generateBundle: {
      order: 'post', // after Vite has emitted the HTML and dropped the chunks that have only styles
      handler(_, bundle) {
        const page = bundle['index.html'];
        if (page?.type !== 'asset') throw new Error('Vite has not emitted index.html');

        const script = this.emitFile({ type: 'asset', name: 'preload.js', source: buildScript(bundle, options) });
        const tag = `<script async fetchpriority="high" src="./${this.getFileName(script)}"></script>`;
        page.source = String(page.source).replace(APP_SCRIPT_TAG, '').replace('</head>', `${tag}</head>`);
      },
    },
  };
}
