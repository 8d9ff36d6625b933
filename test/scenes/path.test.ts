import { describe, expect, it } from 'vitest';
import { NAMED_PLAYLISTS } from '../../src/run/scenario/playlist.ts';
import { getChoiceText, type StopJson } from '../../src/run/scenario/types.ts';
import { ALL_SCENES } from './answer-keys.ts';
import { loadScene, simulateScene } from './support.ts';

const loadStops = async (id: string): Promise<readonly StopJson[]> => (await loadScene(id)).beats ?? [];

describe('the learning path', async () => {
  const scenes = await Promise.all(NAMED_PLAYLISTS.path.map(({ id }) => loadStops(id)));
  const texts = scenes
    .flat()
    .map(({ text, question, choices = [], because }) =>
      [text, question, ...choices.map(getChoiceText), because].map((wording) => wording?.en ?? '').join(' '),
    );

  it.each([
    [/\bterm\b/, /is called a term/],
    [/\bcommit/, /is committed, which means/],
    [/\bheartbeat/, /heartbeats: regular messages/],
    [/\bappl(y|ie)/, /applies it, which means/],
    [/\bshl\b/, /shift left/],
    [/\bnextIndex/, /where L tries next/],
  ])('explains %s where it first uses it', (word, explanation) => {
    expect(texts.find((text) => word.test(text))).toMatch(explanation);
  });

  it('cites the figures of the paper, not those of the dissertation', () => {
    expect(texts.filter((text) => /dissertation|Figure \d\.\d|\(d\d\)/.test(text))).toEqual([]);
  });

  it('keeps its questions at the stops under which answers are stored', () => {
    const asked = scenes.map((stops) => stops.flatMap(({ question }, stop) => (question ? [stop] : [])));
    expect(asked).toEqual([[2], [1], [2], [6], [3, 4], [4, 6], [1], [0], [6, 8], [2]]);
  });
});

it.each(['lecture-45', 'lecture'] as const)('every stop of %s has a note for the speaker', async (name) => {
  const missing = await Promise.all(
    NAMED_PLAYLISTS[name].map(async ({ id }) =>
      (await loadStops(id)).flatMap(({ notes }, stop) => (notes === undefined ? [`${id} ${stop}`] : [])),
    ),
  );
  expect(missing.flat()).toEqual([]);
});

it('outlines only majorities', async () => {
  const shares: number[] = [];
  for (const { id, variant } of ALL_SCENES) {
    const { beats: stops = [] } = await loadScene(id, variant);
    for (const { servers } of stops.flatMap(({ focus }) => focus?.majorities ?? []))
      shares.push(new Set(servers).size / (await simulateScene(id, variant, 0)).timeline.spec.servers);
  }
  expect(shares.length).toBeGreaterThan(0);
  expect(Math.min(...shares)).toBeGreaterThan(0.5);
});
