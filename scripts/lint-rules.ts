// Lint rules that only this project needs; oxlint.config.mjs turns them on.

import { readFileSync } from 'node:fs';
import { relative, sep } from 'node:path';
import type { RuleTester } from 'oxlint/plugins-dev';
import { resolveImport } from './lib/imports.ts';

type Rule = Parameters<RuleTester['run']>[1];
type Visitor = ReturnType<NonNullable<Rule['create']>>;
/** The node that a visitor's method gets. */
type NodeOf<Name extends keyof Visitor> = Parameters<NonNullable<Visitor[Name]>>[0];
type Expression = NodeOf<'ConditionalExpression'>['test'];

/** For src and some of its layers, their folders from the lowest to the highest. */
const FOLDERS = JSON.parse(readFileSync(new URL('layers.json', import.meta.url), 'utf8')) as Record<string, object>;
const LAYERS = Object.keys(FOLDERS['src'] ?? {});

/** The entry points wire the languages and features into the page and the command line, so they may import any layer. */
const ENTRY_POINTS = ['src/page/main.tsx', 'src/page/extensions.ts', 'src/package/cli/main.ts'];

/** The plugins and folders of src that may import each npm package. No other package may be imported there. */
const allowedImporters: Readonly<Record<string, readonly string[]>> = {
  react: ['picture/svg', 'page', 'features', 'plugins'],
  'react-dom': ['page', 'features', 'plugins'],
  'framer-motion': ['page', 'features', 'plugins'],
  d3: ['picture', 'page/input', 'page/hooks', 'features', 'plugins'],
  '@codemirror': ['features/debugger', 'features/editor'],
  zustand: ['page', 'languages/script/page', 'features', 'plugins'],
  diff: ['languages/code', 'page/headline'],
  valibot: ['languages/code', 'scenario', 'timeline', 'plugins/class'],
  'jsonc-parser': ['scenario'],
  '@zip.js': ['features/grading'],
  htmlparser2: ['features/grading'],
  fflate: ['plugins/diagnose'],
  minisearch: ['page/search'],
  stemmer: ['page/search'],
  uqr: ['page'],
  'idb-keyval': ['page/store'],
  'pdfjs-dist': ['features/lecture'],
  gifenc: ['features/export'],
  marked: ['features/article', 'page/shell'],
  'marked-cjk-friendly': ['page/shell'],
  mediabunny: ['features/export'],
  '@fontsource': ['page'],
  '@fontsource-variable': ['page'],
};

/** Whether a file may use Node's modules. Only the command line and the features' commands run in Node. */
const mayUseNode = (file: string): boolean =>
  /^(src\/package\/cli|(src\/features\/[^/]+|plugins\/[^/]+\/src)\/command)/.test(file);

/** Returns the plugin that a file belongs to, if any. A plugin is a feature outside src. */
const pluginOf = (path: string): string | undefined => /^plugins\/([^/]+)\/src\//.exec(path)?.[1];
const layerOf = (path: string): string | undefined =>
  pluginOf(path) ? 'features' : LAYERS.find((layer) => path.startsWith(`src/${layer}/`));
const rankOf = (path: string): number => LAYERS.indexOf(layerOf(path) ?? '');
/** Returns a file's folder within its layer. Empty for a file at the top of its layer. */
const folderOf = (path: string): string => /^src\/[^/]+\/([^/]+)\//.exec(path)?.[1] ?? '';

const isModel = (path: string): boolean => /^src\/languages\/[^/]+\/model\//.test(path);

/**
 * Whether a file belongs to the page. Of the core and the languages, only these may touch the store, so no other
 * reaches it, even indirectly.
 */
const isOfPage = (path: string): boolean => /^src\/(page\/|languages\/([^/]+\/page\/|page-ports\.ts))/.test(path);

/** Returns why a file of a language may not import this file, or undefined if it may. */
function languageViolation(file: string, target: string): string | undefined {
  if (isOfPage(target) && !isOfPage(file)) return "Only a language's folder page may import the page.";

  const isAboveStory = rankOf(target) > LAYERS.indexOf('story');
  if (isModel(file) && isAboveStory && !isModel(target)) return "A language's model may not import texts or pictures.";
  return undefined;
}

/** Returns why a plugin may not import this file, or undefined if it may. */
function pluginViolation(file: string, target: string): string | undefined {
  const layer = layerOf(target);
  if (layer === 'features' && pluginOf(target) !== pluginOf(file)) return 'A plugin may not import another feature.';
  if (isOfPage(target) && !['api', 'styles'].includes(folderOf(target)))
    return 'A plugin imports the page through src/page/api. Export the name there.';
  return undefined;
}

/** Returns why a file may not import another of the same layer, or undefined if it may. */
function folderViolation(layer: string, file: string, target: string): string | undefined {
  const folders = Object.keys(FOLDERS[`src/${layer}`] ?? {});
  const from = folderOf(file);
  const to = folderOf(target);
  // The files at the top of these layers connect their folders to the entry points.
  const isWiring = ['languages', 'features'].includes(layer) && from === '';
  if (folders.length === 0 || isWiring) return undefined;

  if (!folders.includes(from) || !folders.includes(to))
    return 'Both files must be in a folder that scripts/layers.json lists.';
  const isUpward = folders.indexOf(to) > folders.indexOf(from);
  return isUpward ? `${layer}/${from} may not import the higher folder ${layer}/${to}.` : undefined;
}

