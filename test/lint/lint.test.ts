import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { resolveImport } from '../../scripts/lib/imports.ts';

/** Forbidden imports: the importing file, and what it imports. */
const forbiddenImports: readonly (readonly [file: string, imported: string])[] = [
  ['src/base/up.ts', '#raft/a.ts'],
  ['src/raft/up.ts', '#engine/simulation/a.ts'],
  ['src/engine/safety/up.ts', '#scenario/a.ts'],
  ['src/analysis/questions/up.ts', '#texts/a.ts'],
  ['src/texts/up.ts', '#picture/layout/a.ts'],
  ['src/picture/marks/up.ts', '#page/store/a.ts'],
  ['src/picture/marks/store.ts', 'zustand'],
  ['src/package/to-page.ts', '#page/store/a.ts'],
  ['src/page/to-tool.ts', '#features/find-run/a.ts'],
  ['src/timeline/to-tool.ts', '#features/find-run/a.ts'],
  ['src/features/find-run/to-other.ts', '../learn/a.ts'],
  ['src/features/find-run/to-list.ts', '../list.ts'],
  ['src/features/find-run/command-line/search.ts', '#page/api/a.ts'],
  ['plugins/class/src/to-feature.ts', '#features/learn/a.ts'],
  ['src/raft/unnamed-layer.ts', '../base/a.ts'],
  ['src/features/find-run/to-plugin.ts', '../../../plugins/class/src/a.ts'],
  ['plugins/class/src/into-page.ts', '#page/store/a.ts'],
  ['src/analysis/logs/up.ts', '../questions/a.ts'],
  ['src/scenario/to-language.ts', '#languages/code/model/a.ts'],
  ['src/page/shell/to-language.ts', '#languages/script/page/a.ts'],
  ['src/languages/driver/model/up.ts', '#languages/script/model/a.ts'],
  ['src/languages/script/model/to-texts.ts', '#texts/a.ts'],
  ['src/languages/script/model/to-own-texts.ts', '../texts/a.ts'],
  ['src/languages/script/describe/to-store.ts', '#page/store/a.ts'],
  ['src/languages/script/describe/to-own-page.ts', '../page/a.ts'],
  ['src/languages/script/page/to-feature.ts', '#features/editor/a.ts'],
  ['src/package/to-language-page.ts', '#languages/script/page/a.ts'],
  ['src/package/to-page-ports.ts', '#languages/page-ports.ts'],
  ['src/analysis/unlisted/down.ts', '../logs/a.ts'],
  ['src/page/store/up.ts', '../shell/a.ts'],
  ['src/page/shell/to-api.ts', '../api/a.ts'],
  ['src/page/unlisted/down.ts', '../store/a.ts'],
  ['src/raft/to-test.ts', '../../test/a.ts'],
  ['src/elsewhere/a.ts', '#base/a.ts'],
  ['src/story/react.ts', 'react'],
  ['src/picture/layout/motion.ts', 'framer-motion'],
  ['src/page/d3.ts', 'd3'],
  ['src/story/zustand.ts', 'zustand/vanilla'],
  ['src/raft/valibot.ts', 'valibot'],
  ['src/timeline/node.ts', 'node:fs'],
  ['src/raft/test-library.ts', 'fast-check'],
  ['src/page/sharing/write-link.ts', '../store/store.ts'],
  ['src/page/sharing/link-part.ts', '../store/view/view-actions.ts'],
  ['src/features/practise/state/task-hash.ts', '#page/store/hooks.ts'],
];

const allowedImports: typeof forbiddenImports = [
  ['src/page/view.ts', '#picture/layout/a.ts'],
  ['src/features/find-run/of-page.ts', '#page/store/a.ts'],
  ['src/features/rules/down.ts', '#features/find-run/a.ts'],
  ['plugins/class/src/of-page.ts', '#page/api/a.ts'],
  ['src/analysis/questions/down.ts', '../logs/a.ts'],
  ['src/languages/script/model/down.ts', '#languages/driver/model/a.ts'],
  ['src/languages/script/page/of-page.ts', '#page/store/a.ts'],
  ['src/package/of-language.ts', '#languages/script/describe/a.ts'],
  ['src/page/shell/down.ts', '../store/a.ts'],
  ['src/features/a-list.ts', './find-run/a.ts'],
  ['src/features/registry.ts', '../../plugins/class/src/a.ts'],
  ['src/page/extensions.ts', '#features/a.ts'],
  ['src/page/component.ts', 'react'],
  ['src/page/input/zoom.ts', 'd3'],
  ['src/picture/layout/scale.ts', 'd3'],
  ['src/page/store/store.ts', 'zustand/vanilla'],
  ['src/package/cli/file.ts', 'node:fs'],
  ['src/scenario/schema/schema.ts', 'valibot'],
  ['src/timeline/checked.ts', '#engine/safety/a.ts'],
];

