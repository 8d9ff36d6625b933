import type { EntrySpan } from '#analysis/logs/entry-name.ts';
import { clamp } from '#base/clamp.ts';
import type { TaggedUnion } from '#base/variants.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import type { ClusterAction, ClusterEnvelope, ClusterHost, Fact, WireMessage } from '#engine/cluster/types.ts';
import { firstChangedLogIndex } from '#engine/safety/change.ts';
import { entriesEqual } from '#engine/safety/facts/entries.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import type { Address, NetworkLink } from '#engine/simulation/types.ts';
import type { Entry, Log } from '#raft/log.ts';
import type { Role, Server } from '#raft/server.ts';
import type { Deviation } from './deviation-kinds.ts';

/**
 * One step of a run, with everything that a story says about it. Changes are read from the states before and after,
 * not from events, because a recorded trace has only the events on which it agrees with Raft.
 */
export interface StoryStep {
  readonly step: number;
  readonly atUs: number;
  /** The line of the run's script that the step belongs to, if any. */
  readonly scriptLine: number | null;
  /** Whether the step is part of a steering command. */
  readonly isSteered: boolean;
  /** The host that took the step. Null for a step of the network. */
  readonly host: Address | null;
  readonly before: ClusterHost | null;
  readonly after: ClusterHost | null;
  /** All hosts and links after the step. */
  readonly hosts: readonly ClusterHost[];
  readonly links: readonly NetworkLink[];
  readonly action: ClusterAction | null;
  readonly transit: Transit | null;
  /** The messages that the step produced or released, including those that wait for a disk write. */
  readonly sent: readonly { readonly to: Address; readonly message: WireMessage }[];
  /** Empty for a step that the index shows to be quiet. */
  readonly facts: readonly Fact[];
  /** True if a broken, custom or forced rule made the step go differently than under Raft, or edited code gets a note. */
  readonly differsFromEngine: boolean;
  readonly difference: DifferenceFromRaft | null;
  /** What edited code does against the paper here, unless the story has told that before. */
  readonly deviation: Deviation | null;
  /** Whether a command runs a second time, which the settings allow. */
  readonly repeatsCommand?: boolean;
  /** Set if edited code makes a leader believe that a follower has entries of its log which the follower lacks. */
  readonly wrongMatch?: { readonly follower: Address; readonly index: number } | undefined;
  /** The invariants that the step violated, and the stale reads that the settings allow. */
  readonly violations: readonly Violation[];
}

export type DifferingValue =
  number | string | boolean | null | { readonly server: Address | null } | { readonly servers: readonly Address[] };

/** How edited code ends a step differently than Raft would from the same state. Names are those of the listing. */
export type DifferenceFromRaft = TaggedUnion<'kind', Differences>;

interface Differences {
  variable: { name: string; peer?: Address | undefined; own: DifferingValue; raft: DifferingValue };
  role: { own: Role; raft: Role };
  wins: { votes: readonly Address[] };
  answer: { to: Address; isVote: boolean; isYes: boolean };
  keeps: { entries: EntrySpan; replacement: EntrySpan | null };
  /** `term` is that of the first entry. */
  adds: { entries: EntrySpan; term: number };
  lacks: { entries: EntrySpan };
  unsaved: { what: 'term' | 'vote' | 'log' | 'snapshot' };
  machine: { key: string; own: DifferingValue; raft: DifferingValue };
  /** `receivers` lists every destination for which a message of this type has the same `change`. */
  message: {
    change: 'missing' | 'fewer' | 'extra' | 'further' | 'early' | 'held';
    receivers: readonly Address[];
    message: WireMessage;
  };
  field: { to: Address; message: WireMessage; name: string; own: DifferingValue; raft: DifferingValue };
  timer: { timer: number; change: 'started' | 'notStarted' | 'stopped' | 'notStopped' };
  timeout: { timer: number; ownUs: number; raftUs: number };
}

