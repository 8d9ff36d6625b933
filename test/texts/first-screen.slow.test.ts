import { existsSync, readFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { serverFS } from 'typescript/fs';
import { API } from 'typescript/sync';
import { expect, test } from 'vitest';
import { resolveImport } from '../../scripts/lib/imports.mjs';
import { LINK_ENTRIES, PAGE_API } from '../../scripts/vite/chunks.ts';

/** Returns a module and everything that loads with it. Type imports and dynamic imports load nothing. */
function collectStaticImports(file: string, found = new Set<string>()): Set<string> {
  if (found.has(file)) return found;
  found.add(file);
  const imports = readFileSync(file, 'utf8').matchAll(/^(?:import|export) (?!type )(?:[^;']*from )?'([^']+\.tsx?)'/gm);
  for (const [, specifier = ''] of imports) {
    const imported = resolveImport(file, specifier);
    // The build takes from the plugins' API only the modules whose names they import.
    if (imported !== null && !PAGE_API.test(`/${imported}`)) collectStaticImports(imported, found);
  }
  return found;
}

/** A type such as `Messages['dialogs']` needs no text at run time. */
const isIndexedAccessType = (file: string, position: number): boolean => readFileSync(file, 'utf8')[position] === "'";

/** Type-checks files as if the English messages had only the given tables. */
function findMissingTexts(files: readonly string[], tables: string): string[] {
  const useOS: typeof serverFS.useOS = serverFS.useOS;
  const readFile = (file: string): string | typeof useOS =>
    file.endsWith('src/texts/en/tables.ts') ? `export * from './${tables}';` : useOS;
  const compiler = new API({
    fs: {
      readFile,
      directoryExists: useOS,
      fileExists: useOS,
      getAccessibleEntries: useOS,
      realpath: useOS,
      stat: useOS,
      writeFile: useOS,
      removeFile: useOS,
    },
  });
  try {
    const { options, fileNames } = compiler.parseConfigFile(resolve('tsconfig.json'));
    const program = compiler.createProgram([...files, ...fileNames.filter((name) => name.endsWith('.d.ts'))], options);
    return program
      .getSemanticDiagnostics(files)
      .filter(({ fileName = '', pos }) => !isIndexedAccessType(fileName, pos))
      .map(({ fileName = '', text }) => `${relative('.', fileName)}: ${text.slice(0, 60)}`);
  } finally {
    compiler.close();
  }
}

// If this fails, move the text to a file of src/texts/en/first-screen-tables.ts, or load its user later.
test('the first script of the page uses only the texts that load with it', () => {
  const first = [...collectStaticImports('src/page/main.tsx')].map((file) => resolve(file));
  expect(first).toContain(resolve('src/raft/step.ts'));
  expect(first).not.toContain(resolve('src/texts/en/tables.ts'));
  expect(findMissingTexts(first, 'first-screen-tables.ts')).toEqual([]);
});

// If this fails, move the text to a file of src/texts/en/link-tables.ts, or load its user with `withTranslations`.
test('the code that a link waits for uses only the texts that load with it', () => {
  const found = new Set<string>();
  for (const entry of LINK_ENTRIES.filter((file) => existsSync(`src/${file}`)))
    collectStaticImports(`src/${entry}`, found);

  const files = [...found].map((file) => resolve(file));
  expect(files).toContain(resolve('src/scenario/links/link.ts'));
  expect(files).not.toContain(resolve('src/texts/en/tables.ts'));
  expect(findMissingTexts(files, 'link-tables.ts')).toEqual([]);
});
