import type { ClusterAction, ClusterPlacedAction } from '../../../src/engine/cluster/types.ts';
import { RandomStream } from '../../../src/engine/safety/swarm/random-stream.ts';
import { LEADER_PLACEHOLDER } from '../../../src/engine/simulation/types.ts';
import { triggerFromJson } from '../../../src/run/scenario/action-json.ts';
import { defaultScenario } from '../../../src/run/scenario/defaults.ts';
import { mergeSpecIntoScenario, scenarioToSpec } from '../../../src/run/scenario/spec.ts';
import { getStops } from '../../../src/run/scenario/types.ts';
import { StopFinder } from '../../../src/run/timeline/stop-finder.ts';
import { Timeline } from '../../../src/run/timeline/timeline.ts';
import { ALL_SCENES } from '../../scenes/answer-keys.ts';
import { loadScene } from '../../scenes/support.ts';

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
