import type { Leader, Server } from '#raft/server.ts';
import { en } from '../../../../english.ts';
import { isMajorityOfVoters, listRunningLeaders } from '../../../../features/why-not/model/observed.ts';
import { fact, type MessageFact } from '../facts.ts';
import { History, listEntries } from '../history.ts';
import { nest, parseHosts } from '../reading.ts';
import { type Answer, countAmong, findLeast, hasEntry } from './answer.ts';

/** What why-not answers say about who has an entry, and who knows that it is committed. */

const { outages } = en;
const { conditions, happened, notHappened } = en.whyNotTexts;
const { fate, rules } = en.whyAnswers;

const getLog = (at: Answer, id: number) => at.servers[id - 1]?.log;
const getCommitIndex = (at: Answer, id: number): number => at.servers[id - 1]?.commitIndex ?? 0;

function asLeader(at: Answer, id: number, isTrue: (leader: Leader) => boolean): boolean {
  const leader = at.leader(id);
  return leader?.role === 'leader' && isTrue(leader);
}

const anyLeader = (at: Answer, isTrue: (leader: Leader) => boolean): boolean =>
  listRunningLeaders(at.world).some(({ id }) => asLeader(at, id, isTrue));

function hasAskedEntry(at: Answer, id: number): boolean | undefined {
  const entry = at.findEntry(id);
  return entry && hasEntry(getLog(at, id), entry.index, entry.term);
}

const isOnDisk = (at: Answer, id: number, index: number): boolean =>
  hasEntry(at.host(id)?.disk?.log, index, getLog(at, id)?.termAt(index));

const isAsked = ({ question }: Answer, index?: number, term?: number): boolean =>
  'index' in question && question.index === index && question.term === (term ?? question.term);

const isKnownCommitted = ({ servers }: Answer, index: number, term?: number): boolean =>
  servers.some(({ log, commitIndex }) => commitIndex >= index && hasEntry(log, index, term));

function isUncommittedOn(at: Answer, ids: readonly number[]): boolean {
  const { index = 0, term } = at.findEntry(0) ?? {};
  const holders = at.servers.filter(({ log }) => log.termAt(index) === term).map(({ id }) => id);
  return holders.join() === ids.join() && !isKnownCommitted(at, index, term);
}

const listKnownHolders = (at: Answer, leader: Leader, index: number): number[] =>
  at.servers
    .map(({ id }) => id)
    .filter((id) => (id === leader.id ? leader.durableIndex : (leader.matchIndex[id] ?? 0)) >= index);

/** Returns the fewest of `servers` copies that commit an index by the rule in use, or undefined if no number does. */
function countCopiesNeeded({ spec }: Answer, leader: Leader, index: number, servers: number): number | undefined {
  const { log, currentTerm, commitIndex } = leader;
  const inputs = { index, entryTerm: log.termAt(index) ?? currentTerm, servers, currentTerm, commitIndex };
  const commit = spec.rules?.commit;
  return findLeast(servers, (copies) => (commit ? commit({ ...inputs, copies }) === true : 2 * copies > servers));
}

/** Returns, for each half of the configuration, how many voters are known to store an index, of how many, and how many must. */
function tallyCopies(at: Answer, leader: Leader, index: number): (number | undefined)[][] {
  const { voters, old } = leader.configuration;
  return (old === null ? [voters] : [old, voters]).map((half) => [
    countAmong(half, listKnownHolders(at, leader, index)),
    half.length,
    countCopiesNeeded(at, leader, index, half.length),
  ]);
}

const hasEnoughCopies = (at: Answer, leader: Leader, index: number): boolean =>
  tallyCopies(at, leader, index).every(([held = 0, , needed = Infinity]) => held >= needed);

function isMember({ configuration: { voters, old, learners }, change }: Leader, id: number): boolean {
  return [voters, old, learners, change?.catchUp?.servers].some((group) => group?.includes(id));
}

/** Returns what a follower makes of the leader's next request. */
function deliverHeartbeat(at: Answer, leader: Server, id: number, isRaft: boolean) {
  const { sent } = at.step(leader, { type: 'HeartbeatTimerFired' }, { switches: { checkQuorum: false } });
  const [follower, message] = [at.servers[id - 1], sent.find(({ to }) => to === id)?.message];
  if (follower === undefined || message === undefined) return undefined;
  const reaction = at.step(follower, { type: 'MessageReceived', from: leader.id, message }, { isRaft });
  const accepts = reaction.sent.some((send) => 'success' in send.message && send.message.success);
  return { accepts, commitIndex: reaction.next.commitIndex };
}

