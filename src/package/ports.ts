import { provideInterpreter } from '#languages/ports.ts';
import { protocolTextsPort } from '#scenario/protocols.ts';
import { deviationNotesPort } from '#story/deviations.ts';
import { loadProtocolTexts } from '#texts/protocols/load.ts';

/** Connects the languages to the library and the command line, which speak English. */
export function providePackagePorts(): void {
  provideInterpreter();
  protocolTextsPort.provide(() => loadProtocolTexts('en'));
  deviationNotesPort.provide(async () => {
    const { createDeviationNotes } = await import('#languages/code/describe/deviation-notes.ts');
    return createDeviationNotes();
  });
}
