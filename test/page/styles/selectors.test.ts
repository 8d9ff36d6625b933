import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { listSourceFiles } from '../../project-files.ts';

/** Returns the selectors of a stylesheet, with each `&` replaced by its parent. */
function listSelectors(css: string): string[] {
  const parents = [''];
  return [...css.replace(/\/\*[\s\S]*?\*\//g, '').matchAll(/([^{};]*)([{}])/g)].flatMap(([, text = '', brace]) => {
    const parent = parents.at(-1) ?? '';
    if (brace === '}') parents.pop();
    else parents.push(text.trim().startsWith('@') ? parent : text.trim().replaceAll('&', `:is(${parent})`));
    return brace === '{' ? parents.slice(-1) : [];
  });
}

/**
 * Chromium keeps one invalidation set for everything that follows `:has()` in any selector. A subject without a class
 * makes that set match the whole picture, which is then restyled on every frame.
 */
function restylesEverything(selector: string): boolean {
  let flat = selector.replaceAll(':has(', '§(').replace(/:(is|where)\((?=\s*\.)/g, '.any(');
  while (/\([^()]*\)/.test(flat)) flat = flat.replace(/\([^()]*\)/g, (inside) => (inside.includes('§') ? '§' : ''));
  return flat.split(',').some((alternative) => {
    const compounds = alternative.trim().split(/[\s>+~]+/);
    const subject = compounds.pop() ?? '';
    return compounds.some((compound) => compound.includes('§')) && !/[.[]/.test(subject);
  });
}

it('recognizes such selectors', () => {
  const slow = ['.a:not(:hover, :has(button)) > :not(.b)', '.a:has(.b) svg'];
  const fast = ['.a:has(.b)', '.a:has(> .b) > .c', '.a:has(.b) :is(.c, .d)', '.a > :not(.b)'];
  expect([...slow, ...fast].filter(restylesEverything)).toEqual(slow);
});

it('no selector makes the browser restyle the whole picture', () => {
  const files = listSourceFiles(/\.css$/);
  const selectors = files.flatMap((file) => listSelectors(readFileSync(file, 'utf8')));
  expect(selectors.filter(restylesEverything)).toEqual([]);
});

it('no stylesheet uses `zoom`, under which WebKit reports other boxes and viewport units', () => {
  const usesZoom = (file: string): boolean => /\szoom:/.test(readFileSync(file, 'utf8').replace(/\/\*.*?\*\//gs, ''));
  expect(listSourceFiles(/\.css$/).filter(usesZoom)).toEqual([]);
});
