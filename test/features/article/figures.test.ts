import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadFigure } from '#features/article/figure-run.ts';
import { evaluate, runFigure, tryRunFigure } from '#features/article/model/figure.ts';
import { drawPanels } from '#features/article/pictures/draw.ts';
import { FIGURE_NAMES } from './figures.ts';

test('the text shows each figure file once', () => {
  expect(FIGURE_NAMES.map((name) => `${name}.json`).sort()).toEqual(readdirSync('src/features/article/figures').sort());
});

test('seven figures ask for a prediction, which has one right answer and covers the end of the picture', async () => {
  const files = await Promise.all(FIGURE_NAMES.map(loadFigure));
  const asking = files.filter(({ figure }) => figure.question !== undefined);
  expect(asking).toHaveLength(7);
  for (const file of asking) {
    const run = runFigure(file);
    expect(file.figure.question?.choices.filter(({ holds }) => evaluate(run, holds) === true)).toHaveLength(1);
    for (const { coverTop } of drawPanels(run)) expect(coverTop).toBeGreaterThan(100);
  }
});

test('a mistake in a typed rule is located in what the reader typed', async () => {
  expect(tryRunFigure(await loadFigure('stale-candidate'), ['lastLogIndx > 1'])).toEqual({
    ok: false,
    error: 'at character 1: there is no "lastLogIndx"; did you mean "lastLogIndex"?',
  });
});
