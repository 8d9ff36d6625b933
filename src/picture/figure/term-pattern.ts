const PATTERNS = ['none', 'stripe', 'dots', 'grid'] as const;
export type PatternName = (typeof PATTERNS)[number];

export const HUES = 8;

/** From term 8 on a pattern lies over the hue: stripes, dots, grid, and plain again from 32 on. */
function patternOf(term: number): PatternName {
  return PATTERNS[Math.floor(term / HUES) % PATTERNS.length] ?? 'none';
}

/** The same as part of a look; nothing where there is none. */
export function patternOver(term: number): { readonly pattern?: Exclude<PatternName, 'none'> } {
  const pattern = patternOf(term);
  return pattern === 'none' ? {} : { pattern };
}

/** How a server looks by its role; `down` has crashed. */
export type RoleLook = 'follower' | 'pre-candidate' | 'candidate' | 'leader' | 'down';

export const ROLE_LETTERS: { readonly [look in RoleLook]: string } = {
  follower: 'F',
  'pre-candidate': 'P',
  candidate: 'C',
  leader: 'L',
  down: '✕',
};

/** The custom properties that give a mark the hue of its term, and the ink that is readable on it. */
export function termStyle(term: number): object {
  const hue = term % HUES;
  return { '--t': `var(--term-${hue})`, '--on': `var(--on-term-${hue})` };
}

/** The fill of the pattern over a term's hue; null where there is none. Needs `usePatterns`. */
export function patternFill(term: number): string | null {
  const name = patternOf(term);
  return name === 'none' ? null : `url(#mark-${name})`;
}
