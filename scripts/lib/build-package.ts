// Builds the package's modules and command line into lib/. All code is bundled, so the package has no dependencies.
// scripts/prepare.ts runs this for `npm pack` and for an installation from git.
import assert from 'node:assert';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { resolve } from 'node:path';
import type { SourceFile } from 'typescript/ast';
import { API, SymbolFlags, TypeFormatFlags, type Symbol as TypeSymbol } from 'typescript/sync';
import { build, type LibraryOptions, normalizePath, type Plugin } from 'vite';
import { listImports, resolveImport } from './imports.ts';
import { scenes } from './scenes.ts';

const ONE_FILE = 'dist/raftlight.html';
if (!existsSync(ONE_FILE)) {
  console.error(`The package contains ${ONE_FILE}, which is missing. Run \`npm run build\` first.`);
  process.exit(1);
}

/** A plugin that provides the single-file page as a module. */
const oneFile: Plugin = {
  name: 'one-file',
  resolveId: (id) => (id === 'virtual:one-file' ? '\0page' : null),
  load: (id) => (id === '\0page' ? `export default ${JSON.stringify(readFileSync(ONE_FILE, 'utf8'))};` : null),
};

async function buildInto(lib: LibraryOptions, usedAs: 'module' | 'bundled' | 'script' = 'module'): Promise<void> {
  await build({
    configFile: false,
    plugins: [scenes(), oneFile],
    logLevel: 'warn',
    publicDir: false,
    define: { USED_AS: JSON.stringify(usedAs), ...(usedAs === 'script' && { 'import.meta': '{}' }) },
    build: {
      outDir: 'lib',
      emptyOutDir: false,
      target: 'es2022',
      minify: false, // keeps the code and its stack traces readable
      modulePreload: false,
      // The other builds contain a subset of these modules, and the single-file page carries its own notices.
      license: usedAs === 'module' && { fileName: 'licenses.txt' },
      lib: { formats: ['es'], fileName: (_, name) => `${name}.js`, ...lib },
      rolldownOptions: {
        external: [...builtinModules, /^node:/],
        output: { chunkFileNames: 'parts/[name]-[hash].js' },
      },
    },
  });
}

rmSync('lib', { recursive: true, force: true });
const element = 'src/package/element.ts';
await buildInto({ entry: { index: 'src/package/index.ts', element, raftlight: 'src/package/cli/main.ts' } });
await buildInto({ entry: { 'element-bundled': element } }, 'bundled');
await buildInto({ entry: { 'element-script': element }, formats: ['iife'], name: 'raftlightElement' }, 'script');

// The type declarations for JSX and templates import their framework, so each gets its own entry point.
const TEMPLATES = {
  react: `import type { DetailedHTMLProps, HTMLAttributes } from 'react';
type Handlers = { [Name in keyof RaftLightEvents as \`on\${Name}\`]?: (event: RaftLightEvents[Name]) => void };
declare module 'react' {
  namespace JSX {
    interface IntrinsicElements {
      'raft-light': DetailedHTMLProps<HTMLAttributes<RaftLight>, RaftLight> & RaftLightAttributes & Handlers;
    }
  }
}`,
  vue: `import type { HTMLAttributes, PublicProps } from 'vue';
type Handlers = { [Name in keyof RaftLightEvents as \`on\${Capitalize<Name>}\`]?: (event: RaftLightEvents[Name]) => void };
declare module 'vue' {
  interface GlobalComponents {
    'raft-light': new () => RaftLight & { $props: HTMLAttributes & PublicProps & RaftLightAttributes & Handlers };
  }
}`,
};
for (const [name, types] of Object.entries(TEMPLATES)) {
  const head = "import type { RaftLight, RaftLightAttributes, RaftLightEvents } from './element.js';";
  writeFileSync(`lib/${name}.d.ts`, `${head}\n${types}\nexport * from './element.js';\n`);
}
const cli = 'lib/raftlight.js';
writeFileSync(cli, `#!/usr/bin/env node\n${readFileSync(cli, 'utf8')}`, { mode: 0o755 });
const compiler = new API();
const program = createTypeProgram();
const { checker } = program.getProject();
for (const name of ['index', 'run', 'element']) {
  const file = resolveForCompiler(`src/package/${name}.ts`);
  const [emitted] = program.getDeclarationEmit([file]).outputFiles.values();
  assert(emitted !== undefined, `${file} has no declarations`);
  const declarations = inlineImportedTypes(emitted.text, getSourceFile(file));
  const output = `lib/${name}.d.ts`;

  const unshipped = listImports(output, declarations).find((imported) => !imported.startsWith('lib/'));
  if (unshipped !== undefined) throw new Error(`${output} imports ${unshipped}, which is not in the package`);
  writeFileSync(output, declarations);
}
compiler.close();

/** Resolves a path in the form in which TypeScript names files, with forward slashes on every system. */
function resolveForCompiler(path: string): string {
  return normalizePath(resolve(path));
}

/**
 * Creates the program for emitting the public declarations. The only internal type that they reference is the scenario
 * type, which is derived from its schema and gets inlined.
 */
function createTypeProgram(): ReturnType<API['createProgram']> {
  const files = ['src/package/index.ts', 'src/package/element.ts', 'src/scenario/library/virtual.d.ts'].map((file) =>
    resolveForCompiler(file),
  );
  return compiler.createProgram(files, compiler.parseConfigFile(resolveForCompiler('tsconfig.json')).options);
}

function getSourceFile(path: string): SourceFile {
  return program.getSourceFile(resolveForCompiler(path)) ?? assert.fail(`${path} is not in the program`);
}

/** Returns the symbol of a type that a file of the package imports. */
function getExportedSymbol(specifier: string, name: string): TypeSymbol {
  const path = resolveImport('src/package/index.ts', specifier.endsWith('.ts') ? specifier : `${specifier}.ts`);
  const module = path === null ? undefined : checker.getSymbolAtLocation(getSourceFile(path));
  const symbol = module && checker.getExportsOfModule(module).find((exported) => exported.name === name);
  return symbol ?? assert.fail(`${specifier} does not export ${name}`);
}

/** Replaces imports of types from elsewhere in src with their expanded definitions. */
function inlineImportedTypes(text: string, source: SourceFile): string {
  const expand = (symbol: TypeSymbol): string => {
    const flags = (TypeFormatFlags.NoTruncation | TypeFormatFlags.InTypeAlias) as TypeFormatFlags;
    const type = checker.typeToString(checker.getDeclaredTypeOfSymbol(symbol), source, flags);
    // An index signature must allow undefined if the type has optional properties.
    const open = type.replaceAll(
      '[x: string]: string | number | boolean | null;',
      '[x: string]: string | number | boolean | null | undefined;',
    );
    return open.replace(
      /import\("([^"]+)"\)\.(\w+)/g,
      (_, file: string, name: string) => `(${expand(getExportedSymbol(file, name))})`,
    );
  };
  return text
    .replace(/^import type \{ (\w+) \} from '(?:#|\.\.\/)[^']+';$/gm, (_, name: string) => {
      const symbol = checker.resolveName(name, SymbolFlags.Alias | SymbolFlags.Type, source);
      assert(symbol !== undefined, `${name} is no type`);
      return `type ${name} = ${expand(checker.getAliasedSymbol(symbol))};`;
    })
    .replace(/(from '\.\/[\w-]+)\.ts'/g, "$1.js'");
}