export const ENTRY_FACTS: readonly MessageFact<Answer>[] = [
  // Who has the entry
  fact([conditions.holdsEntry, conditions.stores], (at, { server: id }) => hasAskedEntry(at, id) === true),
  fact(
    [notHappened.store, conditions.entryMissing, conditions.lacks, rules.holdsEntry],
    (at, { server: id }) => hasAskedEntry(at, id) === false,
  ),
  fact(
    [
      notHappened.commit,
      notHappened.store,
      happened.commit,
      happened.store,
      conditions.lacks,
      outages.committedForgotten,
      outages.committedUnknown,
    ],
    (at, { index, term }) => isAsked(at, index, term),
  ),
  fact(
    conditions.otherEntry,
    (at, { server: id, termThere: term, index }) =>
      getLog(at, id)?.termAt(index) === term && hasAskedEntry(at, id) === false,
  ),
  fact(conditions.acknowledged, (at, { server: id, index }) =>
    anyLeader(at, ({ log }) => hasEntry(getLog(at, id), index, log.termAt(index))),
  ),
  fact(conditions.written, (at, { index, server }) => isOnDisk(at, server, index)),
  fact(conditions.notWritten, (at, { index, server }) => !isOnDisk(at, server, index)),
  fact(conditions.notAppended, (at, { index, server }) => asLeader(at, server, ({ log }) => log.lastIndex < index)),

  // Whether it gets there
  fact(conditions.isSentTo, (at, { leader: id, server: to }) => asLeader(at, id, (leader) => isMember(leader, to))),
  fact(conditions.isOutside, (at, { server: to, leader: id }) => asLeader(at, id, (leader) => !isMember(leader, to))),
  fact(conditions.arrived, (at, { leader: id, server: to }) => asLeader(at, id, () => to !== id)),
  fact(
    conditions.followerInNewerTerm,
    (at, { server: to, asker: id, askedTerm: term }) =>
      asLeader(
        at,
        id,
        (leader) => leader.currentTerm === term && deliverHeartbeat(at, leader, to, false)?.accepts !== true,
      ) && term < at.termOf(to),
  ),
  fact(conditions.acceptOverruled, (at, { server: to, other: id }) =>
    asLeader(at, id, (leader) =>
      [false, true].every((isRaft) => deliverHeartbeat(at, leader, to, isRaft)?.accepts === isRaft),
    ),
  ),

  // What the leader counts
  fact(conditions.lessAcknowledged, (at, { leader: id, server: follower, matchIndex: index }) =>
    asLeader(at, id, ({ matchIndex }) => matchIndex[follower] === index),
  ),
  fact(conditions.nothingAcknowledged, (at, { leader: id, server: follower }) =>
    asLeader(at, id, ({ matchIndex }) => (matchIndex[follower] ?? 0) === 0),
  ),
  fact(conditions.notStored, (at, { server: id, held, all, index, needed }) =>
    asLeader(at, id, (leader) => tallyCopies(at, leader, index).join() === [held, all, needed].join()),
  ),
  fact(conditions.notStoredByBoth, (at, { server: id, oldHeld, oldAll, held, all, index, oldNeeded, needed }) =>
    asLeader(
      at,
      id,
      (leader) => tallyCopies(at, leader, index).join() === [oldHeld, oldAll, oldNeeded, held, all, needed].join(),
    ),
  ),
  fact(conditions.stored, (at, { index }) => anyLeader(at, (leader) => hasEnoughCopies(at, leader, index))),
  fact(conditions.reconsidered, (at, { server: id, index }) =>
    asLeader(at, id, (leader) => hasEnoughCopies(at, leader, index) && leader.commitIndex < index),
  ),
  fact(conditions.neverEnoughCopies, (at, { index }) =>
    anyLeader(at, (leader) => tallyCopies(at, leader, index).some(([, , needed]) => needed === undefined)),
  ),
  fact(conditions.ownTermEntry, (at, { server: id, index }) =>
    asLeader(at, id, ({ log, currentTerm }) => log.lastIndex >= index && log.lastTerm === currentTerm),
  ),
  fact(conditions.oldTermEntry, (at, { index, entryTerm: term, server: id }) =>
    asLeader(at, id, (leader) => {
      const countsOldCopies =
        at.spec.rules?.commit !== undefined &&
        tallyCopies(at, leader, index).every(([, , needed]) => needed !== undefined);
      const isOlder = leader.log.termAt(index) === term && term < leader.currentTerm;
      return isOlder && !countsOldCopies && !at.spec.broken.includes('commitOldTerm');
    }),
  ),
  fact(conditions.commitOverruled, (at, { server: id }) =>
    asLeader(at, id, (leader) =>
      listEntries(leader).some(
        ({ index, term }) =>
          index > leader.commitIndex &&
          term === leader.currentTerm &&
          isMajorityOfVoters(leader, listKnownHolders(at, leader, index)) &&
          !hasEnoughCopies(at, leader, index),
      ),
    ),
  ),

  // Who knows that it is committed
  fact(nest(fate.uncommitted, 'holders', fate.onSome), (at, { count, all }, { names = '' }) => {
    const ids = parseHosts(names);
    return isUncommittedOn(at, ids) && ids.length === count && at.servers.length === all;
  }),
  fact(nest(fate.uncommitted, 'holders', fate.onOne), (at, _, { names = '' }) =>
    isUncommittedOn(at, parseHosts(names)),
  ),
  fact(outages.committedUnknown, (at, { index, term }) => {
    const holders = at.servers.map(({ id }) => id).filter((id) => hasEntry(at.host(id)?.disk?.log, index, term));
    const others = at.servers.filter(({ log }) => !hasEntry(log, index, term));
    return (
      at.servers.some((server) => isMajorityOfVoters(server, holders)) &&
      others.every(({ id }) => !at.winsNewTerm(id)) &&
      !isKnownCommitted(at, index, term)
    );
  }),
  fact(
    outages.committedForgotten,
    (at, { index, term }) =>
      !isKnownCommitted(at, index, term) &&
      new History(at.spec)
        .advanceTo(at.world.step)
        .steps.some(({ is }) => is !== null && is.commitIndex >= index && hasEntry(is.log, index, term)),
  ),
  fact(
    rules.committedRival,
    (at, { index, term }) =>
      at.servers.every(({ id, log }) => !hasAskedEntry(at, id) || !hasEntry(log, index, term)) &&
      at.servers.every(({ id, log }) => hasEntry(log, index, term) || !at.winsNewTerm(id)),
  ),
  fact(rules.stoppedHolders, (at, _, { names }) => {
    const holders = at.servers.map(({ id }) => id).filter((id) => hasAskedEntry(at, id));
    const isStopped = (id: number) => at.host(id)?.up === false || at.host(id)?.paused === true;
    return holders.join() === parseHosts(names).join() && holders.every(isStopped);
  }),
  fact(rules.nonMember, (at, { server: id }) =>
    at.servers.every(
      ({ id: holder, configuration: { voters, learners, old } }) =>
        !hasAskedEntry(at, holder) || ![...voters, ...learners, ...(old ?? [])].includes(id),
    ),
  ),
  fact(rules.appliesAgain, (at, { server: id }) => at.host(id)?.up === false),
  fact(conditions.notTold, (at, { server: id, commitIndex: index }) => getCommitIndex(at, id) === index),
  fact([conditions.committed, conditions.told], (at, { server: id, index }) => getCommitIndex(at, id) >= index),
  fact(conditions.lessCommitted, (at, { server: id, index }) => getCommitIndex(at, id) < index),
  fact(
    notHappened.apply,
    (at, { server: id, index }) => isAsked(at, index) && (at.servers[id - 1]?.lastApplied ?? Infinity) < index,
  ),
  fact(conditions.followerCommitOverruled, (at, { server: to, other: id }) =>
    asLeader(at, id, (leader) => {
      const commitIndex = Math.max(leader.commitIndex, at.findEntry(id)?.index ?? 0);
      const [actual = 0, raft = 0] = [false, true].map(
        (isRaft) => deliverHeartbeat(at, { ...leader, commitIndex }, to, isRaft)?.commitIndex,
      );
      return actual < raft;
    }),
  ),
];
