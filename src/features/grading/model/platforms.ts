import { countSharedParts, splitPath } from './files.ts';

/**
 * Recognizes the export of a learning platform by its names. Nothing else proves that two files are one student's. A name
 * of Canvas is only a word and two numbers, as is `section_1_2026_ada.py`, so only the lecturer can vouch for it.
 */

export type Platform = 'Moodle' | 'Blackboard' | 'Canvas';

const PLATFORM_NAMES: Record<Platform, RegExp> = {
  // `Ada Lovelace_17_assignsubmission_file`, as a folder or a prefix. The default group has no ID.
  Moodle: /^(?<student>(?<name>.+?)(?:_(?<id>\d+))?)_assignsubmission_/,
  // `Lab 1_alovelace_attempt_2027-01-03-10-00-00_raft.py`
  Blackboard: /^(?<student>.+?_(?<id>[^_]+))_attempt_\d{4}(?:-\d\d){5}(?:_.|(?<receipt>\.txt$))/,
  // `lovelaceada_LATE_17_905_raft.py` or `lovelaceada_17_link.html`. With anonymous grading, `LATE_anon_aB3xQ_text.html`.
  Canvas:
    /^(?:(?=(?:late_)?anon_)|(?<name>\S*?)_)(?:late_)?(?<id>[1-9]\d*|anon_[a-z\d]{5})_(?:[1-9]\d*_.|(?:link|text)\.html$)/i,
};

export interface Owner {
  /** Files with the same key are one submission. */
  readonly key: string;
  readonly name: string;
  readonly id: string | null;
  /** Whether the file is the text that Blackboard adds to each attempt. */
  readonly isReceipt: boolean;
}

export interface ExportMatch {
  /** Null if the files are no export. */
  readonly platform: Platform | null;
  /** For each path. Null for a file that is not part of an export. */
  readonly owners: readonly (Owner | null)[];
  /** Whether a file without an owner has a name like Moodle's or Blackboard's. */
  readonly isAmbiguous: boolean;
  /** Whether the files have names like Canvas's, and are not read as any export. */
  readonly mayBeCanvas: boolean;
}

/** Decides once for all paths. A lecturer may have put a few files beside an export. */
export function recognizeExport(paths: readonly string[], isCanvas: boolean): ExportMatch {
  const parts = paths.map(splitPath);
  const topLevel = paths.length > 1 ? countSharedParts(parts) : (parts[0]?.length ?? 1) - 1;
  const matchAll = (platform: Platform) => {
    const owners = parts.map((path) => matchPath(platform, path, topLevel));
    return { platform, owners, count: owners.filter((owner) => owner !== null).length };
  };

  const canvas = matchAll('Canvas');
  const others = [matchAll('Moodle'), matchAll('Blackboard')];
  const recognized = others.find(({ count }) => count >= paths.length / 2);
  const chosen = recognized ?? (isCanvas && canvas.count > 0 ? canvas : undefined);

  const owners = chosen?.owners ?? paths.map(() => null);
  return {
    platform: chosen?.platform ?? null,
    owners,
    isAmbiguous: others.some((other) => other.owners.some((owner, index) => owner && !owners[index])),
    mayBeCanvas: chosen === undefined && canvas.count > 0,
  };
}

/** The outermost name counts, since a student chooses those inside it. */
function matchPath(platform: Platform, path: readonly string[], topLevel: number): Owner | null {
  for (const [depth, entry] of path.entries()) {
    // Canvas makes no folders, and its pattern also fits many names of a whole class's archive.
    const isFile = depth === path.length - 1 || /\.zip$/i.test(entry);
    if (platform === 'Canvas' && (depth < topLevel || !isFile)) continue;

    const groups = PLATFORM_NAMES[platform].exec(entry)?.groups;
    if (groups === undefined) continue;

    const { id = null, name = id ?? '', student = id, receipt } = groups;
    const folder = path.slice(0, depth).join('/');
    return { key: `${folder}/${student}`, name, id, isReceipt: receipt !== undefined };
  }
  return null;
}

/** Reads the student and the typed submission from Blackboard's receipt, which begins "Name: Ada Lovelace (alovelace)". */
export function parseReceipt(text: string, owner: Owner): { readonly owner: Owner; readonly submission: string } {
  const [, name = '', id = ''] = /^Name: (.+) \((.+)\)/.exec(text) ?? [];
  const [, submission = ''] = /^Submission Field:\s(.*?)^Comments:/ms.exec(text) ?? [];
  return { owner: id !== '' && owner.key.endsWith(`_${id}`) ? { ...owner, name, id } : owner, submission };
}
