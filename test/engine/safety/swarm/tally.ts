import { at } from '#base/assert.ts';
import type {
  ClientResponse,
  ClusterEnvelope,
  ClusterHost,
  ClusterRun,
  FinishedOperation,
  ServerMember,
  WireMessage,
} from '#engine/cluster/types.ts';
import { firstChangedLogIndex } from '#engine/safety/change.ts';
import { StepKind } from '#engine/simulation/simulation-core.ts';
import { isVoter } from '#raft/configuration.ts';
import { flowOf } from '#raft/extensions/state.ts';
import type { Leader, Server } from '#raft/server.ts';

/** The situations in which protocols tend to go wrong. They are counted to check that the swarm tests cover them. */
export const COVERAGE_SITUATIONS = [
  'elections won',
  'elections without a winner',
  'two leaders at once',
  'leaders deposed',
  'leaders without a majority stepped down',
  'candidates ignored',
  'pre-votes won',
  'pre-votes without a majority',
  'pre-candidates that found a leader',
  'pre-votes refused with a newer term',
  'transfers started',
  'transfers done',
  'transfers given up',
  'orders to stand ignored',
  'commands refused during a transfer',
  'timers fired by a clock that is off',
  'entries committed',
  'configurations appended',
  'joint phases',
  'configuration fallbacks',
  'learners promoted',
  'catch-ups given up',
  'leaders left out stepped down',
  'entries truncated',
  'appends rejected',
  'writes lost in a crash',
  'writes completed',
  'write queues cut in the middle',
  'writes superseded',
  'commits before the own disk',
  'pipelines rolled back',
  'full windows',
  'messages lost on a cut link',
  'messages lost by chance',
  'messages to a server that is down',
  'messages to a server that is paused',
  'duplicates delivered',
  'messages overtaken',
  'stale requests delivered',
  'stale responses delivered',
  'snapshots taken',
  'snapshots installed',
  'unfinished snapshots dropped',
  'entries kept behind an installed snapshot',
  'logs in conflict with an installed snapshot',
  'commands redirected',
  'commands refused',
  'commands asked again',
  'copies found in a log',
  'copies filtered',
  'sessions opened',
  'sessions expired',
  'commands of an expired session',
  'reads by the log',
  'reads by ReadIndex',
  'reads by lease',
  'local reads',
  'reads answered by followers',
  'reads that waited for a first commit',
  'reads refused',
  'leases gained',
  'leases regained',
  'outcomes ok',
  'outcomes unknown',
  'outcomes failed',
] as const;
export type CoverageSituation = (typeof COVERAGE_SITUATIONS)[number];
type Add = (situation: CoverageSituation, count?: number) => void;

export class CoverageTally {
  readonly counts = new Map<CoverageSituation, number>(COVERAGE_SITUATIONS.map((situation) => [situation, 0]));
  /** The ordinal of the last delivered message on each link. */
  private readonly delivered = new Map<number, number>();

  /** Counts the situations in the step that `run` has just taken. */
  readonly observe = (run: ClusterRun): void => {
    const { record } = run;
    const { before, after, envelope } = record;
    if (envelope !== null) this.arrival(envelope, record.kind, run, before);
    for (const sent of record.sent) this.departure(sent, after);
    if (before === null || after === null) return;
    if (record.kind === StepKind.timer && before.clock !== null) this.add('timers fired by a clock that is off');
    if (envelope !== null && isCopyFound(envelope, before, after)) this.add('copies found in a log');
    if (envelope !== null && record.kind === StepKind.delivery) this.ignoredMessage(envelope, before, after);
    if (before === after) return;
    this.host(before, after, run);
  };

  private readonly add: Add = (situation, count = 1) => {
    this.counts.set(situation, (this.counts.get(situation) ?? 0) + count);
  };

  private arrival(envelope: ClusterEnvelope, kind: StepKind, run: ClusterRun, receiver: ClusterHost | null): void {
    const { from, to, ordinal, message } = envelope;
    if (kind === StepKind.loss) {
      if (!run.host(to).up) this.add('messages to a server that is down');
      else
        this.add(
          at(run.links, run.linkIndex(from, to)).cut ? 'messages lost on a cut link' : 'messages lost by chance',
        );
    }
    if (kind !== StepKind.delivery || receiver === null) return;
    if (receiver.paused) return this.add('messages to a server that is paused');
    if (envelope.copy > 0) this.add('duplicates delivered');
    const link = run.linkIndex(from, to);
    if (ordinal < (this.delivered.get(link) ?? 0)) this.add('messages overtaken');
    else this.delivered.set(link, ordinal);
    if (receiver.state.kind !== 'server' || !('term' in message) || message.type === 'ClientResponse') return;
    if (message.term >= receiver.state.raft.currentTerm) return;
    const request = message.type.endsWith('Request');
    this.add(request ? 'stale requests delivered' : 'stale responses delivered');
  }

