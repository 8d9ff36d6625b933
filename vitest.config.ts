import { defineConfig } from 'vitest/config';
import { scenes } from './scripts/lib/scenes.mjs';

/** The tests that need a DOM. They load the whole page, so `npm test` leaves them to `npm run test:heavy`. */
const DOM_TESTS = ['test/page/**/*.test.ts', 'test/**/*.test.tsx'];

// Separate from vite.config.ts, whose build plugins import the engine and take seconds to load.
export default defineConfig(({ mode }) => {
  const shared = {
    env: { FULL_SUITE: String(mode === 'full') }, // read by test/full-suite.ts
    testTimeout: 120_000, // tests run in virtual time, so a busy machine's speed must not decide their result
    passWithNoTests: mode !== 'full', // a file or group may have only heavy tests
    isolate: false, // tests share no mutable state, so each worker loads the modules only once
    // The engine allocates many short-lived objects, so a larger young generation avoids most garbage collections.
    execArgv: ['--max-semi-space-size=64'],
  };
  const projects = [
    { name: 'node', include: ['test/**/*.test.ts'], exclude: DOM_TESTS },
    {
      name: 'dom',
      environment: 'jsdom',
      expect: { poll: { timeout: 20_000 } }, // generous, for slow machines
      include: DOM_TESTS,
      setupFiles: ['test/setup.ts'],
    },
  ];
  return {
    test: {
      maxWorkers: '100%', // by default one core is left free, which is half of a small machine
      projects: projects.map((project) => ({ plugins: [scenes()], test: { ...shared, ...project } })),
    },
  };
});
