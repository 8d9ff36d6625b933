import { at as getItem } from '#base/assert.ts';
import type { Leader, Server } from '#raft/server.ts';
import { Timeline } from '#timeline/timeline.ts';
import { en } from '../../../../english.ts';
import { patternOf } from '../../../../text-patterns.ts';
import { fact, factAboutEach, type MessageFact } from '../facts.ts';
import type { Moment } from '../moment.ts';
import { nest, parseHosts, readMessage } from '../reading.ts';

/** What the short answer says about the rule that holds things up. None of it depends on the question. */

const { whyAnswers } = en;
const { quorum, rules, help } = whyAnswers;
const { absences } = quorum;

const withShare = (share: string): string[] =>
  [quorum.votes, quorum.preVotes, quorum.copies, quorum.knownCopies, quorum.laterCopies, quorum.confirmations].map(
    (message) => nest(message, 'share', share),
  );

const getServer = (at: Moment, id: number) => at.servers[id - 1];
const getTimerUs = ({ world }: Moment, id: number) => world.timerDueUs[2 * (id - 1)];

function listRefusers(server: Server | undefined): readonly number[] {
  if (server?.role === 'candidate') return server.votesRefused;
  return server?.role === 'pre-candidate' ? server.preVotesRefused : [];
}

function isShare(at: Moment, id: number, half: 'voters' | 'old', needed?: number, all = 0): boolean {
  const isMajority = needed === Math.floor(all / 2) + 1;
  return getServer(at, id)?.configuration[half]?.length === all && (isMajority || !at.needsMajority);
}

const hasRestarted = (at: Moment, id: number): boolean =>
  at.spec.raft.reads === 'lease' && getServer(at, id)?.leaderId === null && (at.host(id)?.life ?? 0) > 0;

function isFirstViolation({ spec, world }: Moment, title: string, atUs: number): boolean {
  const timeline = Timeline.of(spec);
  timeline.extendTo({ steps: world.step });
  return timeline.violations.find(({ invariant }) => en.invariants[invariant].title === title)?.atUs === atUs;
}

/** The finding after the colon is about an earlier moment, and the verdicts' own checker reads it. */
export function withoutViolationFinding(sentence: string): string {
  const finding = patternOf(whyAnswers.violated, { finding: /(?<finding>.*)/ }).exec(sentence)?.groups?.['finding'];
  return finding === undefined ? sentence : sentence.replace(finding, '…');
}

/** Only the sentence around these absences names the leader that they are about. */
function listLaggingFacts(message: (typeof quorum)['copies' | 'knownCopies' | 'laterCopies']): MessageFact<Moment>[] {
  const aboutAbsence = (
    absence: typeof absences.snapshot | typeof absences.behind,
    isTrue: (leader: Leader, other: Server) => boolean,
  ) =>
    fact(message, (at: Moment, { server }, words) => {
      const leader = at.leader(server);
      const ids = readMessage(absence, words.absences).flatMap((reading) => parseHosts(reading.words.names));
      return ids.every((id) => leader?.role === 'leader' && isTrue(leader, getItem(at.servers, id - 1)));
    });
  return [
    aboutAbsence(absences.snapshot, ({ installing }, { id }) => Boolean(installing[id])),
    aboutAbsence(absences.behind, ({ log }, other) => other.log.termAt(log.lastIndex) !== log.lastTerm),
  ];
}

