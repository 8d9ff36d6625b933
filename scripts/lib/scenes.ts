// Generates the virtual modules that describe the scene library. Each file in src/scenes is a scenario with two extra
// properties: `library` says where the scene is listed, and `variants` holds the overrides of each variant.
import { globSync, readdirSync, readFileSync } from 'node:fs';
import { basename, extname, join } from 'node:path';
import type { Plugin } from 'vite';
import { readManualPages } from './manual.ts';

/** The folder of the scene files. Subfolders named after a language hold the translations. */
const SCENES = 'src/scenes';
/** Has a folder for each symptom, with a script or a scenario for each broken rule. */
const DEMONSTRATIONS = `${SCENES}/demonstrations`;
/** Scripts without a broken rule, on which custom rules are tried. */
const CUSTOM_RULE_SCRIPTS = 'custom-rules';
/** Further scripts for edited code, about mistakes that no custom rule can make. */
const EDITED_CODE_SCRIPTS = 'edited-code';
const SCRIPT_NARRATION = /(?<=^(?:say|note): ).*/gm;
const REQUIRED_LIBRARY_FIELDS = ['chapter', 'place', 'goal', 'minutes'] as const;

/** The members of a scene file, or of one of its variants, that this module reads. */
interface SceneRun {
  readonly title?: string;
  readonly about?: string;
  readonly lesson?: unknown;
  readonly script?: { readonly text: string };
  readonly beats?: readonly Readonly<Partial<Record<'text' | 'question' | 'because' | 'notes', unknown>>>[];
}

interface SceneVariant extends SceneRun {
  readonly listedAs?: string;
  readonly formerly?: string;
  readonly myths?: readonly string[];
}

interface SceneFile extends SceneRun {
  readonly library: Readonly<
    Partial<Record<'goal' | 'minutes' | 'aliases' | 'lectureMinutes' | 'former' | 'then', unknown>>
  > & {
    readonly chapter: string;
    readonly place: number;
    readonly myths?: readonly string[];
  };
  readonly variants?: Readonly<Record<string, SceneVariant>>;
}

interface Scene extends SceneFile {
  readonly id: string;
  readonly file: string;
}

interface Chapter {
  readonly title: string;
  readonly scenes: { readonly id: string }[];
}

/** Returns the code that lazily loads a JSON file. */
type JsonImporter = (file: string) => string;

/** The generators of the virtual modules, keyed by import name. */
const MODULES: Readonly<Record<string, (importJson: JsonImporter) => string>> = {
  /** The minimal scene index for links and playlists, without titles or texts. */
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
    return `export const SCENES = [${entries.join()}];`;
  },
  /** The metadata for the list of scenes. */
  'virtual:library': () =>
    [
      `export const CHAPTERS = ${JSON.stringify(chapters())};`,
      'export const LIBRARY = CHAPTERS.flatMap(({ scenes }) => scenes);',
      `export const MYTHS = ${JSON.stringify(myths())};`,
    ].join('\n'),
  /** What the scenes say, for the search. */
  'virtual:search/scene-texts': () => {
    const texts = readScenes().map((scene) => [scene.id, collectSearchTexts(scene)] as const);
    return `export const SCENE_TEXTS = ${JSON.stringify(Object.fromEntries(texts))};`;
  },
  'virtual:manual': () => `export const MANUAL_PAGES = ${JSON.stringify(readManualPages())};`,
  /** What the command palette knows of the manual. */
  'virtual:search/manual': () => {
    const pages = readManualPages().map(({ name, title, headings }) => ({ name, title, headings }));
    return `export const MANUAL_HEADINGS = ${JSON.stringify(pages)};`;
  },
  /** The demonstrations of the broken rules, with their translations. */
  'virtual:demonstrations': () => {
    const translations = listTranslatedLanguages().map(
      (language) => [language, readJson(`${SCENES}/${language}/demonstrations/texts.json`)] as const,
    );
    return [
      `export const DEMONSTRATIONS = ${JSON.stringify(readDemonstrations())};`,
      `export const DEMONSTRATION_TRANSLATIONS = ${JSON.stringify(Object.fromEntries(translations))};`,
      `export const CUSTOM_RULE_SCRIPTS = ${JSON.stringify(listDemonstrationFiles(CUSTOM_RULE_SCRIPTS).map(readText))};`,
      `export const EDITED_CODE_SCRIPTS = ${JSON.stringify(listDemonstrationFiles(EDITED_CODE_SCRIPTS).map(readText))};`,
    ].join('\n');
  },
  /**
   * The scenes' translations for each language, keyed by the English text. Texts used only by small protocols are in a separate
   * module that loads with them.
   */
  ...Object.fromEntries(
    listTranslatedLanguages().flatMap((language): [string, () => string][] => [
      [`virtual:sayings/${language}`, () => translationModule(language, true)],
      [`virtual:sayings/${language}/protocols`, () => translationModule(language, false)],
    ]),
  ),
  /** The loaders of those modules, by language. */
  'virtual:scene-translations': () => {
    const entries = listTranslatedLanguages().map((language) => {
      const load = (suffix: string): string => `() => import('virtual:sayings/${language}${suffix}')`;
      return `'${language}': { raft: ${load('')}, protocols: ${load('/protocols')} }`;
    });
    return `export const SCENE_TRANSLATIONS = { ${entries.join()} };`;
  },
};

