import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type { ClusterAction, ClusterPlacedAction } from '#engine/cluster/types.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { LEADER_PLACEHOLDER } from '#engine/simulation/types.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import { mergeSpecIntoScenario, scenarioToSpec } from '#scenario/spec.ts';
import { getStops, type Scenario } from '#scenario/types.ts';
import { StopFinder } from '#timeline/stop-finder.ts';
import { Timeline } from '#timeline/timeline.ts';
import { ALL_SCENES } from '../../../scenes/answer-keys.ts';
import { loadScene } from '../../../scenes/support.ts';

/** Plays what a visitor might click: commands, crashes, restarts and partitions, some of them while messages fly. */
export function playFreely(seed: number) {
  const dice = new RandomStream(seed);
  const ids = dice.pick([
    [1, 2, 3],
    [1, 2, 3, 4, 5],
  ]);
  const base = { ...defaultScenario, seed, servers: ids.length };
  const down = new Set<number>();
  let value = 0;

  const pickAction = (): ClusterAction => {
    const server = dice.pick(ids);
    const kind = dice.pick(['send', 'send', 'send', 'send', 'toggle', 'toggle', 'toggle', 'split', 'heal']);
    if (kind === 'heal') return { do: 'healAll' };
    if (kind === 'split') {
      const side = [...new Set([server, dice.pick(ids)])];
      return { do: 'partition', groups: [side, ids.filter((id) => !side.includes(id))] };
    }
    if (kind === 'send') {
      const operation = { kind: 'set', key: 'x', value: ++value } as const;
      return { do: 'tell', address: 101, order: { operation, server: dice.pick([LEADER_PLACEHOLDER, server]) } };
    }

    const target = down.size > 1 ? dice.pick([...down]) : server;
    if (down.delete(target)) return { do: 'restart', server: target };
    down.add(target);
    return { do: 'crash', server: target };
  };

  const actions: ClusterPlacedAction[] = [];
  let atUs = 200_000;
  for (let count = dice.pick([6, 10, 16]); count > 0; count--) {
    atUs += dice.pick([5, 12, 20, 40, 100, 200, 300, 500]) * 1000;
    actions.push({ place: { atUs }, action: pickAction() });
  }

  const spec = { ...scenarioToSpec(base), actions };
  const timeline = Timeline.of(spec);
  timeline.extendTo({ atUs: atUs + dice.pick([20, 100, 600]) * 1000 });
  return { scenario: mergeSpecIntoScenario(base, spec), timeline };
}

/** Plays up to three rounds of replication, each with a crash or a partition before the client has its answer. */
export function interruptReplication(seed: number, settings: Partial<Scenario> = {}) {
  const dice = new RandomStream(seed);
  const ids = [1, 2, 3, 4, 5].slice(0, dice.pick([3, 5]));
  const base = { ...defaultScenario, ...settings, seed, servers: ids.length };
  const actions: ClusterPlacedAction[] = [];
  let atUs = 0;
  let value = 0;

  const act = (afterMs: number, action: ClusterAction): void => {
    atUs += afterMs * 1000;
    actions.push({ place: { atUs }, action });
  };
  const write = (afterMs: number): void => {
    const operation = { kind: 'set', key: 'x', value: ++value } as const;
    act(afterMs, { do: 'tell', address: 101, order: { operation, server: LEADER_PLACEHOLDER } });
  };
  const play = (): Timeline => {
    const timeline = Timeline.of({ ...scenarioToSpec(base), actions: [...actions] });
    timeline.extendTo({ atUs });
    return timeline;
  };

  for (let rounds = dice.between(1, 3); rounds > 0; rounds--) {
    write(dice.between(400, 600));
    if (dice.chance(30)) write(dice.between(1, 15));

    const past = play();
    const leader = findCurrentLeader(past.worldAt(past.steps))?.raft.id ?? 1;
    const server = dice.chance(75) ? leader : dice.pick(ids);
    const side = [...new Set([server, dice.pick(ids)])];
    const groups = [side, ids.filter((id) => !side.includes(id))];
    const isCrash = dice.chance(50);
    act(dice.between(12, 55), isCrash ? { do: 'crash', server } : { do: 'partition', groups });

    if (dice.chance(30)) write(dice.pick([10, 400]));
    if (rounds > 1 || dice.chance(70))
      act(dice.pick([5, 60, 300, 1200]), isCrash ? { do: 'restart', server } : { do: 'healAll' });
  }

  atUs += dice.pick([3, 30, 150, 600]) * 1000;
  const timeline = play();
  return { scenario: mergeSpecIntoScenario(base, timeline.spec), timeline };
}

/** Plays each Raft scene of the library, and each of its variants, up to its last stop. */
export async function listRaftSceneRuns() {
  const runs = [];
  for (const { id, variant } of ALL_SCENES) {
    const scenario = await loadScene(id, variant);
    if (scenario.lesson !== undefined) continue;

    const whole = Timeline.of(scenarioToSpec(scenario));
    whole.extendTo({ atUs: 10_000_000, steps: 20_000 });
    const lastStop = new StopFinder(whole, getStops(scenario).map(triggerFromJson)).all().at(-1);
    const timeline = Timeline.of(whole.spec);
    timeline.extendTo({ steps: lastStop?.step ?? 0 });
    runs.push({ name: variant === null ? id : `${id}/${variant}`, scenario, timeline });
  }
  return runs;
}
