import { US_PER_MS } from '../../../src/base/time.ts';
import { formatMessageRef } from '../../../src/engine/cluster/names.ts';
import type { World } from '../../../src/engine/cluster/types.ts';
import { RandomStream } from '../../../src/engine/safety/swarm/random-stream.ts';
import { messagesInFlight } from '../../../src/engine/simulation/world.ts';
import { scheduledActionsFromJson } from '../../../src/run/scenario/action-json.ts';
import { parseActionShorthand } from '../../../src/run/scenario/action-shorthand.ts';
import { scenarioToSpec } from '../../../src/run/scenario/spec.ts';
import type { Scenario } from '../../../src/run/scenario/types.ts';
import { Timeline } from '../../../src/run/timeline/timeline.ts';

/** Generates random runs with a few moves, to search for shorter solutions to tasks. */

/** How long a run continues after its last move. It exceeds the one second after which a client gives up. */
const SETTLE_MS = 1300;

/** Returns a random move that is possible in this world, in link notation. */
function sampleMove(dice: RandomStream, world: World, servers: number, value: number): string {
  const server = (): string => `S${dice.between(1, servers)}`;
  const some = (): string => [...new Set([server(), server()])].join('-');
  const messages = messagesInFlight(world).map((ref) => formatMessageRef(ref).replace(/[>#]/g, '-'));
  const stopped = world.hosts.flatMap(({ address, up, paused }) =>
    up && !paused ? [] : [`${up ? 'resume' : 'restart'}-S${address}`],
  );
  const from = dice.between(1, servers);
  const to = ((from + dice.between(0, servers - 2)) % servers) + 1;
  return dice.weighted<() => string>([
    [3, () => `time-out-${server()}`],
    [3, () => `${dice.pick(['crash', 'freeze'])}-${dice.chance(50) ? 'leader' : server()}`],
    [3, () => `cut-off-${dice.chance(30) ? 'leader' : some()}`],
    [2, () => `cut-S${from}${dice.pick(['', '-to'])}-S${to}`],
    [5, () => `set-x-${value}${dice.chance(70) ? '' : `-at-${server()}`}`],
    [world.links.some(({ cut }) => cut) ? 2 : 0, () => 'restore-all'],
    [stopped.length > 0 ? 3 : 0, () => dice.pick(stopped)],
    [messages.length > 0 ? 3 : 0, () => `${dice.pick(['drop', 'deliver', 'duplicate'])}-${dice.pick(messages)}`],
  ])();
}

/** Simulates a run with `count` random moves. About half of them follow the previous move within one round trip. */
export function simulateRandomMoves(
  start: Scenario,
  count: number,
  seed: number,
): { timeline: Timeline; acts: string } {
  const dice = new RandomStream(seed);
  const acts: string[] = [];
  let timeline = Timeline.of(scenarioToSpec(start));
  let atMs = 1;
  while (acts.length < count) {
    atMs += dice.between(0, dice.pick([0, 40, 100, 500]));
    timeline.extendTo({ atUs: atMs * US_PER_MS - 1 });
    const { steps, spec } = timeline;
    const act = `${sampleMove(dice, timeline.worldAt(steps), spec.servers, acts.length + 1)}@${atMs}ms`;
    const read = parseActionShorthand(act, spec.servers);
    if (!read.ok) throw new Error(`${act} cannot be read`);
    timeline = timeline.branchWithActionList(steps, [...spec.actions, ...scheduledActionsFromJson(read.value)]);
    acts.push(act);
  }
  timeline.extendTo({ atUs: (atMs + SETTLE_MS) * US_PER_MS });
  return { timeline, acts: acts.join(',') };
}
