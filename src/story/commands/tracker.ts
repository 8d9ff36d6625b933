import type { EntryId } from '#analysis/logs/entry-copies.ts';
import { isDeepEqual } from '#base/deep-equal.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { hasKnownHandlers, hasUnchangedRules } from '#engine/cluster/run-traits.ts';
import type { ClusterEnvelope, ClusterHost, FinishedOperation, World } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Command, Operation, RequestTag } from '#raft/command.ts';
import { votersOf } from '#raft/configuration.ts';
import type { Log } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import type { Timeline } from '#timeline/timeline.ts';
import {
  findFact,
  findFault,
  getReceived,
  getServerStates,
  type StoryStep,
  stepsDown,
  winsElection,
} from '../story-step.ts';
import { type CommandObstacle, findLeaderObstacle, listFaultSteps, listReplyingHosts, type Need } from './obstacles.ts';

/** One order to a client. Its tag tells it from other commands with the same text, and stays the same in retries. */
export interface SentCommand extends RequestTag {
  readonly sentStep: number;
  readonly operation: Operation;
}

/** An entry that a leader has appended for the command. Retries and duplicated requests can each add one. */
export interface CommandEntry extends EntryId {
  /** Undefined if the step that appended it also compacted it. */
  readonly command: Command | undefined;
}

/** What has been observed of a command up to some step. Its fate follows from this and the world at that step. */
export interface CommandRecord {
  readonly command: SentCommand;
  readonly entries: readonly CommandEntry[];
  /** The step in which the first server's commitIndex reached each entry. */
  readonly commitSteps: ReadonlyMap<CommandEntry, number>;
  /** What the client has concluded. Null while it waits. */
  readonly finished: FinishedOperation | null;
}

type MessageEnds = Pick<ClusterEnvelope, 'from' | 'to' | 'message'>;

/** Whether a message is the client's request with this tag, or a server's response to that. */
export function isMessageOf({ client, request }: RequestTag, { from, to, message }: MessageEnds): boolean {
  if (message.type === 'ClientRequest') return from === client && message.request === request;
  return message.type === 'ClientResponse' && to === client && message.request === request;
}

/** Follows a command through the steps of a run, from its `sentStep` on. It may be spared the quiet steps. */
export class CommandTracker implements CommandRecord {
  readonly command: SentCommand;
  readonly entries: CommandEntry[] = [];
  readonly commitSteps = new Map<CommandEntry, number>();
  /** The faults, repairs and changes of leader that bear on the command without touching it. */
  readonly contextSteps = new Set<number>();
  finished: FinishedOperation | null = null;
  /** The first obstacle of each kind since the attempt that has come furthest. */
  pastObstacles: CommandObstacle[] = [];

  private readonly timeline: Timeline;
  /** The leaders that could commit or answer the command after the latest step, and what keeps them from it. */
  private keepers: readonly Server[] = [];
  private obstacles: readonly CommandObstacle[] = [];
  /** The keepers that have crashed, and not restarted. */
  private readonly crashed = new Set<Address>();

  constructor(timeline: Timeline, command: SentCommand) {
    this.timeline = timeline;
    this.command = command;
  }

  isOwnMessage(envelope: MessageEnds): boolean {
    return isMessageOf(this.command, envelope);
  }

  isOwnTag({ client, request }: RequestTag): boolean {
    return client === this.command.client && request === this.command.request;
  }

  /** Returns the leaders that have an uncommitted entry of the command, or the read among their waiting ones. */
  listKeepers(hosts: readonly ClusterHost[]): Server[] {
    if (this.commitSteps.size > 0) return [];
    return hosts.flatMap((host) => {
      const server = getRaftState(host);
      if (server?.role !== 'leader' || !host.up) return [];
      const hasRead = server.reads.toArray().some(({ tag }) => this.isOwnTag(tag));
      return hasRead || this.entries.some((entry) => holdsEntry(server.log, entry)) ? [server] : [];
    });
  }

  /** Returns the command's first entry in a leader's log. Undefined if the leader keeps it as a read instead. */
  findEntryOn({ log }: Server): CommandEntry | undefined {
    return this.entries.find((entry) => holdsEntry(log, entry));
  }

  /** Says what a leader needs its majority for. The messages in flight in `world` may still complete it. */
  getNeed(leader: Server, world?: World): Need {
    const entry = this.findEntryOn(leader);
    const read = leader.reads.toArray().find(({ tag }) => this.isOwnTag(tag));
    const hasReplied = (follower: Address): boolean => {
      if (leader.role !== 'leader') return false;
      if (entry !== undefined) return (leader.matchIndex[follower] ?? 0) >= entry.index;
      return read !== undefined && (leader.rounds.answered[follower] ?? 0) >= read.round;
    };
    const replying = world === undefined ? [] : listReplyingHosts(world, leader.id);

    const replied = votersOf(leader.configuration).filter((voter) => hasReplied(voter) || replying.includes(voter));
    // Edited code and broken rules may reply without waiting for the disk.
    return { needsWrite: entry !== undefined && hasUnchangedRules(this.timeline.spec), replied };
  }

  observe(step: StoryStep): void {
    this.observeClient(step);
    this.observeMessage(step);
    this.observeCommit(step);
    this.observeLeadership(step);
    this.observeObstacles(step);
  }

  private observeClient(step: StoryStep): void {
    for (const fact of step.host === this.command.client ? step.facts : []) {
      if (fact.type === 'OperationRetried' && fact.request === this.command.request) this.finished = null;
      if (fact.type === 'OperationFinished' && fact.operation.request === this.command.request)
        this.finished = fact.operation;
    }
  }

