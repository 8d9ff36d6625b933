import type { ScreenSize, Viewport } from '../store/view/view-types.ts';

const matches = (query: string): boolean => matchMedia(query).matches;

function measureScreen(): ScreenSize {
  if (!matches('(min-height: 440px)') && matches('(min-width: 560px)')) return 'sideways';
  if (!matches('(min-width: 700px)')) return 'phone';
  if (matches('(min-width: 1600px)')) return 'wide';
  return matches('(min-width: 1200px)') ? 'laptop' : 'tablet';
}

/** Returns the window's size class. It comes from media queries, so that it agrees with the style sheets at any zoom. */
export function readViewport(): Viewport {
  const isTall = matches('(min-height: 600px)');
  const isVeryTall = matches('(min-height: 900px)');
  // Beside a column of words, the ring needs the height to stand above the table, or the width to stand next to it.
  const isSpacious = matches(
    '(min-width: 1200px) and (min-height: 780px), (min-width: 1500px) and (min-height: 720px)',
  );
  return {
    screen: measureScreen(),
    isTall,
    isVeryTall,
    isSpacious,
    fitsThreePanes: matches('(min-width: 1400px)'),
  };
}

export function isSmallScreen(screen: ScreenSize): boolean {
  return screen === 'phone' || screen === 'sideways';
}

export function isLargeScreen(screen: ScreenSize): boolean {
  return screen === 'laptop' || screen === 'wide';
}
