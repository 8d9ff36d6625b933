import { createPort } from '#base/lazy-module.ts';
import type { Result } from '#base/result.ts';
import type { ToolRun } from '../store/new-place.ts';
import type { AppState, ScenarioOrigin } from '../store/types.ts';

/** Reads the script of a link or a file, which need not wait for the runtime. The error is a message for the user. */
interface ScriptReader {
  readonly readScript: (
    text: string,
    source: ScenarioOrigin,
    page: Pick<AppState, 'language' | 'linkOptions'>,
  ) => Promise<Result<ToolRun, string>>;
}

export const scriptReaderPort = createPort<ScriptReader>('script reader');
