// npm run more -- without-tool [FEATURE ...] [--tests]: removes each plugin, and each feature that no other imports, in
// turn from a copy of the project. The rest must pass the type checker, the linter and the build; with --tests, also
// the quick tests. The name `plugins` removes all plugins at once. `find-run` and `export` take along the features that import them.
//
// A feature is its folder, its entries in the two lists, and the tests and scripts that import it, directly or through
// helpers. A built-in one also takes along the tests of the manual, which describes it. Its `slots.d.ts` stays, since
// other features fill those slots.

import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdtempDisposableSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { listImports } from '../lib/imports.ts';

const LISTS = ['src/features/list.ts', 'src/features/commands.ts'];

const listFolders = (parent: string): string[] =>
  readdirSync(parent, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);

/** The existing files that git tracks or would add. */
const files = execFileSync('git', ['ls-files', '-co', '--exclude-standard'], { maxBuffer: 1e8 })
  .toString()
  .split('\n')
  .filter((file) => file !== '' && existsSync(file));

/** Lists the other features that import this one. */
function listImporters(feature: string): string[] {
  const importsIt = (file: string): boolean =>
    listImports(file, readFileSync(file, 'utf8')).some((imported) => imported.startsWith(`src/features/${feature}/`));
  const sources = files.filter((file) => /^src\/features\/.+\/.+\.tsx?$/.test(file));
  return sources
    .filter(importsIt)
    .map((file) => file.split('/')[2] ?? '')
    .filter((other) => other !== feature);
}

/** Lists a feature and those that cannot do without it. */
function withImporters(feature: string): string[] {
  const found = new Set([feature]);
  for (const each of found) for (const importer of listImporters(each)) found.add(importer);
  return [...found];
}

/** The names that these features have in version 0.8.0. */
const ALIASES = new Map([
  ['search', 'find-run'],
  ['pictures', 'export'],
]);

const plugins = listFolders('plugins');
const standalone = listFolders('src/features').filter((feature) => listImporters(feature).length === 0);
const all = [...standalone, ...plugins, 'plugins'];
const known = new Set([...all, ...ALIASES.values()]);

const { values, positionals } = parseArgs({ options: { tests: { type: 'boolean' } }, allowPositionals: true });
const chosen = positionals.map((name) => ALIASES.get(name) ?? name);
const unknown = chosen.find((name) => !known.has(name));
if (unknown !== undefined) {
  console.error(`"${unknown}" is no feature that can be removed. Those are: ${[...known].join(', ')}.`);
  process.exit(2);
}

const checks: [program: string, ...args: string[]][] = [
  ['typescript/bin/tsc', '--noEmit'],
  // The remaining files are unchanged, so the slow type-aware rules would find nothing new.
  ['oxlint/bin/oxlint', '-c', 'oxlint.config.mjs', '--report-unused-disable-directives-severity=off'],
  ['vite/bin/vite.js', 'build', '--logLevel', 'warn'],
];
if (values.tests) checks.push(['vitest/vitest.mjs', 'run', '--reporter=dot', '--mode=quick']);

/** Removes a feature's import and its entry from the source of a feature list. */
function withoutFeature(list: string, feature: string): string {
  const [line = '', name = ''] = new RegExp(`import \\{ (\\w+) \\} from '.*/${feature}/.*\\n`).exec(list) ?? [];
  return line === '' ? list : list.replace(line, '').replace(new RegExp(`\\b${name}\\b,?`, 'g'), '');
}

/** The tests and scripts, with the files that each of them imports. */
const importsOfTests = files
  .filter((file) => /^(test|scripts\/more|plugins\/\w+\/test)\/.*\.tsx?$/.test(file))
  .map((file) => ({ file, imports: listImports(file, readFileSync(file, 'utf8')) }));

function listFilesOf(feature: string): Set<string> {
  const pluginFolder = feature === 'plugins' ? 'plugins/' : `plugins/${feature}/`;
  const isPlugin = feature === 'plugins' || plugins.includes(feature);
  const isOwn = (file: string): boolean =>
    isPlugin ? file.startsWith(pluginFolder) : file.includes(`features/${feature}/`) || file.startsWith('test/docs/');
  const found = new Set(files.filter((file) => isOwn(file) && !file.endsWith('/slots.d.ts')));

  // The loop also visits the files that it adds.
  for (const imported of found)
    for (const { file, imports } of importsOfTests) if (imports.includes(imported)) found.add(file);
  return found;
}

let failed = 0;
for (const feature of chosen.length > 0 ? chosen : all) {
  using folder = mkdtempDisposableSync(join(tmpdir(), `without-${feature}-`));
  const copy = folder.path;
  const removed = feature === 'plugins' ? plugins : withImporters(feature);
  const ownFiles = new Set([feature, ...removed].flatMap((each) => [...listFilesOf(each)]));
  for (const file of files) if (!ownFiles.has(file)) cpSync(file, join(copy, file));
  symlinkSync(resolve('node_modules'), join(copy, 'node_modules'));
  for (const list of LISTS) writeFileSync(join(copy, list), removed.reduce(withoutFeature, readFileSync(list, 'utf8')));
  for (const [program, ...args] of checks) {
    const { status, stdout, stderr } = spawnSync(process.execPath, [`node_modules/${program}`, ...args], {
      cwd: copy,
      encoding: 'utf8',
    });
    if (status === 0) continue;
    failed++;
    console.error(`without ${feature}, ${program} ${args.join(' ')} fails:\n${stdout}${stderr}`);
  }
  console.log(`without ${feature}: ${checks.length} checks`);
}
process.exitCode = failed === 0 ? 0 : 1;