function readDemonstrations(): object[] {
  const symptoms = listFolders(DEMONSTRATIONS).filter(
    (folder) => folder !== CUSTOM_RULE_SCRIPTS && folder !== EDITED_CODE_SCRIPTS,
  );
  return symptoms.flatMap((symptom) =>
    listDemonstrationFiles(symptom).map((file) => {
      const rule = basename(file, extname(file));
      if (extname(file) === '.json') return { rule, symptom, script: null, scenario: readJson(file) };
      return { rule, symptom, script: readText(file), scenario: null };
    }),
  );
}

function listDemonstrationFiles(folder: string): string[] {
  return globSync(`${DEMONSTRATIONS}/${folder}/*.{raft,json}`).sort();
}

function listTranslatedLanguages(): string[] {
  return listFolders(SCENES).filter((folder) => folder !== basename(DEMONSTRATIONS));
}

function listFolders(parent: string): string[] {
  return readdirSync(parent, { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? entry.name : []));
}

/** Returns the source of a virtual module, or undefined for any other name. */
export function generateVirtualModule(name: string, importJson: JsonImporter): string | undefined {
  return Object.hasOwn(MODULES, name) ? MODULES[name]?.(importJson) : undefined;
}

/** Maps the former scene names of merged variants to their variant ids. */
function formerSceneNames(variants: SceneFile['variants'] = {}): Record<string, string> | undefined {
  const names = Object.entries(variants).flatMap(([id, { formerly }]) => (formerly ? [[formerly, id] as const] : []));
  return names.length === 0 ? undefined : Object.fromEntries(names);
}

function readScene(file: string): Scene {
  const scene = readJson(file) as Partial<SceneFile>;
  const missing = REQUIRED_LIBRARY_FIELDS.filter((member) => scene.library?.[member] === undefined);
  if (missing.length > 0) throw new Error(`${file}: "library" needs ${missing.join(', ')}`);
  return { id: basename(file, '.json'), file, ...(scene as SceneFile) };
}

function readScenes(): Scene[] {
  const scenes = jsonFiles(SCENES).map(readScene);
  return scenes.sort((a, b) => a.library.place - b.library.place || (a.id < b.id ? -1 : 1));
}

/** Groups the scenes into chapters in the order of their `place`, so a chapter's scenes must have adjacent values. */
function chapters(): Chapter[] {
  const chapters: Chapter[] = [];
  for (const { id, title, library, lesson, beats: stops = [], variants = {} } of readScenes()) {
    const { chapter, place: _, myths: __, former: ___, then: ____, ...about } = library;
    // A variant without a title changes nothing and exists only for old links.
    const named = Object.entries(variants)
      .map(([id, { listedAs, title }]) => ({ id, title: listedAs ?? title }))
      .filter(({ title }) => title !== undefined);
    const previous = chapters.at(-1);
    if (previous?.title !== chapter) {
      if (previous !== undefined && chapters.some((other) => other.title === chapter)) {
        // Either of the two neighbours can be the misplaced one.
        throw new Error(
          `${SCENES}: the chapter "${chapter}" is interrupted between ${previous.scenes.at(-1)?.id ?? ''}.json ` +
            `("${previous.title}") and ${id}.json. Give one of them a "place" among the scenes of its own chapter.`,
        );
      }
      chapters.push({ title: chapter, scenes: [] });
    }
    const questions = stops.flatMap(({ question }, stopIndex) => (question === undefined ? [] : stopIndex));
    const listed = { id, title, ...about, isSmallProtocol: lesson !== undefined, questions, variants: named };
    chapters.at(-1)?.scenes.push(listed);
  }
  return chapters;
}