export const OBSTACLE_FACTS: readonly MessageFact<Moment>[] = [
  fact(whyAnswers.violated, (at, { time }, { rule }) => isFirstViolation(at, rule, time)),
  fact(whyAnswers.unserved, (at, { client }) => {
    const state = at.host(client)?.state;
    if (state?.kind !== 'client') return false;
    return [...state.pending].length > 0 || state.finished.toArray().some(({ outcome }) => outcome !== 'ok');
  }),

  // What a majority is needed for
  fact(withShare(quorum.share), (at, { server: id = 0, needed, all }) => isShare(at, id, 'voters', needed, all)),
  fact(
    withShare(quorum.jointShare),
    (at, { server: id = 0, oldNeeded, oldAll, needed, all }) =>
      isShare(at, id, 'old', oldNeeded, oldAll) && isShare(at, id, 'voters', needed, all),
  ),
  fact(
    [quorum.copies, quorum.knownCopies, quorum.confirmations, help.newEntry],
    (at, { server: id }) => at.leader(id) !== undefined,
  ),

  fact(quorum.laterCopies, (at, { server: id, index }) => at.leader(id)?.log.termAt(index) === at.termOf(id)),

  // Who does not count
  factAboutEach(absences.newerLog, (at, other, { server }) => at.hasNewerLog(other, server)),
  factAboutEach(
    absences.cutOffWithNewerLog,
    (at, other, { server }) =>
      at.hasNewerLog(other, server) && (!at.reaches(server, other) || !at.reaches(other, server)),
  ),
  fact(absences.overruled, ({ spec }) => spec.rules !== undefined || spec.broken.length > 0),
  factAboutEach(absences.cutOff, (at, other, { server }) => !at.reaches(server, other) || !at.reaches(other, server)),
  factAboutEach(absences.hanging, (at, id) => at.host(id)?.diskSpeed === 'hangs'),
  factAboutEach(absences.leads, (at, id) => at.leader(id) !== undefined),
  factAboutEach(absences.hearsLeader, (at, id) => getServer(at, id)?.leaderId !== null),
  factAboutEach(absences.restarted, hasRestarted),
  fact(
    en.whyNotTexts.conditions.restartContact,
    (at, { voter, electionTimeoutUs }) =>
      hasRestarted(at, voter) && at.spec.electionTimeout.lowUs === electionTimeoutUs,
  ),
  ...[quorum.copies, quorum.knownCopies, quorum.laterCopies].flatMap(listLaggingFacts),
  factAboutEach([absences.snapshot, absences.behind], (at, id) => getServer(at, id) !== undefined),
  factAboutEach(absences.newerTerm, (at, other, { server }) => at.termOf(other) > at.termOf(server)),
  factAboutEach(absences.voted, (at, voter, { server }) => (getServer(at, voter)?.votedFor ?? server) !== server),
  factAboutEach(absences.refused, (at, voter, { server }) => listRefusers(getServer(at, server)).includes(voter)),
  factAboutEach(absences.writing, (at, id) => at.leader(id) !== undefined),
  fact(
    absences.awaited,
    (at, { server }, { names }) => getServer(at, server)?.role !== 'follower' && !parseHosts(names).includes(server),
  ),

  // Other rules
  fact(
    [rules.timerRuns, rules.timerReset, rules.leaderFirst],
    (at, { server, dueAtUs }) => getTimerUs(at, server) === dueAtUs,
  ),
  fact(
    [rules.timerOverdue, en.whyNotTexts.conditions.timerOverdue],
    (at, { server }) => (getTimerUs(at, server) ?? Infinity) < at.world.nowUs,
  ),
  fact(rules.timerStopped, (at, { server }) => getTimerUs(at, server) === Infinity),
  fact(
    rules.upToDate,
    (
      at,
      {
        voter,
        lastIndex: ownIndex,
        lastTerm: ownTerm,
        candidate: id,
        candidateLastIndex: index,
        candidateLastTerm: term,
      },
    ) => {
      const ends = [voter, id].flatMap((of) => [getServer(at, of)?.log.lastIndex, getServer(at, of)?.log.lastTerm]);
      return ends.join() === [ownIndex, ownTerm, index, term].join() && at.hasNewerLog(voter, id);
    },
  ),
  fact(
    rules.emptyLog,
    (at, { voter, candidate: id }) => getServer(at, id)?.log.lastIndex === 0 && at.hasNewerLog(voter, id),
  ),
  fact(rules.holdsEntry, (at, { server: id }) => at.leader(id) !== undefined),
  fact(
    rules.ownTermEntry,
    (at, { server: id, entryTerm: term }) => term < at.termOf(id) && !at.spec.broken.includes('commitOldTerm'),
  ),
  fact(
    rules.termCommitted,
    (at, { server: id, term }) => at.termOf(id) === term && at.leader(id)?.log.lastTerm !== term,
  ),
  fact(
    rules.told,
    (at, { server: id, leader, index }) =>
      at.leader(leader) !== undefined && (getServer(at, id)?.commitIndex ?? 0) < index,
  ),
  fact([rules.askedCrashed, rules.askedCrashedOnce, rules.askedFrozen], (at, { server: id }) => !at.works(id)),
  fact(
    [rules.leaderDisk, rules.silentLeaderDisk],
    (at, { server: id }) => at.host(id)?.diskSpeed === 'hangs' && !at.spec.raft.parallelLeaderWrite,
  ),

  fact(rules.noLeader, (at) => at.servers.every(({ id }) => !at.leader(id))),

  // Advice
  fact(help.newerLeader, (at, { server: id }) => at.leader(id) !== undefined && at.reachesMajority(id)),
];
