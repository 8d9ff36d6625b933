import { SCENES } from 'virtual:scenes';
import { expect, it } from 'vitest';
import { FIGURE_EXPORTERS } from '#features/export/formats/picture.ts';
import { getScriptTexts } from '#languages/script/texts/index.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { startFrameLoop } from '#page/shell/frame-loop.ts';
import { getRunStops } from '#page/store/scene/scene-stops.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { createFigureInput } from '#picture/figure-input.ts';
import { sampleCases } from '../../level.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';
import { app } from '../../page/page.tsx';

const RUNS = SCENES.flatMap(({ id, variants = [] }) => [id, ...variants.map((variant) => `${id}/${variant}`)]);
const PINNED_RUNS = [
  'one-vote-per-term/off', // has a restart at the time of a stop
  'rival-changes', // is a script, whose lines are its stops
  'election-timeout/t15', // has a stop that takes a time-sliced seek
  'late-append', // has a stop just before a held message is delivered
  'who-could-win', // has a stop just before an election, with which the next stop begins
];

function drawPageMoment(): string {
  const { scenario, cursor } = app();
  const input = createFigureInput(scenario, currentTimeline(app()), cursor, 0, getScriptTexts('en'));
  return FIGURE_EXPORTERS.svg(input, { view: 'cluster', theme: 'light' });
}

it.each([...new Set([...PINNED_RUNS, ...sampleCases(RUNS, 25, 'release')])])(
  '`raftlight picture` draws the moment that the page shows at each stop of %s',
  async (run) => {
    // A long seek advances only in animation frames.
    startFrameLoop();
    await openUrlHash(`#/scene/${run}?stop=1`);
    const stopCount = getRunStops(app()).length;

    for (let stop = 1; stop <= stopCount; stop++) {
      const link = `#/scene/${run}?stop=${stop}`;
      await openUrlHash(link);
      const { output, errors } = await runCliInMemory(['picture', link, '--view', 'cluster']);

      expect(errors, link).toBe('');
      expect(output, link).toBe(drawPageMoment());
    }
  },
);
