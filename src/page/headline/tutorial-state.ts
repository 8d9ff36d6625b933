import { findCurrentLeader, highestTerm } from '../../engine/cluster/leader.ts';
import { type ClientMember, type ClusterAction, isClientOrder, type World } from '../../engine/cluster/types.ts';
import type { Address } from '../../engine/simulation/types.ts';
import { countVotersAmong, majorityOf } from '../../raft/configuration.ts';
import type { Leader, Server } from '../../raft/server.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { buildSendActions, pickClient, suggestOperation } from '../commands/client-commands.ts';
import { isLinkCut, listServerAddresses } from '../commands/topology.ts';
import { withoutScriptedActions } from '../scene/first-run.ts';

/** A suggestion of the first visit, with the cluster action that performs it. */
export interface TutorialAction {
  readonly name: 'crash' | 'restart' | 'command' | 'cutOff' | 'reconnect';
  readonly who: Address;
  readonly action: ClusterAction;
}

/** The tutorial's view of a moment: which text to show, and the servers and counts that it mentions. */
export interface TutorialState {
  readonly phase:
    | 'leads'
    | 'noMajority'
    | 'noHeartbeats'
    | 'candidate'
    | 'elected'
    | 'electedLater'
    | 'goesOn'
    | 'restarted'
    | 'follows'
    | 'sent'
    | 'committed'
    | 'cutLeader'
    | 'reconnected'
    | 'followsAgain';
  readonly leader?: Address;
  /** The target of the last action, the previous leader, or the current candidate. */
  readonly other?: Address;
  /** After a leader crash: the server that started the first election. `voters` are those that voted for the winner. */
  readonly first?: Address;
  readonly voters?: readonly Address[];
  readonly term: number;
  /** Number of servers that voted, are reachable or store the entry, depending on the phase. */
  readonly count: number;
  readonly servers: number;
}

/** Derives the tutorial state from the last action and the cluster's actual state at `step`. */
export function getTutorialState(timeline: Timeline, step: number): TutorialState {
  const world = timeline.worldAt(step);
  const servers = listServerAddresses(world);
  const basics = { term: highestTerm(world), servers: servers.length };
  const leading = findCurrentLeader(world);
  const reached = leading === null ? 0 : listReachableServers(world, leading.host.address).length;
  if (leading === null || reached < majorityOf(servers.length)) return getLeaderlessState(world, basics);
  const leader = leading.host.address;
  const facts = { ...basics, term: leading.raft.currentTerm, leader, count: reached };
  const last = withoutScriptedActions(timeline.actionsUntil(step)).at(-1)?.action;
  switch (last?.do) {
    case 'crash':
    case 'partition': {
      const other = getAffectedServer(last);
      if (other === null) break;
      const before = findPreviousLeader(timeline, step, facts.term);
      if (before !== other) return { phase: 'goesOn', ...facts, other };
      const votes = countVotersAmong(servers, leading.raft.votesGranted);
      if (last.do === 'partition') return { phase: 'cutLeader', ...facts, other, count: votes };
      return { ...facts, other, ...describeTakeover(leading.raft, timeline, step) };
    }
    case 'restart': {
      if (last.server === leader) break;
      const isFollowing = findRunningServer(world, last.server)?.leaderId === leader;
      return { phase: isFollowing ? 'follows' : 'restarted', ...facts, other: last.server };
    }
    case 'healAll': {
      const isAgreed = listReachableServers(world, leader).every(
        (server) => findRunningServer(world, server)?.leaderId === leader,
      );
      return { phase: isAgreed ? 'followsAgain' : 'reconnected', ...facts };
    }
    case 'tell':
      return { ...facts, ...describeCommand(world, leading.raft, last) };
    default:
  }
  return { phase: 'leads', ...facts };
}

/** Describes a command that was sent to this leader. Other commands are left to the ordinary headline. */
function describeCommand(
  world: World,
  leader: Leader,
  { address: other, order }: Extract<ClusterAction, { do: 'tell' }>,
): Pick<TutorialState, 'phase' | 'other'> & { readonly count?: number } {
  const client = world.hosts.find(({ address }) => address === other)?.state;
  if (!isClientOrder(order) || order.server !== leader.id || client?.kind !== 'client') return { phase: 'leads' };
  if (client.pending.get(client.requestCount) !== undefined) return { phase: 'sent', other };
  const index = findAnsweredIndex(client);
  if (index === null || leader.log.termAt(index) !== leader.currentTerm) return { phase: 'leads' };
  const holders = world.hosts.filter(
    ({ state }) => state.kind === 'server' && state.raft.log.termAt(index) === leader.currentTerm,
  );
  return { phase: 'committed', other, count: holders.length };
}

/** Returns who voted for the new leader, and whether it won the first election after the crash. */
function describeTakeover(
  leader: Leader,
  timeline: Timeline,
  step: number,
): Pick<TutorialState, 'phase' | 'voters' | 'first'> {
  const voters = leader.votesGranted.filter((voter) => voter !== leader.id).toSorted((a, b) => a - b);
  const first = findFirstElection(timeline, step)?.candidate ?? leader;
  const isAtOnce = first.id === leader.id && first.currentTerm === leader.currentTerm;
  return { phase: isAtOnce ? 'elected' : 'electedLater', voters, first: first.id };
}

