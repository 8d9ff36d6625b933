import { beforeAll, expect, it } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { createTestRun, listCodeTests } from '#features/find-run/model/code/tests.ts';
import { describeDeviation } from '#languages/code/describe/deviation.ts';
import { DeviationChecker } from '#languages/code/model/deviations/checker.ts';
import { findDeviationLine } from '#languages/code/model/paths/deviation-line.ts';
import { messages } from '#languages/code/texts/en/deviations.ts';
import { DEFAULT_SWITCHES } from '#raft/switches.ts';
import { interpreterPort } from '#scenario/code.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { DeviationKind } from '#story/deviation-kinds.ts';
import { Timeline } from '#timeline/timeline.ts';
import { editCode, editSnapshotCode, SNAPSHOT_BUGS } from '../programs.ts';

beforeAll(interpreterPort.load);

const without = (id: string) => editCode({ [id]: null });
const change = (id: string, code: string) => editCode({ [id]: code });
const sendWith = (fields: string) =>
  change('send.request', `send(peer, AppendEntries(currentTerm, me, prevLogIndex, ${fields}))`);
const takeWith = (fields: string) => editSnapshotCode({ 'take.snapshot': `snapshot = Snapshot(${fields})` });
const writeWith = (snapshot: string) =>
  editSnapshotCode({ 'persist.write': `disk.write(currentTerm, votedFor, log, ${snapshot})` });

