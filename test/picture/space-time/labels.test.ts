import { expect, it } from 'vitest';
import { drawSpaceTimeDiagram, splitLabelsAtCursor } from '#picture/space-time/diagram.ts';
import { createSpaceTimeGeometry } from '#picture/space-time/layout.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { listMessageTransits } from '#timeline/history/message-transits.ts';
import { flatten, readTexts } from '../figure-inputs.ts';
import { createFigureInputAt } from '../moments.ts';

/** The second command waits for each follower's reply to the first, and so leaves at different times. */
function drawLabels() {
  const actions = [400, 406].map(
    (at, position) => ({ at, do: 'submit', client: 'C1', command: `set k ${position + 1}`, server: 'S1' }) as const,
  );
  const input = createFigureInputAt({ ...defaultScenario, actions }, 500);
  const addresses = input.timeline.worldAt(input.step).hosts.map(({ address }) => address);
  const geometry = createSpaceTimeGeometry({ width: 900, height: 500 }, addresses, {
    fromUs: 380_000,
    spanUs: 120_000,
  });
  return drawSpaceTimeDiagram(
    input,
    geometry,
    { fromStep: 0, toStep: input.step, passages: listMessageTransits(input.timeline, 0, input.step) },
    true,
  ).labels;
}

it('labels a round once', () => {
  expect(readTexts(drawLabels()).filter((text) => text === '2 entries')).toHaveLength(1);
});

it('lifts a word that the cursor would cut', () => {
  const labels = drawLabels();
  const word = flatten(labels)
    .filter((mark) => mark.kind === 'text')
    .find(({ text }) => text === '2 entries');
  const { above, below } = splitLabelsAtCursor(labels, word?.x ?? 0);

  expect(readTexts(above)).toContain('2 entries');
  expect(readTexts(below)).not.toContain('2 entries');
});
