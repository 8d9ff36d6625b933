import { expect, it } from 'vitest';
import { getScenarioSettings, withSettings } from '#page/commands/settings-form.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import type { Scenario } from '#scenario/types.ts';
import { runTimeline } from '../../run-timeline.ts';

const PLAIN: Scenario = { raftlight: 1, servers: 3 };

it('adds a steady load, and removing it restores the original actions', () => {
  const loaded = withSettings(PLAIN, { ...getScenarioSettings(PLAIN), load: 50 }, []);
  expect(getScenarioSettings(loaded).load).toBe(50);
  const run = runTimeline(loaded, { atUs: 2_000_000 });
  const [first] = run.worldAt(run.steps).hosts;
  expect(first?.state.kind === 'server' && first.state.raft.commitIndex).toBeGreaterThan(60);
  expect(withSettings(loaded, { ...getScenarioSettings(loaded), load: 0 }, []).actions).toEqual([]);
});

it('adds an empty server after those with an explicit initial state', () => {
  const withAnotherServer = (scenario: Scenario): Scenario => {
    const settings = getScenarioSettings(scenario);
    return withSettings(scenario, { ...settings, servers: settings.servers + 1 }, []);
  };
  expect(withAnotherServer(defaultScenario)).toMatchObject({ servers: 6 });
  expect(withAnotherServer(defaultScenario).title, 'it says five').toBeUndefined();
  const named: Scenario = { raftlight: 1, servers: [{ id: 'S1', label: 'a' }] };
  expect(withAnotherServer(named).servers).toEqual([{ id: 'S1', label: 'a' }, { id: 'S2' }]);
});
