import { builtinEnvironments, type Environment } from 'vitest/runtime';

/**
 * Vitest's jsdom, with the modules transformed as for Node. The tests with and without a DOM then share one module
 * cache, so each source file is transformed once.
 */
export default {
  ...builtinEnvironments.jsdom,
  viteEnvironment: 'ssr',
} satisfies Environment;
