// What the program knows of the library of scenes, made from the files of the scenes. Each of src/scenes is a
// scenario with two members more: `library` says where the scene is listed, `variants` what each variant changes in it.
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

/** A folder in it, named for a language, has the translations. */
const SCENES = 'src/scenes';
const REQUIRED_LIBRARY_FIELDS = ['chapter', 'place', 'goal', 'minutes'];

/** The modules that are made, by the name under which they are imported. */
const MODULES = {
  /** For links and playlists, which need no titles and no texts. */
  'virtual:scenes': (importJson) => {
    const entries = readScenes().map(({ id, file, library, variants }) => {
      const { aliases, lectureMinutes, former, then } = library;
      const known = JSON.stringify({
        id,
        aliases,
        lectureMinutes,
        former,
        then,
        variants: variants && Object.keys(variants),
        merged: formerSceneNames(variants),
      });
      return `{ ${known.slice(1, -1)}, load: () => ${importJson(file)} }`;
    });
    return `export const SCENES = [${entries}];`;
  },
  /** What is said where scenes are listed. */
  'virtual:library': () =>
    [
      `export const CHAPTERS = ${JSON.stringify(chapters())};`,
      'export const LIBRARY = CHAPTERS.flatMap(({ scenes }) => scenes);',
      `export const MYTHS = ${JSON.stringify(myths())};`,
    ].join('\n'),
  /** What the scenes say in each other language, by the English words. What only small protocols say comes with them. */
  ...Object.fromEntries(
    readdirSync(SCENES, { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .flatMap(({ name: language }) => [
        [`virtual:sayings/${language}`, () => translationModule(language, true)],
        [`virtual:sayings/${language}/lessons`, () => translationModule(language, false)],
      ]),
  ),
};

/** The program of such a module; undefined for every other name. `importJson` writes how a file is loaded later. */
export function generateVirtualModule(name, importJson) {
  return Object.hasOwn(MODULES, name) ? MODULES[name](importJson) : undefined;
}

/** The variants that were scenes of their own, by the names that they had. */
function formerSceneNames(variants = {}) {
  const names = Object.entries(variants).flatMap(([id, { formerly }]) => (formerly ? [[formerly, id]] : []));
  return names.length === 0 ? undefined : Object.fromEntries(names);
}

function readScenes() {
  const scenes = jsonFiles(SCENES).map((file) => ({ id: basename(file, '.json'), file, ...readJson(file) }));
  for (const { file, library } of scenes) {
    const missing = REQUIRED_LIBRARY_FIELDS.filter((member) => library?.[member] === undefined);
    if (missing.length > 0) throw new Error(`${file}: "library" needs ${missing.join(', ')}`);
  }
  return scenes.sort((a, b) => a.library.place - b.library.place || (a.id < b.id ? -1 : 1));
}

/** In the order of the scenes' places, so the scenes of a chapter have neighbouring ones. */
function chapters() {
  const chapters = [];
  for (const { id, title, library, lesson, beats = [], variants = {} } of readScenes()) {
    const { chapter, place: _, myths: __, former: ___, then: ____, ...about } = library;
    // A variant without a title changes nothing: it is a name that old links know.
    const named = Object.entries(variants)
      .map(([id, { listedAs, title }]) => ({ id, title: listedAs ?? title }))
      .filter(({ title }) => title !== undefined);
    if (chapters.at(-1)?.title !== chapter) {
      if (chapters.some((other) => other.title === chapter)) {
        throw new Error(`${SCENES}/${id}.json: its "place" is not among those of the chapter "${chapter}"`);
      }
      chapters.push({ title: chapter, scenes: [] });
    }
    const questions = beats.flatMap(({ question }, beat) => (question === undefined ? [] : beat));
    chapters.at(-1).scenes.push({ id, title, ...about, isLesson: lesson !== undefined, questions, variants: named });
  }
  return chapters;
}

function myths() {
  return readScenes().flatMap(({ id: scene, library, variants = {} }) =>
    [[null, library], ...Object.entries(variants)].flatMap(([variant, { myths = [] }]) =>
      myths.map((statement) => ({ statement, scene, variant })),
    ),
  );
}

function translationModule(language, isOfRaft) {
  const ofRaft = new Set(collectStrings([chapters(), myths(), listRaftScenes()]));
  const translations = jsonFiles(`${SCENES}/${language}`).flatMap((file) => Object.entries(readJson(file)));
  const chosen = translations.filter(([english]) => ofRaft.has(english) === isOfRaft);
  return `export const scenes = ${JSON.stringify(Object.fromEntries(chosen))};`;
}

/** The scenes and variants that play Raft. Those with a small protocol can stand in the same file. */
function listRaftScenes() {
  const runs = readScenes().flatMap(({ variants = {}, ...scene }) => {
    return [scene, ...Object.values(variants).map((variant) => ({ ...scene, ...variant }))];
  });
  return runs.filter(({ lesson }) => lesson === undefined || lesson === null);
}

function collectStrings(json) {
  if (typeof json === 'string') return [json];
  return typeof json === 'object' && json !== null ? Object.values(json).flatMap(collectStrings) : [];
}

function jsonFiles(folder) {
  return readdirSync(folder)
    .filter((name) => name.endsWith('.json'))
    .sort()
    .map((name) => join(folder, name));
}

function readJson(file) {
  return JSON.parse(readFileSync(file, 'utf8'));
}

/** For Vite: made when they are imported, and made again when the file of a scene comes, goes or changes. */
export function scenes() {
  const own = (name) => `\0${name}`;
  return {
    name: 'scenes',
    resolveId: (name) => (Object.hasOwn(MODULES, name) ? own(name) : undefined),
    load: (id) => generateVirtualModule(id.slice(1), (file) => `import(${JSON.stringify(`/${file}`)})`),
    configureServer({ watcher, moduleGraph, ws }) {
      watcher.on('all', (_, file) => {
        if (!/[\\/]scenes[\\/].+\.json$/.test(file)) return;
        for (const name of Object.keys(MODULES)) {
          const module = moduleGraph.getModuleById(own(name));
          if (module) moduleGraph.invalidateModule(module);
        }
        ws.send({ type: 'full-reload' });
      });
    },
  };
}
