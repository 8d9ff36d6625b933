import { describe, expect, it } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { SWITCH_NAMES, SWITCHES } from '#raft/switches.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { parseScenario } from '#scenario/parse.ts';
import { findMatchingPreset, PRESETS } from '#scenario/presets.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { loadScene } from '../scenes/support.ts';

/** Lists the time, leader and term of each election up to a time limit. */
function elections(scenario: Scenario, untilUs: number): string[] {
  const run = openClusterRun(scenarioToSpec(scenario), null, true);
  const found: string[] = [];
  while (run.advance(untilUs)) {
    for (const { server, atUs, fact } of run.events) {
      if (fact.type === 'RoleChanged' && fact.to === 'leader')
        found.push(`S${server ?? 0} term ${fact.term} at ${atUs}`);
    }
  }
  return found;
}

describe('the scenario of a first visit', () => {
  it('is a valid scenario, with the switches of paper basics', () => {
    expect(parseScenario(defaultScenario)).toEqual({ ok: true, value: defaultScenario });
    expect(findMatchingPreset(defaultScenario.raft)?.title).toBe('paper basics');
  });

  it('elects S1 early and keeps it', () => {
    expect(elections(defaultScenario, 5_000_000)).toEqual(['S1 term 1 at 182474']);
  });
});

describe('presets', () => {
  it('are distinguished by their switches alone', () => {
    for (const preset of PRESETS) expect(findMatchingPreset({ ...preset.raft, heartbeatMs: 20 })).toBe(preset);
    expect(findMatchingPreset(undefined)?.id).toBe('paper-basics');
    expect(findMatchingPreset({ noOpOnElection: true })).toBeNull();
  });

  it('enable every boolean switch in "everything on"', () => {
    const everything = PRESETS.find(({ id }) => id === 'dissertation')?.raft;
    // With parallelLeaderWrite no heartbeat waits for the disk, and a server that lost its disk rejoins under a new
    // identity.
    const without = ['heartbeatsPassDisk', 'catchUpBeforeVote'];
    const flags = SWITCH_NAMES.filter((name) => SWITCHES[name].kind === 'flag' && !without.includes(name));
    expect(flags.length).toBeGreaterThan(4);
    expect(flags.filter((name) => everything?.[name] !== true)).toEqual([]);
  });

  it.each(PRESETS)('$id: a leader, and a command that commits', ({ raft }) => {
    const submit = { do: 'submit', client: 'C1', command: 'set x 3', server: 'S1' } as const;
    const scenario: Scenario = { ...defaultScenario, raft, actions: [{ at: 300, ...submit }] };
    expect(elections(scenario, 2_000_000)).toHaveLength(1);
    const run = openClusterRun(scenarioToSpec(scenario));
    while (run.advance(2_000_000));
    const members = run.hosts.flatMap(({ state }) =>
      state.kind === 'server' ? [state.machine.contents.get('x')] : [],
    );
    expect(members).toEqual([3, 3, 3, 3, 3]);
  });
});

describe('the scene first-election', () => {
  it('runs as its stops describe', async () => {
    const [first, second] = elections(await loadScene('first-election'), 2_000_000);
    expect(first).toBe('S1 term 1 at 180000');
    expect(second).toMatch(/^S[2-5] term [2-9] at /);
  });
});
