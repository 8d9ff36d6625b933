import { lazyModule } from '#base/lazy-module.ts';
import { lineBreakpointsPort } from '../ports.ts';
import { loadWithRetry } from '../resource-loading.ts';

export const queryParser = lazyModule(() => import('./parse-queries.ts'));

/**
 * Loads the parser together with the line breakpoints. Those need the listing, for which a place without breakpoints
 * should not wait.
 */
export async function loadQueryParser() {
  const load = () => Promise.all([queryParser.load(), lineBreakpointsPort.load()]);
  const [parser] = await loadWithRetry('rest', load);
  return parser;
}
