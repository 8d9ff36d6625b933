import { defineConfig } from 'vitest/config';
import { scenes } from './scripts/lib/scenes.mjs';

// Separate from vite.config.ts, whose build plugins import the engine and take seconds to load.
export default defineConfig(({ mode }) => {
  const shared = {
    env: { FULL_SUITE: String(mode === 'full') }, // read by test/full-suite.ts
    testTimeout: 120_000, // tests run in virtual time, so a busy machine's speed must not decide their result
    isolate: false, // tests share no mutable state, so each worker loads the modules only once
    // The engine allocates many short-lived objects, so a larger young generation avoids most garbage collections.
    execArgv: ['--max-semi-space-size=64'],
  };
  const dom = {
    environment: 'jsdom',
    expect: { poll: { timeout: 20_000 } }, // generous, for slow machines
    setupFiles: ['test/setup.ts'],
  };
  const projects = [
    { name: 'node', include: ['test/**/*.test.ts'], exclude: ['test/page/**'] },
    { name: 'page', ...dom, include: ['test/page/**/*.test.ts'] },
    // Rendering in jsdom is slow, so `npm test` leaves this project to `npm run test:heavy`.
    { name: 'components', ...dom, include: ['test/**/*.test.tsx'] },
  ];
  return {
    test: {
      maxWorkers: '100%', // by default one core is left free, which is half of a small machine
      projects: projects.map((project) => ({ plugins: [scenes()], test: { ...shared, ...project } })),
    },
  };
});
