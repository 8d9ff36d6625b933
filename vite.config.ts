import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import manifest from './package.json' with { type: 'json' };
import { scenes } from './scripts/lib/scenes.ts';
import { BUILD_TARGET } from './scripts/vite/browsers.ts';
import {
  createChunkGroup,
  createSharedGroup,
  isRemoved,
  LINK_ENTRIES,
  PAGE_API,
  STORY_ENTRIES,
} from './scripts/vite/chunks.ts';
import { sceneCoversPlugin } from './scripts/vite/covers.ts';
import { eagerCompilationPlugin } from './scripts/vite/eager-compilation.ts';
import { earlyScriptPlugin, firstFramePlugin } from './scripts/vite/first-frame.ts';
import { linkPreviewPlugin } from './scripts/vite/hosting.ts';
import { notFoundPagePlugin, notLoadedNoticePlugin } from './scripts/vite/html-texts.ts';
import { scenarioSchemaPlugin } from './scripts/vite/json-schema.ts';
import { licensesPlugin } from './scripts/vite/licenses.ts';
import { offlinePlugin } from './scripts/vite/offline.ts';
import { pdfReaderPlugin } from './scripts/vite/pdf-reader.ts';
import { contentSecurityPolicy } from './scripts/vite/policy.ts';
import { preloadPlugin } from './scripts/vite/preload.ts';
import { singleFilePlugin } from './scripts/vite/single-file.ts';
import { staticPagesPlugin } from './scripts/vite/static-pages.ts';
import { withoutScenes } from './scripts/vite/without-scenes.ts';
import { listLanguages } from './src/texts/languages.ts';

const TRANSLATIONS = listLanguages().filter((language) => language !== 'en');

/** The address at which the page is published, if it is known. */
const ADDRESS = process.env['RAFTLIGHT_URL'] ?? (manifest as { readonly homepage?: string }).homepage;

const toSourcePath = (file: string): string => fileURLToPath(new URL(`src/${file}`, import.meta.url));

/** The page, and the two programs that show a link's picture while it loads. */
const ENTRIES = {
  index: 'index.html',
  'run-preview': toSourcePath('page/preview/run-preview.ts'),
  'scene-cover': toSourcePath('page/preview/scene-cover.ts'),
};

function chunkGroup(name: string, priority: number, ...entries: string[]) {
  const paths = entries.filter((entry) => !isRemoved(`src/${entry}`)).map(toSourcePath);

  const missing = paths.find((path) => !existsSync(path));
  if (missing !== undefined) throw new Error(`vite.config.ts names ${missing}, which does not exist`);
  return createChunkGroup(name, priority, paths);
}

/** Chunks with the answers of scenes get folders of their own, because the class server withholds them from phones. */
function chunkFolder(moduleId: string): string {
  if (moduleId.includes('virtual:sayings/')) return 'assets/scene-translations';
  if (/virtual:search\/|\/article\/search-entries/.test(moduleId)) return 'assets/search';
  return /\/src\/scenes\/[^/]+\.json$/.test(moduleId) ? 'assets/scenes' : 'assets';
}

/**
 * The first script comes in two pairs of files, which compile in parallel: `engine` and `picture`, which a link's preview
 * needs too, and then `core` and `index`. In each pair, the arrival of the smaller file tells scripts/vite/preload.js
 * that the network is about to be free. If it were much smaller, the next downloads would delay the other file. A file
 * must import nothing from those after it.
 */
const ENGINE_MODULES =
  /[\\/]src[\\/](base|raft|engine|scenario|timeline|analysis)[\\/]|node_modules|preload-helper|virtual:scenes/;
const PAGE_AND_PREVIEW = [toSourcePath('page/main.tsx'), ENTRIES['run-preview']] as const;

/**
 * The chunks in load order: the engine, the picture and the English texts, which a first visit needs; then what a link
 * waits for; then the keyboard shortcuts; then the menus; then the panels.
 */
