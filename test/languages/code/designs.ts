import { readdirSync, readFileSync } from 'node:fs';

const FOLDER = 'test/languages/code/designs';

/** Correct programs of six designs, by name. A model wrote them, which had seen neither the listing nor the checks. */
export const DESIGNS: ReadonlyMap<string, string> = new Map(
  readdirSync(FOLDER).map((file) => [file.replace('.py', ''), readFileSync(`${FOLDER}/${file}`, 'utf8')]),
);

/** Returns a design with the first occurrence of a text replaced. */
export function editDesign(number: number, text: string, replacement: string) {
  const code = DESIGNS.get(`design-${number}`) ?? '';
  if (!code.includes(text)) throw new Error(`design ${number} does not contain ${text}`);
  return code.replace(text, replacement);
}

/** A dropped statement, a boundary, an off-by-one error, a weaker condition, or the wrong bound. */
const FAULTS: [RegExp | string, string][] = [
  [/\S.*[^:]$/, 'pass'],
  [/ ([<>]) /, ' $1= '],
  [/ ([<>])= /, ' $1 '],
  [' + 1', ''],
  [' - 1', ''],
  [' and ', ' or '],
  [/(.*) and .*:$/, '$1:'],
  ['min(', 'max('],
];

/** Lists every program that differs from this one by one small fault in a handler or function. Some are invalid. */
export function plantFaults(text: string) {
  const rows = text.split('\n');
  const faults: { row: number; before: string; after: string; code: string }[] = [];
  let isInFunction = false;

  for (const [position, row] of rows.entries()) {
    const line = row.replace(/\s*#.*/, '');
    if (/^\S/.test(line)) isInFunction = !line.startsWith('declare');
    if (!isInFunction || !/^\s/.test(line)) continue;

    for (const [pattern, replacement] of FAULTS) {
      const changed = line.replace(pattern, replacement);
      if (changed === line) continue;

      const code = rows.with(position, changed).join('\n');
      faults.push({ row: position + 1, before: line.trim(), after: changed.trim(), code });
    }
  }
  return faults;
}