/** What became of a message in a step. */
export interface Transit {
  readonly envelope: ClusterEnvelope;
  readonly fate: 'received' | 'lost' | 'delayed' | 'duplicated' | 'shortened';
  /** True if a later one of its type on the same link arrived first, or the message took far longer than the link does. */
  readonly isLate: boolean;
  /** True if it is lost to a cut that has been repaired since it was sent. */
  readonly isLostToFormerCut?: boolean;
  /** True if another copy of the message has arrived before. */
  readonly isRepeat?: boolean;
  /** True if it arrived earlier, while its receiver was frozen. */
  readonly wasQueued?: boolean;
  /** True if it is late or a repeat because the user has delayed or duplicated it. */
  readonly isByUser?: boolean;
  /** True if edited code has sent an AppendEntries for a term that its server had not led. */
  readonly isFromNonLeader?: boolean;
}

export type FactOf<Type extends Fact['type']> = Extract<Fact, { readonly type: Type }>;

export function findFact<Type extends Fact['type']>({ facts }: StoryStep, type: Type): FactOf<Type> | undefined {
  return facts.find((fact): fact is FactOf<Type> => fact.type === type);
}

/** Returns the Raft state around a step. Null unless a server took it. */
export function getServerStates({ before, after }: StoryStep): { readonly was: Server; readonly is: Server } | null {
  const was = getRaftState(before);
  const is = getRaftState(after);
  return was === null || is === null ? null : { was, is };
}

/** Returns the message that the step's host received, if any. */
export function getReceived({ transit }: StoryStep): ClusterEnvelope | null {
  return transit?.fate === 'received' ? transit.envelope : null;
}

/** What has become of a request's sender while the request was in flight. */
export type SenderChange = 'crashed' | 'frozen' | 'deposed';

export function getSenderChange(step: StoryStep): SenderChange | null {
  const envelope = getReceived(step);
  if (envelope === null || !envelope.message.type.endsWith('Request')) return null;
  const host = step.hosts.find(({ address }) => address === envelope.from);
  const sender = getRaftState(host);
  if (sender === null) return null;
  if (host?.up === false) return 'crashed';
  if (host?.paused === true) return 'frozen';
  if (step.transit?.isFromNonLeader === true) return null;

  const { message } = envelope;
  const isFromLeader = message.type === 'AppendEntriesRequest' || message.type === 'InstallSnapshotRequest';
  return isFromLeader && (sender.role !== 'leader' || sender.currentTerm !== message.term) ? 'deposed' : null;
}

export function isWrongStep({ differsFromEngine, wrongMatch, violations }: StoryStep): boolean {
  return differsFromEngine || wrongMatch !== undefined || violations.length > 0;
}

export function changesTermOrRole(step: StoryStep): boolean {
  const states = getServerStates(step);
  return states !== null && (states.was.currentTerm !== states.is.currentTerm || states.was.role !== states.is.role);
}

export function runsEditedCode({ after }: StoryStep): boolean {
  return after?.state.kind === 'server' && after.state.program !== undefined;
}

/**
 * Whether edited code keeps its role on receiving a message. It may take over the message's term and stay candidate or
 * leader, which is no election.
 */
function keepsRoleOnMessage(step: StoryStep): boolean {
  const states = getServerStates(step);
  return runsEditedCode(step) && getReceived(step) !== null && states?.was.role === states?.is.role;
}

/** Returns whether the step starts an election, even one that a single server wins at once. */
export function startsElection(step: StoryStep): boolean {
  const states = getServerStates(step);
  if (states === null || findFact(step, 'EditedByHand') !== undefined || keepsRoleOnMessage(step)) return false;
  const { was, is } = states;
  return is.currentTerm > was.currentTerm && (is.role === 'candidate' || is.role === 'leader');
}

export function startsPreVote(step: StoryStep): boolean {
  return getRaftState(step.after)?.role === 'pre-candidate' && findFact(step, 'RoleChanged')?.to === 'pre-candidate';
}

export function winsElection(step: StoryStep): boolean {
  return getRaftState(step.after)?.role === 'leader' && changesTermOrRole(step) && !keepsRoleOnMessage(step);
}

/** Returns whether a running leader gives up its role. */
export function stepsDown(step: StoryStep): boolean {
  const states = getServerStates(step);
  return states?.was.role === 'leader' && states.is.role !== 'leader' && step.after?.up === true;
}

export type { EntrySpan };