const served = {
  chunkFileNames: ({ facadeModuleId }: { readonly facadeModuleId?: string | null }): string =>
    `${chunkFolder(facadeModuleId ?? '')}/[name]-[hash].js`,
  codeSplitting: {
    includeDependenciesRecursively: false,
    groups: [
      chunkGroup('show-preview', 16, 'page/preview/show-preview.ts'),
      createSharedGroup('engine', 15, PAGE_AND_PREVIEW, ENGINE_MODULES),
      createSharedGroup('picture', 14, PAGE_AND_PREVIEW),
      chunkGroup('run-preview', 13, 'page/preview/run-preview.ts'),
      { name: 'core', priority: 12, tags: ['$initial' as const], test: /[\\/]node_modules[\\/]/ },
      {
        name: 'index',
        priority: 11,
        tags: ['$initial' as const],
        test: (id: string) => !id.includes('/scene-cover.ts'),
      },
      chunkGroup('links', 10, ...LINK_ENTRIES),
      chunkGroup('story', 9, ...STORY_ENTRIES),
      chunkGroup(
        'commands',
        8,
        'page/commands/key-handlers.ts',
        'page/input/scrolling.ts',
        'page/scene/row-stepping.ts',
        'page/shell/dialog-host.tsx',
      ),
      // A script's translation comes with the page's, so that a link to a script does not wait for one more file.
      ...TRANSLATIONS.map((language) =>
        chunkGroup(language, 8, `texts/${language}/index.ts`, `languages/script/texts/${language}/index.ts`),
      ),
      chunkGroup('what-if', 8, 'page/headline/received-changes.tsx'),
      // The rows of requests and the panels share these with scripts, and must not wait for the driver and the parser.
      chunkGroup(
        'outcomes',
        8,
        'story/commands/outcome.ts',
        'story/commands/tracker.ts',
        'texts/describe/story/requests.ts',
      ),
      // Scripts and demonstrations need these without the menus and the panels. Each further file costs a phone time.
      chunkGroup('driver', 7, 'languages/driver/model/play.ts'),
      // The menus and the panels share these with the parser, and must not wait for all of it.
      chunkGroup(
        'source-lines',
        6,
        'languages/script/model/source-lines.ts',
        'scenario/conditions/operands.ts',
        'texts/describe/query-problems.ts',
        'texts/describe/events/decisions.ts',
      ),
      chunkGroup('parser', 5, 'languages/script/page/open-script.ts', 'languages/script/page/open-compiled.ts'),
      chunkGroup('diagram', 4, 'picture/space-time/diagram.ts', 'texts/describe/story/story.ts'),
      chunkGroup('menus', 3, 'page/menus/context-menu.tsx'),
      // A route page needs these styles, and must not wait for the panels that also import them.
      chunkGroup('forms', 2, 'page/styles/controls.css', 'page/styles/dialogs.css'),
      // Nor must a search in the library wait for them.
      chunkGroup('search-index', 2, 'page/search/search-index.ts'),
      chunkGroup('scene-list', 2, 'page/search/use-search.ts', 'page/search/scene-entries.ts'),
      // Nor must a comparison of what-ifs.
      chunkGroup('debugger-texts', 2, 'features/debugger/texts/index.ts'),
      // Nor must the cluster's zoom, which loads with every picture.
      chunkGroup('zoom', 2, 'page/input/zoom.ts'),
      chunkGroup(
        'panels',
        1,
        'page/diagrams/space-time-view.tsx',
        'page/shell/debugger-column.tsx',
        'features/debugger/event/event-card.tsx',
        'features/debugger/inspector/inspector.tsx',
        'page/dialogs/palette-dialog.tsx',
      ),
    ],
  },
};

/**
 * `vite build --mode single` builds the single-file page. The mode `quick`, for `npm start`, leaves out the static first
 * frame and the static pages.
 */
export default defineConfig(({ mode }) => ({
  base: './', // the same build works from any sub-path of any static host
  // src/page/jsx. With the React plugin's own option, the dev server would pre-bundle it as a dependency.
  oxc: { jsx: { importSource: '#jsx' } },
  plugins: [
    react(),
    scenes(),
    notLoadedNoticePlugin(),
    linkPreviewPlugin(ADDRESS),
    licensesPlugin(),
    ...(mode === 'single'
      ? [singleFilePlugin()]
      : [
          contentSecurityPolicy(),
          eagerCompilationPlugin(['engine', 'picture', 'run-preview', 'core', 'index', 'links', 'story', 'commands']),
          earlyScriptPlugin(),
          preloadPlugin({ hasCovers: mode !== 'quick' }),
          notFoundPagePlugin(),
          scenarioSchemaPlugin(),
          pdfReaderPlugin(),
          offlinePlugin(),
          mode !== 'quick' && [
            firstFramePlugin(() => [react(), scenes()]),
            sceneCoversPlugin(),
            staticPagesPlugin(ADDRESS),
          ],
        ]),
  ],
  worker: { plugins: withoutScenes },
  build: {
    target: BUILD_TARGET,
    chunkSizeWarningLimit: 1500, // the worker has the engine and every job
    manifest: true, // read by scripts/more/page-size.ts
    rolldownOptions: {
      ...(mode !== 'single' && { input: ENTRIES }),
      output: mode === 'single' ? { codeSplitting: false } : served,
      treeshake: { moduleSideEffects: [{ test: PAGE_API, sideEffects: false }] },
      checks: { bundlerTimings: false }, // rendering the first frame is expected to take a few seconds
      onLog(level, log, print) {
        // The pattern by which `loadTexts` imports a translation also matches English, which is in the first script.
        const isExpected =
          log.code === 'INEFFECTIVE_DYNAMIC_IMPORT' && log.message.includes('src/texts/en/index.ts is');
        if (!isExpected) print(level, log);
      },
    },
  },
  // In a frame with an opaque origin, every request of the page is cross-origin (docs/guides/embedding.md).
  preview: { cors: { origin: '*' } },
}));
