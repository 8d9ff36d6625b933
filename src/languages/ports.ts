import { interpreterPort } from '#scenario/code.ts';

/** Lets scenarios and links have edited code. Every entry point that may meet such a scenario calls this first. */
export function provideInterpreter(): void {
  interpreterPort.provide(async () => (await import('./code/model/interpreter.ts')).interpreter);
}
