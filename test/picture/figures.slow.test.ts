import { describe, expect, it } from 'vitest';
import { FIGURE_BUILDERS, FIGURE_EXPORTERS } from '#features/export/formats/picture.ts';
import { buildClusterFigure } from '#picture/cluster/cluster-figure.ts';
import { estimateMaxTextWidth } from '#picture/layout/text-metrics.ts';
import type { FigureMark, TextMark } from '#picture/marks/mark.ts';
import { sampleCases } from '../level.ts';
import { createFigureInputAt, loadTestScene, SAMPLE_SCENE_MOMENTS } from './moments.ts';
import { findShapelessServers } from './server-shapes.ts';

/** Returns the texts of a figure with their absolute positions. */
function collectTexts(marks: readonly FigureMark[], x = 0, y = 0): TextMark[] {
  return marks.flatMap((mark) => {
    if (mark.kind === 'group') return mark.turn === undefined ? collectTexts(mark.marks, x + mark.x, y + mark.y) : [];
    return mark.kind === 'text' ? [{ ...mark, x: x + mark.x, y: y + mark.y }] : [];
  });
}

function boxOf({ x, y, text, size, anchor = 'start' }: TextMark) {
  const width = estimateMaxTextWidth(text, size) * 0.85;
  const left = anchor === 'start' ? x : anchor === 'middle' ? x - width / 2 : x - width;
  return { left, right: left + width, top: y - size * 0.7, bottom: y };
}

/** Returns the overlapping texts, each pair formatted as `one/other`. */
function findOverlappingTexts(marks: readonly FigureMark[]): string[] {
  const texts = collectTexts(marks).map((mark) => ({ text: mark.text, box: boxOf(mark) }));
  return texts.flatMap(({ text, box }, index) =>
    texts
      .slice(index + 1)
      .filter(({ box: other }) => {
        return box.left < other.right && other.left < box.right && box.top < other.bottom && other.top < box.bottom;
      })
      .map((other) => `${text}/${other.text}`),
  );
}

describe.each(sampleCases(SAMPLE_SCENE_MOMENTS, 3))('%s at %i ms', (id, atMs) => {
  it('produces the same bytes whether or not the run was simulated further', async () => {
    const scenario = await loadTestScene(id);
    const alone = createFigureInputAt(scenario, atMs);
    const played = createFigureInputAt(scenario, atMs, 700_000);
    for (const view of ['cluster', 'diagram', 'logs'] as const) {
      const look = { view, theme: 'light' } as const;
      expect(FIGURE_EXPORTERS.svg(played, look)).toBe(FIGURE_EXPORTERS.svg(alone, look));
    }
    expect(FIGURE_EXPORTERS.mmd(played)).toBe(FIGURE_EXPORTERS.mmd(alone));
  });

  it.each([
    ['as it is saved', {}],
    ['as a filmstrip has it', { room: 400 }],
  ])('fits every text, %s: none overflows the picture or overlaps another', async (_, size) => {
    const subject = { ...createFigureInputAt(await loadTestScene(id), atMs), ...size };
    for (const [view, draw] of Object.entries(FIGURE_BUILDERS)) {
      const { width, height, marks } = draw(subject);
      for (const mark of collectTexts(marks)) {
        const box = boxOf(mark);
        const isInside = box.left >= 0 && box.top >= 0 && box.right <= width && box.bottom <= height;
        expect(isInside, `${view}: ${mark.text} is inside`).toBe(true);
      }
      expect(findOverlappingTexts(marks), view).toEqual([]);
      expect(findShapelessServers(marks), view).toEqual([]);
    }
  });
});

it('draws the empty positions of an identifier ring as dots', async () => {
  const svg = FIGURE_EXPORTERS.svg(createFigureInputAt(await loadTestScene('chord'), 10), {
    view: 'cluster',
    theme: 'light',
  });
  expect(svg.match(/<circle[^>]*stroke-dasharray/g)).toHaveLength(5);
});

it('draws the events of a small protocol on its lanes, with the timestamps that the scene is about', async () => {
  const { marks } = FIGURE_BUILDERS.diagram(createFigureInputAt(await loadTestScene('vector-clocks'), 80));
  const words = collectTexts(marks).map(({ text }) => text);
  const events = ['a (1,0,0)', 'b (2,0,0)', 'c (2,1,0)', 'd (2,2,0)', 'e (0,0,1)', 'f (2,2,2)'];
  expect(words).toEqual(expect.arrayContaining([...events, 'm1', 'm2']));
});

it('keeps the labels of crossing or consecutive messages apart', async () => {
  const whole = createFigureInputAt(await loadTestScene('two-proposers'), 250);
  for (let atUs = 20_000; atUs < 250_000; atUs += 2500) {
    const { marks } = FIGURE_BUILDERS.cluster({ ...whole, atUs, step: whole.timeline.index.stepAt(atUs) });
    expect(findOverlappingTexts(marks), `at ${atUs / 1000} ms`).toEqual([]);
  }
});

it('draws whom the processes of a small protocol know', async () => {
  const pathsOf = async (id: string): Promise<number> => {
    const subject = createFigureInputAt(await loadTestScene(id), 10);
    return buildClusterFigure(subject).marks.filter((mark) => mark.className === 'pointer').length;
  };
  expect(await pathsOf('chord'), 'an arrow from each of three nodes to the next one').toBe(3);
  expect(await pathsOf('who-has-the-file'), 'a line from each of eight machines to the index').toBe(8);
});
