import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { listSourceFiles } from '../../project-files.ts';

/** `computeLayout` owns the layout. The shell's style sheets apply it, and nothing overrules it. */

const SHEETS = listSourceFiles(/\.css$/).map((file) => ({
  file,
  css: readFileSync(file, 'utf8').replace(/\/\*[\s\S]*?\*\//g, ''),
}));

/** The classes of the elements that divide the window. */
const SHELL =
  /\.(shell(-\w+)?|work|live(-(foot|head|asks|panels|phone|sideways|tablet|laptop|wide|projector))?|two-columns|picture-column|workbench(-\w+)?|reading-column|topbar)(?![\w-])/;

/** places.css has the content of route pages. */
const LAYOUT_SHEET = /^src\/page\/shell\/(?!places)/;

/** Lists each compound selector of a sheet, and whether it is the one that its rule styles. */
function listCompounds(css: string): { readonly compound: string; readonly isSubject: boolean }[] {
  const preludes = [...css.matchAll(/([^{};]+)\{/g)].map(([, prelude = '']) => prelude.trim());
  const selectors = preludes.filter((prelude) => !prelude.startsWith('@')).flatMap((list) => splitOutside(list, /,/));

  return selectors.flatMap((selector) => {
    const compounds = splitOutside(selector, /[\s>+~]/);
    return compounds.map((compound, index) => ({ compound, isSubject: index === compounds.length - 1 }));
  });
}

/** Splits at separators that are outside brackets. */
function splitOutside(text: string, separator: RegExp): string[] {
  const parts = [''];
  let depth = 0;
  for (const character of text) {
    depth += Number('(['.includes(character)) - Number(')]'.includes(character));
    if (depth === 0 && separator.test(character)) parts.push('');
    else parts.push(`${parts.pop() ?? ''}${character}`);
  }
  return parts.filter((part) => part !== '');
}

it('no style sheet of a feature or a plugin styles the shell', () => {
  // The article and the manual are pages of their own.
  const ofFeatures = SHEETS.filter(({ file }) => /^(src\/features\/(?!article)|plugins)/.test(file));

  const found = ofFeatures.flatMap(({ file, css }) =>
    listCompounds(css)
      .filter(({ compound, isSubject }) => isSubject && SHELL.test(compound.replace(/:(not|where)\(.*/, '')))
      .map(({ compound }) => `${file}: ${compound}`),
  );
  expect(found).toEqual([]);
});

it('the layout of the shell does not depend on :has()', () => {
  const found = SHEETS.flatMap(({ file, css }) =>
    listCompounds(css)
      // A route page has no layout to own, and shows the legend's button if it has a picture.
      .filter(({ compound }) => compound.includes(':has(') && !compound.startsWith('.shell-place'))
      .filter(({ compound }) => LAYOUT_SHEET.test(file) || SHELL.test(compound.split(':has(')[0] ?? ''))
      .map(({ compound }) => `${file}: ${compound}`),
  );
  expect(found).toEqual([]);
});
