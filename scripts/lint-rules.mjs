// Two lint rules that only this project needs; oxlint.config.mjs turns them on.
import { join, relative, sep } from 'node:path';

/**
 * The rooms of src, from the ground up. A room uses itself and the rooms of the rows above it in this list; those of one
 * row do not know each other. The longest name that fits says where a file belongs.
 */
const LAYERS = [
  ['base'],
  ['raft', 'engine/simulation'],
  ['engine/broken-rules', 'engine/protocols'],
  ['engine/cluster'],
  ['engine/safety', 'run/scenario'],
  ['run/timeline'],
  ['run/query', 'run/why-not'],
  ['run/questions'],
  ['texts'],
  ['picture/layout'],
  ['picture/figure'],
  ['page/state'],
  ['page/shared'],
  ['picture/marks', 'picture/gestures'],
  ['picture'],
  ['page'],
  ['package'],
  ['tools/*'], // a room for each tool
  ['tools'], // the lists of all tools
  ['page/main.tsx', 'package/cli/main.ts'],
];

/** Below them, but none of their business: small protocols are not Raft, and no program needs the page. */
const FORBIDDEN_LOWER_LAYERS = { 'engine/protocols': ['raft'], package: ['page'] };

const UI_LAYERS = [
  'page',
  'page/main.tsx',
  'page/state',
  'page/shared',
  'picture',
  'picture/marks',
  'picture/gestures',
  'tools/*',
];

/** The rooms, or folders of a room, that may import a package. No other package belongs into src. */
const allowedImporters = {
  react: UI_LAYERS,
  'react-dom': UI_LAYERS,
  'framer-motion': ['page', 'picture', 'tools/*'],
  d3: ['picture/layout', 'picture/gestures', 'tools/*'],
  zustand: UI_LAYERS,
  valibot: ['run/scenario', 'run/timeline', 'tools/class'],
  'jsonc-parser': ['run/scenario'],
  fflate: ['tools/diagnose'],
  uqr: ['page'],
  gifenc: ['tools/pictures'],
  mediabunny: ['tools/pictures'],
  '@fontsource': ['page'],
  '@fontsource-variable': ['page'],
};

/** Only the command line runs in Node, and with it the command of a tool. */
const mayUseNode = (file) => /^src\/(package\/cli|tools\/[^/]+\/command)/.test(file);

/** The room of a file, and its row. `name` is as in the list, `folder` says which of several it is. */
function findLayer(path) {
  const matches = LAYERS.flatMap((names, row) =>
    names.flatMap((name) => {
      const [folder] = new RegExp(`^src/${name.replace('*', '[^/.]+')}(?=/|$)`).exec(path) ?? [];
      return folder === undefined ? [] : { name, row, folder };
    }),
  );
  return matches.sort((a, b) => b.name.length - a.name.length)[0];
}

/** What is below the file, and yet none of its business. */
function forbiddenLayers(file, { name }) {
  return mayUseNode(file) ? ['page'] : (FORBIDDEN_LOWER_LAYERS[name] ?? []);
}

/** Why the file may not import this; nothing if it may. Both paths start at the root of the project. */
function importViolation(file, imported) {
  const layer = findLayer(file);
  if (layer === undefined) return `${file} stands in no room: scripts/lint-rules.mjs has the list.`;
  if (imported.startsWith('.')) {
    const target = join(file, '..', imported).split(sep).join('/');
    if (target === 'package.json')
      return file.startsWith('src/package/cli/') ? undefined : 'Only src/package/cli tells its version.';
    const other = findLayer(target);
    if (other === undefined) return `${target} stands in no room of src.`;
    const isBelow = other.row < layer.row && !forbiddenLayers(file, layer).some((name) => other.name.startsWith(name));
    return isBelow || other.folder === layer.folder ? undefined : `${layer.folder} may not import ${other.folder}.`;
  }
  if (imported.startsWith('virtual:')) return undefined; // made by the build: scripts/lib/scenes.mjs
  if (imported.startsWith('node:')) return mayUseNode(file) ? undefined : 'Only commands run in Node.';
  const name = imported.split('/')[0];
  const users = allowedImporters[name] ?? [];
  const isUser = (user) => user === layer.name || (file.startsWith(`src/${user}/`) && !LAYERS.flat().includes(user));
  if (users.some(isUser)) return undefined;
  return users.length === 0
    ? `No file of src may import ${imported}.`
    : `Only ${users.map((user) => `src/${user}`).join(' and ')} may import ${name}.`;
}

const layers = {
  create(context) {
    const file = relative(context.cwd, context.filename).split(sep).join('/');
    if (!file.startsWith('src/')) return {};
    const check = ({ source }) => {
      const message = typeof source?.value === 'string' ? importViolation(file, source.value) : undefined;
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

/** The Math functions whose result the language standard fixes to the last bit. Engines round the others as they like. */
const exactMath = 'imul floor ceil round trunc min max abs sign sqrt fround clz32'.split(' ');

const exact = {
  create(context) {
    const report = (node, message) => context.report({ node, message });
    const power = (node) => {
      if (node.operator.startsWith('**')) report(node, 'Engines round ** differently.');
    };
    return {
      BinaryExpression: power,
      AssignmentExpression: power,
      Identifier(node) {
        if (node.name !== 'Math') return;
        const { type, computed, property } = node.parent;
        if (type !== 'MemberExpression')
          report(node, 'Call Math functions as Math.name(...), so that lint sees which one it is.');
        else if (computed || !exactMath.includes(property.name))
          report(node, 'Engines round this differently, or it is random. Integers and the exact Math functions only.');
      },
      MemberExpression({ property }) {
        if (/^(localeCompare|toLocale)/.test(property.name ?? ''))
          report(property, 'The order and the spelling of a locale differ between machines.');
      },
    };
  },
};

export default { meta: { name: 'raftlight' }, rules: { layers, exact } };
