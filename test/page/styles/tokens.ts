import { readFileSync } from 'node:fs';
import { listSourceFiles } from '../../project-files.ts';
import { blendColours, type Colour } from './colour.ts';

export type Theme = 'light' | 'dark';
type Tokens = ReadonlyMap<string, string>;

interface Rule {
  readonly selector: string;
  readonly declarations: readonly (readonly [property: string, value: string])[];
}

/** Parses the rules of a stylesheet without nesting. Rules inside an at-rule are treated like any other. */
function parseCssRules(css: string): Rule[] {
  const plain = css.replace(/\/\*[\s\S]*?\*\//g, '');
  return [...plain.matchAll(/([^{};]+)\{([^{}]*)\}/g)].map(([, selector = '', body = '']) => ({
    selector: selector.trim().replace(/\s+/g, ' '),
    declarations: body
      .split(';')
      .map((line) => line.split(/:([\s\S]*)/).map((part) => part.trim()))
      .filter(([property, value]) => property !== undefined && property !== '' && value !== undefined)
      .map(([property = '', value = '']) => [property, value] as const),
  }));
}

/** Returns the rules of all stylesheets. */
export function listComponentCssRules(): (Rule & { readonly file: string })[] {
  const files = listSourceFiles(/\.css$/);
  return files.flatMap((file) => parseCssRules(readFileSync(file, 'utf8')).map((rule) => ({ ...rule, file })));
}

function collect(file: string, theme: Theme): [string, string][] {
  return parseCssRules(readFileSync(file, 'utf8'))
    .filter(({ selector }) => theme === 'dark' || !selector.includes('dark'))
    .flatMap(({ declarations }) => declarations.filter(([property]) => property.startsWith('--')))
    .map(([property, value]) => [property, value] as [string, string]);
}

/** Returns the page's design tokens for a theme. */
export function readPageTokens(theme: Theme): Tokens {
  return new Map(collect('src/page/styles/tokens.css', theme));
}

/** Returns the tokens for presentation mode: the page's, overridden by src/page/shell/presentation/presentation.css. */
export function readPresentationTokens(theme: Theme): Tokens {
  return new Map([...readPageTokens(theme), ...collect('src/page/shell/presentation/presentation.css', theme)]);
}

/** Resolves a CSS value, including variables and `color-mix`, to a colour. */
export function resolveCssColour(tokens: Tokens, value: string): Colour {
  const text = value.trim();
  const name = /^var\((--[\w-]+)\)$/.exec(text)?.[1] ?? (text.startsWith('--') ? text : undefined);
  if (name !== undefined) {
    const found = tokens.get(name);
    if (found === undefined) throw new Error(`there is no token ${name}`);
    return resolveCssColour(tokens, found);
  }
  const hex = /^#([0-9a-f]{2})([0-9a-f]{2})([0-9a-f]{2})$/.exec(text);
  if (hex !== null) return [parseChannel(hex[1]), parseChannel(hex[2]), parseChannel(hex[3])];
  const mix = /^color-mix\(in srgb, ([^,]+?) ([\d.]+)%, ([^,]+)\)$/.exec(text);
  if (mix === null) throw new Error(`"${value}" is not a colour that this reads`);
  const [, first = '', share = '', second = ''] = mix;
  return blendColours(resolveCssColour(tokens, first), Number(share) / 100, resolveCssColour(tokens, second));
}

function parseChannel(hex: string | undefined): number {
  return Number.parseInt(hex ?? '', 16) / 255;
}

/** Returns a percentage token as a fraction. */
export function readPercentToken(tokens: Tokens, name: string): number {
  return Number.parseFloat(tokens.get(name) ?? 'x') / 100;
}
