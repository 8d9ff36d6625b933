import { beforeAll, expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { describeFinding } from '#features/find-run/describe/code-finding.ts';
import { type CodeFinding, pickWorse } from '#features/find-run/model/code/finding.ts';
import { concludeJudgement, tryStoredRuns } from '#features/find-run/model/code/judge.ts';
import { findMissingName } from '#features/find-run/model/code/missing-name.ts';
import { runCodeTest } from '#features/find-run/model/code/run-test.ts';
import { type CodeTestName, listCodeTests } from '#features/find-run/model/code/tests.ts';
import { findDeviationLine } from '#languages/code/model/paths/deviation-line.ts';
import { DEFAULT_SWITCHES, pickSwitches } from '#raft/switches.ts';
import { interpreterPort } from '#scenario/code.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Deviation } from '#story/deviation-kinds.ts';
import { Timeline } from '#timeline/timeline.ts';
import { editDesign } from '../../../../languages/code/designs.ts';
import { editCode, HARMLESS_DEVIATION, RAFT_CODE } from '../../../../languages/code/programs.ts';
import { en } from '../../texts.ts';

beforeAll(interpreterPort.load);

const toSubject = (code: string) => ({ code, raft: DEFAULT_SWITCHES });
const runTest = (name: CodeTestName, code: string) => runToCompletion(runCodeTest(name, toSubject(code))).finding;

/** The leader's first request has a new entry, after which its voters refuse any other candidate. */
const APPENDS_NO_OP = editCode({ 'start.vote': null }, { noOpOnElection: true });

/** One vote is enough for a majority, so the last server's refusals do no harm. */
const REFUSES_AND_FALLS_SILENT = editCode({
  'tick.heartbeats': null,
  'vote.record': 'if me > max(peers):\n  return reply(currentTerm, false)\nvotedFor = candidateId',
});

const LEADS_BRIEFLY = editCode({
  'election.request': 'heartbeatTimer.start(1)',
  'tick.request': 'role = leader\nif len(votes) < 2:\n  role = follower',
});

const SAVES_APPLIED = editCode({
  'persistent.log': 'log = []\ndone = 0',
  'start.commit': 'commitIndex = disk.done',
  'start.applied': 'lastApplied = disk.done',
  'apply.next': 'lastApplied += 1\npersist()',
  'persist.write': 'disk.write(currentTerm, votedFor, log, lastApplied)',
});

it.each<[CodeTestName, string, string, string]>([
  ['olderTermEntry', 'unsafe', 'commitsOlderTerm', editDesign(1, ' and log.termAt(n) == currentTerm', '')],
  [
    'longOldLog',
    'unsafe',
    'votesForOlderLog',
    editDesign(1, 'fresh = ', 'fresh = lastLogIndex > log.lastIndex + 5 or '),
  ],
  ['shorterLog', 'unsafe', 'votesForOlderLog', editDesign(1, ' and lastLogIndex >= log.lastIndex', '')],
  ['evenSplit', 'unsafe', 'leadsUnelected', editDesign(3, ') > len(peers) + 1', ') >= len(peers) + 1')],
  ['lateRequests', 'unsafe', 'cutsLog', editDesign(1, ' and log.termAt(at) != e.term', '')],
  ['slowLeaderDisk', 'unsafe', 'commitsUnsaved', editDesign(2, 'acked, disk.lastIndex', 'acked, log.lastIndex')],
  ['logRepair', 'unsafe', 'answersOther', editDesign(1, 'for i in clients.keys():', 'for i in []:')],
  ['restarts', 'unsafe', 'startsEmpty', SAVES_APPLIED],
  ['slowVoteAndRestart', 'unsafe', 'losesState', APPENDS_NO_OP],
  ['firstElection', 'stuck', 'noHeartbeats', REFUSES_AND_FALLS_SILENT],
  ['firstElection', 'slower', 'keepsTimerOnVote', editCode({ 'vote.timer': null })],
  [
    'staleCandidate',
    'slower',
    'resetsTimerOnRefusal',
    editCode({ 'vote.stale': 'resetElectionTimer()\nif term < currentTerm:' }),
  ],
  ['deposedLeader', 'stuck', 'noTimer', editDesign(3, 'if role == leader:\n      wait()', 'pass')],
  [
    'oneCommand',
    'stuck',
    'neverAnswers',
    editCode({ 'heartbeats.timer': 'heartbeatTimer.start(1)', 'apply.respond': null }),
  ],
])('finds in the test %s that code is %s, because it %s', (test, kind, cause, code) => {
  expect(runTest(test, code)).toMatchObject({ kind, cause: { kind: cause } });
});

it('blames a leadership without votes that ends within its event, and not its end', () => {
  const { scenario, cause } = runTest('firstElection', LEADS_BRIEFLY) as CodeFinding;
  expect(cause).toMatchObject({ kind: 'leadsUnelected', isForbidden: false, values: { votes: 1, voters: 3 } });

  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: 100 });
  expect(cause && findDeviationLine(timeline, cause)?.code).toBe('role = leader');
});

