// Requests the files that this address needs, long before the app could ask for them. The build writes FIRST_SCRIPTS,
// FILES, PARTS and SCENES above this line (preload.ts). A wrong guess only costs time: the app imports what it needs.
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

  if (!FIRST_SCRIPTS.includes(file))
    document.head.append(
      Object.assign(document.createElement('link'), { rel: 'modulepreload', crossOrigin: '', href }),
    );
  return waitForResponse(href);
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

/** Whether a packed link opens the script editor (src/scenario/links/link.ts). The app reports a damaged one. */
async function opensEditor(hash) {
  const packed = /[?&]show=([\w-]{1,2000})[0-9a-f]{8}$/.exec(hash)?.[1];
  if (packed === undefined) return false;

  try {
    const binary = atob(packed.replaceAll('-', '+').replaceAll('_', '/'));
    const { body } = new Response(Uint8Array.from(binary, (character) => character.charCodeAt(0)));
    return 'scriptLine' in (await new Response(body.pipeThrough(new DecompressionStream('deflate-raw'))).json());
  } catch {
    return false;
  }
}

/** A presentation and a frame have no editor, and a phone has no panes beside it. */
function listEditorFiles(hash) {
  if (/[?&]m(ode)?=/.test(hash)) return listFiles('script');
  return matchMedia('(min-width: 700px)').matches
    ? listFiles('editor', 'script', 'debugger')
    : listFiles('editor', 'script');
}

async function planStages(hash) {
  if (hash.length <= 2 && history.state === null) return [FIRST_SCRIPTS, [FONT], listFiles('links')];
  if (hash.startsWith('#/experiment/bug-')) return [listFiles('links', 'demonstration'), [FONT, ...listFiles('cause')]];

  if (/[?&]script=/.test(hash)) return [listFiles('links', 'parser'), listEditorFiles(hash)];

  const links = /[?&]original=/.test(hash) ? listFiles('links', 'whatIf') : listFiles('links');
  if (await opensEditor(hash)) return [links, listEditorFiles(hash)];

  const [, route, name] = /^#\/(\w+)\/?([\w-]*)/.exec(hash) ?? [];
  const scene = route === 'scene' && Object.hasOwn(SCENES, name) ? [`scenes/${name}-${SCENES[name]}.js`] : [];
  const page = Object.hasOwn(PARTS, `#/${route}`) ? listFiles(`#/${route}`) : [];
  return [[...links, ...scene, ...page], [FONT]];
}

async function preloadInStages() {
  // early.js has chosen the language. The app renders nothing until it has the translation.
  const { lang } = document.documentElement;
  const translation = Object.hasOwn(PARTS, lang) ? listFiles(lang) : [];
  const [first, ...later] = await planStages(location.hash);
  const stages = [[...translation, ...first], ...later, listFiles('commands')];

  // The other file keeps the network busy while the next requests travel to the host.
  await Promise.race(FIRST_SCRIPTS.map(download));

  const requested = new Set();
  for (const stage of stages) {
    const files = [...new Set(stage)].filter((file) => !requested.has(file));
    for (const file of files) requested.add(file);
    await Promise.allSettled(files.map(download));
  }
}

void preloadInStages();
