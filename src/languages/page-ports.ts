import { scriptReaderPort } from '#page/script/reader-port.ts';
import { lineBreakpointsPort, scriptRuntimePort } from '#page/store/ports.ts';
import { interpreterPort } from '#scenario/code.ts';
import { deviationNotesPort } from '#story/deviations.ts';

/** Connects the languages to the page. This file is part of the first script, so it may import them only lazily. */
export function providePagePorts(): void {
  // A run under edited code has its notes from its first render.
  interpreterPort.provide(async () => {
    const [{ interpreter }] = await Promise.all([import('./code/model/interpreter.ts'), deviationNotesPort.load()]);
    return interpreter;
  });
  deviationNotesPort.provide(async () => (await import('./code/page/deviations.ts')).deviationNotes);
  lineBreakpointsPort.provide(() => import('./code/page/line-trigger.ts'));

  scriptReaderPort.provide(() => import('./script/page/open-script.ts'));
  scriptRuntimePort.provide(async () => (await import('./script/page/runtime.ts')).scriptRuntime);
}
