import type { ClusterHost, Fact, FactType } from '#engine/cluster/types.ts';
import type { Server } from '#raft/server.ts';

/**
 * Lists which events can change each field of a host, and to which value. An event that does not account for the new
 * value does not explain it.
 */

type FactOf<T extends FactType> = Extract<Fact, { readonly type: T }>;

/** A change of one field of a host, or of one element if the field is an array by server. */
export interface FieldChange {
  readonly field: string;
  /** The follower whose array element changed, or null if the field is not an array by server. */
  readonly place: number | null;
  readonly before: ClusterHost;
  readonly after: ClusterHost;
}

export interface ChangeExplanation {
  readonly type: FactType;
  /** The rule behind an event that does not cite one itself. */
  readonly rule?: string;
  readonly fits: (fact: Fact, change: FieldChange) => boolean;
}

function by<T extends FactType>(
  type: T,
  fits: (fact: FactOf<T>, after: Server, change: FieldChange) => boolean = () => true,
  rule?: string,
): ChangeExplanation {
  const check = (fact: Fact, change: FieldChange): boolean => fits(fact as FactOf<T>, raftOf(change.after), change);
  return { type, fits: check, ...(rule !== undefined && { rule }) };
}

/** Returns the host's Raft server. A client has none, but no explanation of a client's field reads it. */
function raftOf(host: ClusterHost): Server {
  return (host.state.kind === 'server' ? host.state.raft : null) as Server;
}

const any = (...types: FactType[]): ChangeExplanation[] => types.map((type) => by(type));
const ofFollower = (...types: ('MatchAdvanced' | 'MatchKept' | 'NextIndexLowered' | 'BatchSent' | 'FlowChanged')[]) =>
  types.map((type) => by(type, (fact, _, { place }) => place === null || fact.follower === place));

const newRole = by('RoleChanged', ({ to }, after) => to === after.role);
const startsElection = by('RoleChanged', ({ to }, after) => to === after.role && after.role !== 'follower');
const newcomer = any('ConfigurationAdopted', 'CatchUpStarted', 'FollowerLostLog');
const heard = (rule: string, ...types: string[]): ChangeExplanation =>
  by('MessageReceived', ({ envelope }) => types.includes(envelope.message.type), rule);
const answered = (rule: string): ChangeExplanation =>
  by(
    'MessageReceived',
    ({ envelope }, _, { place }) => envelope.message.type.endsWith('Response') && envelope.from === place,
    rule,
  );

