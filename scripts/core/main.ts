// npm run test:core: deletes everything above the core from a copy of the project. What is left must pass its types and
// its quick tests, and build a page that does the visualizer's main job.
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { listImports } from '../lib/imports.mjs';
import { tryPage } from './try-page.ts';

const COPY = '.cache/core';
const NOT_COPIED = ['.cache', '.git', 'node_modules', 'dist', 'lib', 'tsconfig.tsbuildinfo'];

const ABOVE_CORE = ['languages', 'package', 'features'];
/** These tests read the whole project's files or its releases, so their imports do not show what they need. */
const PROJECT_TESTS = ['test/compat', 'test/docs', 'test/lint'];

const NO_EXTENSIONS = `export function providePagePorts(): void {}
export const loadFeatures = async () => [];
`;

function copyProject(): void {
  rmSync(COPY, { recursive: true, force: true });
  mkdirSync(COPY, { recursive: true });

  for (const name of readdirSync('.')) {
    if (!NOT_COPIED.includes(name)) cpSync(name, join(COPY, name), { recursive: true });
  }
  symlinkSync(resolve('node_modules'), join(COPY, 'node_modules'), 'junction'); // needs no privilege on Windows
}

function deleteAboveCore(): void {
  const folders = ABOVE_CORE.flatMap((layer) => [`src/${layer}`, `test/${layer}`]);
  for (const folder of ['plugins', ...folders, ...PROJECT_TESTS])
    rmSync(join(COPY, folder), { recursive: true, force: true });

  writeFileSync(join(COPY, 'src/page/extensions.ts'), NO_EXTENSIONS);
}

function listModules(folder: string): string[] {
  const names = readdirSync(join(COPY, folder), { recursive: true, encoding: 'utf8' });
  return names.filter((name) => /\.tsx?$/.test(name)).map((name) => `${folder}/${name.replaceAll('\\', '/')}`);
}

/** Deletes the tests and scripts that import something deleted, directly or not. Nothing in `src` is deleted this way. */
function deleteDependents(): void {
  const isDeleted = (file: string): boolean => existsSync(file) && !existsSync(join(COPY, file));
  const isDependent = (file: string): boolean => listImports(file, readFileSync(file, 'utf8')).some(isDeleted);

  const dependents = ['test', 'scripts'].flatMap(listModules).filter(isDependent);
  for (const file of dependents) rmSync(join(COPY, file));
  if (dependents.length > 0) deleteDependents();
}

function countTestFiles(): number {
  return listModules('test').filter((file) => /\.test\.tsx?$/.test(file)).length;
}

function runInCopy(title: string, program: string, ...args: string[]): void {
  const startMs = performance.now();
  // Bundling this script may have set NODE_ENV.
  const env = { ...process.env, NODE_ENV: undefined, TEST_LEVEL: 'quick' };
  const { status } = spawnSync(process.execPath, [resolve('node_modules', program), ...args], {
    cwd: COPY,
    env,
    stdio: 'inherit',
  });
  if (status !== 0) throw new Error(`The core alone has failed: ${title}. The copy is in ${COPY}.`);

  console.log(`${title}: passed in ${((performance.now() - startMs) / 1000).toFixed(0)} s`);
}

copyProject();
deleteAboveCore();

const allTestFiles = countTestFiles();
deleteDependents();
console.log(`${countTestFiles()} of the core's ${allTestFiles} test files need nothing above it`);

runInCopy('types', 'typescript/bin/tsc', '--noEmit');
runInCopy('quick tests', 'vitest/vitest.mjs', 'run', '--mode=quick', '--reporter=minimal');
runInCopy('build', 'vite/bin/vite.js', 'build', '--logLevel=warn');

await tryPage(join(COPY, 'dist'));
console.log('page: passed');
