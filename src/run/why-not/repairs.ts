import { at } from '../../base/assert.ts';
import { findCurrentLeader } from '../../engine/cluster/leader.ts';
import { type ClusterAction, type ClusterSpec, ELECTION_TIMER, type World } from '../../engine/cluster/types.ts';
import { CLIENT_ADDRESS_BASE } from '../../engine/simulation/types.ts';
import { votersOf } from '../../raft/configuration.ts';
import { isEntryOrClientQuestion } from './future.ts';
import type { InstabilityCause } from './instability-causes.ts';
import type { WhyNotQuestion } from './why-not.ts';

/** Actions that the user could take. `size` is the number of separate fixes among them. */
export interface SuggestedRepair {
  readonly size: number;
  readonly actions: readonly ClusterAction[];
}

/**
 * Lists each fault that could be repaired on its own, and the switches that help against disruptive servers and
 * isolated leaders.
 */
export function listCandidateRepairs(
  spec: ClusterSpec,
  world: World,
  question: WhyNotQuestion,
  causes: readonly InstabilityCause[],
): SuggestedRepair[] {
  return [
    ...hostRepairs(world),
    ...connectionRepairs(world),
    ...lossRepairs(world),
    ...causes.flatMap(disturberRepairs),
    ...causes.flatMap(blockingLeaderRepairs),
    ...switchRepairs(spec, world),
    ...(isEntryOrClientQuestion(question) ? leaderRepairs(spec, world) : []),
  ].map((actions) => ({ size: 1, actions }));
}

type Actions = readonly ClusterAction[];

function hostRepairs({ hosts }: World): Actions[] {
  const repairs: Actions[] = [];
  for (const { address: server, state, up, paused, frozen, diskSpeed } of hosts) {
    if (state.kind !== 'server') continue;
    if (!up) repairs.push([{ do: 'restart', server }]);
    else if (paused) repairs.push([{ do: 'resume', server }]);
    else if (frozen[ELECTION_TIMER] === true) repairs.push([{ do: 'unfreezeTimer', server, timer: ELECTION_TIMER }]);
    if (diskSpeed !== null) repairs.push([{ do: 'setDisk', server, speed: null }]);
  }
  return repairs;
}

/** Restoring both directions of a link counts as one repair. */
function connectionRepairs({ hosts, links }: World): Actions[] {
  const repairs: Actions[] = [];
  const isCut = (from: number, to: number): boolean => at(links, from * hosts.length + to).cut;
  for (const [fromIndex, { address: from }] of hosts.entries()) {
    for (const [other, { address: to }] of hosts.entries()) {
      if (other <= fromIndex) continue;
      const cut: Actions = [
        ...(isCut(fromIndex, other) ? [{ do: 'heal', from, to } as const] : []),
        ...(isCut(other, fromIndex) ? [{ do: 'heal', from: to, to: from } as const] : []),
      ];
      if (cut.length > 0) repairs.push(cut);
    }
  }
  return repairs;
}

/** Removing all message loss counts as one repair. */
function lossRepairs({ hosts, links }: World): Actions[] {
  const actions = hosts.flatMap(({ address: from }, fromIndex) =>
    hosts.flatMap(({ address: to }, other): Actions => {
      const isLossy = fromIndex !== other && at(links, fromIndex * hosts.length + other).lossPpm > 0;
      return isLossy ? [{ do: 'setLink', from, to, change: { lossPpm: 0 } }] : [];
    }),
  );
  return actions.length === 0 ? [] : [actions];
}

/** With PreVote, a server that cannot win does not raise its term. A removed server can also be shut down. */
function disturberRepairs(cause: InstabilityCause): Actions[] {
  if (cause.key !== 'removed' && cause.key !== 'deaf' && cause.key !== 'hopeless') return [];
  const { server } = cause;
  const preVote: Actions = [{ do: 'setSwitches', server, switches: { preVote: true } }];
  return cause.key === 'removed' ? [[{ do: 'crash', server }], preVote] : [preVote];
}

/** Without the heartbeats of a leader that cannot work, the others elect a new one. */
function blockingLeaderRepairs(cause: InstabilityCause): Actions[] {
  return cause.key === 'leaderHangs' || cause.key === 'heldBack' ? [[{ do: 'crash', server: cause.leader }]] : [];
}

/** With CheckQuorum, a leader without a responding majority steps down, so that another can be elected. */
function switchRepairs({ raft, serverFlags }: ClusterSpec, { hosts }: World): Actions[] {
  return hosts.flatMap(({ address: server, state, switches }): Actions[] => {
    if (state.kind !== 'server' || state.raft.role !== 'leader') return [];
    const isOn = switches?.['checkQuorum'] ?? serverFlags?.[server - 1]?.checkQuorum ?? raft.checkQuorum;
    return isOn ? [] : [[{ do: 'setSwitches', server, switches: { checkQuorum: true } }]];
  });
}

/** Repairs through the leader: appending an entry of its own term, or removing a member that does not respond. */
function leaderRepairs({ raft }: ClusterSpec, world: World): Actions[] {
  const leader = findCurrentLeader(world);
  if (leader === null) return [];
  const { address } = leader.host;
  const client = world.hosts.find((host) => host.address > CLIENT_ADDRESS_BASE)?.address;
  const read = { operation: { kind: 'get', key: 'x' }, server: address, read: 'log' } as const;
  const command: Actions[] = client === undefined ? [] : [[{ do: 'tell', address: client, order: read }]];
  const others = raft.membership === 'off' ? [] : votersOf(leader.raft.configuration).filter((id) => id !== address);
  const removals = others.map((server): Actions => {
    const change = { kind: 'removeServer', server } as const;
    return [{ do: 'tell', address, order: { type: 'ChangeConfiguration', change } }];
  });
  return [...command, ...removals];
}

/** Yields each single repair, then every pair. */
export function* enumerateSingleAndPairedRepairs(
  repairs: readonly SuggestedRepair[],
): Generator<SuggestedRepair, void> {
  yield* repairs;
  for (const [index, repair] of repairs.entries()) {
    for (const other of repairs.slice(index + 1)) yield { size: 2, actions: [...repair.actions, ...other.actions] };
  }
}
