import {
  type EntryCopies,
  findConflictingCommittedEntry,
  findEntryCopies,
  isCommitted,
  type LogMoment,
} from '#analysis/logs/entry-copies.ts';
import type { TaggedUnion } from '#base/variants.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { hasUnchangedRules } from '#engine/cluster/run-traits.ts';
import { type ClusterPlacedAction, isRetryOrder, type World } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import type { Command, RequestTag } from '#raft/command.ts';
import type { Server } from '#raft/server.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { type CommandObstacle, findLeaderObstacle } from './obstacles.ts';
import { type CommandEntry, type CommandRecord, type CommandTracker, holdsEntry, isMessageOf } from './tracker.ts';

/** What has become of a command in the cluster, whatever its client knows. */
export type CommandFate = TaggedUnion<'kind', Fates>;

interface Fates {
  /** Without `isKnown`, a majority has it and no commitIndex says so yet. `isErased` takes a violation. */
  committed: { indexes: readonly number[]; isKnown: boolean; isErased: boolean };
  /**
   * `rival` is committed at the entry's `index`, or before it with a newer term. That `isFinal` if Raft's guarantees
   * hold, and no attempt remains that could append the command again.
   */
  replaced: { index: number; rival: EntryCopies; rivalCommand: Command | undefined; isFinal: boolean };
  stored: { index: number; holders: readonly Address[] };
  erased: object;
  unappended: object;
  /** A read that has no entry. */
  read: { isAnswered: boolean };
}

/** Whether whatever is committed up to a step is sure to stay. */
export function areCommitsFinal({ spec, violations, tamperingActions }: Timeline, step: number): boolean {
  const isPast = (other: { readonly step: number }): boolean => other.step <= step;
  return hasUnchangedRules(spec) && !violations.some(isPast) && !tamperingActions.some(isPast);
}

/** Whether the client may still send the command, or one of its requests may still arrive. */
export function mayBeAppended(
  { spec }: Timeline,
  { command, finished }: Pick<CommandRecord, 'command' | 'finished'>,
  world: World,
): boolean {
  if (finished === null || isRequestInFlight(command, world)) return true;

  // A client that has given up may still be told to retry.
  const isOwnRetry = ({ action }: ClusterPlacedAction): boolean =>
    action.do === 'tell' && action.address === command.client && isRetryOrder(action.order);
  return finished.outcome === 'unknown' && spec.actions.some(isOwnRetry);
}

export function isRequestInFlight(tag: RequestTag, world: World): boolean {
  return messagesInFlight(world).some((envelope) => envelope.from === tag.client && isMessageOf(tag, envelope));
}

/** Returns what has become of a command. The record must cover the run up to `step`. */
export function judgeCommand(timeline: Timeline, record: CommandRecord, step: number): CommandFate {
  const { command, entries, commitSteps, finished } = record;
  if (entries.length === 0)
    return command.operation.kind === 'get'
      ? { kind: 'read', isAnswered: finished?.outcome === 'ok' }
      : { kind: 'unappended' };

  const { spec, commitments } = timeline;
  const world = timeline.worldAt(step);
  const isRaft = areCommitsFinal(timeline, step);
  const known: LogMoment = { spec, world, committed: commitments.at(step) };
  const hasOpenEntry = commitSteps.size < entries.length;
  const actual =
    isRaft && hasOpenEntry ? { ...known, committed: commitments.getActualCommitPoint(spec, world) } : known;

  const committed = entries.filter((entry) => commitSteps.has(entry) || (isRaft && isCommitted(actual, entry)));
  if (committed.length > 0) {
    const indexes = committed.map(({ index }) => index).sort((a, b) => a - b);
    const isErased = !isRaft && committed.every((entry) => findEntryCopies(known, entry).holders.length === 0);
    return { kind: 'committed', indexes, isKnown: commitSteps.size > 0, isErased };
  }

  const rivals = entries.map((entry) => findConflictingCommittedEntry(known, entry));
  for (const entry of entries.filter((_, position) => rivals[position] === null).reverse()) {
    const holders = listHolders(world, entry);
    if (holders.length > 0) return { kind: 'stored', index: entry.index, holders };
  }

  const position = rivals.findLastIndex((rival) => rival !== null);
  const rival = rivals[position];
  const entry = entries[position];
  if (rival === undefined || rival === null || entry === undefined) return { kind: 'erased' };
  const isFinal = isRaft && !rivals.includes(null) && !mayBeAppended(timeline, record, world);
  const rivalCommand = known.committed?.log.entryAt(rival.index)?.command;
  return { kind: 'replaced', index: entry.index, rival, rivalCommand, isFinal };
}

export function listHolders({ hosts }: World, entry: CommandEntry): Address[] {
  return hosts.filter((host) => holdsEntry(getRaftState(host)?.log, entry)).map(({ address }) => address);
}

/** Returns what the command is waiting for after a step. Null if it needs only time, or no server is working on it. */
export function findCurrentObstacle(timeline: Timeline, tracker: CommandTracker, step: number): CommandObstacle | null {
  const world = timeline.worldAt(step);
  const obstacles = tracker.listKeepers(world.hosts).map((leader): CommandObstacle | null => {
    const obstacle = findLeaderObstacle(world, leader, tracker.getNeed(leader, world));
    // The remaining obstacles follow from Raft's rules.
    if (obstacle !== null || !hasUnchangedRules(timeline.spec)) return obstacle;

    if (waitsForOwnDisk(timeline, world, leader, tracker)) return { kind: 'diskHangs', server: leader.id };
    return needsOwnEntry(leader, tracker) ? { kind: 'noOwnEntry', server: leader.id } : null;
  });
  if (obstacles.length > 0) return obstacles.includes(null) ? null : (obstacles[0] ?? null);

  const frozen = world.hosts.find(({ inbox }) =>
    inbox.some((item) => item.kind === 'envelope' && tracker.isOwnMessage(item)),
  );
  return frozen?.paused === true ? { kind: 'frozen', server: frozen.address } : null;
}

/**
 * Whether a command is held up by the leader's hanging disk. Unless a leader writes in parallel, an entry that is not
 * on its own disk reaches no follower.
 */
function waitsForOwnDisk({ spec }: Timeline, world: World, leader: Server, tracker: CommandTracker): boolean {
  const view = new ClusterView(spec, world);
  const entry = tracker.findEntryOn(leader);
  if (entry === undefined || view.config(leader.id).parallelLeaderWrite) return false;
  return view.host(leader.id)?.diskSpeed === 'hangs' && leader.durableIndex < entry.index;
}

/**
 * Whether a command waits for an entry of the leader's term. A read waits for its commit, and an older entry is
 * committed only together with one.
 */
function needsOwnEntry({ log, currentTerm, reads }: Server, tracker: CommandTracker): boolean {
  const read = reads.toArray().find(({ tag }) => tracker.isOwnTag(tag));
  return log.lastTerm < currentTerm && (read === undefined || read.readIndex === null);
}
