import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { listImports } from '../../scripts/lib/imports.ts';
import { listSourceFiles } from '../project-files.ts';

/** The linter's rule against cycles does not follow dynamic imports. This follows every kind, type imports included. */

type ImportGraph = ReadonlyMap<string, readonly string[]>;

function findCycles(graph: ImportGraph): string[] {
  const cycles: string[] = [];
  const finished = new Set<string>();
  const visit = (file: string, path: readonly string[]): void => {
    if (path.includes(file)) cycles.push([...path.slice(path.indexOf(file)), file].join(' > '));
    else if (!finished.has(file)) {
      for (const imported of graph.get(file) ?? []) visit(imported, [...path, file]);
      finished.add(file);
    }
  };
  for (const file of graph.keys()) visit(file, []);
  return cycles;
}

it('finds a cycle through a dynamic import and a type import', () => {
  const sources = { 'a.ts': "const b = () => import(\n'./b.ts?worker');", 'b.ts': "import type { A } from './a.ts';" };
  const graph = new Map(Object.entries(sources).map(([file, source]) => [file, listImports(file, source)]));
  expect(findCycles(graph)).toEqual(['a.ts > b.ts > a.ts']);
});

it('finds a cycle through imports that name their layer', () => {
  const sources = { 'src/base/a.ts': "import '#raft/b.ts';", 'src/raft/b.ts': "export { a } from '#base/a.ts';" };
  const graph = new Map(Object.entries(sources).map(([file, source]) => [file, listImports(file, source)]));
  expect(findCycles(graph)).toEqual(['src/base/a.ts > src/raft/b.ts > src/base/a.ts']);
});

it('the source has no import cycle', () => {
  const files = listSourceFiles(/\.tsx?$/);
  expect(findCycles(new Map(files.map((file) => [file, listImports(file, readFileSync(file, 'utf8'))])))).toEqual([]);
});
