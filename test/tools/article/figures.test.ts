import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { figureToSvg } from '../../../src/picture/figure/svg.ts';
import { getMoment, loadFigure } from '../../../src/tools/article/figure-run.ts';
import { evaluate, runFigure } from '../../../src/tools/article/model/figure.ts';
import { drawPanels } from '../../../src/tools/article/panels.ts';
import { caseCount } from '../../full-suite.ts';
import { FIGURE_NAMES, listValues, play } from './figures.ts';

/** The words by which each mark gives itself away in a picture. */
const WORDS = { votes: /vote/i, terms: /term \d/, logs: />log</, commits: /commit| of \d/, progress: /nextIndex/ };

test('the text shows each figure file once', () => {
  expect(FIGURE_NAMES.map((name) => `${name}.json`).sort()).toEqual(readdirSync('src/tools/article/figures').sort());
});

describe.each(FIGURE_NAMES)('%s', (name) => {
  test('can reach each of its captions', async () => {
    const file = await loadFigure(name);
    const { captions } = file.figure;
    const unused = new Set(captions);
    for (const value of listValues(file)) {
      const run = await play(name, value);
      for (let step = 0; step <= run.timeline.steps && unused.size > 0; step++) {
        const shown = captions.find((caption) => caption.if === undefined || evaluate(run, step, caption.if) === true);
        if (shown !== undefined) unused.delete(shown);
      }
    }
    expect([...unused]).toEqual([]);
    expect(captions.at(-1)?.if).toBeUndefined();
  });

  test('keeps its size, and shows only the marks that it names', async () => {
    const file = await loadFigure(name);
    const { shows = [], endMs } = file.figure;
    const hidden = Object.entries(WORDS).filter(([mark]) => !(shows as readonly string[]).includes(mark));
    const sizes = new Set<string>();
    const values = listValues(file);
    for (const value of [values[0] ?? '', values.at(-1) ?? '']) {
      const run = await play(name, value);
      for (let atMs = endMs; atMs >= 0; atMs -= endMs / caseCount(3, 60)) {
        const panels = drawPanels(file, run, getMoment(run, atMs));
        sizes.add(String(panels.map(({ width, height }) => [width, height])));
        const svg = panels.map((panel) => figureToSvg({ ...panel, title: '' }, 'light')).join('');
        for (const [mark, words] of hidden) expect(words.test(svg), `${mark} at ${atMs} ms`).toBe(false);
      }
    }
    expect(sizes.size).toBe(1);
  });
});

test('a mistake in a typed rule is located in what the reader typed', async () => {
  expect(runFigure(await loadFigure('stale-candidate'), 'lastLogIndx > 1')).toEqual({
    ok: false,
    error: 'at character 1: there is no "lastLogIndx"; did you mean "lastLogIndex"?',
  });
});
