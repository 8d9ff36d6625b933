import { expect, it } from 'vitest';
import { defaultScenario } from '#scenario/defaults.ts';
import { parseLink } from '#scenario/links/link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { listSettingCombinations } from '../src/model/experiment.ts';
import { EXPERIMENT_SETTING_NAMES, NETWORK_PRESETS } from '../src/model/settings.ts';
import {
  buildExperimentFromForm,
  buildExperimentLinkHash,
  getSuggestedSettingValues,
  parseExperimentForm,
} from '../src/view/form-state.ts';

it.each([...EXPERIMENT_SETTING_NAMES, 'S1-S2'])('offers runnable values for %s', (along) => {
  const written = {
    ...parseExperimentForm(undefined),
    question: 'latency',
    along,
    alongValues: getSuggestedSettingValues(along, defaultScenario),
  } as const;
  expect(listSettingCombinations(buildExperimentFromForm(written, defaultScenario))).toMatchObject({ ok: true });
});

it('opens the same question from its link', async () => {
  const written = {
    ...parseExperimentForm(undefined),
    question: 'latency',
    along: 'writeMs',
    alongValues: '1, 5',
  } as const;
  const link = await parseLink(
    await buildExperimentLinkHash(written, NETWORK_PRESETS.threeRegions),
    deflateCompression,
  );
  if (!link.ok || link.value.kind !== 'run') throw new Error('expected the link of a run');
  expect(parseExperimentForm(link.value.view.experiment)).toEqual(written);
  expect(link.value.scenario.servers).toHaveLength(3);
});

it.each(['', 'no JSON', '[1]', '{"question":"what?","cluster":7}'])(
  'falls back to its first question if a link contains "%s"',
  (text) => {
    expect(parseExperimentForm(text)).toEqual(parseExperimentForm(undefined));
  },
);
