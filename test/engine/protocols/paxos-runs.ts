import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterAction, ClusterRun, ClusterSpec } from '#engine/cluster/types.ts';
import { resolveProtocolSetting } from '#engine/protocols/index.ts';
import { paxosProtocol } from '#engine/protocols/paxos.ts';
import { listPaxosChosenValues } from '#engine/protocols/process-state.ts';
import { sampleFault } from '#engine/safety/swarm/faults.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import type { NetworkLink } from '#engine/simulation/types.ts';
import { createTestSpec } from '../safety/spec.ts';

export type ProtocolParameters = { readonly [name: string]: number };

/** Returns a spec of servers that run Paxos, with these link settings. */
export function paxosSpec(
  servers: number,
  numbers: ProtocolParameters = {},
  link: Partial<NetworkLink> = {},
): ClusterSpec {
  const spec = createTestSpec({ servers, clients: 0 });
  const names = Array.from({ length: servers }, (_, index) => `S${index + 1}`);
  const smallProtocol = paxosProtocol(resolveProtocolSetting({ numbers }, names, () => 1));
  return { ...spec, smallProtocol, links: spec.links.map((original) => ({ ...original, ...link })) };
}

export function processOrder(server: number, what: string): ClusterAction {
  return { do: 'tell', address: server, order: { type: 'Act', what, to: null } };
}

/**
 * Tracks every value that a majority has accepted under one proposal number, no matter when each server accepted it.
 */
export class ChosenValueTracker {
  readonly values = new Set<unknown>();
  private readonly acceptors = new Map<unknown, Set<number>>();
  private readonly majority: number;

  constructor(servers: number) {
    this.majority = Math.floor(servers / 2) + 1;
  }

  observe({ record: { before, after } }: ClusterRun): void {
    if (after?.state.kind !== 'process' || before?.state === after.state) return;
    const { accepted } = after.state.values;
    if (!Array.isArray(accepted)) return;
    const [number, value] = accepted as readonly unknown[];
    const acceptors = this.acceptors.get(number) ?? new Set();
    this.acceptors.set(number, acceptors.add(after.address));
    if (acceptors.size >= this.majority) this.values.add(value);
  }
}

/**
 * Simulates three to five servers that propose different values. The seed determines who proposes when, the latencies
 * and all faults. The server `forgetful` loses its promises and accepted values when it restarts.
 */
export function simulateRandomPaxos(
  seed: number,
  forgetful = 0,
): { readonly chosen: ReadonlySet<unknown>; readonly steps: number } {
  const random = new RandomStream(seed);
  const lossPpm = random.pick([0, 0, 50_000, 300_000]);
  const link = { lowUs: 1000, highUs: random.pick([1000, 20_000, 100_000]), lossPpm, duplicatePpm: lossPpm / 2 };
  const numbers = { forgetful, pauseMs: random.pick([5, 90]) };
  const spec = { ...paxosSpec(random.between(3, 5), numbers, link), seed };
  const run = openClusterRun(spec);
  const chosen = new ChosenValueTracker(spec.servers);
  const runFor = (us: number): void => {
    const untilUs = run.nowUs + us;
    while (run.advance(untilUs)) chosen.observe(run);
  };
  for (let remaining = random.between(4, 12); remaining > 0; remaining--) {
    runFor(random.between(0, 40_000));
    for (const action of sampleActions(run, spec, random)) {
      runActionNow(run, action);
      chosen.observe(run);
    }
  }
  runFor(300_000);
  return { chosen: chosen.values, steps: run.step };
}

function sampleActions(run: ClusterRun, spec: ClusterSpec, random: RandomStream): readonly ClusterAction[] {
  const server = random.between(1, spec.servers);
  switch (random.weightedKey({ propose: 8, lead: 1, reboot: 5, fault: 6 })) {
    case 'propose':
      return [processOrder(server, `propose x=${random.between(1, 3)}`)];
    case 'lead':
      return [processOrder(server, 'lead')];
    case 'reboot':
      return [
        { do: 'crash', server },
        { do: 'restart', server },
      ];
    case 'fault':
      return sampleFault(run, spec, random).actions;
  }
}

export function listChosenValues(hosts: ClusterRun['hosts']): readonly string[] {
  return listPaxosChosenValues(hosts.flatMap(({ state }) => (state.kind === 'process' ? [state.values] : [])));
}
