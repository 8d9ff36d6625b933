import { openClusterRun } from '../../../src/engine/cluster/cluster.ts';
import type { ClusterAction, ClusterRun, ClusterSpec } from '../../../src/engine/cluster/types.ts';
import { resolveLessonSetting } from '../../../src/engine/protocols/index.ts';
import { paxosProtocol } from '../../../src/engine/protocols/paxos.ts';
import { listPaxosChosenValues } from '../../../src/engine/protocols/process-state.ts';
import { sampleFault } from '../../../src/engine/safety/swarm/faults.ts';
import { RandomStream } from '../../../src/engine/safety/swarm/random-stream.ts';
import { runActionNow } from '../../../src/engine/simulation/actions.ts';
import type { NetworkLink } from '../../../src/engine/simulation/types.ts';
import { specOf } from '../safety/spec.ts';

export type Numbers = { readonly [name: string]: number };

/** Servers that run Paxos, with these connections. */
export function paxosSpec(servers: number, numbers: Numbers = {}, link: Partial<NetworkLink> = {}): ClusterSpec {
  const spec = specOf({ servers, clients: 0 });
  const names = Array.from({ length: servers }, (_, place) => `S${place + 1}`);
  const lesson = paxosProtocol(resolveLessonSetting({ numbers }, names, () => 1));
  return { ...spec, lesson, links: spec.links.map((one) => ({ ...one, ...link })) };
}

export function told(server: number, what: string): ClusterAction {
  return { do: 'tell', address: server, order: { type: 'Act', what, to: null } };
}

/** Every value that a majority has accepted with one number, at whatever time each server did so. */
class Chosen {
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
 * Plays three to five servers that propose different values. The seed draws who proposes when, how long messages take, and
 * all faults. `forgetful`: this server loses what it has promised and accepted when it restarts.
 */
export function playPaxos(
  seed: number,
  forgetful = 0,
): { readonly chosen: ReadonlySet<unknown>; readonly steps: number } {
  const dice = new RandomStream(seed);
  const lossPpm = dice.pick([0, 0, 50_000, 300_000]);
  const link = { lowUs: 1000, highUs: dice.pick([1000, 20_000, 100_000]), lossPpm, duplicatePpm: lossPpm / 2 };
  const numbers = { forgetful, pauseMs: dice.pick([5, 90]) };
  const spec = { ...paxosSpec(dice.between(3, 5), numbers, link), seed };
  const run = openClusterRun(spec);
  const chosen = new Chosen(spec.servers);
  const playFor = (us: number): void => {
    const untilUs = run.nowUs + us;
    while (run.advance(untilUs)) chosen.observe(run);
  };
  for (let left = dice.between(4, 12); left > 0; left--) {
    playFor(dice.between(0, 40_000));
    for (const action of drawActions(run, spec, dice)) {
      runActionNow(run, action);
      chosen.observe(run);
    }
  }
  playFor(300_000);
  return { chosen: chosen.values, steps: run.step };
}

function drawActions(run: ClusterRun, spec: ClusterSpec, dice: RandomStream): readonly ClusterAction[] {
  const server = dice.between(1, spec.servers);
  switch (dice.weightedKey({ propose: 8, lead: 1, reboot: 5, fault: 6 })) {
    case 'propose':
      return [told(server, `propose x=${dice.between(1, 3)}`)];
    case 'lead':
      return [told(server, 'lead')];
    case 'reboot':
      return [
        { do: 'crash', server },
        { do: 'restart', server },
      ];
    case 'fault':
      return sampleFault(run, spec, dice).actions;
  }
}

export function chosenIn(hosts: ClusterRun['hosts']): readonly string[] {
  return listPaxosChosenValues(hosts.flatMap(({ state }) => (state.kind === 'process' ? [state.values] : [])));
}
