// npm run more -- long-input: for each reader of text, prints the input whose reading time grows most with its length.
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { drawLongInput, expandInput, READERS } from '../../test/scenario/long-input.ts';

const SAMPLES = 200;
const GROWTH = 8;
/** Shorter times are mostly noise. */
const MIN_MEASURABLE_MS = 1;
/** Garbage collection and compilation can slow down a single measurement. */
const ATTEMPTS = 4;

async function measureFastestMs(work: () => unknown): Promise<number> {
  let fastestMs = Infinity;
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const before = process.cpuUsage();
    await work();
    const { user, system } = process.cpuUsage(before);
    fastestMs = Math.min(fastestMs, (user + system) / 1000);
  }
  return Math.max(MIN_MEASURABLE_MS, fastestMs);
}

console.log(
  `With ${GROWTH} times the length, a linear reader has a ratio of ${GROWTH}, and a quadratic one of ${GROWTH ** 2}.`,
);

for (const { name, samples, length, read } of READERS) {
  const random = new RandomStream(1, length);
  let worst = { ratio: 0, run: '' };

  for (let count = 0; count < SAMPLES; count++) {
    const input = drawLongInput(samples, random);
    const shortMs = await measureFastestMs(() => read(expandInput(input, length / GROWTH)));
    const longMs = await measureFastestMs(() => read(expandInput(input, length)));
    if (longMs / shortMs > worst.ratio) worst = { ratio: longMs / shortMs, run: JSON.stringify(input) };
  }
  console.log(`${name}: at most ${worst.ratio.toFixed(1)}, for ${worst.run}`);
}
