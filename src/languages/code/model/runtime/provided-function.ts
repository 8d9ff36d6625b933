import { parseSignatures, type Signature } from '../language/signatures.ts';
import type { Call } from '../language/syntax.ts';
import type { Value } from '../language/values.ts';
import type { ServerTurn } from './server-turn.ts';

/** The number of arguments is checked before a program runs, so a function may read as many as it has parameters. */
export type Arguments = readonly [Value, Value, ...Value[]];

export interface ProvidedFunction {
  readonly signatures: readonly Signature[];
  readonly run: (turn: ServerTurn, args: Arguments, call: Call) => Value | undefined;
}

export function provide(text: string, run: ProvidedFunction['run']): readonly [string, ProvidedFunction] {
  const { name, signatures } = parseSignatures(text);
  return [name, { signatures, run }];
}
