import * as fc from 'fast-check';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { appStore } from '#page/store/store.ts';
import { firstSeed, sampleSize } from '../../level.ts';
import { allowMotion, app } from '../page.tsx';
import { Tab } from '../tab.ts';
import { FIRST_ADDRESS, INPUTS, type Input, STEPS } from './inputs.ts';
import { playInput } from './play-input.ts';
import { observe } from './rules.tsx';

const SEQUENCES = sampleSize(2, 150);
const FRAME_MS = 100;

interface TimedInput {
  readonly input: Input;
  /** The frames that a hasty user waits afterwards. */
  readonly frames: number;
}

beforeEach(async () => {
  // Modules stay loaded, so without this a sequence would play differently the first time.
  await Promise.all([scriptRuntimePort.load(), import('#features/practise/state/task-attempt.ts')]);
});

it('reaches the same moments and links whether or not its steps have time to finish', { timeout: 0 }, async () => {
  const tab = new Tab();
  onTestFinished(() => tab.close());
  let interruptions = 0;

  const play = async (address: string, sequence: readonly TimedInput[], isPatient: boolean) => {
    localStorage.clear();
    await tab.load(address);

    const seen = [];
    for (const { input, frames } of sequence) {
      allowMotion(); // the last input may have reloaded the page
      await playInput(tab, input);
      for (let frame = 0; app().glide !== null && (isPatient || frame < frames); frame++)
        appStore.playhead.frame(FRAME_MS);
      if (app().glide !== null) interruptions++;

      const { moment, work, text } = observe();
      seen.push({ moment, work, text, link: location.hash, undoSteps: app().undoStack.length });
    }
    return seen;
  };

  const input = fc.oneof(STEPS, fc.oneof(...INPUTS));
  const sequences = fc.array(fc.record({ input, frames: fc.nat(2) }), { minLength: 10, maxLength: 30 });
  const property = fc.property(FIRST_ADDRESS, sequences, async (address, sequence) => {
    expect(await play(address, sequence, false)).toEqual(await play(address, sequence, true));
  });
  await fc.assert(property, { seed: firstSeed(), numRuns: SEQUENCES, plugins: [fc.unbiased()] });
  expect(interruptions).toBeGreaterThan(0);
});