/** The fields of a Raft server (src/raft/server.ts). */
const RAFT: { readonly [field: string]: readonly ChangeExplanation[] } = {
  currentTerm: [by('TermChanged', ({ to }, { currentTerm }) => to === currentTerm)],
  votedFor: [
    by('VoteDecided', ({ granted, candidate }, { votedFor }) => granted && candidate === votedFor),
    by('TermChanged', (_, { votedFor }) => votedFor === null),
    by('RoleChanged', ({ to }, { votedFor, id }) => to === 'candidate' && votedFor === id),
  ],
  mayVote: any('LogRegained', 'TermChanged'),
  role: [newRole],
  log: [
    by('EntriesAppended', ({ firstIndex, count }, { log }) => firstIndex + count - 1 <= log.lastIndex),
    by('LogTruncated', ({ fromIndex }, { log }) => fromIndex > log.baseIndex),
    by('LogDiscarded', ({ toIndex }, { log }) => toIndex === log.baseIndex),
    by('SnapshotInstalled', ({ lastIndex }, { log }) => lastIndex === log.baseIndex),
  ],
  commitIndex: [
    by('CommitDecided', ({ to }, { commitIndex }) => to === commitIndex),
    by('SnapshotInstalled', ({ lastIndex }, { commitIndex }) => lastIndex === commitIndex),
  ],
  lastApplied: [
    by('Applied', ({ index }, { lastApplied }) => index === lastApplied),
    by('SnapshotInstalled', ({ lastIndex }, { lastApplied }) => lastIndex === lastApplied),
  ],
  leaderId: [
    by('LeaderHeard', ({ leader }, { leaderId }) => leader === leaderId),
    by('TermChanged', (_, { leaderId }) => leaderId === null),
    by('RoleChanged', ({ to }, { leaderId, id }) => leaderId === (to === 'leader' ? id : null)),
  ],
  heardLeaderUs: [
    heard('stickinessRule', 'AppendEntriesRequest', 'InstallSnapshotRequest'),
    by('TermChanged', (_, { heardLeaderUs }) => heardLeaderUs === null),
    newRole,
  ],
  durableIndex: [
    by('EntriesDurable', ({ lastIndex }, { durableIndex }) => lastIndex === durableIndex),
    by('LogTruncated', ({ fromIndex }, { durableIndex }) => durableIndex < fromIndex),
    by('SnapshotInstalled', (_, { durableIndex, log }) => durableIndex <= log.lastIndex),
  ],
  superseded: any('LogTruncated', 'SnapshotInstalled', 'EntriesDurable', 'WriteSuperseded'),
  configuration: any('ConfigurationAdopted', 'ConfigurationRestored', 'SnapshotInstalled'),
  configurationIndex: [
    by('ConfigurationAdopted', ({ index }, { configurationIndex }) => index === configurationIndex),
    by('ConfigurationRestored', ({ index }, { configurationIndex }) => index === configurationIndex),
    by('SnapshotInstalled'),
  ],
  baseConfiguration: any('LogDiscarded', 'SnapshotInstalled'),
  snapshot: [
    by('SnapshotTaken', ({ lastIndex }, { snapshot }) => lastIndex === snapshot?.lastIndex),
    by('SnapshotInstalled', ({ lastIndex }, { snapshot }) => lastIndex === snapshot?.lastIndex),
  ],
  reads: [
    ...any('ReadStarted', 'ReadForwarded', 'LeaseChecked', 'ReadWaits', 'ReadIndexKnown'),
    ...any('ReadServed', 'ReadRefused', 'ReadIndexGiven'),
    by('RoundAnswered', ({ confirmed }) => confirmed),
  ],
  partial: [...any('SnapshotChunkReceived', 'PartialSnapshotDropped', 'SnapshotInstalled'), startsElection],
  votesGranted: [
    by(
      'VoteCounted',
      ({ granted, voter }, after) => granted && 'votesGranted' in after && after.votesGranted.includes(voter),
    ),
    newRole,
  ],
  votesRefused: [by('VoteCounted', ({ granted }) => !granted), newRole],
  preVotesGranted: [by('PreVoteCounted', ({ granted }) => granted), newRole],
  preVotesRefused: [by('PreVoteCounted', ({ granted }) => !granted), newRole],
  byTransfer: [newRole],
  nextIndex: [
    by(
      'MatchAdvanced',
      ({ follower, to }, after, { place }) => follower === place && at(after, 'nextIndex', place) > to,
    ),
    by(
      'NextIndexLowered',
      ({ follower, to }, after, { place }) => follower === place && at(after, 'nextIndex', place) >= to,
    ),
    by('BatchSent', ({ follower, firstIndex, count }, after, { place }) => {
      return follower === place && at(after, 'nextIndex', place) === firstIndex + count;
    }),
    ...newcomer,
    newRole,
  ],
  matchIndex: [
    by(
      'MatchAdvanced',
      ({ follower, to }, after, { place }) => follower === place && at(after, 'matchIndex', place) === to,
    ),
    ...newcomer,
    newRole,
  ],
  awaiting: [...ofFollower('BatchSent', 'MatchAdvanced', 'MatchKept', 'NextIndexLowered'), ...newcomer, newRole],
  inFlight: [
    ...ofFollower('BatchSent', 'FlowChanged'),
    by('MatchAdvanced', ({ follower }, _, { place, before, after }) => {
      return follower === place && inPipeline(before, place) === inPipeline(after, place);
    }),
    ...newcomer,
    newRole,
  ],
  heardUs: [answered('checkQuorumRule'), ...newcomer, newRole],
  change: [
    ...any('CatchUpStarted', 'CatchUpRoundEnded', 'ChangeAnswered', 'ConfigurationAdopted'),
    by('MatchAdvanced', (_, after) => after.role === 'leader' && after.change !== null),
    by('NextIndexLowered', (_, after) => after.role === 'leader' && after.change !== null),
    // In a pipeline nextIndex moves when entries are sent, and that is progress, too.
    by('BatchSent', ({ follower }, after, change) => {
      return after.role === 'leader' && after.change !== null && inPipeline(change.after, follower);
    }),
    newRole,
  ],
  rounds: [
    by('RoundBegun', ({ round }, after) => round === started(after)),
    by('RoundAnswered', (_, after, { before }) => started(raftOf(before)) === started(after)),
    newRole,
  ],
  installing: [
    by('SnapshotSendingStarted', ({ follower }, _, { place }) => follower === place),
    by('SnapshotChunkAnswered', ({ follower }, _, { place }) => follower === place),
    ...ofFollower('FlowChanged', 'MatchAdvanced', 'MatchKept'),
    ...newcomer,
    newRole,
  ],
  transfer: [...any('TransferStarted', 'TransferAborted'), newRole],
  obeysBelow: [by('TargetCaughtUp', ({ to }, _, { place }) => to === place), ...newcomer, newRole],
};

function started(server: Server): number | null {
  return server.role === 'leader' ? server.rounds.started : null;
}

function inPipeline(host: ClusterHost, follower: number | null): boolean {
  const raft = raftOf(host);
  return raft.role === 'leader' && follower !== null && (raft.inFlight[follower] ?? null) !== null;
}

/** Returns whether more messages are waiting for a write, which the write's own event does not explain. */
function holdsBackMore({ before, after }: FieldChange): boolean {
  const was = (ordinal: number): number => before.writes.find((write) => write.ordinal === ordinal)?.sends.length ?? 0;
  return after.writes.some(({ ordinal, sends }) => sends.length > was(ordinal));
}

