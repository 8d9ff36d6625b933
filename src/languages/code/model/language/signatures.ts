import { assert } from '#base/assert.ts';
import type { Call } from './syntax.ts';
import type { Value } from './values.ts';

/** The names of a function's parameters. A final `…` stands for any number of further ones. */
export type Signature = readonly string[];

/** Reads a name with one or more signatures, such as `sorted(items)(items, reverse)`. */
export function parseSignatures(text: string): { readonly name: string; readonly signatures: readonly Signature[] } {
  const [name = '', ...lists] = text.split('(');
  return { name, signatures: lists.map((list) => list.match(/[\w…]+/g) ?? []) };
}

/** A method's first parameter is its receiver. */
export function formatSignature(name: string, parameters: Signature): string {
  if (name.startsWith('.')) return `${parameters[0] ?? ''}${name}(${parameters.slice(1).join(', ')})`;
  return `${name}(${parameters.join(', ')})`;
}

/** Whether a call gives each parameter exactly one value. */
export function fitsSignature({ args, keywords }: Call, parameters: Signature): boolean {
  if (parameters.at(-1) === '…') return keywords.length === 0 && args.length >= parameters.length - 1;

  const named = parameters.slice(args.length - keywords.length);
  return args.length === parameters.length && named.every((name) => keywords.includes(name));
}

/** Puts the values of a call's arguments into the order of the parameters. */
export function orderArguments(
  call: Call,
  values: readonly Value[],
  signatures: readonly Signature[],
): readonly Value[] {
  const { keywords } = call;
  if (keywords.length === 0) return values;

  const parameters = signatures.find((signature) => fitsSignature(call, signature));
  assert(parameters !== undefined, 'calls are checked before a program runs');

  const firstNamed = values.length - keywords.length;
  return parameters.map(
    (name, index) => values[index < firstNamed ? index : firstNamed + keywords.indexOf(name)] ?? null,
  );
}
