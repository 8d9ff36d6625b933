import { assert, describe, expect, it } from 'vitest';
import { simulateToLastStop } from '#analysis/questions/locate-stops.ts';
import { prepareStopFigure } from '#picture/panels/stop-figure.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getStops, type Scenario } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { Timeline } from '#timeline/timeline.ts';
import { ALL_SCENES } from './answer-keys.ts';
import { loadScene } from './support.ts';

const scenes = await Promise.all(
  ALL_SCENES.map(async ({ name, id, variant }) => ({ name, scenario: await loadScene(id, variant) })),
);
const withFigures = scenes.filter(({ scenario }) => getStops(scenario).some(({ figure }) => figure !== undefined));

function prepareClosingFigure(scenario: Scenario) {
  const stops = getStops(scenario);
  const timeline = Timeline.of(scenarioToSpec(scenario));
  const positions = simulateToLastStop(timeline, stops);
  const stop = positions.at(-1)?.asked;
  const figure = stops.at(-1)?.figure;
  assert(stop !== undefined && figure !== undefined);

  const { panels } = prepareStopFigure({ scenario, timeline, stop, figure, texts: en, localize: (text) => text.en });
  const reached = panels.map(({ caption, picture }) => {
    assert(picture !== null, `The run does not reach “${caption}”`);
    return { caption, ...picture };
  });
  return { stop, previous: positions.at(-2)?.asked, panels: reached };
}

describe.each(withFigures)('the figure of $name', ({ scenario }) => {
  it('is tied to the stop before it, and has its panels in order', () => {
    const { stop, previous, panels } = prepareClosingFigure(scenario);
    expect(stop).toMatchObject({ step: previous?.step, atUs: previous?.atUs, tie: (previous?.tie ?? 0) + 1 });

    const steps = panels.map(({ moment }) => moment.step);
    expect(steps).toEqual([...new Set(steps)].sort((a, b) => a - b));
  });
});

it.each([
  ['old-term-trap', ['3 of 5', '3 of 5', '0 of 5']],
  ['old-and-new', ['1 of 3 old, 3 of 3 new', '2 of 3 old, 3 of 3 new, committed']],
])('counts the same entry among the same voters in every panel of %s', async (id, counts) => {
  const { panels } = prepareClosingFigure(await loadScene(id));
  const descriptions = panels.map(({ draw }) => draw({ width: 400, height: 300 }).description);
  expect(descriptions.map((text) => text?.split('is stored by ').at(-1))).toEqual(counts);
});