export function getCarriedEntries(message: WireMessage): EntrySpan | null {
  if (message.type !== 'AppendEntriesRequest' || message.entries.count === 0) return null;
  const { log, first, count } = message.entries;
  return { log, first, last: first + count - 1 };
}

/** Returns the entries that a leader commits in the step. A removed leader steps down in that same step. */
export function getLeaderCommit(step: StoryStep): EntrySpan | null {
  const states = getServerStates(step);
  if (states === null) return null;
  const { was, is } = states;
  const leads = is.role === 'leader' || (was.role === 'leader' && was.currentTerm === is.currentTerm);
  // Edited code can move its commitIndex past the end of its log.
  const last = runsEditedCode(step) ? Math.min(is.commitIndex, is.log.lastIndex) : is.commitIndex;
  if (!leads || last <= was.commitIndex) return null;
  // A snapshot in the same step may have discarded the entries.
  const log = is.log.baseIndex > was.commitIndex && was.log.lastIndex >= is.commitIndex ? was.log : is.log;
  return { log, first: was.commitIndex + 1, last };
}

/** The entries that a log lost and gained at its end. Compaction is neither. */
export interface LogChange {
  readonly removed: EntrySpan | null;
  readonly added: EntrySpan | null;
}

/** Whether the entry after a new snapshot stays in the log. */
function keepsTail(was: Log, is: Log): boolean {
  return is.baseIndex > was.baseIndex && isSameEntry(was.entryAt(is.baseIndex + 1), is.entryAt(is.baseIndex + 1));
}

/** Whether a new snapshot replaces the whole log, which had another entry at the snapshot's last index. */
function conflictsWithSnapshot(was: Log, is: Log): boolean {
  const term = was.termAt(is.baseIndex);
  return is.baseIndex > was.baseIndex && term !== undefined && term !== is.baseTerm && !keepsTail(was, is);
}

/** Compares by value, because a follower may remove entries and append equal ones in one step. */
export function compareLogs(was: Log, is: Log): LogChange {
  let first = Math.max(firstChangedLogIndex(was, is), was.baseIndex + 1);
  if (keepsTail(was, is)) first = Math.max(first, is.baseIndex + 1);
  while (isSameEntry(was.entryAt(first), is.entryAt(first))) first++;
  if (conflictsWithSnapshot(was, is)) first = is.baseIndex;

  const firstAdded = clamp(first, is.baseIndex + 1, was.lastIndex + 1);
  return {
    removed: first <= was.lastIndex ? { log: was, first, last: was.lastIndex } : null,
    added: firstAdded <= is.lastIndex ? { log: is, first: firstAdded, last: is.lastIndex } : null,
  };
}

function isSameEntry(entry: Entry | undefined, other: Entry | undefined): boolean {
  return entry !== undefined && other !== undefined && entriesEqual(entry, other);
}

export function getLogChange(step: StoryStep): LogChange {
  const states = getServerStates(step);
  if (states === null || states.was.log === states.is.log) return { removed: null, added: null };
  return compareLogs(states.was.log, states.is.log);
}

export function changesLog(step: StoryStep): boolean {
  const states = getServerStates(step);
  if (states === null || states.was.log === states.is.log) return false;
  const { removed, added } = getLogChange(step);
  return removed !== null || added !== null || states.was.log.baseIndex !== states.is.log.baseIndex;
}

const FAULT_TYPES: ReadonlySet<Fact['type']> = new Set<Fact['type']>([
  ...(['Crashed', 'Restarted', 'Paused', 'Resumed', 'DiskWiped', 'Joined', 'EditedByHand'] as const),
  ...(['LinkCut', 'LinkHealed', 'Partitioned', 'NetworkHealed', 'LinkChanged'] as const),
  ...(['ClockSet', 'ClockJumped', 'DiskChanged', 'SwitchesSet', 'TimerFrozen', 'TimerUnfrozen'] as const),
]);

/** Returns the fault or repair of a step. Wiping a running server also crashes it, so the last one counts. */
export function findFault({ facts }: StoryStep): Fact | undefined {
  return facts.findLast(({ type }) => FAULT_TYPES.has(type));
}
