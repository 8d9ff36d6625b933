import { listServerHosts } from '../../engine/cluster/hosts.ts';
import type { World } from '../../engine/cluster/types.ts';
import type { ServerId } from '../../raft/configuration.ts';
import type { PlannedInstruction } from '../driver/instructions.ts';
import type { StatementOf, StoryFact } from '../story/facts/types.ts';
import { findPartition } from '../story/network.ts';
import { createLocalMove, type Move } from './moves.ts';

type Network = Pick<World, 'hosts' | 'links'>;
type Pair = readonly [ServerId, ServerId];

const HOST_FAULTS: Record<StatementOf<'hostFault'>['type'], ((server: ServerId) => PlannedInstruction) | null> = {
  Crashed: (server) => ({ kind: 'crash', server }),
  Restarted: (server) => ({ kind: 'restart', server, crashesFirst: true }),
  Paused: (server) => ({ kind: 'pause', server }),
  Resumed: (server) => ({ kind: 'resume', server }),
  DiskWiped: (server) => ({ kind: 'loseDisk', server }),
  // In a script, a server is there from the start, and a later line adds it.
  Joined: null,
};

/** Reads crashes, restarts and changes of the network. `start` is the network before the first fact. */
export function listFaultMoves(facts: readonly StoryFact[], start: Network): Move[] {
  const moves: Move[] = [];
  let network = start;

  for (const fact of facts) {
    const [step] = fact.steps;
    if (fact.kind === 'hostFault') {
      const toInstruction = HOST_FAULTS[fact.type];
      for (const server of fact.hosts)
        if (toInstruction !== null) moves.push(createLocalMove(server, step.step, toInstruction(server)));
    } else if (fact.kind === 'partition' || fact.kind === 'healed' || fact.kind === 'links') {
      const instructions = writeNetworkChange(network, step);
      const turns = new Map(listServerHosts(step).map(({ address }) => [address, step.step]));
      if (instructions.length > 0) moves.push({ position: step.step, turns, wordings: [instructions] });
      network = step;
    }
  }
  return moves;
}

/** Returns the instructions that bring a fresh cluster's servers and connections into the state in which a run starts. */
export function listStartingFaults(start: World): Move[] {
  const intact = { ...start, links: start.links.map((link) => ({ ...link, cut: false })) };
  const crashes = listServerHosts(start)
    .filter(({ up }) => !up)
    .map(({ address }): PlannedInstruction => ({ kind: 'crash', server: address }));
  const instructions = [...crashes, ...writeNetworkChange(intact, start)];
  return instructions.map((instruction) => ({ position: 0, turns: new Map(), wordings: [[instruction]] }));
}

/** A script cuts a connection in both directions. A one-way cut only keeps messages away, and they are not written. */
function listCutPairs(network: Network): Pair[] {
  const { hosts, links } = network;
  const isCut = (from: ServerId, to: ServerId): boolean => links[(from - 1) * hosts.length + to - 1]?.cut === true;
  const servers = listServerHosts(network).map(({ address }) => address);
  return servers.flatMap((a) => servers.filter((b) => a < b && isCut(a, b) && isCut(b, a)).map((b): Pair => [a, b]));
}

function writeNetworkChange(before: Network, after: Network): PlannedInstruction[] {
  const earlier = listCutPairs(before).map(String);
  const cuts = listCutPairs(after);
  const added = cuts.filter((pair) => !earlier.includes(String(pair)));
  const isAnyRestored = cuts.length - added.length < earlier.length;
  if (added.length === 0 && !isAnyRestored) return [];
  if (cuts.length === 0) return [{ kind: 'heal' }];

  const groups = findPartition(after);
  if (groups !== null) {
    const alone = groups.length === 2 && !isAnyRestored ? groups.find(({ length }) => length === 1) : undefined;
    return [alone === undefined ? { kind: 'partition', groups } : { kind: 'isolate', servers: alone, others: [] }];
  }

  const cut = ([a, b]: Pair): PlannedInstruction => ({ kind: 'isolate', servers: [a], others: [b] });
  return isAnyRestored ? [{ kind: 'heal' }, ...cuts.map(cut)] : added.map(cut);
}
