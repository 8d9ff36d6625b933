import { splitLines } from '../source-lines.ts';
import { parseSetupLine } from './lines.ts';

/** `S1` and `S5` have the same shape, and so have `A` and `E`. */
function getShape(name: string): string {
  return name.replace(/\d+/g, '0').replace(/^\p{L}$/u, 'A');
}

/**
 * Whether a starting log stands at or below an erroneous line. That line counts as one if it follows the set-up, and
 * begins with a name like those of the logs above, but has none of them.
 */
export function hasLogFrom(text: string, errorLine: number): boolean {
  const lines = splitLines(text).lines.map((source) => ({ source, setup: parseSetupLine(source) }));
  if (lines.some(({ source, setup }) => source.line >= errorLine && setup?.kind === 'log')) return true;

  const above = lines.filter(({ source }) => source.line < errorLine);
  if (above.some(({ setup }) => setup === null)) return false;

  const owners = above.flatMap(({ setup }) => (setup?.kind === 'log' ? setup.name : []));
  const written = lines.find(({ source }) => source.line === errorLine)?.source.text ?? '';
  const [name = ''] = /[\p{L}\p{N}_]+/u.exec(written) ?? [];
  return !owners.includes(name) && owners.some((owner) => getShape(owner) === getShape(name));
}
