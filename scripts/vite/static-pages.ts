import { existsSync, readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, type Plugin } from 'vite';
import { escapeHtml } from '#base/escape-html.ts';
import { bundleForNode } from '../lib/bundle.ts';
import { BUILD_TARGET } from './browsers.ts';
import { toBaseUrl } from './hosting.ts';
import { LICENSES_FILE, licensesPlugin } from './licenses.ts';
import { staticPagePolicy } from './policy.ts';
import { createRasterizer } from './rasterize.ts';
import { buildThemeScript } from './theme-script.ts';
import { withoutScenes } from './without-scenes.ts';

const ARTICLE_FOLDER = 'src/features/article';

/** What the feature's `renderPages` returns for each page. Declared here, because the feature can be removed. */
interface Page {
  readonly path: string;
  readonly aliasPaths?: readonly string[];
  readonly title: string;
  readonly description: string;
  readonly body: string;
  readonly isLive: boolean;
  readonly preview: string | null;
  readonly files?: readonly string[];
}

interface Assets {
  readonly script: string;
  readonly styles: string;
}

/**
 * Returns the script that sets the theme, and sends people on to the app if the address has a link of the app after its
 * `#`. Only link previews then see the page.
 */
function buildInlineScript(root: string): string {
  return `(function () {
  if (location.hash.slice(0, 2) === '#/') location.replace('${root}' + location.hash);
  ${buildThemeScript(root)}
})();`;
}

/**
 * Returns the HTML of a static page. `base` is the public address of the app, without which the tags that need absolute
 * URLs are left out.
 */
export function renderDocument(page: Page, assets: Assets, base: string | null): string {
  const root = page.path.replace(/[^/]+/g, '..');
  const script = buildInlineScript(root);
  const meta = (key: string, name: string, content: string): string =>
    `<meta ${key}="${name}" content="${escapeHtml(content)}">`;
  const addressTags = (url: string): string[] => [
    `<link rel="canonical" href="${escapeHtml(url)}">`,
    meta('property', 'og:url', url),
    meta('property', 'og:image', `${page.preview === null ? base : url}preview.png`),
    meta(
      'property',
      'og:image:alt',
      page.preview === null ? 'A Raft cluster' : `A picture of the cluster in “${page.title}”`,
    ),
    meta('name', 'twitter:card', 'summary_large_image'),
  ];
  return [
    '<!doctype html>',
    '<html lang="en">',
    '<head>',
    '<meta charset="utf-8">',
    meta('http-equiv', 'Content-Security-Policy', staticPagePolicy(script)),
    meta('name', 'viewport', 'width=device-width, initial-scale=1'),
    '<meta name="darkreader-lock">', // as in index.html
    `<title>${escapeHtml(page.title)} · Raftlight</title>`,
    meta('name', 'description', page.description),
    meta('property', 'og:type', 'article'),
    meta('property', 'og:site_name', 'Raftlight'),
    meta('property', 'og:title', page.title),
    meta('property', 'og:description', page.description),
    ...(base === null ? [] : addressTags(base + page.path)),
    `<script>${script}</script>`,
    `<link rel="icon" type="image/svg+xml" href="${root}favicon.svg">`,
    `<link rel="stylesheet" href="${root}${assets.styles}">`,
    ...(page.isLive ? [`<script type="module" src="${root}${assets.script}"></script>`] : []),
    '</head>',
    `<body>${page.body}</body>`,
    '</html>\n',
  ].join('\n');
}

/** Returns a sitemap in the format of https://www.sitemaps.org/protocol.html. */
export function renderSitemap(base: string, paths: readonly string[]): string {
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">',
    ...['', ...paths].map((path) => `<url><loc>${escapeHtml(base + path)}</loc></url>`),
    '</urlset>\n',
  ].join('\n');
}

function emitPages(base: string | null): Plugin {
  return {
    name: 'emit-pages',
    enforce: 'post', // after Vite has emitted the styles
    async generateBundle(_, bundle) {
      const files = Object.values(bundle);
      const assets = {
        script: files.find((file) => file.type === 'chunk' && file.isEntry)?.fileName ?? '',
        styles: files.find(({ fileName }) => fileName.endsWith('.css'))?.fileName ?? '',
      };
      const program = pathToFileURL(resolve(await bundleForNode(`${ARTICLE_FOLDER}/build/pages.ts`))).href;
      const pages = await ((await import(program)) as { renderPages: () => Promise<Page[]> }).renderPages();
      const emit = (fileName: string, source: string | Uint8Array): string =>
        this.emitFile({ type: 'asset', fileName, source });

      for (const page of pages) {
        const html = renderDocument(page, assets, base);
        for (const path of [page.path, ...(page.aliasPaths ?? [])]) emit(`${path}index.html`, html);
        for (const file of page.files ?? []) emit(page.path + basename(file), readFileSync(file));
      }
      if (base === null) return;

      const rasterize = await createRasterizer();
      for (const { path, preview } of pages) if (preview !== null) emit(`${path}preview.png`, rasterize(preview));
      const paths = pages.map(({ path }) => path);
      emit('sitemap.xml', renderSitemap(base, paths));
    },
  };
}

/**
 * Writes the article, the manual and the pages of the scenes. They are a build of their own, because their script needs the engine
 * but nothing of the app, whose first chunk has both.
 */
export function staticPagesPlugin(address: string | undefined): Plugin {
  return {
    name: 'static-pages',
    apply: (_, { command }) => command === 'build' && existsSync(ARTICLE_FOLDER),
    writeBundle: {
      // After the service worker has listed the app's files: it does not cache these pages.
      order: 'post',
      async handler({ dir = 'dist' }) {
        await build({
          configFile: false,
          base: './',
          logLevel: 'warn',
          publicDir: false,
          plugins: [
            withoutScenes(),
            licensesPlugin(`article/${LICENSES_FILE}`),
            emitPages(address === undefined ? null : toBaseUrl(address)),
          ],
          build: {
            outDir: dir,
            emptyOutDir: false,
            assetsDir: 'article/assets',
            target: BUILD_TARGET,
            chunkSizeWarningLimit: 1100,
            rolldownOptions: {
              input: `${ARTICLE_FOLDER}/live/main.ts`,
              checks: { bundlerTimings: false, ineffectiveDynamicImport: false },
            },
          },
        });
      },
    },
  };
}
