import { readFileSync } from 'node:fs';
import { loadFigure } from '#features/article/figure-run.ts';
import { type FigureRun, listSettings, runFigure } from '#features/article/model/figure.ts';
import { atLevel } from '../../level.ts';

export const ARTICLE_PARTS = ['article', 'article-2'].map((name) =>
  readFileSync(`src/features/article/${name}.md`, 'utf8'),
);
export const ARTICLE = ARTICLE_PARTS.join('\n');

/** The figures in the order of the text. */
export const FIGURE_NAMES = [...ARTICLE.matchAll(/\(figures\/(.+)\.json\)/g)].map(([, name = '']) => name);

const runs = new Map<string, FigureRun[]>();

/** Returns the run for every setting of a figure's controls. Of the many pairs of groups, only the release level takes all. */
export async function listRuns(name: string): Promise<FigureRun[]> {
  const file = await loadFigure(name);
  const isSampled = file.figure.picture.kind === 'groups' && !atLevel('release');
  const settings = listSettings(file).filter((_, index) => !isSampled || index % 7 === 0);
  const own = runs.get(name) ?? settings.map((setting) => runFigure(file, setting));
  runs.set(name, own);
  return own;
}
