import { canonicalJson, type Json } from '#base/canonical.ts';
import { isDeepEqual } from '#base/deep-equal.ts';
import { hash64 } from '#base/hash.ts';
import { encodeWorld } from '#engine/cluster/encode.ts';
import type { World } from '#engine/cluster/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import type { Server } from '#raft/server.ts';

/**
 * Hashes the world including the internal values that `stateHash` omits but that the rest of the run or its trace
 * depends on. Values that exist only with tracing on (such as `sentI`) are omitted, because tracing must not change
 * anything.
 */
export function hashInternalState(world: World): string {
  return hash64(canonicalJson(encodeInternal(world)));
}

/** Compares the values that `hashInternalState` covers, without the cost of serializing and hashing them. */
export function haveSameInternalState(a: World, b: World): boolean {
  return isDeepEqual(encodeInternal(a), encodeInternal(b));
}

function encodeInternal(world: World): Json {
  return {
    world: encodeWorld(world),
    step: world.step,
    links: world.links.map((link) => ({ ...link })),
    timerDraws: world.timerDraws,
    timerSetStep: world.timerSetStep,
    sentCounts: world.sentCounts,
    writeCounts: world.writeCounts,
    sentSteps: messagesInFlight(world).map((envelope) => envelope.sentStep),
    actionsDone: { ...world.actionsDone },
    hosts: world.hosts.map((host) => ({
      life: host.life,
      diskSpeed: host.diskSpeed === null ? undefined : JSON.stringify(host.diskSpeed),
      clock: host.clock === null ? undefined : [host.clock.sinceUs, host.clock.localUs],
      writes: host.writes.map((write) => [write.ordinal, write.startedStep]),
      superseded: host.state.kind === 'server' ? encodeSuperseded(host.state.raft.superseded) : null,
      evidence: host.state.kind === 'server' ? [dense(host.state.ackSteps), dense(host.state.voteSteps)] : null,
      requestCount: host.state.kind === 'client' ? host.state.requestCount : null,
      errandCount: host.state.kind === 'client' && host.state.errandCount > 0 ? host.state.errandCount : undefined,
    })),
  };
}

function encodeSuperseded(superseded: Server['superseded']): Json {
  return superseded === null ? null : [superseded.fromIndex, superseded.term];
}

/** Fills the holes of an array indexed by server id with 0. */
function dense(steps: readonly number[]): Json {
  return Array.from(steps, (step: number | undefined) => step ?? 0);
}