/** Returns why one file may not import another, or undefined if it may. Both paths are relative to the project root. */
function layerViolation(file: string, target: string): string | undefined {
  if (target === 'package.json')
    return file.startsWith('src/package/cli/') ? undefined : 'Only src/package/cli may import package.json.';
  const from = layerOf(file);
  const to = layerOf(target);
  if (to === undefined) return `${target} is in no layer of src.`;
  if (ENTRY_POINTS.includes(file)) return undefined;
  if (rankOf(target) > rankOf(file)) return `${from ?? file} may not import the higher layer ${to}.`;
  if (isOfPage(target) && (from === 'package' || mayUseNode(file)))
    return 'The package and commands may not import page.';
  if (pluginOf(file)) return pluginViolation(file, target);

  const violation = from === 'languages' ? languageViolation(file, target) : undefined;
  return violation ?? (from === to ? folderViolation(to, file, target) : undefined);
}

function spellingViolation(file: string, imported: string, target: string): string | undefined {
  const crossesLayers = target.startsWith('src/') && layerOf(file) !== layerOf(target);
  if (!crossesLayers || imported.startsWith('#')) return undefined;
  return `An import across layers names its layer: ${target.replace('src/', '#')}`;
}

/** Returns why the file may not have this import, or undefined if it may. `file` is relative to the project root. */
function importViolation(file: string, imported: string): string | undefined {
  if (layerOf(file) === undefined) return `${file} is in no layer: see scripts/layers.json.`;
  const target = resolveImport(file, imported);
  if (target !== null) return layerViolation(file, target) ?? spellingViolation(file, imported, target);
  if (imported.startsWith('virtual:')) return undefined; // generated by scripts/lib/scenes.ts
  if (imported.startsWith('node:')) return mayUseNode(file) ? undefined : 'Only commands run in Node.';
  const [name = ''] = imported.split('/');
  const users = (allowedImporters[name] ?? []).map((user) => (user.startsWith('plugins') ? user : `src/${user}`));
  if (users.some((user) => file.startsWith(`${user}/`))) return undefined;
  return users.length === 0
    ? `No file of src may import ${imported}.`
    : `Only ${users.join(' and ')} may import ${name}.`;
}

const layers: Rule = {
  create(context) {
    const file = relative(context.cwd, context.filename).split(sep).join('/');
    if (!file.startsWith('src/') && !pluginOf(file)) return {};
    const check = (node: object): void => {
      const { source } = node as { readonly source: Expression | null };
      if (source?.type !== 'Literal' || typeof source.value !== 'string') return;
      const message = importViolation(file, source.value);
      if (message) context.report({ node: source, message });
    };
    return {
      ImportDeclaration: check,
      ImportExpression: check,
      ExportNamedDeclaration: check,
      ExportAllDeclaration: check,
      TSImportType: check,
    };
  },
};

/** The Math functions whose result the language standard defines exactly. Engines may round the others differently. */
const exactMath = 'imul floor ceil round trunc min max abs sign sqrt fround clz32'.split(' ');

/** Empty if the node is no identifier. */
function getName(node: object): string {
  return 'name' in node && typeof node.name === 'string' ? node.name : '';
}

const exact: Rule = {
  create(context) {
    const report = (
      node: Expression | NodeOf<'Identifier'> | NodeOf<'MemberExpression'>['property'],
      message: string,
    ): void => context.report({ node, message });
    const power = (node: NodeOf<'BinaryExpression' | 'AssignmentExpression'>): void => {
      if (node.operator.startsWith('**')) report(node, 'JavaScript engines round ** differently.');
    };
    return {
      BinaryExpression: power,
      AssignmentExpression: power,
      Identifier(node) {
        if (node.name !== 'Math') return;
        const { parent } = node;
        if (parent.type !== 'MemberExpression')
          report(node, 'Call Math functions as Math.name(...), so that lint sees which one it is.');
        else if (parent.computed || !exactMath.includes(parent.property.name))
          report(node, 'This is random or engine-dependent. Use only integers and the exact Math functions.');
      },
      MemberExpression({ property }) {
        if (/^(localeCompare|toLocale)/.test(getName(property)))
          report(property, 'Locale-dependent sorting and formatting differ between machines.');
      },
    };
  },
};

/**
 * Whether an expression seems to be a text. This is a guess from the syntax, since these rules have no types. The
 * page's texts are members of tables.
 */
function looksLikeText(node: Expression): boolean {
  if (node.type === 'ConditionalExpression') return looksLikeText(node.consequent) || looksLikeText(node.alternate);
  if (node.type === 'LogicalExpression') return looksLikeText(node.right);
  if (node.type === 'CallExpression') return looksLikeText(node.callee) || getName(node.callee) === 'fillTemplate';
  if (node.type === 'MemberExpression') return !['map', 'flatMap', 'children'].includes(getName(node.property));
  return node.type === 'TemplateLiteral' || (node.type === 'Literal' && typeof node.value === 'string');
}

/** A text that a component returns without JSX bypasses src/page/jsx. */
const translatable: Rule = {
  create: (context) => ({
    ReturnStatement(node) {
      let owner = node.parent;
      while (owner.parent !== null && !owner.type.includes('Function')) owner = owner.parent;
      const isComponent = 'id' in owner && /^[A-Z]/.test(getName(owner.id ?? {}));
      if (isComponent && node.argument !== null && looksLikeText(node.argument))
        context.report({ node, message: 'A bare text breaks when a browser translates it. Return <>{text}</>.' });
    },
  }),
};

export default { meta: { name: 'raftlight' }, rules: { layers, exact, translatable } };