/** The leader's election timer keeps running, and deposes it. Candidates also leave some requests unanswered, which does no harm. */
const RESIGNS = editCode({
  'lead.timer': null,
  'timeout.candidate': 'if role == leader:\n  return stepDown()\nif role == candidate:',
  'vote.newer': 'if role == candidate and term > currentTerm:\n  return adoptTerm(term)\nif term > currentTerm:',
  'append.stepDown': 'return stepDown()',
  'vote.timer': null,
});

it.each(['firstElection', 'splitVote', 'twoCandidates'] as const)(
  'blames leaders that keep stepping down in %s, and not an earlier refusal or silence',
  (test) => {
    const { scenario, cause } = runTest(test, RESIGNS) as CodeFinding;
    expect(cause?.kind).toBe('stepsDown');

    const timeline = Timeline.of(scenarioToSpec(scenario));
    const { step, server } = cause as Deviation;
    timeline.extendTo({ steps: step });
    const getRole = (at: number) => listRaftStates(timeline.worldAt(at)).find(({ id }) => id === server)?.role;
    expect([getRole(step - 1), getRole(step)]).toEqual(['leader', 'follower']);
  },
);

it('does not blame a leader that steps down because no majority replies', () => {
  const code = editCode({ 'append.accept': null }, { checkQuorum: true });
  const { finding } = runToCompletion(runCodeTest('steadyLeader', { code, raft: pickSwitches({ checkQuorum: true }) }));
  expect(finding).toMatchObject({ symptom: 'changingLeaders', cause: { kind: 'neverReplies' } });
});

it('blames no refused vote if elections succeed', () => {
  const code = editCode({
    'append.timer': null,
    'vote.record': 'if me == max(peers + [me]):\n  return reply(currentTerm, false)\nvotedFor = candidateId',
  });
  expect(runTest('steadyLeader', code)).toMatchObject({ symptom: 'changingLeaders', cause: { kind: 'keepsTimer' } });
});

it('does not pass a test that it has cut short', () => {
  const code = editCode({ 'ack.back': null });
  expect(runTest('oldLeaderAfterRestart', code)).toMatchObject({ kind: 'stuck', symptom: 'flood' });
});

it('calls code slower that resends forever after a late rejection', () => {
  const code = editCode({
    'ack.latest': 'if index > 0:',
    'ack.next': 'if index > matchIndex[sender]:\n  nextIndex[sender] = index + 1',
  });
  expect(runTest('lateRejection', code)).toMatchObject({ kind: 'slower', measure: 'messages' });
});

it('draws every timeout from its stated range', () => {
  const code = editCode({ 'timer.start': 'ms = randomTimeout()\nassert 150 <= ms <= 300\nelectionTimer.start(ms)' });
  expect(runToCompletion(tryStoredRuns(toSubject(code))).finding).toBeNull();
});

it('lets no stall of a single server hide another one', () => {
  const code = editCode({ 'written.commit': null, 'stepDown.timer': null });
  const single = runTest('singleServer', code);
  expect(single?.kind).toBe('stuck');
  expect(listCodeTests(toSubject(code)).at(-1)).toBe('singleServer');
  expect(pickWorse(single, runTest('deposedLeader', code))?.test).toBe('deposedLeader');
});

it('says that winning a term again after a restart fails a stricter check than the paper’s', () => {
  const finding = runTest(
    'restarts',
    editCode({ 'start.role': 'if votedFor == me:\n  becomeLeader()' }),
  ) as CodeFinding;
  expect(describeFinding(finding, en)).toContain(en.codeVerdict.winsTwice);
});

it('keeps a finding that does not rest on a missing name', () => {
  const finding = runTest('staleCandidate', editCode({ 'mayVote.behind': null }).replaceAll('votedFor', 'vote'));
  expect(finding?.kind).toBe('unsafe');
  expect(findMissingName(finding)).toBeUndefined();
  expect(findMissingName(runTest('oneCommand', RAFT_CODE.replaceAll('role', 'state')))).toBe('role');
});

it('warns of a forbidden step without harm, in a short run', () => {
  const stored = runToCompletion(tryStoredRuns(toSubject(HARMLESS_DEVIATION)));
  const { finding, observations } = runToCompletion(concludeJudgement(stored, stored));
  expect(finding).toBeNull();
  expect(observations.deviations).toMatchObject([{ kind: 'sendsOtherCommit' }]);
  expect(observations.deviations[0]?.step).toBeLessThan(6);
});
