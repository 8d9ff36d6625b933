import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterRun } from '#engine/cluster/types.ts';
import { chordProtocol } from '#engine/protocols/chord.ts';
import type { ChordNode } from '#engine/protocols/chord-ring.ts';
import type { ProtocolSetting } from '#engine/protocols/process.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import type { Address } from '#engine/simulation/types.ts';
import { createTestSpec } from '../safety/spec.ts';

/** The result of simulating a random Chord ring. */
export interface ChordRingResult {
  readonly identifiers: number;
  readonly joins: number;
  readonly crashes: number;
  readonly lookups: number;
  /** The highest number of hops of any lookup. */
  readonly steps: number;
  readonly wrong: readonly string[];
}

interface Answer {
  readonly holder: Address;
  readonly steps: number;
  readonly value: unknown;
}

const MS = 1000;
const EVERY_MS = 200;

/**
 * Lets nodes join and crash at random times. After the ring has had time to repair itself, every node looks up keys.
 */
export function simulateRandomChordRing(seed: number): ChordRingResult {
  const random = new RandomStream(seed);
  const bits = random.between(3, 6);
  const size = 1 << bits;
  const successors = random.between(2, 3);
  const addresses = Array.from({ length: size }, (_, index) => index + 1);
  const first = new Set<Address>();
  const wanted = random.between(successors + 1, Math.min(size, 12));
  while (first.size < wanted) first.add(random.pick(addresses));
  const setting: ProtocolSetting = {
    processes: size,
    numbers: { everyMs: EVERY_MS, successors, ...Object.fromEntries(addresses.map((_, key) => [`key ${key}`, key])) },
    start: (address) => (first.has(address) ? 1 : 0),
    events: [],
    draw: () => 1,
  };
  const link = { lowUs: MS, highUs: 25 * MS, lossPpm: 0, duplicatePpm: 0, cut: false, scriptedUs: [] };
  const links = new Array(size * size).fill(link);
  const run = openClusterRun(
    createTestSpec({ seed, servers: size, clients: 0, links, smallProtocol: chordProtocol(setting) }),
    null,
    true,
  );
  const ring = new RingSimulation(run, size, successors);
  let joins = 0;
  let crashes = 0;
  for (let nth = random.between(1, 12); nth > 0; nth--) {
    ring.runFor(random.between(0, 300) * MS);
    const live = ring.members();
    const outside = addresses.filter((address) => !live.has(address));
    if (random.chance(50) && outside.length > 0) {
      const address = random.pick(outside);
      const to = random.pick([...live.keys()]);
      const isUp = run.world().hosts[address - 1]?.up === true;
      runActionNow(
        run,
        isUp ? { do: 'tell', address, order: { type: 'Act', what: 'join', to } } : { do: 'restart', server: address },
      );
      joins++;
    } else {
      const crashable = [...live.keys()].filter((address) => ring.mayCrash(address));
      if (crashable.length === 0) continue;
      runActionNow(run, { do: 'crash', server: random.pick(crashable) });
      crashes++;
    }
  }
  ring.runFor((2 * ring.members().size + 10) * EVERY_MS * MS);
  const keys = Array.from({ length: Math.min(size, 8) }, () => random.between(0, size - 1));
  return { identifiers: size, joins, crashes, ...ring.lookUp(keys, bits, crashes === 0) };
}

class RingSimulation {
  private readonly run: ClusterRun;
  private readonly size: number;
  private readonly listLength: number;

  constructor(run: ClusterRun, size: number, listLength: number) {
    this.run = run;
    this.size = size;
    this.listLength = listLength;
  }

  runFor(us: number): void {
    const untilUs = this.run.nowUs + us;
    while (this.run.nextAtUs() <= untilUs && this.run.advance());
  }

  /** The nodes that are up and in the ring. */
  members(): ReadonlyMap<Address, ChordNode> {
    const all = this.run.world().hosts.flatMap(({ address, up, state }) => {
      const node = state.kind === 'process' ? (state.values as ChordNode) : null;
      return up && node !== null && node.successors.length > 0 ? [[address, node] as const] : [];
    });
    return new Map(all);
  }

  private distance(from: Address, to: Address): number {
    return ((to - from - 1 + this.size) % this.size) + 1;
  }

  /**
   * Checks the assumptions of Zave's proof: every node keeps a live successor, and the nodes that no successor list
   * skips outnumber the length of a list. Lists in flight count too, because a node will adopt them.
   */
  mayCrash(victim: Address): boolean {
    const live = new Map(this.members());
    const lists = [...live].map(([address, { successors }]) => [address, ...successors]);
    for (const { to, message } of this.run.world().queue.flatMap((item) => ('message' in item ? [item] : []))) {
      if (message.type !== 'Telling' || !Array.isArray(message.values['successors'])) continue;
      lists.push([to, ...(message.values['successors'] as readonly Address[])]);
    }
    live.delete(victim);
    const keepsSuccessor = lists.every(
      ([owner, ...list]) => owner === victim || list.some((successor) => live.has(successor)),
    );
    const isPassedOver = (node: Address): boolean =>
      lists.some((list) =>
        list.some((from, index) => {
          const to = list[index + 1];
          return to !== undefined && this.distance(from, node) < this.distance(from, to);
        }),
      );
    const principals = [...live.keys()].filter((node) => !isPassedOver(node));
    return keepsSuccessor && principals.length > this.listLength;
  }

  /**
   * Looks up every key from every node. The answer must come from the first node at or after the key. Values may only
   * be missing after a crash.
   */
  lookUp(
    keys: readonly number[],
    bits: number,
    expectsValues: boolean,
  ): Pick<ChordRingResult, 'lookups' | 'steps' | 'wrong'> {
    const live = [...this.members().keys()];
    const wrong: string[] = [];
    let lookups = 0;
    let steps = 0;
    for (const asker of live) {
      for (const key of keys) {
        runActionNow(this.run, { do: 'tell', address: asker, order: { type: 'Act', what: `get ${key}`, to: null } });
        const answer = this.answerTo(asker, key);
        const right = [...live].sort((a, b) => this.distance(key, a) - this.distance(key, b))[0];
        lookups++;
        steps = Math.max(steps, answer?.steps ?? 0);
        const isRight = answer?.holder === right && answer?.steps !== undefined && answer.steps <= bits;
        if (isRight && (!expectsValues || answer.value === String(key))) continue;
        wrong.push(`node ${asker - 1}, key ${key}: ${JSON.stringify(answer)}, but it is at ${(right ?? 0) - 1}`);
      }
    }
    return { lookups, steps, wrong };
  }

  private answerTo(asker: Address, key: number): Answer | null {
    const untilUs = this.run.nowUs + 1000 * MS;
    do {
      for (const { server, fact } of this.run.events) {
        if (fact.type !== 'Did' || server !== asker || fact.values['key'] !== key) continue;
        const { holder, steps, value } = fact.values;
        if (typeof holder === 'number' && typeof steps === 'number') return { holder, steps, value };
      }
    } while (this.run.nextAtUs() <= untilUs && this.run.advance());
    return null;
  }
}
