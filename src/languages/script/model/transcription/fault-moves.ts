import type { PlannedInstruction } from '#analysis/questions/instructions.ts';
import { listServerHosts } from '#engine/cluster/hosts.ts';
import type { World } from '#engine/cluster/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { StatementOf, StoryFact } from '#story/facts/types.ts';
import { findPartition } from '#story/network.ts';
import { createLocalMove, type Move } from './moves.ts';

type Network = Pick<World, 'hosts' | 'links'>;
type Link = readonly [from: ServerId, to: ServerId];

const HOST_FAULTS: Record<StatementOf<'hostFault'>['type'], ((server: ServerId) => PlannedInstruction) | null> = {
  Crashed: (server) => ({ kind: 'crash', server }),
  Restarted: (server) => ({ kind: 'restart', server, crashesFirst: true }),
  Paused: (server) => ({ kind: 'pause', server }),
  Resumed: (server) => ({ kind: 'resume', server }),
  DiskWiped: (server) => ({ kind: 'loseDisk', server }),
  // In a script, a server is there from the start, and a later line adds it.
  Joined: null,
};

/** Reads crashes, restarts, edits and changes of the network. `start` is the network before the first fact. */
export function listFaultMoves(facts: readonly StoryFact[], start: Network): Move[] {
  const moves: Move[] = [];
  let network = start;

  for (const fact of facts) {
    const [step] = fact.steps;
    if (fact.kind === 'hostFault') {
      const toInstruction = HOST_FAULTS[fact.type];
      for (const server of fact.hosts)
        if (toInstruction !== null) moves.push(createLocalMove(server, step.step, toInstruction(server)));
    } else if (fact.kind === 'edited') {
      const server = step.host ?? 0;
      for (const edit of fact.edits) moves.push(createLocalMove(server, step.step, { kind: 'set', server, edit }));
    } else if (fact.kind === 'partition' || fact.kind === 'healed' || fact.kind === 'links') {
      const instructions = writeNetworkChange(network, step);
      const turns = new Map(listServerHosts(step).map(({ address }) => [address, step.step]));
      if (instructions.length > 0) moves.push({ position: step.step, turns, alternatives: [instructions] });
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
  return instructions.map((instruction) => ({ position: 0, turns: new Map(), alternatives: [[instruction]] }));
}

function listCutLinks(network: Network): Link[] {
  const { hosts, links } = network;
  const isCut = (from: ServerId, to: ServerId): boolean => links[(from - 1) * hosts.length + to - 1]?.cut === true;
  const servers = listServerHosts(network).map(({ address }) => address);
  return servers.flatMap((from) =>
    servers.filter((to) => to !== from && isCut(from, to)).map((to): Link => [from, to]),
  );
}

function writeNetworkChange(before: Network, after: Network): PlannedInstruction[] {
  const earlier = listCutLinks(before).map(String);
  const cuts = listCutLinks(after);
  const added = cuts.filter((link) => !earlier.includes(String(link)));
  const isAnyRestored = cuts.length - added.length < earlier.length;
  if (added.length === 0 && !isAnyRestored) return [];
  if (cuts.length === 0) return [{ kind: 'heal' }];

  const isMutual = ([a, b]: Link): boolean => cuts.some(([from, to]) => from === b && to === a);
  const groups = cuts.every(isMutual) ? findPartition(after) : null;
  if (groups !== null) {
    const alone = groups.length === 2 && !isAnyRestored ? groups.find(({ length }) => length === 1) : undefined;
    return [alone === undefined ? { kind: 'partition', groups } : { kind: 'isolate', servers: alone, others: [] }];
  }

  const written = isAnyRestored ? cuts : added;
  const isPair = ([a, b]: Link): boolean => written.some(([from, to]) => from === b && to === a);
  const pairs = written.filter((link) => isPair(link) && link[0] < link[1]);
  const instructions = pairs.map(([a, b]): PlannedInstruction => ({ kind: 'isolate', servers: [a], others: [b] }));

  const oneWay = written.filter((link) => !isPair(link));
  for (const sender of new Set(oneWay.map(([from]) => from))) {
    const others = oneWay.filter(([from]) => from === sender).map(([, to]) => to);
    instructions.push({ kind: 'cutOneWay', servers: [sender], others });
  }
  return isAnyRestored ? [{ kind: 'heal' }, ...instructions] : instructions;
}
