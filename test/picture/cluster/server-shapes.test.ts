import { expect, it } from 'vitest';
import { loadFigure } from '#features/article/figure-run.ts';
import { runFigure } from '#features/article/model/figure.ts';
import { drawPanels } from '#features/article/pictures/draw.ts';
import { buildClusterFigure } from '#picture/cluster/cluster-figure.ts';
import { SAMPLES } from '#picture/legend/samples.ts';
import { omitMarks } from '#picture/marks/mark.ts';
import { afterScript } from '../figure-inputs.ts';
import { findShapelessServers, listServerMarks } from '../server-shapes.ts';

it('the article’s first figure draws five servers with an outline and a fill', async () => {
  const marks = drawPanels(runFigure(await loadFigure('toy'))).flatMap((panel) => panel.marks);
  expect(listServerMarks(marks)).toHaveLength(5);
  expect(findShapelessServers(marks)).toEqual([]);
});

it('so does the legend, which the manual shows too', () => {
  const samples = Object.values(SAMPLES);
  expect(samples.flatMap(listServerMarks).length).toBeGreaterThan(8);
  expect(samples.flatMap(findShapelessServers)).toEqual([]);
});

it('a follower that has lost its timer is found', () => {
  const { marks } = buildClusterFigure(afterScript('servers: 2', 'S1 wins'));
  expect(findShapelessServers(marks)).toEqual([]);
  expect(findShapelessServers(omitMarks(marks, ({ className }) => className === 'timer-arc'))).toEqual([
    'S2 follower term 1 has no outline',
  ]);
});
