import { fileURLToPath } from 'node:url';
import { build, type Plugin, type PluginOption, type Rolldown } from 'vite';
import { BROWSER_CHECK } from './browsers.ts';
import { buildLanguageMatcher } from './html-texts.ts';
import { OPENING_KIND, OPENING_STYLE, renderOpeningNotice } from './opening-notice.ts';
import { buildThemeScript } from './theme-script.ts';

type Size = readonly [width: number, height: number];

interface Screen {
  /** The viewports that get this frame. The same limits as in src/page/layout/use-layout.ts. */
  readonly media: string;
  readonly viewport: Size;
  /**
   * The sizes of the drawings at that viewport, since jsdom computes no layout. At other viewports the drawings are
   * scaled. test/browser/first-visit.spec.ts compares the frame with the running page.
   */
  readonly cluster: Size;
  readonly table: Size;
  readonly timeline: Size;
}

const SCREENS: readonly Screen[] = [
  {
    media: '(max-width: 699.9px) and (min-height: 440px), (max-width: 559.9px)',
    viewport: [390, 844],
    cluster: [374, 261],
    table: [358, 212],
    timeline: [172, 44],
  },
  {
    media: '(min-width: 700px) and (max-width: 1199.9px) and (min-height: 440px)',
    viewport: [1024, 768],
    cluster: [472, 457],
    table: [474, 475],
    timeline: [613, 44],
  },
  {
    media: '(min-width: 1200px) and (max-width: 1599.9px) and (min-height: 440px) and (max-height: 699.9px)',
    viewport: [1366, 650],
    cluster: [612, 345],
    table: [648, 353],
    timeline: [941, 44],
  },
  {
    media: '(min-width: 1200px) and (max-width: 1599.9px) and (min-height: 700px)',
    viewport: [1366, 768],
    cluster: [612, 438],
    table: [648, 456],
    timeline: [941, 44],
  },
  {
    media: '(min-width: 1600px) and (min-height: 440px)',
    viewport: [1920, 1080],
    cluster: [877, 704],
    table: [931, 736],
    timeline: [1484, 44],
  },
  {
    media: '(min-width: 560px) and (max-height: 439.9px)',
    viewport: [844, 390],
    cluster: [412, 232],
    table: [396, 122],
    timeline: [444, 44],
  },
];

/**
 * Decides before the first paint whether this is a first visit in English or what else is opening, and picks the theme
 * and the language, by the same rules as the app. ES5, as it ships with the browser check.
 */
const EARLY_SCRIPT = `(function () {
  ${buildThemeScript('./')}
  var tags = [(/[?&]l(?:anguage)?=([\\w-]+)/.exec(location.href) || [])[1], stored.language].concat(navigator.languages);
  var language = tags.reduce(function (found, tag) {
    return found || (typeof tag === 'string' && ${buildLanguageMatcher('tag', null)});
  }, null) || 'en';
  document.documentElement.lang = language;
  function decide() {
    if (location.hash.length <= 2 && history.state === null && language === 'en') data.firstFrame = '';
    else delete data.firstFrame;
  }
  decide();
  addEventListener('hashchange', decide);
  if (!('firstFrame' in data)) data.opening = ${OPENING_KIND};
})();`;

/** The frame covers the app until that has drawn the same picture. Its controls look disabled. */
const STYLE = [
  '#first-frame, #first-frame > div { display: none }',
  '[data-first-frame] #first-frame { display: block; position: fixed; inset: 0; z-index: 5; background: var(--surface-page) }',
  '#first-frame :is(button, input, a) { opacity: 0.45 }',
  '#first-frame svg[data-fit] { width: 100%; height: 100% }',
  // The table is centred by its drawing, so that it stays in its pane at any height.
  '#first-frame .logs-view { grid-template-rows: minmax(0, 1fr) }',
  '#first-frame .log-box { min-height: 0; margin: 0 !important }',
  '[data-first-frame] #late { position: fixed; bottom: 25%; z-index: 6; padding: 1em; background: var(--surface-raised); box-shadow: var(--shadow-pop); animation-delay: 8s }',
  ...SCREENS.map(
    ({ media }, index) => `@media ${media} { #first-frame > :nth-child(${index + 1}) { display: block } }`,
  ),
].join('\n');

/** Bundles the entry and the page's components into one classic script. */
async function bundleRenderer(plugins: PluginOption[]): Promise<string> {
  const entry = fileURLToPath(new URL('first-frame-entry.tsx', import.meta.url));
  const result = await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    plugins,
    define: { 'process.env.NODE_ENV': '"production"' },
    build: { write: false, minify: false, lib: { entry, name: 'renderer', formats: ['iife'] } },
  });
  const [{ output }] = result as [Rolldown.RolldownOutput];
  return output[0].code;
}

/** Evaluates the kinds of media query that the page uses for its layout. All others do not match. */
function matchesQuery(query: string, [width, height]: Size): boolean {
  const [, limit, side, px] = /^\((min|max)-(width|height): (\d+)px\)$/.exec(query) ?? [];
  const size = side === 'width' ? width : height;
  return limit === 'min' ? size >= Number(px) : limit === 'max' && size <= Number(px);
}

