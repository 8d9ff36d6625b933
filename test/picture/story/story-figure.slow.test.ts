import { SCENES } from 'virtual:scenes';
import { describe, expect, it } from 'vitest';
import { findSceneEnd, simulateToLastStop } from '#analysis/questions/locate-stops.ts';
import { FIGURE_EXPORTERS } from '#features/export/formats/picture.ts';
import { createFigureInput, type FigureInput } from '#picture/figure-input.ts';
import { buildStoryFigure, buildStoryPages } from '#picture/story/export.ts';
import { computeStoryLayout } from '#picture/story/layout.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { buildStory } from '#story/story.ts';
import { en } from '#texts/en/index.ts';
import { getTexts, listLanguages } from '#texts/index.ts';
import { loadProtocolTexts } from '#texts/protocols/load.ts';
import { Timeline } from '#timeline/timeline.ts';
import { sampleCases } from '../../level.ts';
import { playForStory, SAMPLE_RUNS } from '../../story/samples.ts';
import { splitSvgIntoLines } from '../../svg-snapshot.ts';
import { patternOf, startingWith } from '../../text-patterns.ts';
import { loadTestScene } from '../moments.ts';
import { findGroups, findOverlaps } from './marks.ts';

await Promise.all(listLanguages().map(loadProtocolTexts));

const WIDTHS = [390, 1366];

function listSentences({ marks }: ReturnType<typeof buildStoryFigure>): unknown[] {
  return findGroups(marks, 'role', 'listitem').map(({ attributes }) => attributes?.['aria-label']);
}

function expectNoOverlaps(input: FigureInput): void {
  for (const language of listLanguages())
    for (const room of WIDTHS)
      expect(
        findOverlaps(buildStoryFigure({ ...input, room, texts: getTexts(language) })),
        `${language} at ${room}`,
      ).toEqual([]);
}

/** After a deliberate change to the drawing, update the files with `npx vitest run story -u` and look at them. One is in the manual. */
it.each(Object.entries(SAMPLE_RUNS))('draws %s as in its snapshot', async (name, { scenario, untilMs }) => {
  const svg = FIGURE_EXPORTERS.svg(playForStory(scenario, untilMs), { view: 'story', theme: 'light' });
  await expect(splitSvgIntoLines(svg)).toMatchFileSnapshot(
    name === 'figure-8' ? '../../../docs/images/story.svg' : `snapshots/${name}.svg`,
  );
});

describe('nothing overlaps', () => {
  it.each(
    sampleCases(
      SCENES.map(({ id }) => id),
      5,
      'release',
    ),
  )('in the scene %s', async (id) => {
    const scenario = await loadTestScene(id);
    const timeline = Timeline.of(scenarioToSpec(scenario));
    const end = findSceneEnd(simulateToLastStop(timeline, scenario.beats ?? []));
    expectNoOverlaps(createFigureInput(scenario, timeline, end, 0, getTexts('en')));
  });

  it.each([1, 9])('with %i servers', (servers) => {
    const names = Array.from({ length: servers }, (_, index) => `S${index + 1}`);
    const groups = [names.filter((_, index) => index % 2 === 0), names.filter((_, index) => index % 2 === 1)];
    const actions = [
      { at: 400, every: 100, until: 1500, do: 'submit', client: 'C1', command: 'set counter 12345', server: 'leader' },
      ...(servers > 1 ? [{ at: 650, do: 'partition', groups }] : []),
      ...names.flatMap((server) => [
        { at: 1200, do: 'crash', server },
        { at: 1250, do: 'restart', server },
      ]),
      { at: 1300, do: 'healAll' },
    ];
    expectNoOverlaps(playForStory({ servers, actions }, 2500));
  });

  it('but the check notices a figure that is too narrow', () => {
    const figure = buildStoryFigure(playForStory(SAMPLE_RUNS['figure-8'].scenario, 460));
    expect(findOverlaps({ ...figure, width: 300 })).not.toEqual([]);
    expect(findOverlaps({ ...figure, marks: [...figure.marks, ...figure.marks] })).not.toEqual([]);
  });
});

it('is a list of its sentences, which name commands even where the cells have no room for them', () => {
  const input = playForStory(SAMPLE_RUNS['two-leaders'].scenario, 100);
  expect(listSentences(buildStoryFigure(input)).at(-1)).toMatchSnapshot();
  expect(listSentences(buildStoryFigure({ ...input, room: 390 })).at(-1)).toMatchSnapshot();
});

it('splits a long story into pages without losing a row', () => {
  const actions = [{ at: 500, every: 400, until: 4000, do: 'crash', server: 'leader' }];
  const input = playForStory({ servers: 9, actions }, 4000);
  const pages = buildStoryPages(input);
  expect(pages.length).toBeGreaterThan(1);
  expect(pages.flatMap(listSentences)).toEqual(listSentences(buildStoryFigure(input)));
});

it('draws the end of a run that is too long, and says where it begins', () => {
  const actions = [
    { at: 10, every: 10, until: 3000, do: 'crash', server: 'S1' },
    { at: 15, every: 10, until: 3000, do: 'restart', server: 'S1' },
  ];
  const figure = buildStoryFigure(playForStory({ servers: 1, actions }, 3000));
  expect(listSentences(figure)).toHaveLength(200);
  expect(figure.description).toMatch(startingWith(patternOf(en.story.since, { time: '2005 ms' })));
});

it.each([
  [5, 640, false],
  [9, 640, false],
  [3, 358, true],
])('with %i servers at %i px, sentences cross the lanes: %s', (servers, width, isStacked) => {
  const { timeline, step } = playForStory({ servers }, 400);
  expect(computeStoryLayout([buildStory(timeline, { lastStep: step })], width).isStacked).toBe(isStacked);
});
