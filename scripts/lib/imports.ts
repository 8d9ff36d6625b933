// Follows the imports of the project's own files. All paths are relative to its root, with forward slashes.
import { posix } from 'node:path';

/** Returns the file that an import names, or null for a package. `#` stands for src/: see `imports` in package.json. */
export function resolveImport(importer: string, specifier: string): string | null {
  const [path = ''] = specifier.split('?');
  if (path.startsWith('#')) return posix.join('src', path.slice(1));
  return path.startsWith('.') ? posix.join(importer, '..', path) : null;
}

/** Lists the files that a source imports in any way: statically, dynamically or for their types. */
export function listImports(importer: string, source: string): string[] {
  const matches = [...source.matchAll(/\b(?:from|import)[\s(]*['"]([^'"]+)['"]/g)];
  return matches.flatMap(([, specifier = '']) => resolveImport(importer, specifier) ?? []);
}