  /**
   * Counts ignored messages: the server neither adopted the newer term nor started the election that it was told to
   * start.
   */
  private ignoredMessage({ message }: ClusterEnvelope, before: ClusterHost, { state }: ClusterHost): void {
    if (state.kind !== 'server' || !before.up || before.paused) return;
    if (message.type === 'TimeoutNowRequest' && state.raft.role === 'follower') this.add('orders to stand ignored');
    if (message.type === 'RequestVoteRequest' && state.raft.currentTerm < message.term) this.add('candidates ignored');
  }

  private departure({ message }: ClusterEnvelope, sender: ClusterHost | null): void {
    if (message.type === 'AppendEntriesResponse' && !message.success) this.add('appends rejected');
    if (message.type !== 'ClientResponse') return;
    if (sender?.state.kind === 'server') tallyAnswer(message, sender.state.raft, this.add);
    if (message.status === 'redirect') this.add('commands redirected');
    if (message.status === 'refused') this.add('commands refused');
    if (message.status === 'transferring') this.add('commands refused during a transfer');
  }

  private host(before: ClusterHost, after: ClusterHost, run: ClusterRun): void {
    if (before.state.kind === 'client' && after.state.kind === 'client') {
      const { finished } = after.state;
      for (let index = before.state.finished.length; index < finished.length; index++) {
        const operation = finished.get(index);
        if (operation === undefined) continue;
        this.add(`outcomes ${operation.outcome}`);
        this.add('commands asked again', operation.retries);
        tallyRead(operation, this.add);
      }
    }
    if (before.up && !after.up) this.writesLost(before);
    else if (after.writes.length < before.writes.length) this.add('writes completed');
    if (!before.up || !after.up || before.state.kind !== 'server' || after.state.kind !== 'server') return;
    this.server(before.state.raft, after.state.raft, run);
    this.disk(before, after, before.state.raft, after.state.raft);
    tallyLeases(before.state.raft, after.state.raft, run.nowUs, this.add);
    tallySessions(before.state, after.state, this.add);
  }

  private writesLost({ writes }: ClusterHost): void {
    this.add('writes lost in a crash', writes.length);
    if (writes.length > 1) this.add('write queues cut in the middle');
  }

  /** Counts the situations that need a disk with write latency. */
  private disk(before: ClusterHost, after: ClusterHost, was: ServerState, is: ServerState): void {
    if (is.role === 'leader') {
      if (is.commitIndex > was.commitIndex && is.commitIndex > is.durableIndex) this.add('commits before the own disk');
    }
    if (after.writes.length >= before.writes.length) return;
    const [done] = before.writes;
    const log = done?.disk?.log;
    if (log !== undefined && is.log.termAt(log.lastIndex) !== log.lastTerm) this.add('writes superseded');
  }

  private configuration(was: ServerState, is: ServerState): void {
    const caughtUp = was.role === 'leader' ? (was.change?.catchUp ?? null) : null;
    if (caughtUp !== null && is.role === 'leader' && is.change === null) {
      this.add('catch-ups given up');
    }
    if (was.configurationIndex === is.configurationIndex) return;
    if (is.configurationIndex < was.configurationIndex) return this.add('configuration fallbacks');
    if (is.role !== 'leader') return;
    this.add('configurations appended');
    if (is.configuration.old !== null) this.add('joint phases');
    const promoted = is.configuration.voters.filter((id) => was.configuration.learners.includes(id));
    this.add('learners promoted', promoted.length);
  }

  /** Counts a snapshot that the server took or has just installed. */
  private snapshot(was: ServerState, is: ServerState, { record }: ClusterRun): void {
    if (is.snapshot === null) return;
    const { lastIndex, lastTerm } = is.snapshot;
    if (record.envelope?.message.type !== 'InstallSnapshotRequest') return this.add('snapshots taken');
    this.add('snapshots installed');
    const termThere = was.log.termAt(lastIndex);
    if (termThere === lastTerm) this.add('entries kept behind an installed snapshot', is.log.lastIndex - lastIndex);
    else if (termThere !== undefined) this.add('logs in conflict with an installed snapshot');
  }

  private server(was: ServerState, is: ServerState, run: ClusterRun): void {
    if (was === is) return;
    this.roles(was, is, run);
    this.configuration(was, is);
    this.transfer(was, is);
    tallyPipelines(was, is, this.add);
    if (is.role === 'leader') this.add('entries committed', is.commitIndex - was.commitIndex);
    if (was.log !== is.log)
      this.add('entries truncated', Math.max(0, was.log.lastIndex - firstChangedLogIndex(was.log, is.log) + 1));
    if (was.snapshot !== is.snapshot) this.snapshot(was, is, run);
    else if (was.partial !== null && is.partial === null) this.add('unfinished snapshots dropped');
  }

  /** Counts role changes: elections won or without a winner, and deposed leaders. */
  private roles(was: ServerState, is: ServerState, run: ClusterRun): void {
    if (was.role === 'candidate' && is.role === 'candidate' && is.currentTerm > was.currentTerm) {
      this.add('elections without a winner');
    }
    if (was.role === 'pre-candidate') this.preCandidate(was, is, run.record.envelope?.message);
    if (was.role === 'leader' && is.role !== 'leader') {
      this.add('leaders deposed');
      // Without a newer term, a leader steps down only if no majority answers it, or if it was removed.
      if (was.currentTerm === is.currentTerm) {
        const leftOut = !isVoter(is.configuration, is.id) && is.configurationIndex <= is.commitIndex;
        this.add(leftOut ? 'leaders left out stepped down' : 'leaders without a majority stepped down');
      }
    }
    if (was.role !== 'leader' && is.role === 'leader') {
      this.add('elections won');
      if (leaders(run) > 1) this.add('two leaders at once');
    }
  }

