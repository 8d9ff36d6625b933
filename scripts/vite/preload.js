// Starts the app, and requests the files that this address needs long before the app could ask for them. The build
// writes the constants that are not declared here above this line (preload.ts). A wrong guess only costs time: the app
// imports what it needs.
//
// The files come in stages, each when the previous one has arrived. Requested together, they would share the bandwidth
// and arrive together, and the processor would be idle until then.
const ASSETS = document.currentScript.src;
const FONT = '1em "IBM Plex Sans Variable"';

/** Resolves when the file has arrived. Styles go to the HTTP cache, since browsers warn of a preload that is used late. */
function download(file) {
  if (file === FONT) return document.fonts.load(FONT);

  const { href } = new URL(file, ASSETS);
  if (file.endsWith('.css')) return fetch(href).then((response) => response.text());

  if (!SHARED_SCRIPTS.includes(file)) addToHead('link', { rel: 'modulepreload', href });
  return waitForResponse(href);
}

function addToHead(tag, properties) {
  document.head.append(Object.assign(document.createElement(tag), { crossOrigin: '', ...properties }));
}

/** Downloads an entry and its imports, and runs it. Returns the arrival of each file. */
function runEntry(files) {
  const arrivals = files.map(download);
  addToHead('script', { type: 'module', src: new URL(files[0], ASSETS) });
  return arrivals;
}

/** A `load` event would come later, after the task that runs the script. */
function waitForResponse(url) {
  return new Promise((resolve) => {
    new PerformanceObserver((entries, observer) => {
      if (entries.getEntriesByName(url).length === 0) return;
      observer.disconnect();
      resolve();
    }).observe({ type: 'resource', buffered: true });
  });
}

function listFiles(...parts) {
  return parts.flatMap((part) => PARTS[part].map((index) => FILES[index]));
}

/** Returns the JSON of a link's payload or part (src/scenario/links/link.ts). Null if it is damaged, which the app reports. */
async function unpack(packed) {
  if (packed === undefined) return null;

  try {
    const binary = atob(packed.replaceAll('-', '+').replaceAll('_', '/'));
    const { body } = new Response(Uint8Array.from(binary, (character) => character.charCodeAt(0)));
    return await new Response(body.pipeThrough(new DecompressionStream('deflate-raw'))).json();
  } catch {
    return null;
  }
}

async function opensEditor(hash) {
  const screen = await unpack(/[?&]show=([\w-]{1,2000})[0-9a-f]{8}$/.exec(hash)?.[1]);
  return screen?.scriptLine !== undefined;
}

/** A script, edited code and stops have no preview (src/page/preview/linked-moment.ts), so their links do not wait for it. */
async function mayBeFreePlay(hash) {
  if (hash.startsWith('#/run?')) return !/[?&]script=/.test(hash);
  if (!hash.startsWith('#/run/v')) return false;

  // The preview itself decides about a link that is too long to look into here.
  const payload = await unpack(/^#\/run\/v\d+\.([\w-]{1,20000})\./.exec(hash)?.[1]);
  const { script, code, beats } = payload?.scenario ?? {};
  return script === undefined && code === undefined && !beats?.length;
}

/** A presentation and a frame have no editor, and a phone has no panes beside it. */
function listEditorFiles(hash) {
  if (/[?&]m(ode)?=/.test(hash)) return listFiles('script');
  return matchMedia('(min-width: 700px)').matches
    ? listFiles('editor', 'script', 'debugger')
    : listFiles('editor', 'script');
}

async function planStages(hash) {
  if (hash.length <= 2 && history.state === null) return [APP_SCRIPTS, [FONT], listFiles('links')];
  if (hash.startsWith('#/experiment/bug-')) return [listFiles('links', 'demonstration'), [FONT, ...listFiles('cause')]];

  if (/[?&]script=/.test(hash)) return [listFiles('links', 'parser'), listEditorFiles(hash)];

  const links = /[?&]original=/.test(hash) ? listFiles('links', 'whatIf') : listFiles('links');
  if (document.getElementById('preview') !== null && hash.startsWith('#/run'))
    return [listFiles('freePlay'), links, [FONT]];
  if (await opensEditor(hash)) return [links, listEditorFiles(hash)];

  const [, route, name] = /^#\/(\w+)\/?([\w-]*)/.exec(hash) ?? [];
  const scene = route === 'scene' && Object.hasOwn(SCENES, name) ? [`scenes/${name}-${SCENES[name]}.js`] : [];
  const page = Object.hasOwn(PARTS, `#/${route}`) ? listFiles(`#/${route}`) : [];
  return [[...links, ...scene, ...page], [FONT]];
}

/** Starts the preview of a link, if it can have one. Resolves when the app's files would not delay it much. */
async function startPreview(hash, translation) {
  // A frame and a restored history entry have other layouts, and a cached page needs no preview.
  if (window !== top || history.state !== null || navigator.serviceWorker?.controller) return;

  const [, scene] = /^#\/scene\/([\w-]+)(?:\?l=[\w-]+)?$/.exec(hash) ?? [];
  if (HAS_COVERS && Object.hasOwn(SCENES, scene)) {
    addToHead('link', { rel: 'preload', as: 'fetch', href: `covers/${scene}.${document.documentElement.lang}.json` });
    await Promise.all(runEntry(listFiles('sceneCover')));
  } else if (await mayBeFreePlay(hash)) {
    await Promise.all([...runEntry(listFiles('runPreview')), ...translation.map(download)]);
    await Promise.race(SHARED_SCRIPTS.map(download));
  }
}

async function preloadInStages() {
  // early.js has chosen the language. The app renders nothing until it has the translation.
  const { lang } = document.documentElement;
  const translation = Object.hasOwn(PARTS, lang) ? listFiles(lang) : [];
  await startPreview(location.hash, translation);

  // The other file keeps the network busy while the next requests travel to the host.
  await Promise.race(runEntry(APP_SCRIPTS));

  const [first, ...later] = await planStages(location.hash);
  const stages = [[...translation, ...first], ...later, listFiles('commands')];

  const requested = new Set();
  for (const stage of stages) {
    const files = [...new Set(stage)].filter((file) => !requested.has(file));
    for (const file of files) requested.add(file);
    await Promise.allSettled(files.map(download));
  }
}

void preloadInStages();
