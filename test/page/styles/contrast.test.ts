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
const MARK_GROUNDS = ['--surface-page', '--surface-sunken', '--surface-raised', '--surface-region'];
/** Decorative colours, which may have low contrast. */
const FAINT = ['--line', '--lit', '--casing', ...SURFACES];

/** The tint of a candidate, and of the log of a server that is down. */
const SOFT_TINT = 0.24;
const TERMS = Array.from({ length: 8 }, (_, term) => term);

/** Returns the text and background pairs for term colours: solid, and tinted for uncommitted entries and candidates. */
function onTerms(tokens: Tokens): [string, Colour, Colour][] {
  const page = resolveCssColour(tokens, '--surface-page');
  const text = resolveCssColour(tokens, '--text');
  const tints = [readPercentToken(tokens, '--uncommitted-tint'), SOFT_TINT];
  return TERMS.flatMap((term) => {
    const hue = resolveCssColour(tokens, `--term-${term}`);
    const whole: [string, Colour, Colour] = [`on term ${term}`, resolveCssColour(tokens, `--on-term-${term}`), hue];
    return [
      whole,
      ...tints.map((share) => [`tint ${term}`, text, blendColours(hue, share, page)] as [string, Colour, Colour]),
    ];
  });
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

  it('the colour of a term, or its outline, has a contrast of 3', () => {
    const ground = resolveCssColour(page, '--surface-page');
    const casing = contrastRatio(resolveCssColour(page, '--casing'), ground);
    const faint = TERMS.filter((term) => contrastRatio(resolveCssColour(page, `--term-${term}`), ground) < 3);
    if (casing < 3) expect(faint).toEqual([]);
    expect(faint.length).toBeLessThan(8);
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

it('these lists cover every colour in the views', () => {
  const known = new Set(['--t', '--on', '--uncommitted-tint', ...TEXTS, ...MARKS, ...FAINT, ...PAIRS.flat()]);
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
