import { hasRaftCommitRule } from '#analysis/broken-rules/commit-rule.ts';
import { chooseEntryName, listLogs } from '#analysis/logs/entry-name.ts';
import { getLeadershipStatus, type LeadershipStatus } from '#analysis/preconditions/stall.ts';
import { listServerHosts } from '#engine/cluster/hosts.ts';
import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import type { World } from '#engine/cluster/types.ts';
import type { CommittedPrefix } from '#picture/logs/log-facts.ts';
import type { Log } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import { formatEntryName } from '#texts/describe/entry-name.ts';
import { formatHostList } from '#texts/describe/events/event-context.ts';
import { describeLeadership } from '#texts/describe/leadership.ts';
import type { TextContext } from '#texts/types.ts';
import type { TimelineStep } from '../hooks/displayed-step.ts';

/** A move that resolves what the picture shows. */
export type Offer = 'send' | 'restart' | 'heal';

/** The state of the cluster in a sentence or two. */
export interface Situation {
  readonly sentence: string;
  /** False while one leader works or an ordinary election runs, which the picture shows well enough. */
  readonly isRemarkable: boolean;
  /** Whether it explains a lock on an entry that the leader has not committed yet. */
  readonly explainsLock?: true;
  readonly offer?: Offer;
}

interface Context extends TextContext {
  readonly nameEntry: (log: Log, index: number) => string;
}

/** Says who leads and what keeps the cluster from committing, or else what the leader is doing. */
export function describeSituation({ timeline, step }: TimelineStep, { texts, name }: TextContext): Situation {
  const world = timeline.worldAt(step);
  const status = getLeadershipStatus(timeline.spec, world);
  if (!hasKnownHandlers(timeline.spec)) return describeUnderCode(status, { texts, name });

  const nameEntry = (log: Log, index: number): string =>
    formatEntryName(chooseEntryName({ log, first: index, last: index }, listLogs(world)), texts);
  const context = { texts, name, nameEntry };

  const running = listServerHosts(world)
    .filter(({ up }) => up)
    .map(({ state }) => state.raft);
  const committed = timeline.commitments.getActualCommitPoint(timeline.spec, world);
  // Two leaders fill the headline, and the picture shows the candidates.
  const candidates = status.leaders.length > 1 ? [] : status.candidates;
  const leadership = describeLeadership({ ...status, candidates }, { name, texts });

  const [newest, ...others] = status.leaders;
  if (newest === undefined && status.cause === null) return describeElection(status, running, committed, context);

  const leader = running.find(({ id }) => id === newest?.server);
  const locked = leader === undefined || others.length > 0 ? null : describeUnknownCommit(leader, committed, context);
  if (locked !== null && (newest?.state === 'alone' || newest?.state === 'minority')) {
    const { unheard, unheardBut } = texts.narration.situation;
    const answers = formatHostList(newest.answers, context);
    const why = newest.state === 'alone' ? unheard(name(newest.server)) : unheardBut(name(newest.server), answers);
    return { sentence: locked + texts.betweenSentences + why, isRemarkable: true, ...findRepair(status, world) };
  }
  if (leader === undefined || newest?.state !== 'followed' || others.length > 0)
    return { sentence: leadership, isRemarkable: true, ...findRepair(status, world) };
  if (leader.commitIndex < leader.log.lastIndex && leader.log.lastTerm < leader.currentTerm) {
    const followers = running.filter(({ id }) => newest.answers.includes(id));
    const sentence = hasRaftCommitRule(timeline.spec, world, leader)
      ? explainOlderEntries(leader, followers, committed, context)
      : null;
    return sentence === null
      ? { sentence: leadership, isRemarkable: false }
      : { sentence, isRemarkable: true, offer: 'send' };
  }

  if (status.candidates.length > 0 || newest.answers.length === 0)
    return { sentence: leadership, isRemarkable: status.candidates.length > 0 };
  if (locked === null) return { sentence: describeWork(leader, context), isRemarkable: false };

  const sentence = locked + texts.betweenSentences + texts.narration.situation.awaitsReplies(name(leader.id));
  return { sentence, isRemarkable: false, explainsLock: true };
}

/** The table locks an entry once a majority has it, which is before its leader can know. Null if there is none. */
function describeUnknownCommit(
  { log, commitIndex, currentTerm }: Server,
  committed: CommittedPrefix | null,
  { texts, nameEntry }: Context,
): string | null {
  if (committed === null || committed.index <= commitIndex || committed.log.termAt(committed.index) !== currentTerm)
    return null;
  return texts.narration.situation.isOnMajority(nameEntry(log, committed.index));
}

/** A role does not say what edited code sends or may commit, so this tells only who leads and whom it reaches. */
function describeUnderCode(status: LeadershipStatus, context: TextContext): Situation {
  const isRemarkable = status.leaders.length > 1 || status.leaders.some(({ state }) => state !== 'followed');
  return { sentence: describeLeadership({ ...status, candidates: [] }, context), isRemarkable };
}

/** There is no leader, and nothing keeps one from winning. */
function describeElection(
  status: LeadershipStatus,
  running: readonly Server[],
  committed: CommittedPrefix | null,
  { texts, name, nameEntry }: Context,
): Situation {
  const { situation } = texts.narration;
  if (committed !== null && running.every(({ commitIndex }) => commitIndex < committed.index)) {
    const unknown = situation.nobodyKnows(nameEntry(committed.log, committed.index));
    return { sentence: texts.leadership.none + texts.betweenSentences + unknown, isRemarkable: true };
  }
  // In a script, only a line makes a server time out.
  const areTimersRunning = status.candidates.length === 0 && name.script === undefined;
  const timers = areTimersRunning ? texts.betweenSentences + situation.timers : '';
  return { sentence: describeLeadership(status, { name, texts }) + timers, isRemarkable: false };
}

/** A leader commits entries of older terms only together with one of its own. Null while it still repairs logs. */
function explainOlderEntries(
  { id, log, commitIndex }: Server,
  followers: readonly Server[],
  committed: CommittedPrefix | null,
  { texts, name, nameEntry }: Context,
): string | null {
  const { situation } = texts.narration;
  // Under a wrong rule, the leader may lack the committed entry.
  if (
    committed !== null &&
    committed.index > commitIndex &&
    log.termAt(committed.index) === committed.log.termAt(committed.index)
  )
    return situation.cannotKnow(name(id), nameEntry(log, committed.index));
  const isCopied = followers.every((follower) => follower.log.termAt(log.lastIndex) === log.lastTerm);
  return isCopied ? situation.needsOwnEntry(name(id), nameEntry(log, log.lastIndex)) : null;
}

function describeWork({ id, log, commitIndex, currentTerm }: Server, { texts, name, nameEntry }: Context): string {
  const { situation } = texts.narration;
  const count = log.lastIndex - commitIndex;
  if (count <= 0) return situation.idle(name(id), currentTerm);
  return situation.copies(name(id), count === 1 ? nameEntry(log, log.lastIndex) : situation.entries(count));
}

/** Offers a repair only if no leader can be elected without one. */
function findRepair({ cause }: LeadershipStatus, { hosts, links }: World): Pick<Situation, 'offer'> {
  if (cause?.key === 'tooFewRun') return hosts.some(({ up }) => !up) ? { offer: 'restart' } : {};
  return cause !== null && cause.key !== 'leaderHangs' && links.some(({ cut }) => cut) ? { offer: 'heal' } : {};
}
