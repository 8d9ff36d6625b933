import { defineConfig, type Plugin } from 'vitest/config';
import type { Reporter } from 'vitest/node';
import { scenes } from './scripts/lib/scenes.ts';
import { printSlowestFiles } from './scripts/lib/slowest-files.ts';

/** Parses SVG. A `@vitest-environment` comment would restart a worker in the middle of the Node tests. */
const FORMATS_TEST = 'test/features/export/formats.test.ts';
const DOM_TESTS = [
  FORMATS_TEST,
  'test/page/**/*.test.ts',
  'test/languages/*/page/*.test.ts',
  '{test,plugins}/**/*.test.tsx',
];

const inNode = { setupFiles: ['test/package/setup.ts'] };

const inDom = {
  environment: './test/dom-environment.ts',
  setupFiles: ['test/setup.ts'],
};

const ALL_TESTS = [
  { name: 'node', include: ['{test,plugins}/**/*.test.ts'], exclude: DOM_TESTS, ...inNode },
  { name: 'dom', include: DOM_TESTS, exclude: [], ...inDom },
];

const QUICK_DOM_TESTS = ['test/page/main-job.test.tsx'];
const SLOW_NODE_TESTS = ['test/**/*.slow.test.ts', 'plugins/**/*.test.ts'];

/** `npm test` and `npm run test:heavy` select these two parts by their mode. Each file is in exactly one. */
const PARTS: Record<string, typeof ALL_TESTS> = {
  quick: [
    { name: 'node', include: ['test/**/*.test.ts'], exclude: [...DOM_TESTS, ...SLOW_NODE_TESTS], ...inNode },
    { name: 'dom', include: QUICK_DOM_TESTS, exclude: [], ...inDom },
  ],
  heavy: [
    { name: 'node', include: SLOW_NODE_TESTS, exclude: DOM_TESTS, ...inNode },
    { name: 'dom', include: DOM_TESTS, exclude: QUICK_DOM_TESTS, ...inDom },
  ],
};

/** How long `findBy`, `waitFor` and `expect.poll` wait. It only ends a failing test, so no load may come near it. */
const WAIT_MS = 120_000;

/** Outside `node_modules`, which `npm ci` deletes. It also has each file's last duration, by which the slowest start first. */
const CACHE_FOLDER = '.cache/vitest';

/** Every core runs tests, so whatever V8 does on background threads takes time from them. */
const V8_FLAGS = [
  '--max-semi-space-size=64', // the engine allocates many short-lived objects
  '--single-threaded-gc',
  '--max-inlined-bytecode-size-cumulative=200', // most tests end before a large optimization has paid off
];

/** Vite expands an import of a computed path to the files that exist, so a cached module would miss a new language. */
const uncachedFolderImports: Plugin = {
  name: 'uncached-folder-imports',
  configureVitest({ defineCacheKeyGenerator }) {
    defineCacheKeyGenerator(({ sourceCode }) => (sourceCode.includes('import(`') ? false : undefined));
  },
};

const slowestFiles: Reporter = {
  onTestRunEnd(modules) {
    const timings = modules.map((module) => ({ path: module.moduleId, ms: module.diagnostic().duration }));
    printSlowestFiles(timings);
  },
};

// Separate from vite.config.ts, whose build plugins import the engine and take seconds to load.
export default defineConfig(({ mode }) => {
  // An npm script cannot set a variable in a way that works in every shell, so it passes a mode instead.
  const defaultLevel = mode === 'full' || mode === 'heavy' ? 'ci' : 'quick';
  const level = process.env['TEST_LEVEL'] ?? defaultLevel;
  const projects = PARTS[mode] ?? ALL_TESTS;

  const shared = {
    env: { TEST_LEVEL: level, TEST_WAIT_MS: String(WAIT_MS) }, // read by test/level.ts and test/setup.ts
    expect: { poll: { timeout: WAIT_MS } },
    // Tests run in virtual time, so a busy machine's speed must not decide their result.
    testTimeout: level === 'release' ? 1_200_000 : 300_000,
    hookTimeout: 300_000,
    fsModuleCache: true, // keeps the transformed modules between runs
    fsModuleCachePath: `${CACHE_FOLDER}/modules`,
    isolate: false, // each worker loads the modules only once; test/setup.ts starts a new page for each test
    execArgv: V8_FLAGS,
  };

  return {
    cacheDir: CACHE_FOLDER,
    test: {
      ...(mode === 'heavy' && { reporters: ['minimal', slowestFiles] }),
      maxWorkers: '100%', // by default one core is left free, which is half of a small machine
      projects: projects.map((project) => ({
        plugins: [scenes(), uncachedFolderImports],
        ...(project.name === 'dom' && { oxc: { jsx: { importSource: '#jsx' } } }), // as in vite.config.ts
        test: { ...shared, ...project },
      })),
    },
  };
});
