import { type Job, runToCompletion } from '#base/job.ts';
import { getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { isQuorum, type ServerId, votersOf } from '#raft/configuration.ts';
import type { Log } from '#raft/log.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { hasOverruledRaft } from '#timeline/source-map.ts';
import { type EntryId, findEntryCopies, findTermAt, isCommitted, isStoredIn, type LogMoment } from './entry-copies.ts';
import { FutureLeaderFinder, type FutureLeaders } from './future-leaders.ts';
import { countSharedEntries, type LogPrefix } from './log-prefix.ts';
import { couldWinElection, wouldVoteFor } from './winners.ts';

/** What becomes of an entry, as far as reasoning can tell (docs/reference/limits.md). */

/**
 * - `safe`: the winner of every election that starts later has it.
 * - `open`: one future commits it, and another commits a different entry at its index.
 * - `doomed`: it is still in a log or a message, and can never be committed.
 * - `lost`: no server has it, and nothing can bring it back.
 * - `unknown`: none of these was shown.
 */
export type EntryVerdict = 'safe' | 'open' | 'doomed' | 'lost' | 'unknown';

/** The future leaders of a moment, from which the verdict on each of its entries follows. */
export interface LogSurvey extends FutureLeaders {
  readonly moment: LogMoment;
  readonly view: ClusterView;
  /** If not, the search says nothing about what the servers will do. */
  readonly followsRaft: boolean;
}

/** False if edited code or a custom or broken rule may commit without a majority, or lose what is committed. */
export function isCommitSafe({ rules, broken, code }: ClusterSpec): boolean {
  return code === undefined && rules === undefined && broken.every((name) => getBrokenRule(name).falls === undefined);
}

/**
 * Finds the possible future leaders, by which entries are judged. Once a safety rule `isViolated` or a disk is lost,
 * Raft's guarantees prove nothing.
 */
export function* surveyLogs(moment: LogMoment, isViolated = false, finder = new FutureLeaderFinder()): Job<LogSurvey> {
  const { spec, world } = moment;
  const view = new ClusterView(spec, world);
  const isForced = world.hosts.some(({ state }) => state.kind === 'server' && (state.forced?.length ?? 0) > 0);
  const hasLeftRaft = isViolated || isForced || hasOverruledRaft(spec, world.step);
  const followsRaft = isCommitSafe(spec) && spec.recorded === undefined && !hasLeftRaft;

  const leaders = yield* finder.find(view);
  // A winner that appends a no-op at once cannot vote afterwards as the search assumes.
  const isPlain = spec.broken.length === 0 && !view.serverIds.some((id) => view.config(id).noOpOnElection);
  return { ...leaders, isCertain: leaders.isCertain && isPlain, moment, view, followsRaft };
}

export function isInPrefix({ moment }: LogSurvey, prefix: LogPrefix, entry: EntryId): boolean {
  return entry.index <= prefix.lastIndex && isStoredIn(moment, prefix.source.log, entry);
}

/** Where this says `unknown`, two endings that are played on the engine may still show that the entry is open. */
export function judgeEntry(survey: LogSurvey, entry: EntryId): EntryVerdict {
  const { moment, followsRaft } = survey;
  const log = findLogWith(survey, entry);
  if (log === undefined) return mayArrive(survey, entry) || isLeftOnDisk(moment, entry) ? 'unknown' : 'lost';

  const isOnlyAssumed = findTermAt(moment, log, entry.index) === undefined && entry.term < log.baseTerm;
  return followsRaft && !isOnlyAssumed ? judgeByFutureLeaders(survey, entry, log) : 'unknown';
}

/**
 * Whether a disk still has an entry. Edited code may erase one without saving its log, and then a restart brings it
 * back.
 */
function isLeftOnDisk({ spec, world }: LogMoment, { index, term }: EntryId): boolean {
  return !hasKnownHandlers(spec) && world.hosts.some(({ disk }) => disk?.log.termAt(index) === term);
}

/** Judges an entry, which `log` has, by whether the possible future leaders have it. */
function judgeByFutureLeaders(survey: LogSurvey, entry: EntryId, log: Log): EntryVerdict {
  const { moment, found, isComplete, isCertain, sharedIndex } = survey;
  const keeping = found.filter((leader) => isInPrefix(survey, leader.log, entry)).length;
  if (keeping > 0 && keeping < found.length) return isCertain ? 'open' : 'unknown';
  if (isComplete && found.length > 0) return keeping > 0 ? 'safe' : 'doomed';
  if (entry.index <= sharedIndex) return 'safe';

  // Leader Completeness holds across configuration changes too. Only a lost disk lets a winner contradict it.
  if (keeping === found.length && isCommitted(moment, entry)) return 'safe';
  return keeping === 0 && conflictsWithCommitted(moment, log, entry) ? 'doomed' : 'unknown';
}

/** Returns a server's log that has the entry, or else a log that can still bring it back. */
function findLogWith(survey: LogSurvey, entry: EntryId): Log | undefined {
  const { moment, pendingLogs } = survey;
  const holder = listRaftStates(moment.world).find(({ log }) => isStoredIn(moment, log, entry));
  return holder?.log ?? pendingLogs.find((log) => isInPrefix(survey, log, entry))?.source.log;
}

/**
 * Whether a request or a snapshot with the entry is in flight to a server that may accept it. Under Raft the search
 * knows these, but after a lost disk a term can have had two logs.
 */
export function mayArrive({ moment, view }: LogSurvey, entry: EntryId): boolean {
  return messagesInFlight(moment.world).some(({ to, message }) => {
    if (!('leaderId' in message) || (view.server(to)?.currentTerm ?? 0) > message.term) return false;
    if (message.type === 'InstallSnapshotRequest')
      return message.lastIndex >= entry.index && isCommitted(moment, entry);
    if (message.type !== 'AppendEntriesRequest') return false;

    const { log, first, count } = message.entries;
    return first <= entry.index && entry.index < first + count && log.termAt(entry.index) === entry.term;
  });
}

/**
 * What `safe` or `doomed` assumes about the members.
 *
 * - `fixedMembers`: that no further change is made.
 * - `commitBeforeChange`: the same, although the entry is committed. Only that switch would protect it.
 */
export type MembershipAssumption = 'fixedMembers' | 'commitBeforeChange';

/** Returns null if no change of the members can affect the verdict. */
export function findMembershipAssumption({ view, moment }: LogSurvey, entry: EntryId): MembershipAssumption | null {
  const configs = view.serverIds.map((id) => view.config(id));
  if (configs.every(({ membership }) => membership === 'off')) return null;
  if (!isCommitted(moment, entry)) return 'fixedMembers';

  const isProtected = configs.every(
    ({ membership, commitBeforeChange }) => membership === 'joint' || commitBeforeChange,
  );
  return isProtected ? null : 'commitBeforeChange';
}

function conflictsWithCommitted({ committed }: LogMoment, log: Log, entry: EntryId): boolean {
  if (committed === null) return false;
  const upTo = Math.min(entry.index, committed.index);
  return countSharedEntries(log, committed.log, upTo) !== upTo;
}

/** Returns the voters that would refuse each of these servers now, and the voters among the servers themselves. */
export function findRefusals(
  { view, found }: LogSurvey,
  servers: readonly ServerId[],
): { refusing: ServerId[]; refused: ServerId[] } {
  const configuration = found[0]?.log.configuration;
  const voters = configuration === undefined ? [] : votersOf(configuration);
  const candidates = listRaftStates(view.world).filter(({ id }) => servers.includes(id) && voters.includes(id));
  const refusing = voters.filter((id) => candidates.every((candidate) => !wouldVoteFor(view, candidate, id)));
  return { refusing, refused: candidates.map(({ id }) => id) };
}

/**
 * Returns the last index up to which this server's entries are safe. Where that is unknown, it is as far as all
 * servers that could win the next election agree with it, and the whole log if there is none.
 */
export function computeSafeLogIndex(moment: LogMoment, id: ServerId): number {
  const survey = runToCompletion(surveyLogs(moment));
  const { view } = survey;
  const log = view.server(id)?.log;
  if (log === undefined) return 0;

  let safe = log.lastIndex;
  for (const other of listRaftStates(moment.world)) {
    if (other.id !== id && couldWinElection(view, other.id))
      safe = Math.min(safe, countSharedEntries(log, other.log) ?? Math.min(log.baseIndex, other.log.baseIndex));
  }

  const isUnsafe = (index: number): boolean =>
    ['open', 'doomed'].includes(judgeEntry(survey, { index, term: log.termAt(index) ?? 0 }));
  while (safe > log.baseIndex && isUnsafe(safe)) safe--;
  return safe;
}

/** Returns null for a recorded run, which has no scenario to start from. */
export function* surveyStartingLogs(spec: ClusterSpec, finder = new FutureLeaderFinder()): Job<LogSurvey | null> {
  if (spec.recorded !== undefined) return null;
  return yield* surveyLogs({ spec, world: openClusterRun(spec).world(), committed: null }, false, finder);
}

/**
 * Says whether an entry is committed. A run knows its own past, but starting logs do not say theirs: an entry that was
 * safe and on a majority at the `start` may have been committed before.
 */
export function judgeCommitment(moment: LogMoment, start: LogSurvey | null, entry: EntryId): 'yes' | 'no' | 'unknown' {
  if (isCommitted(moment, entry)) return 'yes';
  if (start === null) return 'no';

  const wasSafe = start.found.length > 0 && start.found.every(({ log }) => isInPrefix(start, log, entry));
  // Half of an even cluster can protect an entry, but cannot commit it.
  const { holders } = findEntryCopies(start.moment, entry);
  return wasSafe && start.found.every(({ log }) => isQuorum(log.configuration, holders)) ? 'unknown' : 'no';
}