  /** Notes what becomes of the requests and the responses. */
  private observeMessage(step: StoryStep): void {
    if (step.transit === null || !this.isOwnMessage(step.transit.envelope)) return;
    const { fate, envelope } = step.transit;
    const { from, to, message } = envelope;

    if (message.type === 'ClientResponse') {
      // The obstacle states Raft's reason for a refusal, which edited code need not share.
      const isRefusal =
        hasKnownHandlers(this.timeline.spec) && (message.status === 'refused' || message.status === 'transferring');
      if (fate === 'lost' && this.finished === null) this.addObstacle({ kind: 'replyLost', server: from });
      else if (fate === 'received' && isRefusal && this.entries.length === 0 && !this.hasSteppedDown(from))
        this.pastObstacles = [{ kind: 'turnedAway', server: from, status: message.status }];
    } else if (fate === 'received') this.observeArrival(step);
    else if (fate === 'lost' && this.entries.length === 0) {
      const isReceiverDown = findFact(step, 'MessageLost')?.reason === 'down';
      const obstacle: CommandObstacle = { kind: 'undelivered', server: to, isReceiverDown };
      this.pastObstacles = [obstacle];
      this.addFaultSteps(obstacle, step.step);
    }
  }

  /** Whether a server has held the read as a leader, and refused it only as it stepped down. */
  private hasSteppedDown(server: Address): boolean {
    return this.pastObstacles.some((obstacle) => obstacle.kind === 'steppedDown' && obstacle.server === server);
  }

  private observeArrival(step: StoryStep): void {
    const { was, is } = getServerStates(step) ?? {};
    const index = was === undefined || is === undefined ? null : findWrittenIndex(was.log, is.log);
    if (index !== null || this.entries.length === 0) this.pastObstacles = [];
    if (index === null || is === undefined) return;

    this.entries.push({ index, term: is.log.termAt(index) ?? is.currentTerm, command: is.log.entryAt(index)?.command });
  }

  private observeCommit(step: StoryStep): void {
    const { was, is } = getServerStates(step) ?? {};
    if (was === undefined || is === undefined || is.commitIndex <= was.commitIndex) return;
    const isInstalled = getReceived(step)?.message.type === 'InstallSnapshotRequest';

    for (const entry of this.entries) {
      if (entry.index <= was.commitIndex || entry.index > is.commitIndex || this.commitSteps.has(entry)) continue;
      // A step can compact what it commits.
      const isCompacted = entry.index <= is.log.baseIndex && !isInstalled;
      const isOwn = isCompacted ? entry.command === undefined || holdsEntry(was.log, entry) : holdsEntry(is.log, entry);
      if (isOwn) this.commitSteps.set(entry, step.step);
    }
  }

  private observeLeadership(step: StoryStep): void {
    const server = step.host;
    if (server === null) return;

    const wasKeeper = this.keepers.some(({ id }) => id === server);
    if (wasKeeper && step.after?.up === false) {
      this.addObstacle({ kind: 'crashed', server });
      this.crashed.add(server);
      this.contextSteps.add(step.step);
    }

    if (wasKeeper && stepsDown(step) && this.entries.length === 0) this.addObstacle({ kind: 'steppedDown', server });

    const isBack = step.after?.up === true && this.crashed.delete(server);
    const isNews = (wasKeeper && stepsDown(step)) || ((isBack || winsElection(step)) && this.isUndecided(step));
    if (isNews) this.contextSteps.add(step.step);
  }

  /** An entry that only crashed servers hold is of no interest once another one is committed at its index. */
  private isUndecided({ step, hosts }: StoryStep): boolean {
    if (this.commitSteps.size > 0) return false;
    const committedIndex = this.timeline.commitments.at(step)?.index ?? 0;
    const isAtStake = (entry: CommandEntry): boolean =>
      hosts.some((host) => (host.up || entry.index > committedIndex) && holdsEntry(getRaftState(host)?.log, entry));
    return this.keepers.length > 0 || this.entries.some(isAtStake);
  }

  private observeObstacles(step: StoryStep): void {
    this.keepers = this.listKeepers(step.hosts);
    const obstacles = this.keepers.flatMap((leader) => findLeaderObstacle(step, leader, this.getNeed(leader)) ?? []);
    for (const obstacle of obstacles) this.addObstacle(obstacle);
    if (isDeepEqual(obstacles, this.obstacles)) return;

    this.obstacles = obstacles;
    if (findFault(step) !== undefined) this.contextSteps.add(step.step);
    for (const obstacle of obstacles) this.addFaultSteps(obstacle, step.step);
  }

  private addObstacle(obstacle: CommandObstacle): void {
    if (this.pastObstacles.every(({ kind }) => kind !== obstacle.kind)) this.pastObstacles.push(obstacle);
  }

  /** Adds the faults up to a step that make up an obstacle. */
  addFaultSteps(obstacle: CommandObstacle, step: number): void {
    for (const fault of listFaultSteps(this.timeline, obstacle, step)) this.contextSteps.add(fault);
  }
}

/** Returns where a leader has put a command. Under a broken rule, that can be over its last entry. */
function findWrittenIndex(was: Log, is: Log): number | null {
  if (is.lastIndex > was.lastIndex) return was.lastIndex + 1;
  const last = is.entryAt(is.lastIndex);
  return last === undefined || last === was.entryAt(is.lastIndex) ? null : is.lastIndex;
}

/**
 * Whether a log has this entry with this command. Under a broken rule, two leaders of one term can put different
 * commands at one index.
 */
export function holdsEntry(log: Log | undefined, { index, term, command }: CommandEntry): boolean {
  const entry = log?.entryAt(index);
  return entry?.term === term && (command === undefined || isDeepEqual(entry.command, command));
}
