import { readFileSync } from 'node:fs';
import { loadFigure } from '../../../src/tools/article/figure-run.ts';
import { type FigureFile, type FigureRun, runFigure } from '../../../src/tools/article/model/figure.ts';

export const ARTICLE = readFileSync('src/tools/article/article.md', 'utf8');

/** The figures in the order of the text. */
export const FIGURE_NAMES = [...ARTICLE.matchAll(/\(figures\/(.+)\.json\)/g)].map(([, name = '']) => name);

/** Every value that the reader can give a figure's control, except for rules of their own. */
export function listValues({ figure: { control } }: FigureFile): string[] {
  if (control === undefined) return [''];
  if (control.kind === 'choice') return control.options.map(({ label }) => label);
  if (control.kind === 'rule') return control.examples.map(({ value }) => value);
  const { min, max, step } = control;
  return Array.from({ length: (max - min) / step + 1 }, (_, nth) => String(min + nth * step));
}

export async function play(name: string, value: string): Promise<FigureRun> {
  const result = runFigure(await loadFigure(name), value);
  if (!result.ok) throw new Error(result.error);
  return result.value;
}
