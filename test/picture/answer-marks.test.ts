import { expect, it } from 'vitest';
import { FIGURE_BUILDERS } from '#features/export/formats/picture.ts';
import { atStop, flatten, readTexts } from './figure-inputs.ts';

async function drawAnswer(figure: 'cluster' | 'logs', scene: string, number: number) {
  const input = await atStop(scene, number);
  const stop = input.stops[number - 1];
  return FIGURE_BUILDERS[figure]({ ...input, topic: stop && { kind: 'answer', stop } }).marks;
}

it.each([
  ['logs', 'half-copied', 1, 'with S1 restarted'],
  ['cluster', 'figure-3-8', 4, 'S3 refused RequestVote'],
  ['cluster', 'outage-broken-switch', 2, 'leader S3 stepped down'],
  ['cluster', 'asked-twice', 3, 'skipped the repeat: x=3'],
] as const)('the %s figure of %s, answer %i, says “%s”', async (figure, scene, stop, label) => {
  expect(readTexts(await drawAnswer(figure, scene, stop)).join(' ')).toContain(label);
});

it('an answer about one of five clients shows the status of only that one', async () => {
  const marks = flatten(await drawAnswer('cluster', 'same-index', 6));
  expect(marks.filter(({ className }) => className?.includes('client-words'))).toHaveLength(1);
});
