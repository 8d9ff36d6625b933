import { createPort } from '#base/lazy-module.ts';
import type { Navigation } from '../store/navigation.ts';
import type { ScenarioOrigin } from '../store/types.ts';

export type OpenScriptResult =
  { readonly kind: 'fine' | 'superseded' } | { readonly kind: 'problem'; readonly message: string };

/** Opens the script of a link or a file, which need not wait for the runtime. */
interface ScriptReader {
  readonly openScript: (text: string, source: ScenarioOrigin, navigation: Navigation) => Promise<OpenScriptResult>;
}

export const scriptReaderPort = createPort<ScriptReader>('script reader');
