import { countDisplayColumns } from './text-metrics.ts';

/** The characters of IBM Plex Sans at its regular weight, by their advance in hundredths of the font size. */
const CHARACTERS_BY_ADVANCE = {
  24: " '",
  28: '!,.ijl’',
  32: ':;[]f|',
  36: '(){}t',
  40: '-/\\Ir',
  48: '"*?z“”',
  50: 'Lcsvy',
  54: 'Jagkx',
  56: 'F_eo',
  58: 'ESTZbdhnpqu',
  60: '$+0123456789<=>Y^`~',
  66: 'ABCKPRVX',
  72: '#&DGHNOQU',
  82: 'Mw…',
  90: '@Wm',
};
const ADVANCES = new Map(
  Object.entries(CHARACTERS_BY_ADVANCE).flatMap(([advance, characters]) =>
    Array.from(characters, (character) => [character, Number(advance) / 100] as const),
  ),
);

/** A generous advance, in em, for characters that are not in the table. Full-width characters take 1 em instead. */
const OTHER_ADVANCE = 0.9;

/**
 * Returns a line's width in the page's own font, to within a few percent. `estimateTextWidth` allows for other fonts,
 * and so would break a line a word too early.
 */
export function measurePageFontWidth(text: string, size: number): number {
  let width = 0;
  for (const character of text)
    width += ADVANCES.get(character) ?? (countDisplayColumns(character) > 1 ? 1 : OTHER_ADVANCE);
  return width * size;
}