const MISTAKES: Record<DeviationKind, string> = {
  termFalls: change('append.newer', 'if term != currentTerm:'),
  ignoresTerm: without('vote.adopt'),
  leaderIgnoresTerm: change(
    'vote.newer',
    'if role == leader:\n  return reply(currentTerm, false)\nif term > currentTerm:',
  ),
  ignoresReplyTerm: change('ack.adopt', 'return'),
  keepsRole: without('adopt.stepDown'),
  keepsVote: without('adopt.vote'),
  obeysOldTerm: without('append.rejectStale'),
  countsOldAnswer: editCode({ 'voteReply.stale': 'if role != candidate:', 'tick.request': 'startElection()' }),
  answersOldTerm: change('vote.grant', 'reply(0, true)'),
  neverReplies: without('append.accept'),
  noTimer: without('start.timer'),
  ignoresTimeout: change('timeout.start', 'resetElectionTimer()'),
  keepsTimer: without('append.timer'),
  keepsTimerOnVote: without('vote.timer'),
  resetsTimerOnRefusal: change('vote.stale', 'resetElectionTimer()\nif term < currentTerm:'),
  resetsTimerOnOldTerm: change(
    'append.rejectStale',
    'resetElectionTimer()\nreturn reply(currentTerm, false, prevLogIndex)',
  ),
  startsBadly: without('election.vote'),
  staysFollower: without('election.role'),
  neverAsks: without('request.send'),
  asksInOtherTerm: change('request.send', 'send(peer, RequestVote(currentTerm - 1, me, log.lastIndex, log.lastTerm))'),
  claimsNewerLog: change('request.send', 'send(peer, RequestVote(currentTerm, me, log.lastIndex, currentTerm))'),
  claimsOlderLog: change('request.send', 'send(peer, RequestVote(currentTerm, me, 0, 0))'),
  votesTwice: without('mayVote.voted'),
  forgetsVote: change('append.leader', 'votedFor = none'),
  votesForOlderLog: without('mayVote.behind'),
  refusesVote: change('upToDate.byIndex', 'return lastLogIndex > log.lastIndex'),
  refusesPreVote: editCode({ 'would.yes': 'return false' }, { preVote: true }),
  leadsUnelected: change('count.majority', 'if true:'),
  neverLeads: without('count.win'),
  staysCandidate: without('append.stepDown'),
  sendsUnelected: change('tick.leader', 'if true:'),
  noHeartbeats: without('tick.heartbeats'),
  leaderTimesOut: editCode({ 'lead.timer': null, 'timeout.follower': 'if true:' }),
  stepsDown: change('ack.newer', 'if term >= currentTerm:'),
  voteUnsaved: without('vote.persist'),
  ownVoteUnsaved: without('election.persist'),
  leadsUnsaved: change('election.request', 'requestVotes()\ncountVote(me, true)'),
  erasesDisk: change('start.term', 'persist()\ncurrentTerm = disk.currentTerm'),
  losesState: without('start.log'),
  startsAhead: change('start.commit', 'commitIndex = log.lastIndex'),
  neverAppends: without('command.append'),
  appendsUnelected: without('command.redirect'),
  appendsOtherTerm: change('command.append', 'log.append(Entry(log.lastTerm, command))'),
  overwrites: change('lead.leader', 'log.deleteFrom(commitIndex + 1)'),
  dropsEntries: change('election.leader', 'log.deleteFrom(commitIndex + 1)'),
  sendsNoEntries: change('send.entries', 'entries = []'),
  sendsOtherLog: sendWith('currentTerm, entries, commitIndex'),
  acceptsMismatch: without('append.reject'),
  refusesEntries: change('append.check', 'if true:'),
  cutsLog: change('append.conflict', 'if log.has(new.index):'),
  keepsConflict: without('append.delete'),
  appendsAgain: change('append.missing', 'if true:'),
  storesOther: change('append.append', 'log.append(Entry(currentTerm + 1, new.command))'),
  confirmsTooMuch: change('append.accept', 'reply(currentTerm, true, lastNew + 1)'),
  confirmsTooLittle: change('append.accept', 'reply(currentTerm, true, prevLogIndex)'),
  neverGoesBack: without('ack.back'),
  termUnsaved: without('adopt.persist'),
  entriesUnsaved: without('append.persist'),
  neverSaves: without('command.persist'),
  snapshotsUncommitted: takeWith('log.lastIndex, log.lastTerm, stateMachine.save()'),
  snapshotsOtherTerm: takeWith('lastApplied, 0, stateMachine.save()'),
  discardsUnsaved: editSnapshotCode({
    'take.persist': 'compactLog(lastApplied, snapshot.lastTerm)\ndisk.write(currentTerm, votedFor, log)',
  }),
  losesSnapshot: editSnapshotCode({ 'start.snapshot': null, 'start.compact': null }),
  installsOldSnapshot: SNAPSHOT_BUGS['installs an old snapshot'],
  ignoresSnapshot: editSnapshotCode({ 'install.old': 'if true:' }),
  retainsOther: SNAPSHOT_BUGS['keeps the entries after a conflict'],
  matchesTooMuch: change('lead.match', 'matchIndex[peer] = log.lastIndex'),
  commitsMinority: change('commit.index', 'n = log.lastIndex'),
  commitsOlderTerm: without('commit.oldTerm'),
  commitsUnsaved: editCode({
    'command.persist': 'disk.write(currentTerm, votedFor, log)',
    'commit.index': 'n = highestOnMajority(matchIndex, log.lastIndex)',
  }),
  commitsUnchecked: change('append.known', 'known = lastNew'),
  neverCommits: without('commit.set'),
  commitIndexFalls: change('election.leader', 'commitIndex = 0'),
  sendsOtherCommit: sendWith('prevLogTerm, entries, log.lastIndex'),
  hidesCommit: sendWith('prevLogTerm, entries, 0'),
  appliesUncommitted: change('apply.each', 'while lastApplied < log.lastIndex:'),
  lastAppliedFalls: change('election.leader', 'lastApplied = 0'),
  appliesAgain: change('election.leader', 'lastApplied = 0'),
  stateDiffers: change('apply.entry', 'result = ok'),
  startsEmpty: editSnapshotCode({ 'start.load': null }),
  neverApplies: without('append.apply'),
  snapshotsOtherState: takeWith('lastApplied, log.termAt(lastApplied), none'),
  savesOtherState: writeWith('Snapshot(snapshot.lastIndex, snapshot.lastTerm, none)'),
  answersEarly: change('command.client', 'respond(sender, ok)'),
  answersOther: editCode({ 'stepDown.respond': null, 'stepDown.forget': null }),
  refusesAppended: change('command.client', 'respond(sender, refused)'),
  neverAnswers: without('apply.respond'),
  neverRedirects: change('command.redirect', 'return'),
};

/** Tells the first deviation of this kind in the judge's tests, with its line. */
function tell(kind: string, code: string) {
  const subject = { code, raft: DEFAULT_SWITCHES };

  for (const name of listCodeTests(subject)) {
    const spec = scenarioToSpec(createTestRun(name, subject).scenario);
    const run = openClusterRun(spec);
    const checker = new DeviationChecker(spec, run);
    while (run.step < 1000 && run.advance(1_000_000)) checker.observe(run);

    const deviation = [...checker.deviations, ...checker.listOverdueDuties(Math.max(run.nowUs, 500_000))].find(
      (each) => each.kind === kind,
    );
    if (deviation === undefined) continue;

    const timeline = Timeline.of(spec);
    timeline.extendTo({ steps: deviation.step });
    const sentence = describeDeviation(deviation, formatAddress, messages);
    return `${deviation.isForbidden ? 'forbidden' : 'allowed'}: ${sentence} @ ${findDeviationLine(timeline, deviation)?.code}`;
  }
  return null;
}

it('finds each kind of deviation in a program with that mistake, and tells it at its line', () => {
  const told = Object.entries(MISTAKES).map(([kind, code]) => [kind, tell(kind, code)]);
  expect(told.map((row) => row.join(', ')).join('\n')).toMatchSnapshot();
  expect(told.filter(([, sentence]) => sentence === null)).toEqual([]);
});
