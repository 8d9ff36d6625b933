/** Tells from the path of a file whose submission it is. */

/**
 * How learning platforms name what they export. The first group identifies the student, and the second is the name.
 * Moodle has `Ada Lovelace_17_assignsubmission_file`, and Canvas `lovelaceada_LATE_17_905_raft.py` or
 * `lovelaceada_17_link.html`.
 */
const PLATFORM_NAMES = [/^((.+)_\d+)_assignsubmission_/, /^(([^_]+)_(?:late_)?\d+)_(?:\d+_.|(?:link|text)\.html$)/i];

export interface Owner {
  /** Files with the same key are one submission. Only a platform's names prove that, so otherwise it is the path. */
  readonly key: string;
  readonly name: string;
}

/** Returns the owner of each path. Without a platform's name, the name is what tells the path from the others. */
export function findOwners(paths: readonly string[]): Owner[] {
  const parts = paths.map((path) => path.normalize('NFC').split('/'));
  let platformOwners = parts.map(findPlatformOwner);

  // `lab_3_1001_raft.py` only looks like a name of Canvas if all files would be one student's.
  const keys = new Set(platformOwners.flatMap((owner) => owner?.key ?? []));
  const isDoubtful = paths.length > 1 && keys.size === 1 && !paths.some((path) => path.includes('_assignsubmission_'));
  if (isDoubtful) platformOwners = parts.map(() => null);

  const plainPaths = parts.filter((_, index) => platformOwners[index] === null);
  const sharedStart = countSharedParts(plainPaths);
  const sharedEnd = plainPaths.length > 1 ? countSharedParts(plainPaths.map((path) => path.toReversed())) : 0;

  return parts.map((path, index) => {
    const end = Math.max(sharedStart + 1, path.length - sharedEnd);
    const name = path.slice(sharedStart, end).join('/');
    return platformOwners[index] ?? { key: path.join('/'), name: name.replace(/(?:\.raftlight)?\.\w{1,5}$/, '') };
  });
}

function findPlatformOwner(parts: readonly string[]): Owner | null {
  for (const pattern of PLATFORM_NAMES) {
    for (const [depth, part] of parts.entries()) {
      const [, student, name] = pattern.exec(part) ?? [];
      if (student !== undefined && name !== undefined)
        return { key: [...parts.slice(0, depth), student].join('/'), name };
    }
  }
  return null;
}

/** Counts the leading parts that all paths share, and leaves at least one part to each. */
function countSharedParts(paths: readonly (readonly string[])[]): number {
  const [first = []] = paths;
  const isShared = (depth: number): boolean =>
    paths.every((path) => depth < path.length - 1 && path[depth] === first[depth]);

  let count = 0;
  while (count < first.length && isShared(count)) count++;
  return count;
}
