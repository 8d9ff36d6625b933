import { expect, it } from 'vitest';
import { FIGURE_BUILDERS } from '#features/export/formats/picture.ts';
import { loadProtocolTexts } from '#texts/protocols/load.ts';
import { atStop, flatten, readTexts } from './figure-inputs.ts';

async function drawAnswer(figure: 'cluster' | 'logs', scene: string, number: number) {
  const input = await atStop(scene, number);
  const stop = input.stops[number - 1];
  return FIGURE_BUILDERS[figure]({ ...input, topic: stop && { kind: 'answer', stop } }).marks;
}

it.each([
  ['logs', 'half-copied', 1, 'with S1 restarted'],
  ['logs', 'same-log', 3, 'S3: ran entries 1–3 in order'],
  ['logs', 'log-consistency', 1, 'same term at 5, so same entries 1–5'],
  ['logs', 'figure-4-6', 2, '1 of 1 besides S1'],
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

it('at an answer, only the entries that it does not use recede', async () => {
  const marks = flatten(await drawAnswer('logs', 'same-log', 3));
  const commands = marks.filter(({ className }) => className === 'entry-command');
  const rows = ['text', 'text-2', 'text'];
  expect(commands).toMatchObject(rows.flatMap((ink) => [{ ink }, { ink }, { ink }]));
});

it('the votes that a candidate would get have the colour of its own term', async () => {
  const seat = flatten(await drawAnswer('logs', 'old-term-trap', 9)).find(
    ({ className }) => className === 'tally-marker marker-counted',
  );
  expect(seat).toHaveProperty('marks.0.fill', 'term-5');
});

it('a broadcast to many processes is named once', async () => {
  await loadProtocolTexts('en');
  expect(readTexts(await drawAnswer('cluster', 'bully', 5)).filter((text) => text === 'COORDINATOR')).toHaveLength(1);
});
