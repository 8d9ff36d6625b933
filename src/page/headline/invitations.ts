import { getRaftState } from '#engine/cluster/hosts.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type { ClusterAction, World } from '#engine/cluster/types.ts';
import { areConnected } from '#engine/simulation/links.ts';
import type { Address } from '#engine/simulation/types.ts';
import { isQuorum } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { listCrashedMembers } from '../commands/bar-commands.ts';
import { buildSendActions, pickClient, suggestOperation } from '../commands/client-commands.ts';
import { listServerAddresses } from '../commands/topology.ts';
import { withoutScriptedActions } from '../scene/first-run.ts';

/** What the first visit suggests next, with the cluster action that performs it. */
export interface Invitation {
  readonly name: 'crash' | 'restart' | 'command' | 'cutOff' | 'reconnect';
  readonly who: Address;
  readonly action: ClusterAction;
}

function reachesMajority(world: World, server: Address): boolean {
  const configuration = findRunningServer(world, server)?.configuration;
  return configuration !== undefined && isQuorum(configuration, listReachableServers(world, server));
}

/** Returns the newest leader if it reaches a majority, else null. */
export function findWorkingLeader(world: World): Address | null {
  const leader = findCurrentLeader(world)?.host.address;
  return leader !== undefined && reachesMajority(world, leader) ? leader : null;
}

/** Returns this server and the running servers connected to it in both directions. Empty if it is not running. */
export function listReachableServers(world: World, server: Address): Address[] {
  const isUp = (address: Address): boolean => findRunningServer(world, address) !== null;
  if (!isUp(server)) return [];
  return listServerAddresses(world).filter(
    (other) => other === server || (isUp(other) && areConnected(world, server, other)),
  );
}

function findRunningServer(world: World, address: Address): Server | null {
  const host = world.hosts.find((other) => other.address === address);
  return host?.up === true && !host.paused ? getRaftState(host) : null;
}

/** Finds the step that starts the first election after the last action, or null if there has been none. */
export function findFirstElection(timeline: Timeline, step: number): number | null {
  const acted = timeline.appliedActions.findLast((action) => action.step <= step)?.step ?? 0;
  const start = timeline.laneChanges.find((change) => change.step > acted && change.role === 'candidate');
  return start !== undefined && start.step <= step ? start.step : null;
}

/** Returns the server that had the least time left at the last action, if it was also the first to time out after it. */
export function findShortestArcWinner(timeline: Timeline, step: number): Address | null {
  const election = findFirstElection(timeline, step);
  const acted = timeline.appliedActions.findLast((action) => action.step <= step);
  if (election === null || acted === undefined) return null;

  const view = new ClusterView(timeline.spec, timeline.worldAt(acted.step));
  const getDueUs = (server: Address): number => view.electionDueUs(server) ?? Infinity;
  const first = timeline.index.server(election);
  return first !== null && view.serverIds.every((other) => getDueUs(first) <= getDueUs(other)) ? first : null;
}

/** Returns whether the user's last action has played out: the servers follow the leader, and a command is answered. */
function isSettled(world: World, leader: Address, last: ClusterAction | undefined): boolean {
  const client = world.hosts.find(({ address }) => last?.do === 'tell' && address === last.address)?.state;
  if (client?.kind === 'client' && client.pending.get(client.requestCount) !== undefined) return false;
  return listReachableServers(world, leader).every((server) => findRunningServer(world, server)?.leaderId === leader);
}

function inviteTo(name: 'crash' | 'restart', server: Address): Invitation {
  return { name, who: server, action: { do: name, server } };
}

/**
 * Suggests the next untried action, or one that restores a majority. Returns 'wait' while the last one plays out, and
 * 'done' when all have been tried.
 */
export function chooseInvitation(timeline: Timeline, step: number): Invitation | 'wait' | 'done' {
  const world = timeline.worldAt(step);
  const servers = listServerAddresses(world);
  const actions = withoutScriptedActions(timeline.actionsUntil(step)).map(({ action }) => action);
  const done = actions.map((action) => action.do);

  const crashed = listCrashedMembers(world)[0];
  const restart = crashed === undefined ? null : inviteTo('restart', crashed.address);
  const alone = servers.find((server) => listReachableServers(world, server).length === 1);
  const reconnect: Invitation | null =
    alone === undefined ? null : { name: 'reconnect', who: alone, action: { do: 'healAll' } };
  if (!servers.some((server) => reachesMajority(world, server))) return restart ?? reconnect ?? 'done';

  const leader = findWorkingLeader(world);
  if (leader === null || !isSettled(world, leader, actions.at(-1))) return 'wait';

  const client = pickClient(world);
  const [send] = buildSendActions(world, leader, [suggestOperation(world)]);
  if (!done.includes('crash')) return inviteTo('crash', leader);
  if (restart !== null) return restart;
  if (!done.includes('tell') && client !== null && send !== undefined)
    return { name: 'command', who: client, action: send };
  if (reconnect !== null) return reconnect;

  if (done.includes('partition')) return 'done';
  const others = servers.filter((server) => server !== leader);
  return { name: 'cutOff', who: leader, action: { do: 'partition', groups: [[leader], others] } };
}
