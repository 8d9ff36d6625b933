import { readFileSync } from 'node:fs';
import { assert, describe, expect, it } from 'vitest';
import { evaluateQuestion } from '#analysis/questions/answer.ts';
import { simulateToLastStop } from '#analysis/questions/locate-stops.ts';
import { at } from '#base/assert.ts';
import { prepareStopFigure } from '#picture/frames/stop-figure.ts';
import { parseQuestionQuery } from '#scenario/question.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getHostLabel, getStops, type Scenario } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import { Timeline } from '#timeline/timeline.ts';
import { ALL_SCENES } from './answer-keys.ts';
import { findContradictedClaims } from './claims.ts';
import { loadScene } from './support.ts';

/** What each caption of a scene's closing figure says, as a condition on its frame. Variants that inherit it share them. */
const CONDITIONS = JSON.parse(readFileSync(new URL('caption-conditions.json', import.meta.url), 'utf8')) as Readonly<
  Record<string, readonly string[]>
>;

const scenes = await Promise.all(
  ALL_SCENES.map(async ({ name, id, variant }) => ({ name, id, scenario: await loadScene(id, variant) })),
);
const withFigures = scenes.filter(({ scenario }) => getStops(scenario).some(({ figure }) => figure !== undefined));

function prepareClosingFigure(scenario: Scenario) {
  const stops = getStops(scenario);
  const timeline = Timeline.of(scenarioToSpec(scenario));
  const positions = simulateToLastStop(timeline, stops);
  const stop = positions.at(-1)?.asked;
  const figure = stops.at(-1)?.figure;
  assert(stop !== undefined && figure !== undefined);

  const { frames } = prepareStopFigure({ scenario, timeline, stop, figure, texts: en, localize: (text) => text.en });
  const reached = frames.map(({ caption, picture }) => {
    assert(picture !== null, `The run does not reach “${caption}”`);
    return { caption, ...picture };
  });
  return { timeline, stop, previous: positions.at(-2)?.asked, frames: reached };
}

it('has conditions for exactly the scenes with a figure', () => {
  expect([...new Set(withFigures.map(({ id }) => id))].sort()).toEqual(Object.keys(CONDITIONS).sort());
});

describe.each(withFigures)('the figure of $name', ({ id, scenario }) => {
  it('is tied to the stop before it, and has its frames in order', () => {
    const { stop, previous, frames } = prepareClosingFigure(scenario);
    expect(stop).toMatchObject({ step: previous?.step, atUs: previous?.atUs, tie: (previous?.tie ?? 0) + 1 });

    const steps = frames.map(({ moment }) => moment.step);
    expect(steps).toEqual([...new Set(steps)].sort((a, b) => a - b));
  });

  it('has captions that are true of their frames', () => {
    const { timeline, frames } = prepareClosingFigure(scenario);
    const wrong = frames.flatMap(({ caption, moment: { step } }, index) => {
      const condition = at(CONDITIONS[id] ?? [], index);
      const parsed = parseQuestionQuery(condition, timeline.spec.servers, 'flag');
      assert('query' in parsed, `Cannot parse ${condition}`);

      const answer = evaluateQuestion(timeline, { kind: 'choice', claims: [parsed.query] }, step, step);
      const holds = answer?.kind === 'choice' && answer.right === 0;
      const claims = findContradictedClaims(timeline.worldAt(step), (host) => getHostLabel(scenario, host), caption);
      return [...(holds ? [] : [condition]), ...claims].map((claim) => `${caption}: ${claim}`);
    });
    expect(wrong).toEqual([]);
  });
});

it.each([
  ['old-term-trap', ['3 of 5', '3 of 5', '0 of 5']],
  ['old-and-new', ['1 of 3 old, 3 of 3 new', '2 of 3 old, 3 of 3 new, committed']],
])('counts the same entry among the same voters in every frame of %s', async (id, counts) => {
  const { frames } = prepareClosingFigure(await loadScene(id));
  const descriptions = frames.map(({ draw }) => draw({ width: 400, height: 300 }).description);
  expect(descriptions.map((text) => text?.split('is stored by ').at(-1))).toEqual(counts);
});
