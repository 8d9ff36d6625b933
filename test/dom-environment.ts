import { builtinEnvironments, type Environment } from 'vitest/runtime';

const { jsdom } = builtinEnvironments;

/** Node 25 and later define these, and Vitest copies only those globals of jsdom that Node lacks. */
const STORAGE_GLOBALS = ['localStorage', 'sessionStorage', 'Storage'];

/**
 * Vitest's jsdom, with the modules transformed as for Node. The tests with and without a DOM then share one module
 * cache, so each source file is transformed once.
 */
export default {
  ...jsdom,
  viteEnvironment: 'ssr',
  setup(global: object, options) {
    for (const name of STORAGE_GLOBALS) Reflect.deleteProperty(global, name);
    return jsdom.setup(global, options);
  },
} satisfies Environment;
