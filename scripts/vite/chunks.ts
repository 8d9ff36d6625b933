import { existsSync, readdirSync, realpathSync } from 'node:fs';

interface Graph {
  getModuleInfo(id: string): { readonly importedIds: readonly string[] } | null;
}

/** The page's entry modules for plugins. They only re-export, so a plugin loads just the modules whose names it imports. */
export const PAGE_API = /\/src\/page\/api\//;

/** With their static imports, these files of `src` are what a link waits for after the first script. */
export const LINK_ENTRIES: readonly string[] = [
  'page/shell/deferred.ts',
  'page/reader/reader-words.tsx',
  'page/store/run-analysis-functions.ts',
  'features/list.ts',
];

/** Every link waits for these too, except one to a run in free play. */
export const STORY_ENTRIES: readonly string[] = [
  'page/scene/narrator.ts',
  'page/headline/scene-controls.ts',
  'page/store/playback/pacer.ts',
];

/**
 * Matches the libraries whose imports are not followed. Their index would put every part that any view uses into the
 * first chunk.
 */
const LIBRARY_WITH_INDEX = /\/node_modules\/(d3|framer-motion)\//;
/** The one part of them that the figures use. */
const FIGURE_LIBRARY = /\/node_modules\/d3-polygon\//;

/** Whether a file belongs to a feature or a language that has been deleted, or to the list of those. */
export function isRemoved(file: string): boolean {
  const owner = /^src\/(?:features|languages)(?:\/[^/]+(?=\/))?/.exec(file)?.[0];
  if (owner === undefined) return false;

  // A deleted feature leaves the declaration of its slots, which other features fill.
  return !existsSync(owner) || readdirSync(owner).every((name) => name === 'slots.d.ts');
}

/** Converts a path to a module ID of Vite, which has forward slashes on every system. */
function toModuleId(path: string): string {
  return path.replaceAll('\\', '/');
}

/** Returns the ID of an existing file. Vite resolves symbolic links and junctions, which `process.cwd()` on Windows keeps. */
export function resolveModuleId(path: string): string {
  return toModuleId(realpathSync.native(path));
}

/**
 * Puts the entries, which are absolute paths, and all their static imports into one chunk. Splitting by shared use would
 * compress worse and need more requests. Modules that belong to a higher-priority chunk stay there.
 */
export function createChunkGroup(name: string, priority: number, entries: readonly string[]) {
  const all = new Set<string>();
  const collect = (id: string, graph: Graph): void => {
    if (all.has(id) || LIBRARY_WITH_INDEX.test(id) || PAGE_API.test(id)) return;
    all.add(id);
    for (const imported of graph.getModuleInfo(id)?.importedIds ?? []) collect(imported, graph);
  };
  return {
    priority,
    debugName: name,
    name: (id: string, graph: Graph): string | null => {
      if (all.size === 0) for (const entry of entries) collect(toModuleId(entry), graph);
      return all.has(id) ? name : null;
    },
  };
}

/** Puts the modules that both entries import statically, and that match `test`, into one chunk. */
export function createSharedGroup(name: string, priority: number, entries: readonly [string, string], test = /./) {
  const groups = entries.map((entry) => createChunkGroup(name, priority, [entry]));
  const isShared = (id: string, graph: Graph): boolean =>
    FIGURE_LIBRARY.test(id) || groups.every((group) => group.name(id, graph) !== null);
  return {
    priority,
    debugName: name,
    name: (id: string, graph: Graph): string | null => (test.test(id) && isShared(id, graph) ? name : null),
  };
}
