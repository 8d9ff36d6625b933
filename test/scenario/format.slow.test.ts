import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { BROKEN_RULE_NAMES } from '#engine/broken-rules/broken-rules.ts';
import { canonicalScenario, formatScenario } from '#scenario/format.ts';
import { scheduledActionsFromJson, scheduledActionToJson } from '#scenario/json/action-json.ts';
import { parseScenario } from '#scenario/parse.ts';
import { PUBLISHED_BROKEN_RULE_ORDER } from '#scenario/schema/published.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { sampleSize } from '../level.ts';
import { anyScenario, anyScheduledAction } from './arbitrary.ts';

function parsed(input: unknown): Scenario {
  const outcome = parseScenario(input);
  if (!outcome.ok) throw new Error(JSON.stringify(outcome.error));
  return outcome.value;
}

describe('formatScenario', () => {
  it('omits defaults and writes each value in canonical form', () => {
    const scenario = parsed({
      network: { latencyMs: [10, 15], lossPercent: 0, links: [{ from: 'S1', to: 'S2', cut: false }] },
      raft: { heartbeatMs: 50, conflictHint: false, noOpOnElection: true, electionTimeoutMs: [150, 150] },
      raftlight: 1,
      seed: 1,
      clients: 1,
      servers: [
        { id: 'S1' },
        { id: 'S2', state: { log: [] } },
        { id: 'S3', state: { currentTerm: 1, log: [{ term: 1, command: 'no-op' }] } },
      ],
      actions: [{ do: 'cut', when: { nth: 1, type: 'RoleChanged', to: 'leader' }, from: 'S1', to: 'S2', both: false }],
    });
    expect(formatScenario(scenario)).toBe(`{
  "raftlight": 1,
  "servers": [
    { "id": "S1" },
    { "id": "S2" },
    { "id": "S3", "state": { "currentTerm": 1, "log": [1] } }
  ],
  "raft": { "electionTimeoutMs": 150, "noOpOnElection": true },
  "actions": [
    { "when": { "type": "RoleChanged", "to": "leader" }, "do": "cut", "from": "S1", "to": "S2" }
  ]
}
`);
  });

  it('names broken rules in the order in which they were published', () => {
    const scenario = parsed({
      raftlight: 1,
      servers: 3,
      broken: ['longerLogWins', 'forgetVoteOnRestart', 'voteTwice'],
    });
    expect(canonicalScenario(scenario).broken).toEqual(['voteTwice', 'forgetVoteOnRestart', 'longerLogWins']);
  });

  it('parses its own output, and formats it identically again', async () => {
    await fc.assert(
      fc.property(anyScenario, (scenario) => {
        const text = formatScenario(scenario);
        const again = parsed(text);
        expect(again).toEqual(canonicalScenario(scenario));
        expect(formatScenario(again)).toBe(text);
      }),
      { seed: 1, numRuns: sampleSize(60, 300) },
    );
  });

  it('never changes the run', async () => {
    await fc.assert(
      fc.property(anyScenario, (scenario) => {
        expect(scenarioToSpec(canonicalScenario(scenario))).toEqual(scenarioToSpec(scenario));
      }),
      { seed: 2, numRuns: sampleSize(60, 300) },
    );
  });
});

describe('actions', () => {
  it('round-trip through the engine unchanged', async () => {
    await fc.assert(
      fc.property(anyScheduledAction, (action) => {
        const engine = scheduledActionsFromJson(action);
        expect(engine.flatMap((placed) => scheduledActionsFromJson(scheduledActionToJson(placed)))).toEqual(engine);
      }),
      { seed: 3, numRuns: 500 },
    );
  });
});

it('has a fixed position in the canonical text for every broken rule, so that adding one moves none', () => {
  expect([...BROKEN_RULE_NAMES].sort()).toEqual([...PUBLISHED_BROKEN_RULE_ORDER].sort());
});