function measure(element: Element, screen: Screen): Size {
  if (element.matches('.fitted-picture')) return [screen.table[0], screen.cluster[1] + screen.table[1]];
  if (element.closest('.region-cluster') !== null) return screen.cluster;
  if (element.closest('.region') !== null) return screen.table;
  return element.closest('.transport') === null ? screen.viewport : screen.timeline;
}

/** Removes what would make the copy pass for the running page, and lets its drawings scale with their containers. */
function toStaticHtml(page: HTMLElement, screen: Screen): string {
  for (const hidden of page.querySelectorAll('[popover], .visually-hidden, [data-coming], title')) hidden.remove();
  for (const element of page.querySelectorAll('*')) {
    for (const name of element.getAttributeNames())
      if (
        /^(role|tabindex|title|href|aria-(?!disabled|selected).*|data-(server|client|link|message|entry|meaning))$/.test(
          name,
        )
      )
        element.removeAttribute(name);
  }
  const timeline = page.querySelector('.scrubber > svg');
  timeline?.setAttribute('viewBox', `0 0 ${screen.timeline.join(' ')}`);
  timeline?.setAttribute('preserveAspectRatio', 'none');
  for (const svg of page.querySelectorAll('.region svg')) {
    if (!svg.hasAttribute('viewBox'))
      svg.setAttribute('viewBox', `0 0 ${svg.getAttribute('width')} ${svg.getAttribute('height')}`);
    svg.setAttribute('data-fit', '');
  }
  for (const { style } of page.querySelectorAll<HTMLElement>('.transport [style*="left"]'))
    style.left = `${(100 * Number.parseFloat(style.left)) / screen.timeline[0]}%`;
  return `<div>${page.innerHTML}</div>`;
}

/** Renders the first visit once for each screen. */
async function renderFrames(plugins: PluginOption[]): Promise<string> {
  const [{ JSDOM }, script] = await Promise.all([import('jsdom'), bundleRenderer(plugins)]);
  const { window } = new JSDOM('<!doctype html>', {
    url: 'http://localhost/',
    runScripts: 'outside-only',
    pretendToBeVisual: true,
  });
  let screen = SCREENS[0] as Screen;
  const ignore = (): void => undefined;
  Object.assign(window, {
    TextEncoder,
    TextDecoder,
    matchMedia: (query: string) => ({
      matches: matchesQuery(query, screen.viewport),
      addEventListener: ignore,
      removeEventListener: ignore,
    }),
    ResizeObserver: class {
      observe = ignore;
      disconnect = ignore;
    },
  });
  Object.assign(window.Element.prototype, { scrollTo: ignore });
  for (const [index, name] of ['clientWidth', 'clientHeight'].entries()) {
    Object.defineProperty(window.Element.prototype, name, {
      get(this: Element) {
        return measure(this, screen)[index];
      },
    });
  }
  try {
    const renderer = window.eval(`${script}; renderer`) as { renderFirstVisit: () => Promise<HTMLElement> };
    let html = '';
    for (screen of SCREENS) {
      Object.assign(window, { innerWidth: screen.viewport[0], innerHeight: screen.viewport[1] });
      const page = await renderer.renderFirstVisit();
      const error = page.querySelector('.notice-box');
      if (error !== null) throw new Error(`The first frame could not be rendered: ${error.textContent}`);
      html += toStaticHtml(page, screen);
    }
    return html;
  } finally {
    window.close();
  }
}

/** Adds the script that runs before the first paint, and the notice that it shows for a link. */
export function earlyScriptPlugin(): Plugin {
  return {
    name: 'early-script',
    apply: 'build',
    buildStart() {
      // The content security policy forbids inline scripts. This file loads in parallel with the styles, so it adds no
      // delay.
      this.emitFile({ type: 'asset', fileName: 'early.js', source: `${BROWSER_CHECK}\n${EARLY_SCRIPT}` });
    },
    transformIndexHtml: (html) => ({
      html: html.replace('<noscript>', (tag) => renderOpeningNotice() + tag),
      tags: [
        { tag: 'style', children: OPENING_STYLE, injectTo: 'head' },
        { tag: 'script', attrs: { src: './early.js' }, injectTo: 'head' },
      ],
    }),
  };
}

/**
 * Writes a static picture of the first visit into index.html, so that it shows before the app has loaded.
 * `createPlugins` returns the plugins that are needed to bundle the page.
 */
export function firstFramePlugin(createPlugins: () => PluginOption[]): Plugin {
  return {
    name: 'first-frame',
    apply: 'build',
    async transformIndexHtml(html) {
      const frame = `<div id="first-frame" inert aria-hidden="true">${await renderFrames(createPlugins())}</div>`;
      return {
        html: html.replace('<noscript>', (tag) => frame + tag),
        tags: [{ tag: 'style', children: STYLE, injectTo: 'head' }],
      };
    },
  };
}
