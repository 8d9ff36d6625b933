import { findRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import { type ClusterEnvelope, ELECTION_TIMER, type World } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { membersOf } from '#raft/configuration.ts';
import { type Entry, entriesOf, type Log } from '#raft/log.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { listStoryRows } from './rows.ts';
import {
  findFact,
  getLogChange,
  getReceived,
  getServerStates,
  type StoryStep,
  stepsDown,
  winsElection,
} from './story-step.ts';

/** What has happened lately and can no longer be seen in the state. */
export interface Trail {
  readonly erased: readonly ErasedEntries[];
  /** At most one for each follower, the most recent last. */
  readonly searches: readonly MatchSearch[];
  readonly snapshots: readonly SnapshotCatchUp[];
  readonly timerResets: readonly TimerReset[];
  readonly deposal: Deposal | null;
  /** The servers that have lost their disk, for as long as they wait to catch up before they vote. */
  readonly wiped: readonly Address[];
}

export interface ErasedEntries {
  readonly address: Address;
  readonly fromIndex: number;
  readonly entries: readonly Entry[];
}

/** A leader's search for the last entry that a follower shares with it. The numbers are values of prevLogIndex. */
export interface MatchSearch {
  readonly leader: Address;
  readonly follower: Address;
  readonly term: number;
  readonly rejected: readonly number[];
  readonly matched: number | null;
  readonly lastStep: number;
}

/** A follower has installed a snapshot, and the leader's log no longer has the entry after the end of `oldLog`. */
export interface SnapshotCatchUp {
  readonly envelope: ClusterEnvelope;
  readonly oldLog: Log;
}

/** A running election timer that a vote or a new leader has restarted. */
export interface TimerReset {
  readonly address: Address;
  readonly isByVote: boolean;
  /** The time that was left just before the reset, and just after it. */
  readonly beforeUs: number;
  readonly afterUs: number;
}

/** A leader has stepped down because of a newer term. */
export interface Deposal {
  readonly address: Address;
  readonly term: number;
  /** The messages that carried the term, from the server that had it first. */
  readonly path: readonly ClusterEnvelope[];
  /** Whether the text tells only of the last message, which makes the others earlier ones. */
  readonly isAboutLastHop?: boolean;
  /** That server, if it is not in the configuration of the former leader. */
  readonly outsider: Address | null;
}

export const NO_TRAIL: Trail = { erased: [], searches: [], snapshots: [], timerResets: [], deposal: null, wiped: [] };

/** The trail is computed during a render, so it looks back no further than this. */
const MAX_TRAIL_STEPS = 1000;

/** Returns the trail of the steps after `sinceStep` up to `step`, which is always one of them. */
export function findTrail(timeline: Timeline, sinceStep: number, step: number): Trail {
  if (step === 0 || isSmallProtocol(timeline.spec)) return NO_TRAIL;
  const steps = listSteps(timeline, Math.min(sinceStep + 1, step), step);
  const world = timeline.worldAt(step);

  return {
    erased: listErased(timeline, steps),
    searches: listSearches(timeline, steps, world),
    snapshots: steps.flatMap((each) => readSnapshotCatchUp(each, world)),
    timerResets: steps.flatMap((each) => readTimerReset(timeline, each, world)),
    deposal: findDeposal(timeline, steps, world),
    wiped: listRaftStates(world)
      .filter(({ mayVote }) => mayVote === 'onceCaughtUp')
      .map(({ id }) => id),
  };
}

function listSteps(timeline: Timeline, firstStep: number, lastStep: number): StoryStep[] {
  const first = Math.max(firstStep, lastStep - MAX_TRAIL_STEPS);
  return listStoryRows(timeline, first, lastStep)
    .flatMap((row) => row.steps)
    .filter(({ step }) => step >= first && step <= lastStep)
    .sort((a, b) => a.step - b.step);
}

/** Servers that lose the same entry within an election timeout all show it, even if other news has come between. */
function listErased(timeline: Timeline, recent: readonly StoryStep[]): ErasedEntries[] {
  const erased = recent.flatMap(readErased);
  const [first] = recent;
  if (first === undefined || erased.length === 0) return [];

  const startStep = timeline.index.stepAt(Math.max(0, first.atUs - timeline.spec.electionTimeout.highUs));
  const isSameLoss = ({ fromIndex, entries }: ErasedEntries): boolean =>
    erased.some((other) => other.fromIndex === fromIndex && other.entries[0]?.term === entries[0]?.term);
  return [
    ...erased,
    ...listSteps(timeline, startStep + 1, first.step - 1)
      .flatMap(readErased)
      .filter(isSameLoss),
  ];
}

function readErased(step: StoryStep): ErasedEntries[] {
  const { removed } = getLogChange(step);
  if (removed === null || step.host === null) return [];
  const { log, first, last } = removed;
  return [{ address: step.host, fromIndex: first, entries: entriesOf(log.range(first, last)) }];
}

/** A search is shown whole, so it is followed back to the beginning of its term. */
function listSearches(timeline: Timeline, recent: readonly StoryStep[], world: World): MatchSearch[] {
  const firstCheck = recent.find((step) => findFact(step, 'ConsistencyChecked') !== undefined);
  if (firstCheck === undefined) return [];
  const firstTerm = getServerStates(firstCheck)?.is.currentTerm ?? 0;
  const termStep = timeline.termChanges.find(({ term }) => term >= firstTerm)?.step ?? 0;

  const searches = new Map<Address, MatchSearch>();
  for (const step of listSteps(timeline, termStep, world.step)) {
    const check = findFact(step, 'ConsistencyChecked');
    const server = getServerStates(step)?.is;
    if (check === undefined || server === undefined) continue;

    const { id: follower, currentTerm: term } = server;
    const index = check.decision.values.prevLogIndex;
    const earlier = searches.get(follower);
    const isOpen = earlier?.term === term && earlier.matched === null;
    const rejected = isOpen ? earlier.rejected.filter((other) => other !== index) : [];
    const search = { leader: check.leader, follower, term, lastStep: step.step };
    if (!check.matched) searches.set(follower, { ...search, rejected: [...rejected, index], matched: null });
    else if (isOpen) searches.set(follower, { ...search, rejected, matched: index });
  }

  const isCurrent = ({ follower, term, lastStep }: MatchSearch): boolean =>
    lastStep >= firstCheck.step && findRaftState(world, follower)?.currentTerm === term;
  return [...searches.values()].filter(isCurrent).sort((a, b) => a.lastStep - b.lastStep);
}

function readSnapshotCatchUp(step: StoryStep, world: World): SnapshotCatchUp[] {
  const envelope = getReceived(step);
  const states = getServerStates(step);
  if (envelope?.message.type !== 'InstallSnapshotRequest' || states === null) return [];

  const oldLog = states.was.log;
  const servers = [states.is, findRaftState(world, envelope.from), findRaftState(world, envelope.to)];
  return servers.every((server) => (server?.log.baseIndex ?? 0) > oldLog.lastIndex) ? [{ envelope, oldLog }] : [];
}

/** Every heartbeat restarts a timer too, and marks for those would never leave the picture. */
function readTimerReset(timeline: Timeline, step: StoryStep, world: World): TimerReset[] {
  const { host: address, atUs, facts } = step;
  const isByVote = findFact(step, 'VoteDecided')?.granted === true;
  if (address === null || (!isByVote && findFact(step, 'LeaderHeard') === undefined)) return [];

  const dueUs = new ClusterView(timeline.spec, world).electionDueUs(address);
  const isRunning = facts.some(
    (fact) => fact.type === 'TimerSet' && fact.timer === ELECTION_TIMER && fact.dueAtUs === dueUs,
  );
  if (dueUs === null || !isRunning) return [];

  const oldDueUs = new ClusterView(timeline.spec, timeline.getStateBeforeStep(step.step)[1]).electionDueUs(address);
  return oldDueUs === null
    ? []
    : [{ address, isByVote, beforeUs: Math.max(0, oldDueUs - atUs), afterUs: dueUs - atUs }];
}

function findDeposal(timeline: Timeline, steps: readonly StoryStep[], world: World): Deposal | null {
  const step = steps.findLast((each) => stepsDown(each) && findFact(each, 'TermChanged') !== undefined);
  const server = step && getServerStates(step)?.is;
  if (step === undefined || server === undefined) return null;
  const { id: address, currentTerm: term } = server;
  const former = findRaftState(world, address);
  if (former?.currentTerm !== term) return null;

  // Once the election that deposed it is won, the new leader is the news.
  const isOutdated = steps.some((later) => later.step > step.step && winsElection(later));
  if (isOutdated) return null;

  const path: ClusterEnvelope[] = [];
  for (let hop = getReceived(step); hop !== null; hop = findPreviousHop(timeline, hop, term)) path.unshift(hop);
  const origin = path[0]?.from;
  if (origin === undefined) return null;
  return { address, term, path, outsider: membersOf(former.configuration).includes(origin) ? null : origin };
}

/** Returns the message from which a message's sender has learned the term. Null if it began the term itself. */
function findPreviousHop(
  timeline: Timeline,
  { from, sentStep }: ClusterEnvelope,
  term: number,
): ClusterEnvelope | null {
  const changes = timeline.laneChanges.filter(({ address, step }) => address === from && step <= sentStep);
  const adoption = changes[changes.findLastIndex((change) => change.term !== term) + 1];
  if (adoption?.role !== 'follower') return null;

  const fact = timeline.eventsOf(adoption.step).find((event) => event.fact.type === 'MessageReceived')?.fact;
  return fact?.type === 'MessageReceived' ? fact.envelope : null;
}