  /** Counts how a pre-vote ended. */
  private preCandidate(was: ServerState, is: ServerState, message: WireMessage | undefined): void {
    if (is.role === 'candidate') this.add('pre-votes won');
    if (is.role === 'pre-candidate' && message === undefined) this.add('pre-votes without a majority');
    if (is.role !== 'follower') return;
    if (was.currentTerm === is.currentTerm) this.add('pre-candidates that found a leader');
    else if (message?.type === 'PreVoteResponse') this.add('pre-votes refused with a newer term');
  }

  private transfer(was: ServerState, is: ServerState): void {
    if (was.role === 'candidate' && was.byTransfer && is.role === 'leader') this.add('transfers done');
    if (is.role !== 'leader' || was.role !== 'leader' || is.transfer === was.transfer) return;
    if (is.transfer !== null) this.add('transfers started');
    if (was.transfer !== null) this.add('transfers given up');
  }
}

type ServerState = Extract<ClusterHost['state'], { kind: 'server' }>['raft'];

function leaders(run: ClusterRun): number {
  return run.hosts.filter(({ up, state }) => up && state.kind === 'server' && state.raft.role === 'leader').length;
}

/** Counts the rollbacks and full windows of a leader's pipelines. */
function tallyPipelines(was: Server, is: Server, add: Add): void {
  if (was.role !== 'leader' || is.role !== 'leader' || (was.inFlight === is.inFlight && was.log === is.log)) return;
  is.inFlight.forEach((requests, follower) => {
    const wasStreaming = (was.inFlight[follower] ?? null) !== null;
    if (requests === null && wasStreaming && flowOf(is, follower) === 'probe') add('pipelines rolled back');
    if (isHeldBack(is, follower) && !isHeldBack(was, follower)) add('full windows');
  });
}

/** A pipeline sends all available entries, so any that are left did not fit into the window. */
function isHeldBack(leader: Leader, follower: number): boolean {
  const next = leader.nextIndex[follower] ?? 1;
  return flowOf(leader, follower) === 'replicate' && next <= leader.log.lastIndex;
}

const SERVED = { readIndex: 'reads by ReadIndex', lease: 'reads by lease', local: 'local reads' } as const;

/** Counts how a client's read ended. */
function tallyRead({ operation, outcome, read }: FinishedOperation, add: Add): void {
  if (operation.kind !== 'get') return;
  if (outcome === 'ok') add(read === undefined ? 'reads by the log' : SERVED[read]);
  else if (outcome === 'failed' && read !== undefined) add('reads refused');
}

/** Counts the reads that a follower answered. */
function tallyAnswer(response: ClientResponse, sender: Server, add: Add): void {
  if (response.status !== 'ok' || response.read === undefined || response.read === 'local') return;
  if (sender.role === 'follower') add('reads answered by followers');
}

/** Counts the changes to a leader's lease and waiting reads. */
function tallyLeases(was: Server, is: Server, atUs: number, add: Add): void {
  if (was.role !== 'leader' || is.role !== 'leader') return;
  const before = was.rounds.leaseUntilUs;
  const after = is.rounds.leaseUntilUs;
  if (before !== after && before <= atUs && after > atUs) add(before === 0 ? 'leases gained' : 'leases regained');
  if (is.reads.length > was.reads.length && is.reads.get(is.reads.length - 1)?.readIndex === null) {
    add('reads that waited for a first commit');
  }
}

/** Counts the changes to the sessions in a server's state machine. */
function tallySessions(was: ServerMember, is: ServerMember, add: Add): void {
  const before = was.machine.sessions;
  const after = is.machine.sessions;
  if (before === after && after.size === 0) return;
  for (const id of after.keys()) if (!before.has(id)) add('sessions opened');
  for (const id of before.keys()) if (!after.has(id)) add('sessions expired');
  for (let index = was.raft.lastApplied + 1; index <= is.raft.lastApplied; index++) {
    const command = is.raft.log.entryAt(index)?.command;
    if (command?.kind !== 'client' || command.stamp === undefined) continue;
    const { session, sequence } = command.stamp;
    const response = after.get(session)?.responses.get(sequence);
    if (response === undefined) add('commands of an expired session');
    else if (response.index !== index) add('copies filtered');
  }
}

/** Returns whether a leader that scans its log found the received command there, and so did not append it. */
function isCopyFound({ message }: ClusterEnvelope, { state: was }: ClusterHost, { state: is }: ClusterHost): boolean {
  if (message.type !== 'ClientRequest' || was.kind !== 'server' || is.kind !== 'server') return false;
  return is.raft.role === 'leader' && was.raft.log === is.raft.log && was.requests !== is.requests;
}
