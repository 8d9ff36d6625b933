import { expect, it } from 'vitest';
import { deflateCompression } from '../../../src/page/state/compression.ts';
import { defaultScenario } from '../../../src/run/scenario/defaults.ts';
import { parseLink } from '../../../src/run/scenario/link.ts';
import { combinationsOf } from '../../../src/tools/experiment/model/experiment.ts';
import { NETWORKS, SETTING_NAMES } from '../../../src/tools/experiment/model/settings.ts';
import {
  experimentHash,
  experimentOf,
  readQuestion,
  usualValues,
} from '../../../src/tools/experiment/view/question.ts';

it.each([...SETTING_NAMES, 'S1-S2'])('offers values for %s that can be played', (along) => {
  const written = {
    ...readQuestion(undefined),
    question: 'latency',
    along,
    alongValues: usualValues(along, defaultScenario),
  } as const;
  expect(combinationsOf(experimentOf(written, defaultScenario))).toMatchObject({ ok: true });
});

it('opens the same question from its link', async () => {
  const written = { ...readQuestion(undefined), question: 'latency', along: 'writeMs', alongValues: '1, 5' } as const;
  const link = await parseLink(await experimentHash(written, NETWORKS.threeRegions), deflateCompression);
  if (!link.ok || link.value.kind !== 'run') throw new Error('expected the link of a run');
  expect(readQuestion(link.value.view.experiment)).toEqual(written);
  expect(link.value.scenario.servers).toHaveLength(3);
});

it.each(['', 'no JSON', '[1]', '{"question":"what?","cluster":7}'])(
  'asks its first question if a link says "%s"',
  (text) => {
    expect(readQuestion(text)).toEqual(readQuestion(undefined));
  },
);
