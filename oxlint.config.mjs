/**
 * Code in these layers must be deterministic across JavaScript engines, machines and years: see
 * docs/contributing/architecture.md.
 */
const pureLayers = [
  'src/{base,raft,engine,scenario,timeline,analysis,story}/**',
  'src/{languages,features}/*/model/**',
  'plugins/*/src/model/**',
];

const nondeterministicGlobals = {
  clock: ['Date', 'performance', 'Temporal'],
  timers: [
    'setTimeout',
    'setInterval',
    'setImmediate',
    'queueMicrotask',
    'requestAnimationFrame',
    'requestIdleCallback',
  ],
  chance: ['crypto'],
  locale: ['Intl'],
  machine: ['process', 'navigator', 'window', 'document', 'location', 'localStorage', 'sessionStorage', 'fetch'],
  'way around this list': ['globalThis', 'self', 'eval'],
  'garbage collector': ['WeakRef', 'FinalizationRegistry'],
};

const forbiddenGlobals = Object.entries(nondeterministicGlobals).flatMap(([what, names]) =>
  names.map((name) => ({ name, message: `A run is a pure function of its scenario: no ${what} here.` })),
);

const on = (prefix, names) =>
  Object.fromEntries(
    names
      .trim()
      .split(/\s+/)
      .map((name) => [prefix + name, 'error']),
  );

export default {
  plugins: ['typescript', 'react', 'import', 'oxc'],
  jsPlugins: ['./scripts/lint-rules.ts'],
  categories: { correctness: 'error' },
  options: { reportUnusedDisableDirectives: 'error' },
  // These rules are about types. Biome checks the JavaScript files.
  ignorePatterns: ['dist/', '.cache/', '**/*.{js,mjs,cjs}'],
  rules: {
    'raftlight/layers': 'error',
    'raftlight/translatable': 'error',
    'max-lines': ['warn', { max: 700, skipBlankLines: false, skipComments: false }],
    'max-lines-per-function': ['warn', { max: 120 }],
    // A switch over a closed union counts as one branch, because it is a lookup table.
    complexity: ['error', { max: 25, variant: 'modified' }],
    'no-console': 'error',
    'react/rules-of-hooks': 'error',
    ...on(
      '',
      'eqeqeq no-var prefer-const prefer-rest-params prefer-spread no-array-constructor no-useless-constructor',
    ),
    ...on(
      'typescript/',
      `ban-ts-comment consistent-type-imports no-deprecated no-dynamic-delete no-empty-object-type no-explicit-any
      no-extraneous-class no-invalid-void-type no-misused-promises no-mixed-enums no-namespace
      no-non-null-asserted-nullish-coalescing no-non-null-assertion no-require-imports
      no-unnecessary-boolean-literal-compare no-unnecessary-condition no-unnecessary-template-expression
      no-unnecessary-type-arguments no-unnecessary-type-assertion no-unnecessary-type-constraint
      no-unnecessary-type-conversion no-unsafe-argument no-unsafe-assignment no-unsafe-call
      no-unsafe-class-instance-assignment no-unsafe-enum-assignment no-unsafe-enum-comparison no-unsafe-function-type
      no-unsafe-member-access no-unsafe-return only-throw-error prefer-literal-enum-member prefer-promise-reject-errors
      prefer-reduce-type-parameter prefer-return-this-type related-getter-setter-pairs require-await return-await
      unified-signatures use-unknown-in-catch-callback-variable`,
    ),
    'typescript/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
    'typescript/restrict-plus-operands': [
      'error',
      { allowAny: false, allowBoolean: false, allowNullish: false, allowNumberAndString: false, allowRegExp: false },
    ],
    // Already covered by the compiler's noUnusedLocals and noUnusedParameters.
    'no-unused-vars': 'off',
    // Numbers in messages are common here, and a wrong one is easy to spot.
    'typescript/restrict-template-expressions': ['error', { allowNumber: true, allowBoolean: true }],
    // `onClick={() => select(id)}` and `case 'x': return handleX()` return void on purpose.
    'typescript/no-confusing-void-expression': [
      'error',
      { ignoreArrowShorthand: true, ignoreVoidReturningFunctions: true },
    ],
  },
  overrides: [
    {
      files: pureLayers,
      rules: { 'no-restricted-globals': ['error', ...forbiddenGlobals], 'raftlight/exact': 'error' },
    },
    {
      // A test file's outermost function is as long as its list of tests, and scripts print to the console.
      files: ['test/**', 'scripts/**', 'plugins/*/{test,scripts}/**'],
      rules: {
        'max-lines-per-function': 'off',
        'no-console': 'off',
        'typescript/require-array-sort-compare': 'off',
      },
    },
    {
      // The store changes through named actions, which are defined in src/page/store.
      files: ['src/**', 'plugins/*/src/**'],
      rules: {
        'no-restricted-properties': [
          'error',
          { object: 'appStore', property: 'setState' },
          { property: 'openScenario', message: 'Call openTool, which decides what the run inherits.' },
          {
            property: 'scrollIntoView',
            allowObjects: ['EditorView'],
            message: 'Call scrollIntoSight, which does not scroll an embedding page.',
          },
        ],
      },
    },
    {
      files: ['src/page/store/**', 'src/page/scene/{tools,first-run}.ts'],
      rules: { 'no-restricted-properties': 'off' },
    },
    {
      // A link is written from what `disclose` returns, and read into a place.
      files: ['src/page/sharing/{link-*,read-link,write-link,enter-reader}.ts', 'src/features/*/state/*-hash.ts'],
      rules: {
        'no-restricted-imports': [
          'error',
          {
            patterns: [
              {
                group: ['**/store/{store,hooks,navigation}.ts', '**/store/view/*-actions.ts'],
                message: 'Code that writes or reads a link gets its values as arguments, and never uses the store.',
              },
            ],
          },
        ],
      },
    },
    { files: ['src/package/cli/**'], rules: { 'no-console': 'off' } },
  ],
};
