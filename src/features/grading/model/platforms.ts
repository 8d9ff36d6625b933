import { countSharedParts, splitPath } from './files.ts';

/** Recognizes the export of a learning platform by its names. Nothing else proves that two files are one student's. */

export type Platform = 'Moodle' | 'Blackboard' | 'Canvas';

const PLATFORM_NAMES: Record<Platform, RegExp> = {
  // `Ada Lovelace_17_assignsubmission_file`, as a folder or a prefix. The default group has no ID.
  Moodle: /^(?<student>(?<name>.+?)(?:_(?<id>\d+))?)_assignsubmission_/,
  // `Lab 1_alovelace_attempt_2027-01-03-10-00-00_raft.py`
  Blackboard: /^(?<student>.+?_(?<id>[^_]+))_attempt_\d{4}(?:-\d\d){5}(?:_.|(?<receipt>\.txt$))/,
  // `lovelaceada_LATE_17_905_raft.py` or `lovelaceada_17_link.html`. With anonymous grading, `LATE_anon_aB3xQ_text.html`.
  // The name has no spaces, and is not the year of a date.
  Canvas:
    /^(?:(?=(?:late_)?anon_)|(?!20\d\d_)(?<name>\S*?)_)(?:late_)?(?<id>[1-9]\d*|anon_[a-z\d]{5})_(?:(?<fileId>[1-9]\d*)_.|(?:link|text)\.html$)/i,
};

export interface Owner {
  /** Files with the same key are one submission. */
  readonly key: string;
  readonly name: string;
  readonly id: string | null;
  /** Whether the file is the text that Blackboard adds to each attempt. */
  readonly isReceipt: boolean;
}

interface NameMatch extends Owner {
  readonly folder: string;
  /** The name in `folder` that fits the platform. */
  readonly entry: string;
  readonly fileId: string | undefined;
}

export interface ExportMatch {
  /** Null if the files are no export. */
  readonly platform: Platform | null;
  /** For each path. Null for a file that is not part of an export. */
  readonly owners: readonly (Owner | null)[];
  /** Whether a file without an owner has a name like a platform's. */
  readonly isAmbiguous: boolean;
}

/** Decides once for all paths. A lecturer may have put a few files beside an export. */
export function recognizeExport(paths: readonly string[]): ExportMatch {
  const parts = paths.map(splitPath);
  const topLevel = paths.length > 1 ? countSharedParts(parts) : 0;

  const candidates = (Object.keys(PLATFORM_NAMES) as Platform[]).map((platform) => {
    const owners = parts.map((path) => matchPath(platform, path, topLevel));
    return { platform, owners, matches: owners.filter((owner) => owner !== null) };
  });
  const chosen = candidates.find(({ platform, matches }) =>
    platform === 'Canvas' ? isCanvasExport(matches, paths.length) : matches.length >= paths.length / 2,
  );

  const owners = chosen?.owners ?? paths.map(() => null);
  const isAmbiguous = candidates.some((other) => other.owners.some((owner, index) => owner && !owners[index]));
  return { platform: chosen?.platform ?? null, owners, isAmbiguous };
}

/** The outermost name counts, since a student chooses those inside it. */
function matchPath(platform: Platform, path: readonly string[], topLevel: number): NameMatch | null {
  for (const [depth, entry] of path.entries()) {
    // Canvas makes no folders, and its pattern also fits many names of a whole class's archive.
    const isFile = depth === path.length - 1 || /\.zip$/i.test(entry);
    if (platform === 'Canvas' && (depth < topLevel || !isFile)) continue;

    const groups = PLATFORM_NAMES[platform].exec(entry)?.groups;
    if (groups === undefined) continue;

    const { id = null, name = id ?? '', student = id, fileId, receipt } = groups;
    const folder = path.slice(0, depth).join('/');
    return { key: `${folder}/${student}`, name, id, isReceipt: receipt !== undefined, folder, entry, fileId };
  }
  return null;
}

/** A name of Canvas is only a word and two numbers, as is `section_1_2026_ada.py`. So the names must agree as a whole. */
function isCanvasExport(matches: readonly NameMatch[], fileCount: number): boolean {
  if (matches.length < 0.75 * fileCount) return false;
  if (matches.every(({ id }) => id?.startsWith('anon_'))) return true;

  const entries = [...new Map(matches.map((match) => [`${match.folder}/${match.entry}`, match])).values()];
  const countDistinct = (read: (match: NameMatch) => unknown): number => new Set(entries.map(read)).size;
  const countEnding = (ending: RegExp): number => entries.filter(({ entry }) => ending.test(entry)).length;
  if (matches.length === 1) return countEnding(/(?:\.py|\.json|_link\.html|_text\.html)$/i) === 1;

  const studentCount = countDistinct(({ key }) => key);
  const folderCount = countDistinct(({ folder }) => folder);
  const hasOneNamePerId = countDistinct(({ id, name }) => `${id} ${name}`) === countDistinct(({ id }) => id);
  const hasUniqueFileIds =
    countDistinct(({ fileId, entry }) => fileId ?? entry) === countDistinct(({ entry }) => entry);

  // A section's prefix stands before all names, or before two or more files of a kind on average.
  const isSharedPrefix =
    countDistinct(({ name }) => name) === 1 ||
    [/\.(?:py|json)$/i, /\.txt$/i, /\.html?$/i, /\.zip$/i].some((kind) => countEnding(kind) >= 2 * studentCount);
  const isFolderPerStudent = folderCount > 1 && folderCount === studentCount;
  const isOnlyLists = countEnding(/\.[ct]sv$/i) === entries.length;
  return hasOneNamePerId && hasUniqueFileIds && !isSharedPrefix && !isFolderPerStudent && !isOnlyLists;
}

/** Reads the student and the typed submission from Blackboard's receipt, which begins "Name: Ada Lovelace (alovelace)". */
export function parseReceipt(text: string, owner: Owner): { readonly owner: Owner; readonly submission: string } {
  const [, name = '', id = ''] = /^Name: (.+) \((.+)\)/.exec(text) ?? [];
  const [, submission = ''] = /^Submission Field:\s(.*?)^Comments:/ms.exec(text) ?? [];
  return { owner: id !== '' && owner.key.endsWith(`_${id}`) ? { ...owner, name, id } : owner, submission };
}
