import { formatAddress } from '#engine/cluster/names.ts';

/** Puts a script's own servers into the examples of the table of lines, and into advice. */

/** The servers that A, B and C stand for, and a new one for D. */
export interface ExampleCast {
  readonly A: string;
  readonly B: string;
  readonly C: string;
  readonly D: string;
  /** All servers but A, as a partition lists them. */
  readonly rest: string;
}

/** Continues the series: S4 after S3, n3 after n2, and otherwise the next free letter. */
function inventName(names: readonly string[]): string {
  const isFree = (name: string): boolean => !names.some((other) => other.toLowerCase() === name.toLowerCase());
  const [, prefix, digits] = /^(.*?)(\d+)$/.exec(names.at(-1) ?? '') ?? [];
  const next = `${prefix}${Number(digits) + 1}`;
  if (digits !== undefined && isFree(next)) return next;
  return 'ABCDEFGHIJ'.split('').find(isFree) ?? formatAddress(names.length + 1);
}

/** The servers that `line` mentions come first. A cluster of fewer than three gets invented ones. */
export function castServers(line: string, names: readonly string[]): ExampleCast {
  const words = line.toLowerCase().match(/[\p{L}\p{N}_-]+/gu) ?? [];
  const mentioned = words.flatMap((word) => names.filter((name) => name.toLowerCase() === word));
  const ordered = [...new Set([...mentioned, ...names])];

  const invented: string[] = [];
  while (names.length + invented.length < 4 || invented.length === 0)
    invented.push(inventName([...names, ...invented]));
  const [A = '', B = '', C = ''] = [...ordered, ...invented];
  return { A, B, C, D: invented[0] ?? '', rest: ordered.slice(1).join(' ') || B };
}

export function castExample(example: string, cast: ExampleCast): string {
  if (example.startsWith('servers')) return example;
  if (example.startsWith('partition')) return `partition ${cast.A} | ${cast.rest}`;
  return example.replace(/\b[A-D]\b/g, (letter) => cast[letter as keyof ExampleCast]);
}
