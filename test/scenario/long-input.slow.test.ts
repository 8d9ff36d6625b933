import { expect, test } from 'vitest';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { splitLines } from '#languages/script/model/source-lines.ts';
import { parseCondition } from '#scenario/conditions/compile.ts';
import { firstSeed, sampleSize } from '../level.ts';
import { drawLongInput, expandInput, LONG, READERS } from './long-input.ts';

// `npm run more -- long-input` measures how the time grows with the length.
test.each(READERS)(
  '$name with a long run of characters are read or refused, and never throw',
  async ({ samples, length, read }) => {
    const random = new RandomStream(firstSeed(), length);
    const failures: string[] = [];

    for (let count = 0; count < sampleSize(30, 500, 30); count++) {
      const input = drawLongInput(samples, random);
      try {
        await read(expandInput(input, length));
      } catch (error) {
        failures.push(`${JSON.stringify(input)}: ${String(error)}`);
      }
    }
    expect(failures).toEqual([]);
  },
);

test('narration after many spaces is read', () => {
  expect(splitLines(`say:${' '.repeat(LONG)}x`).narration).toEqual([{ kind: 'say', line: 1, text: 'x' }]);
});

test('a long chain of operators is refused, and does not overflow the stack', () => {
  expect(parseCondition(`${'1+'.repeat(9000)}1 > 0`)).toMatchObject({ problem: { type: 'tooDeep' } });
  expect(parseCondition(`${'1+'.repeat(900)}1 > 0`)).toHaveProperty('query');
});
