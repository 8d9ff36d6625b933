/** A student's name in a program that is handed in. It is a last comment, so that no line changes its number. */

const PREFIX = '# Handed in by: ';
const SIGNATURE = new RegExp(`^${PREFIX}(.+)\\n?`, 'gm');

/** Replaces any name that the program has, as code from someone else's link may. An empty name adds none. */
export function signProgram(code: string, name: string): string {
  const unsigned = code.replace(SIGNATURE, '');
  const oneLine = name.replace(/\s+/g, ' ').trim();
  return oneLine === '' ? unsigned : `${unsigned.trimEnd()}\n\n${PREFIX}${oneLine}\n`;
}

export function readSignature(code: string): string | null {
  const name = [...code.matchAll(SIGNATURE)].at(-1)?.[1]?.trim() ?? '';
  return name === '' ? null : name.normalize('NFC');
}
