import { describe, expect, it } from 'vitest';
import { blendColours, type Colour, contrastRatio } from './colour.ts';
import {
  listComponentCssRules,
  readPageTokens,
  readPercentToken,
  readPresentationTokens,
  resolveCssColour,
  type Theme,
} from './tokens.ts';

type Tokens = ReturnType<typeof readPageTokens>;

/** Each of these text colours can appear on any of the surfaces below. */
const TEXTS = ['--text', '--text-2', '--text-3', '--accent-text', '--violation'];
const SURFACES = [
  '--surface-page',
  '--surface-chrome',
  '--surface-pane',
  '--surface-control',
  '--surface-sunken',
  '--surface-raised',
  '--surface-region',
  '--surface-region-2',
  '--lit',
];
/** Text colours that appear on only one background. */
const PAIRS: readonly (readonly [text: string, ground: string])[] = [
  ['--surface-page', '--text'],
  ['--surface-page', '--text-2'],
  ['--surface-page', '--line-ink'],
  ['--on-violation', '--violation-surface'],
];
/** Colours of meaningful lines and areas, and their backgrounds. `--line` is only a redundant separator. */
const MARKS = [
  '--line-strong',
  '--line-ink',
  '--text',
  '--text-2',
  '--text-3',
  '--accent',
  '--focus',
  '--violation',
  '--lit-edge',
];
const MARK_GROUNDS = ['--surface-page', '--surface-pane', '--surface-sunken', '--surface-raised', '--surface-region'];
/** Decorative colours, which may have low contrast. */
const FAINT = ['--line', '--lit', ...SURFACES];

const TERMS = Array.from({ length: 8 }, (_, term) => term);

/** Returns a term's tint or wash, mixed as the page does. */
function mixTerm(tokens: Tokens, term: number, share: '--tint' | '--wash'): Colour {
  const hue = resolveCssColour(tokens, `--term-${term}`);
  return blendColours(hue, readPercentToken(tokens, share), resolveCssColour(tokens, '--surface-page'));
}

/** Returns the text and background pairs of a leader's disc, a committed entry, and one that recedes. */
function onTerms(tokens: Tokens): [string, Colour, Colour][] {
  return TERMS.flatMap((term): [string, Colour, Colour][] => [
    ...product(tokens, [`--on-term-${term}`], [`--term-${term}`]),
    [`tint ${term}`, resolveCssColour(tokens, '--text'), mixTerm(tokens, term, '--tint')],
    [`wash ${term}`, resolveCssColour(tokens, '--text-2'), mixTerm(tokens, term, '--wash')],
  ]);
}

function findPairsBelow(minRatio: number, pairs: readonly (readonly [string, Colour, Colour])[]): string[] {
  return pairs
    .map(([what, a, b]) => [what, contrastRatio(a, b)] as const)
    .filter(([, found]) => found < minRatio)
    .map(([what, found]) => `${what}: ${found.toFixed(2)}`);
}

function product(tokens: Tokens, ones: readonly string[], others: readonly string[]): [string, Colour, Colour][] {
  return ones.flatMap((foreground) =>
    others.map(
      (other) =>
        [`${foreground} on ${other}`, resolveCssColour(tokens, foreground), resolveCssColour(tokens, other)] as [
          string,
          Colour,
          Colour,
        ],
    ),
  );
}

function chosen(tokens: Tokens, pairs: typeof PAIRS): [string, Colour, Colour][] {
  return pairs.flatMap(([text, ground]) => product(tokens, [text], [ground]));
}

it('computes contrast as WCAG does', () => {
  expect(contrastRatio([1, 1, 1], [0, 0, 0])).toBeCloseTo(21, 6);
  const grey = resolveCssColour(new Map(), '#767676');
  expect(contrastRatio(grey, [1, 1, 1])).toBeCloseTo(4.54, 2);
});

describe.each<Theme>(['light', 'dark'])('%s', (theme) => {
  const page = readPageTokens(theme);
  const room = readPresentationTokens(theme);

  it('text has a contrast of 4.5', () => {
    expect(findPairsBelow(4.5, [...product(page, TEXTS, SURFACES), ...chosen(page, PAIRS), ...onTerms(page)])).toEqual(
      [],
    );
  });

  it('meaningful lines have a contrast of 3', () => {
    const octagon = product(page, ['--violation-surface'], ['--surface-page']);
    expect(findPairsBelow(3, [...product(page, MARKS, MARK_GROUNDS), ...octagon])).toEqual([]);
  });

  it('the edge of every term has a contrast of 3', () => {
    const edges = TERMS.map((term) => `--edge-${term}`);
    expect(
      findPairsBelow(
        3,
        [page, room].flatMap((tokens) => product(tokens, edges, MARK_GROUNDS)),
      ),
    ).toEqual([]);
  });

  it('text in presentation mode has a contrast of 7', () => {
    const read = product(room, ['--text', '--text-2', '--text-3', '--accent-text'], SURFACES);
    expect(
      findPairsBelow(7, [
        ...read,
        ...chosen(room, [
          ['--surface-page', '--text'],
          ['--surface-page', '--line-ink'],
        ]),
        ...onTerms(room),
      ]),
    ).toEqual([]);
  });
});

it('in the dark theme, controls and empty cells are lighter than their pane', () => {
  const dark = readPageTokens('dark');
  const getLightness = (name: string): number => contrastRatio(resolveCssColour(dark, name), [0, 0, 0]);

  for (const name of ['--surface-control', '--surface-region'])
    expect(getLightness(name) / getLightness('--surface-pane'), name).toBeGreaterThan(1.15);
});

it('these lists cover every colour in the views', () => {
  const known = new Set(['--t', '--on', '--edge', '--tint', '--wash', ...TEXTS, ...MARKS, ...FAINT, ...PAIRS.flat()]);
  // A QR code is dark on light in both themes.
  const unknown = listComponentCssRules().flatMap(({ file, selector, declarations }) =>
    declarations
      .filter(([property]) => /^(color|fill|stroke|background|background-color)$/.test(property))
      .flatMap(([, value]) => [...value.matchAll(/var\((--[\w-]+)\)/g)].map(([, name = '']) => name))
      .filter((name) => !known.has(name) && !selector.startsWith('.qr-'))
      .map((name) => `${file} ${selector}: ${name}`),
  );
  expect(unknown).toEqual([]);
});
