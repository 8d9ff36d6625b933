import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { validateScene } from '#analysis/questions/check.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { Timeline } from '#timeline/timeline.ts';
import { parseOrThrow } from '../run-timeline.ts';

describe('the trap with three servers', () => {
  const json = JSON.parse(readFileSync('docs/guides/three-servers.json', 'utf8')) as object;

  it('is rejected as a script: the impossible step is the first unreached stop', () => {
    const value = parseOrThrow(json);
    expect(validateScene(Timeline.of(scenarioToSpec(value)), value)).toEqual(
      [2, 3, 4].map((stopIndex) => ({ kind: 'unreached', stopIndex })),
    );
    expect(value.beats?.[2]?.text.en).toBe('n3 times out and becomes leader of term 2.');
  });

  it('is rejected as a state: a leader has a majority', () => {
    const log = [{ term: 1, command: 'set v x' }];
    const servers = [
      { id: 'S1', state: { currentTerm: 1, log } },
      { id: 'S2', state: { currentTerm: 1, log } },
      { id: 'S3', state: { currentTerm: 2, role: 'leader', votes: ['S3'] } },
    ];
    expect(parseScenario({ raftlight: 1, servers })).toEqual({
      ok: false,
      error: [
        {
          path: 'servers[2].state.votes',
          message: 'a leader must have been elected by at least 2 of 3 servers; name them',
        },
      ],
    });
  });
});
