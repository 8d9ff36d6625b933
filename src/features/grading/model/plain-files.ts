import { countSharedParts, splitPath } from './files.ts';

/** Outside an export, each file is a submission of its own. */

const EXTENSION = /(?:\.raftlight)?\.\w{1,5}$/;

/** A file name that says nothing about its student. */
const ANONYMOUS_NAME = /^(?:(?:build-)?raft|main|solution|submission|homework)\./i;

/** Returns a name for each path, built from the parts that distinguish it from the other paths. */
export function nameByPath(paths: readonly string[]): string[] {
  const parts = paths.map(splitPath);
  const reversedFiles = parts.filter((path) => path.at(-1) !== '').map((path) => path.toReversed());
  const sharedStart = countSharedParts(parts);
  const sharedEnd = reversedFiles.length > 1 ? countSharedParts(reversedFiles) : 0;

  const anonymousCount = parts.filter((path) => ANONYMOUS_NAME.test(path.at(-1) ?? '')).length;

  return parts.map((path) => {
    // One student's folder may be all that was chosen.
    const [folder = '.', file = ''] = path.length > 1 ? path.slice(-2) : [];
    const isOwnFolder = anonymousCount === 1 && sharedStart === path.length - 1 && !/^\.*$/.test(folder);
    if (isOwnFolder && ANONYMOUS_NAME.test(file)) return folder.replace(/\.zip$/i, '');

    const end = Math.max(sharedStart + 1, path.length - (path.at(-1) === '' ? 1 : sharedEnd));
    // What follows a dot in a folder's name, as in `j.doe`, is no extension.
    return path
      .slice(sharedStart, end)
      .join('/')
      .replace(end === path.length ? EXTENSION : /\.zip$/i, '');
  });
}

/**
 * Returns a test for whether a file with nothing to grade accompanies one of the `works`, and so is not all that some
 * other student has handed in. It must have that work's name, or lie in a folder that stands for one student.
 */
export function createAttachmentTest(works: readonly string[]): (path: string) => boolean {
  const getFolder = (path: string): string => path.replace(/[^/]*\/?$/, '');
  const getName = (path: string): string => path.slice(getFolder(path).length);
  const stems = new Set(works.map((path) => path.replace(EXTENSION, '')));
  const nameCounts = countValues(works.map(getName));
  const folderCounts = countValues(works.map(getFolder));

  // If a work's name does not identify the student, its folder must.
  const isAnonymous = (name: string): boolean => ANONYMOUS_NAME.test(name) || nameCounts.get(name) !== 1;
  const anonymousFolders = works.filter((path) => isAnonymous(getName(path))).map(getFolder);
  const studentFolders = new Set(anonymousFolders.filter((folder) => folderCounts.get(folder) === 1));

  return (path) =>
    stems.has(path.replace(EXTENSION, '')) || (folderCounts.size > 1 && studentFolders.has(getFolder(path)));
}

function countValues(values: readonly string[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return counts;
}
