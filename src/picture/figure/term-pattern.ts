const PATTERNS = ['none', 'stripe', 'dots', 'grid'] as const;
export type TermPatternName = (typeof PATTERNS)[number];

export const TERM_HUE_COUNT = 8;

/** From term 8 on a pattern lies over the hue: stripes, dots, grid, and plain again from 32 on. */
function getTermPattern(term: number): TermPatternName {
  return PATTERNS[Math.floor(term / TERM_HUE_COUNT) % PATTERNS.length] ?? 'none';
}

/** The same as part of a look; nothing where there is none. */
export function getTermPatternStyle(term: number): { readonly pattern?: Exclude<TermPatternName, 'none'> } {
  const pattern = getTermPattern(term);
  return pattern === 'none' ? {} : { pattern };
}

/** How a server looks by its role; `down` has crashed. */
export type DisplayRole = 'follower' | 'pre-candidate' | 'candidate' | 'leader' | 'down';

export const ROLE_LETTERS: { readonly [role in DisplayRole]: string } = {
  follower: 'F',
  'pre-candidate': 'P',
  candidate: 'C',
  leader: 'L',
  down: '✕',
};

/** The custom properties that give a mark the hue of its term, and the ink that is readable on it. */
export function getTermCssVariables(term: number): object {
  const hue = term % TERM_HUE_COUNT;
  return { '--t': `var(--term-${hue})`, '--on': `var(--on-term-${hue})` };
}

/** The fill of the pattern over a term's hue; null where there is none. Needs `usePatterns`. */
export function getTermPatternFill(term: number): string | null {
  const name = getTermPattern(term);
  return name === 'none' ? null : `url(#mark-${name})`;
}