function getLeaderlessState(world: World, basics: Pick<TutorialState, 'term' | 'servers'>): TutorialState {
  const groups = listServerAddresses(world).map((server) => listReachableServers(world, server));
  const largest = groups.reduce((best, group) => (group.length > best.length ? group : best), []);
  const facts = { ...basics, count: largest.length };
  if (largest.length < majorityOf(basics.servers)) return { phase: 'noMajority', ...facts };
  const candidate = largest.find((server) => findRunningServer(world, server)?.role === 'candidate');
  return candidate === undefined
    ? { phase: 'noHeartbeats', ...facts }
    : { phase: 'candidate', ...facts, other: candidate };
}

/** Returns this server and the running servers connected to it in both directions. Empty if it is not running. */
export function listReachableServers(world: World, server: Address): Address[] {
  const isUp = (address: Address): boolean => findRunningServer(world, address) !== null;
  if (!isUp(server)) return [];
  return listServerAddresses(world).filter(
    (other) =>
      other === server || (isUp(other) && !isLinkCut(world, server, other) && !isLinkCut(world, other, server)),
  );
}

function findRunningServer(world: World, address: Address): Server | null {
  const host = world.hosts.find((other) => other.address === address);
  return host?.up === true && !host.paused && host.state.kind === 'server' ? host.state.raft : null;
}

/** Returns the server that the action crashes or isolates, or null. */
function getAffectedServer(action: ClusterAction): Address | null {
  if (action.do === 'crash') return action.server;
  return action.do === 'partition' ? (action.groups.find((group) => group.length === 1)?.[0] ?? null) : null;
}

/**
 * Finds the step and the candidate of the first election after the last action. Skips other role changes, such as an
 * earlier candidate stepping down.
 */
export function findFirstElection(
  timeline: Timeline,
  step: number,
): { readonly step: number; readonly candidate: Server } | null {
  const after = (from: number): number => timeline.nearest(from, ['roleChanged'], 1) ?? Infinity;
  const acted = timeline.appliedActions.findLast((action) => action.step <= step)?.step ?? 0;
  for (let at = after(acted); at <= step; at = after(at)) {
    const candidate = findRunningServer(timeline.worldAt(at), timeline.index.server(at) ?? 0);
    if (candidate?.role === 'candidate') return { step: at, candidate };
  }
  return null;
}

/** Returns the most recent leader of a term before `term`, or null. */
function findPreviousLeader(timeline: Timeline, step: number, term: number): Address | null {
  for (let at = timeline.nearest(step + 1, ['roleChanged'], -1); at !== null && at > 0; ) {
    const before = findCurrentLeader(timeline.worldAt(at - 1));
    if (before !== null && before.raft.currentTerm < term) return before.host.address;
    at = timeline.nearest(at, ['roleChanged'], -1);
  }
  return null;
}

/** Returns the log index of the client's last command, or null until that command has succeeded. */
function findAnsweredIndex({ finished, requestCount }: ClientMember): number | null {
  // An earlier command can finish after the last one, if it was sent to a leader that has crashed.
  for (let nth = finished.length - 1; nth >= 0; nth--) {
    const operation = finished.get(nth);
    if (operation?.request === requestCount) return operation.outcome === 'ok' ? operation.index : null;
  }
  return null;
}

function createServerAction(name: 'crash' | 'restart', server: Address): TutorialAction {
  return { name, who: server, action: { do: name, server } };
}

/** Suggests the next untried tutorial action, or one that restores a majority. */
export function suggestNextAction(
  timeline: Timeline,
  step: number,
  { phase, leader }: TutorialState,
): TutorialAction | null {
  const world = timeline.worldAt(step);
  const done = withoutScriptedActions(timeline.actionsUntil(step)).map(({ action }) => action.do);
  const crashed = world.hosts.find((host) => !host.up);
  const restart = crashed === undefined ? null : createServerAction('restart', crashed.address);
  const alone = listServerAddresses(world).find(
    (server) => findRunningServer(world, server) !== null && listReachableServers(world, server).length === 1,
  );
  const reconnect: TutorialAction | null =
    alone === undefined ? null : { name: 'reconnect', who: alone, action: { do: 'healAll' } };
  if (phase === 'noMajority') return restart ?? reconnect;
  if (leader === undefined || ['restarted', 'sent', 'reconnected'].includes(phase)) return null;
  const client = pickClient(world);
  const [send] = buildSendActions(world, leader, [suggestOperation(world)]);
  if (!done.includes('crash')) return createServerAction('crash', leader);
  if (restart !== null) return restart;
  if (!done.includes('tell') && client !== null && send !== undefined)
    return { name: 'command', who: client, action: send };
  if (reconnect !== null) return reconnect;
  if (done.includes('partition')) return null;
  const others = listServerAddresses(world).filter((server) => server !== leader);
  return { name: 'cutOff', who: leader, action: { do: 'partition', groups: [[leader], others] } };
}
