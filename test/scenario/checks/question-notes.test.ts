import { expect, it } from 'vitest';
import { runCliInMemory } from '../../package/cli/memory-io.ts';

function run(holds: string) {
  const choices = [
    { says: { en: 'Yes' }, holds },
    { says: { en: 'No' }, holds: 'S1.currentTerm == 9' },
  ];
  const beats = [{ at: 10, text: { en: 'A question.' }, question: { en: 'Is it so?' }, choices }];
  return runCliInMemory('run a.json --until 20ms --strict', { 'a.json': { beats } });
}

it.each([
  ['timesInAll(broken) == 0', '"broken" is always false'],
  ['times(broken(I4) && event.server == S1) == 0', '"broken" is always false'],
  ['event.server == S1', '"event" is always none'],
  ['timesInAll(event.server == S1) > 0 && event.term == 1', '"event" is always none'],
])('notes that %s cannot mean what it says, and still passes --strict', async (holds, note) => {
  const { exit, errors } = await run(holds);
  expect(exit).toBe(0);
  expect(errors).toContain(`beats[0].choices[0].holds: ${note}`);
});

it.each(['timesInAll(event.server == S1) > 0', 'broken && times(event.term == 1) == 0'])(
  'accepts %s',
  async (holds) => {
    expect((await run(holds)).errors).toBe('');
  },
);
