import type { TaggedUnion } from '#base/variants.ts';
import type { World } from '#engine/cluster/types.ts';
import { areConnected, isLinkCut, isLinkOpen } from '#engine/simulation/links.ts';
import type { Address } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { isQuorum, votersOf } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { findPartition } from '../network.ts';

/** What keeps `server` from committing a command, or from answering a read. */
export type CommandObstacle = { readonly server: Address } & TaggedUnion<'kind', Obstacles>;

interface Obstacles {
  /** `cutOff` are the voters without a working link in both directions, and `stopped` the others that cannot reply. */
  noMajority: { cutOff: readonly Address[]; stopped: readonly Address[]; isPartition: boolean };
  crashed: object;
  /** The leader stepped down while a read waited there. */
  steppedDown: object;
  frozen: object;
  /** The leader's own disk has stalled, and it sends an entry only after it has written it. */
  diskHangs: object;
  /** The leader has to commit an entry of its own term first. */
  noOwnEntry: object;
  /** The client's request was lost on its way to the server. */
  undelivered: { isReceiverDown: boolean };
  turnedAway: { status: 'refused' | 'transferring' };
  replyLost: object;
}

type Network = Pick<World, 'hosts' | 'links'>;

/** What a server needs a majority for. */
export interface Need {
  /** Whether a voter must write to its disk before it replies, as for an entry or a vote, but not for a read. */
  readonly needsWrite: boolean;
  /** The voters that count even if they cannot be reached, because their reply has arrived or is on its way. */
  readonly replied: readonly Address[];
}

/** Lists the hosts whose reply is on its way. A request that left before its link began to lose everything gets one too. */
export function listReplyingHosts(world: World, server: Address): Address[] {
  return messagesInFlight(world).flatMap(({ from, to, doomed }) => {
    if (doomed) return [];
    if (to === server) return from;
    return from === server && !isLinkOpen(world, from, to) && isLinkOpen(world, to, from) ? to : [];
  });
}

/** Returns what keeps a running leader or candidate from getting the replies of a majority, or null. */
export function findLeaderObstacle(
  network: Network,
  { id: server, configuration }: Server,
  { needsWrite, replied }: Need,
): CommandObstacle | null {
  const findHost = (id: Address) => network.hosts.find(({ address }) => address === id);
  if (findHost(server)?.paused === true) return { kind: 'frozen', server };

  const canReply = (id: Address): boolean => {
    const host = findHost(id);
    if (host?.up !== true || host.paused) return false;
    // A server holds back every reply while a write is pending.
    return host.diskSpeed !== 'hangs' || (!needsWrite && host.writes.length === 0);
  };
  const others = votersOf(configuration).filter((id) => id !== server);
  const cutOff = others.filter((id) => !areConnected(network, server, id));
  const stopped = others.filter((id) => !cutOff.includes(id) && !canReply(id));

  const counted = others.filter((id) => replied.includes(id) || (!cutOff.includes(id) && !stopped.includes(id)));
  if (isQuorum(configuration, [server, ...counted])) return null;

  const isPartition =
    cutOff.length > 0 && cutOff.every((id) => isLinkCut(network, server, id)) && findPartition(network) !== null;
  return { kind: 'noMajority', server, cutOff, stopped, isPartition };
}

/** Returns the steps up to `step` of the faults that make up an obstacle. One that the run began with has none. */
export function listFaultSteps(timeline: Timeline, obstacle: CommandObstacle, step: number): number[] {
  const findStop = (server: Address): number[] => findStoppingStep(timeline, server, step);
  const findCut = (other: Address): number[] => {
    const changes = [
      ...timeline.cutChanges,
      ...timeline.appliedActions.filter(({ action }) => action.do === 'setLink'),
    ];
    const steps = changes.map((change) => change.step).filter((each) => each > 0 && each <= step);
    const fault = steps
      .toSorted((a, b) => a - b)
      .findLast((each) => areConnected(timeline.worldAt(each - 1), obstacle.server, other));
    return fault === undefined ? [] : [fault];
  };

  if (obstacle.kind === 'noMajority')
    return [...obstacle.cutOff.flatMap(findCut), ...obstacle.stopped.flatMap(findStop)];
  const isStopped =
    obstacle.kind === 'frozen' ||
    obstacle.kind === 'diskHangs' ||
    (obstacle.kind === 'undelivered' && obstacle.isReceiverDown);
  return isStopped ? findStop(obstacle.server) : [];
}

/** Finds the crash or freeze that a server has not recovered from by `step`, or else the last change of its disk. */
function findStoppingStep({ laneChanges, appliedActions }: Timeline, server: Address, step: number): number[] {
  const changes = laneChanges.filter((change) => change.address === server && change.step <= step);
  const lastRunning = changes.findLastIndex(({ state }) => state === 'up');
  const fault =
    changes[lastRunning + 1] ??
    appliedActions.findLast(
      (applied) => applied.step <= step && applied.action.do === 'setDisk' && applied.action.server === server,
    );
  return fault === undefined || fault.step === 0 ? [] : [fault.step];
}