function at(after: Server, field: 'nextIndex' | 'matchIndex', place: number | null): number {
  return after.role === 'leader' && place !== null ? (after[field][place] ?? 0) : -1;
}

/** The fields of a server outside Raft: its state machine and the requests that wait for a response. */
const SERVER: { readonly [field: string]: readonly ChangeExplanation[] } = {
  requests: [...any('EntriesAppended', 'CopyFound', 'Applied'), by('RoleChanged', ({ from }) => from === 'leader')],
  contents: any('Applied', 'SnapshotInstalled'),
  sessions: any('Applied', 'SnapshotInstalled'),
  leaderUs: any('Applied', 'SnapshotInstalled'),
};

const WRITES_DISK = any(
  'WriteCompleted',
  'TermChanged',
  'VoteDecided',
  'EntriesAppended',
  'LogTruncated',
  'LogDiscarded',
  'SnapshotTaken',
  'SnapshotInstalled',
  'LogRegained',
);

/** The fields that every host has. */
const HOST: { readonly [field: string]: readonly ChangeExplanation[] } = {
  disk: WRITES_DISK,
  writes: [
    by('MessagesHeldBack'),
    ...(['WriteStarted', 'WriteJoined', 'WriteCompleted', 'Resumed'] as const).map((type) =>
      by(type, (_, __, change) => !holdsBackMore(change)),
    ),
  ],
  up: [],
  life: [],
  paused: any('Paused', 'Resumed'),
  inbox: any('MessageWaits', 'WriteWaits', 'Resumed'),
  frozen: any('TimerFrozen', 'TimerUnfrozen'),
  clock: any('ClockSet', 'ClockJumped'),
  diskSpeed: any('DiskChanged'),
  switches: any('SwitchesSet'),
};

const operationEvents = any(
  'OperationStarted',
  'OperationRedirected',
  'OperationRetried',
  'OperationRests',
  'OperationFinished',
);
const sessionEvents = any(
  'SessionAsked',
  'SessionGranted',
  'SessionKept',
  'SessionLost',
  'SessionMissed',
  'OperationRests',
);
const orderGiven = by('OrderGiven', () => true, 'leaderOnlyRule');

const CLIENT: { readonly [field: string]: readonly ChangeExplanation[] } = {
  pending: operationEvents,
  finished: any('OperationFinished'),
  requestCount: [orderGiven],
  seenIndex: any('OperationFinished'),
  session: any('SessionGranted'),
  sessionExpired: any('SessionGranted', 'SessionLost', 'OperationFinished'),
  errand: sessionEvents,
  errandCount: any('SessionAsked'),
  queued: [orderGiven, ...any('OperationStarted', 'OperationFinished')],
};

/** A small protocol has no Raft rules: its processes emit their own named events (src/engine/protocols). */
const OWN_PROTOCOL = 'the protocol of the lesson';
const PROCESS: { readonly [field: string]: readonly ChangeExplanation[] } = {
  values: [
    by('Did', () => true, OWN_PROTOCOL),
    heard(OWN_PROTOCOL, 'Telling'),
    by('OrderGiven', () => true, OWN_PROTOCOL),
  ],
  leads: [by('Did', () => true, OWN_PROTOCOL)],
};

/**
 * The allowed explanations of each field, keyed by the names that `flattenFields` returns. A missing entry means that
 * the field was overlooked.
 */
export const EXPLANATIONS_BY_FIELD: ReadonlyMap<string, readonly ChangeExplanation[]> = new Map(
  [
    ['raft', RAFT],
    ['server', SERVER],
    ['host', HOST],
    ['client', CLIENT],
    ['process', PROCESS],
  ].flatMap(([part, table]) =>
    Object.entries(table as typeof RAFT).map(([field, list]) => [`${part as string}.${field}`, list] as const),
  ),
);

/** Faults that explain every change to a host, because its memory or disk is gone (crashAndRestart, wipedDisk). */
export const HOST_RESET_EVENTS: ReadonlySet<FactType> = new Set(['Crashed', 'Restarted', 'DiskWiped', 'Joined']);

/** Fields for the engine's own bookkeeping, on which no decision depends. */
export const BOOKKEEPING_FIELDS: ReadonlySet<string> = new Set([
  'server.ackSteps',
  'server.voteSteps',
  'client.urgent',
]);

/** The events that can set or stop a timer. */
export const TIMER_AFFECTING_EVENTS: ReadonlySet<FactType> = new Set([
  'TimerSet',
  'Did',
  'TimerFired',
  'TimerFrozen',
  'TimerUnfrozen',
  'ClockSet',
  'Paused',
  'Resumed',
  'RoleChanged',
  'OperationFinished',
  'OperationRests',
  'SessionGranted',
  'SessionKept',
  'SessionLost',
  'SessionMissed',
]);