const impure = [
  'export const x = Math.random();',
  'export const x = Math.log(2);',
  'export const x = Math.hypot(3, 4);',
  "export const x = Math['random']();",
  'export const { random } = Math;',
  'export const x = 2 ** 10;',
  'export let x = 2; x **= 10;',
  'export const x = Date.now();',
  'export const x = new Date();',
  'export const x = performance.now();',
  'export const x = crypto.randomUUID();',
  'export const x = globalThis.crypto.randomUUID();',
  'export const x = setTimeout(() => undefined, 1);',
  'setInterval(() => undefined, 1);',
  'queueMicrotask(() => undefined);',
  "export const x = ['b', 'a'].sort((p, q) => p.localeCompare(q));",
  'export const x = (1000).toLocaleString();',
  "export const x = new Intl.NumberFormat('en');",
  "export const x = process.env['HOME'];",
];

const pure = [
  'export const x = Math.imul(Math.floor(3 / 2), Math.max(1, Math.abs(-2)));',
  'export const x = Math.sqrt(2) + Math.trunc(1.5) + Math.fround(1.1) + Math.clz32(1);',
  'export const label = { Date: 1 };',
];

const pureLayers = [
  'base',
  'raft',
  'engine/simulation',
  'engine/cluster',
  'scenario',
  'timeline',
  'analysis/logs',
  'story',
  'languages/code/model',
  'languages/driver/model',
  'languages/script/model',
  'features/practise/model',
  'features/find-run/model',
  'features/why-not/model',
  'features/debugger/model',
  'features/editor/model',
];

const tooLong = {
  'src/raft/long-file.ts': `export const x = [\n${'1,\n'.repeat(700)}];\n`,
  'src/raft/long-function.ts': `export function f() {\n  return [\n${'1,\n'.repeat(120)}];\n}\n`,
};

interface Report {
  readonly diagnostics: readonly { readonly filename: string; readonly message: string; readonly severity: string }[];
}

const root = mkdtempSync(join(tmpdir(), 'planted-'));
const errorsByFile = new Map<string, string>();
const severities = new Map<string, string>();

/** Lints all fixture files in one run, with the project's configuration. */
beforeAll(() => {
  const write = (file: string, text: string): void => {
    mkdirSync(join(root, dirname(file)), { recursive: true });
    writeFileSync(join(root, file), text);
  };
  for (const [file, imported] of [...forbiddenImports, ...allowedImports]) {
    const target = resolveImport(file, imported);
    if (target !== null) write(target, 'export const a = 1;\n');
    write(file, `import '${imported}';\n`);
  }
  impure.forEach((code, index) => {
    write(`src/raft/impure${index}.ts`, code);
  });
  pure.forEach((code, index) => {
    write(`src/raft/pure${index}.ts`, code);
  });
  for (const layer of [...pureLayers, 'page']) write(`src/${layer}/chance.ts`, 'export const x = Date.now();');
  write('plugins/class/src/model/chance.ts', 'export const x = Date.now();');
  write('src/page/bare.tsx', 'export function Label({ texts }) { return texts.label; }');
  write('src/page/wrapped.tsx', 'export function Label({ texts }) { return <>{texts.label}</>; }');
  for (const [file, code] of Object.entries(tooLong)) write(file, code);

  for (const file of ['oxlint.config.mjs', 'scripts/lint-rules.ts', 'scripts/lib/imports.ts', 'scripts/layers.json'])
    cpSync(file, join(root, file));
  const args = [resolveOxlint(), '-c', 'oxlint.config.mjs', '-f', 'json'];
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
  if (!stdout.startsWith('{')) throw new Error(stdout + stderr);
  for (const { filename, message, severity } of (JSON.parse(stdout) as Report).diagnostics) {
    errorsByFile.set(filename, message);
    severities.set(filename, severity);
  }
});

afterAll(() => {
  rmSync(root, { recursive: true });
});

function resolveOxlint(): string {
  return join(import.meta.dirname, '../../node_modules/oxlint/bin/oxlint');
}

it.each(forbiddenImports)('%s must not import %s', (file) => {
  expect([...errorsByFile.keys()]).toContain(file);
});

it.each(allowedImports)('%s may import %s', (file) => {
  expect(errorsByFile.get(file)).toBeUndefined();
});

it.each(pureLayers)('src/%s is a pure layer', (layer) => {
  expect(errorsByFile.get(`src/${layer}/chance.ts`)).toMatch(/no clock here/);
});

it.each(impure.map((code, index) => [code, index] as const))('a pure layer must not contain: %s', (_, index) => {
  expect([...errorsByFile.keys()]).toContain(`src/raft/impure${index}.ts`);
});

it.each(pure.map((code, index) => [code, index] as const))('a pure layer may contain: %s', (_, index) => {
  expect(errorsByFile.get(`src/raft/pure${index}.ts`)).toBeUndefined();
});

it('the model of a plugin is pure', () => {
  expect(errorsByFile.get('plugins/class/src/model/chance.ts')).toMatch(/no clock here/);
});

it('a component must not return a bare text', () => {
  expect(errorsByFile.get('src/page/bare.tsx')).toMatch(/translates/);
  expect(errorsByFile.get('src/page/wrapped.tsx')).toBeUndefined();
});

it('the page may read the clock', () => {
  expect(errorsByFile.get('src/page/chance.ts')).toBeUndefined();
});

it.each(Object.keys(tooLong))('%s gets a warning, not an error', (file) => {
  expect(severities.get(file)).toBe('warning');
});