function myths(): object[] {
  return readScenes().flatMap(({ id: scene, library, variants = {} }) =>
    [[null, library] as const, ...Object.entries(variants)].flatMap(([variant, { myths = [] }]) =>
      myths.map((statement) => ({ statement, scene, variant })),
    ),
  );
}

/** Leaves out the choices of questions, since most of them are false. */
function collectSearchTexts({ about, library, variants = {}, ...scene }: Scene): Record<'summary' | 'body', string[]> {
  const others = Object.values(variants);
  const summary = [about, library.myths, others.map(({ title, listedAs, myths }) => [title, listedAs, myths])];
  const runs: readonly SceneRun[] = [scene, ...others];
  const body = runs.map((run) => [
    run.about,
    run.script?.text.match(SCRIPT_NARRATION),
    run.beats?.map(({ text, question, because, notes }) => [text, question, because, notes]),
  ]);
  return { summary: collectStrings(summary), body: [...new Set(collectStrings(body))] };
}

function translationModule(language: string, isOfRaft: boolean): string {
  const ofRaft = new Set(collectStrings([chapters(), myths(), listRaftScenes()]));
  const files = jsonFiles(`${SCENES}/${language}`).map((file) => ({
    id: basename(file, '.json'),
    entries: Object.entries(readJson(file) as Record<string, string>).filter(
      ([english]) => ofRaft.has(english) === isOfRaft,
    ),
  }));
  const table = Object.fromEntries(files.flatMap(({ entries }) => entries));

  // A scene that translates the same words differently gets an entry of its own. Its `about` identifies it, because
  // links and copies keep that, even under another title.
  for (const { id, entries } of files) {
    for (const [english, translation] of entries) {
      if (table[english] === translation) continue;
      for (const about of listAboutTexts(id)) table[`${about}\n${english}`] = translation;
    }
  }
  return `export const scenes = ${JSON.stringify(table)};`;
}

/** Returns the `about` of a scene and those of its variants. */
function listAboutTexts(id: string): string[] {
  const scene = readScene(join(SCENES, `${id}.json`));
  return [scene, ...Object.values(scene.variants ?? {})].flatMap(({ about }) => about ?? []);
}

/** Returns the scenes and variants that run Raft. A file can mix them with small protocol variants. */
function listRaftScenes(): SceneRun[] {
  const runs = readScenes().flatMap(({ variants = {}, ...scene }) => {
    return [scene, ...Object.values(variants).map((variant) => ({ ...scene, ...variant }))];
  });
  return runs.filter(({ lesson }) => lesson === undefined || lesson === null);
}

function collectStrings(json: unknown): string[] {
  // Of a script, the narration is translated.
  if (typeof json === 'string') return [json, ...(json.match(SCRIPT_NARRATION) ?? [])];
  return typeof json === 'object' && json !== null ? Object.values(json).flatMap(collectStrings) : [];
}

/** Lists a folder's JSON files. The paths become import specifiers, so they have forward slashes on every system. */
function jsonFiles(folder: string): string[] {
  return readdirSync(folder)
    .filter((name) => name.endsWith('.json'))
    .sort()
    .map((name) => `${folder}/${name}`);
}

function readText(file: string): string {
  return readFileSync(file, 'utf8').replaceAll('\r\n', '\n').trim();
}

function readJson(file: string): unknown {
  return JSON.parse(readText(file));
}

/**
 * The Vite plugin that generates the virtual modules on import, and regenerates them when a scene file is added,
 * removed or changed.
 */
export function scenes(): Plugin {
  const own = (name: string): string => `\0${name}`;
  return {
    name: 'scenes',
    resolveId: (name) => (Object.hasOwn(MODULES, name) ? own(name) : undefined),
    load: (id) => generateVirtualModule(id.slice(1), (file) => `import(${JSON.stringify(`/${file}`)})`),
    configureServer({ watcher, moduleGraph, ws }) {
      watcher.on('all', (_, file) => {
        if (!/[\\/]scenes[\\/].+\.(?:json|raft)$/.test(file)) return;
        for (const name of Object.keys(MODULES)) {
          const module = moduleGraph.getModuleById(own(name));
          if (module) moduleGraph.invalidateModule(module);
        }
        ws.send({ type: 'full-reload' });
      });
    },
  };
}
