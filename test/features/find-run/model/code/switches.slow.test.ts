import { beforeAll, expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { listSuggestedSwitches } from '#features/find-run/model/code/implemented-switches.ts';
import { tryStoredRuns } from '#features/find-run/model/code/judge.ts';
import { createObservations } from '#features/find-run/model/code/observations.ts';
import { runCodeTest } from '#features/find-run/model/code/run-test.ts';
import { planTests } from '#features/find-run/model/code/suite.ts';
import { SWITCH_TESTS } from '#features/find-run/model/code/switch-tests.ts';
import { type CodeTestName, listCodeTests } from '#features/find-run/model/code/tests.ts';
import { EDITABLE_SWITCHES } from '#languages/code/model/source/switches.ts';
import { pickSwitches } from '#raft/switches.ts';
import { interpreterPort } from '#scenario/code.ts';
import { DESIGNS } from '../../../../languages/code/designs.ts';
import {
  CORRECT_PRE_VOTE_VARIATIONS,
  CORRECT_VARIATIONS,
  editCode,
  RAFT_CODE,
} from '../../../../languages/code/programs.ts';

beforeAll(interpreterPort.load);

type Changes = Record<string, string | null>;

const FLAGS = EDITABLE_SWITCHES.filter((name) => name !== 'snapshots');
const ALL_ON = Object.fromEntries(FLAGS.map((name) => [name, true]));
const SETTINGS = [...FLAGS.map((name) => ({ [name]: true })), ALL_ON];

const toSubject = (code: string, switches = {}) => ({ code, raft: pickSwitches(switches) });
const editUnder = (switches: object, changes: Changes = {}) => toSubject(editCode(changes, switches), switches);

const ASKS_WOULD_VOTE = 'if not wouldVoteFor(term, candidateId, lastLogIndex, lastLogTerm):';
const CLEARS_VOTE = { 'append.stepDown': 'stepDown()\nvotedFor = none\npersist()' };
const DROPS_OLD_TERMS = { 'preVote.check': `if term < currentTerm:\n  return\n${ASKS_WOULD_VOTE}` };

it.each([
  ['clears its vote when it follows the leader again', CLEARS_VOTE, 'unsafe', 'forgetsVote'],
  ['drops the pre-vote requests of older terms', DROPS_OLD_TERMS, 'stuck', 'neverReplies'],
])('judges PreVote code that %s', (_, changes, kind, cause) => {
  const { finding } = runToCompletion(tryStoredRuns(editUnder({ preVote: true }, changes)));
  expect(finding).toMatchObject({ kind, cause: { kind: cause } });
});

it.each<[CodeTestName, string, Changes, string]>([
  ['commitWithoutCommand', 'noOpOnElection', { 'noOp.persist': null }, 'slower'],
  ['longGap', 'conflictHint', { 'hint.short': 'return Hint(none, commitIndex + 1)' }, 'slower'],
  ['longConflict', 'conflictHint', { 'hint.term': null }, 'slower'],
  ['longConflict', 'conflictHint', { 'skip.shared': null }, 'slower'],
  ['disruptiveServer', 'preVote', { 'would.hasLeader': null }, 'slower'],
  ['minorityReturns', 'preVote', { 'preCount.ignore': null }, 'slower'],
  ['preCandidateKeepsVote', 'preVote', { 'poll.leader': 'votedFor = none' }, 'unsafe'],
  ['preCandidateKeepsVote', 'preVote', { 'append.candidate': 'if role == candidate:' }, 'slower'],
  ['termsApart', 'preVote', { 'preReply.adopt': null }, 'stuck'],
  ['latePreVote', 'preVote', { 'preReply.stale': 'if role != preCandidate:' }, 'slower'],
  ['deafPreCandidate', 'preVote', { 'preVote.grant': 'resetElectionTimer()\nreply(term, true)' }, 'slower'],
  ['lostPreVotes', 'preVote', { 'tick.preRequest': null }, 'slower'],
  ['deafLeader', 'checkQuorum', { 'quorum.stepDown': null }, 'slower'],
  ['entriesBeforeSnapshot', 'snapshots', { 'append.skip': null }, 'unsafe'],
  ['entriesBeforeSnapshot', 'snapshots', { 'append.covered': 'isCovered = false' }, 'stuck'],
  ['restartAfterInstall', 'snapshots', { 'install.snapshot': null }, 'unsafe'],
  ['oldLeaderSnapshot', 'snapshots', { 'install.rejectStale': null }, 'slower'],
])('finds in the test %s, under %s, that %j is %s', (test, name, changes, kind) => {
  const subject = editUnder({ [name]: true }, changes);
  expect(listCodeTests(subject)).toContain(test);
  expect(runToCompletion(runCodeTest(test, subject)).finding?.kind).toBe(kind);
});

it.each(FLAGS)('has tests for %s, which are played only under it', (name) => {
  const basic = listCodeTests(toSubject(editCode({}, { [name]: true })));
  expect(basic.filter((test) => test in SWITCH_TESTS)).toEqual([]);
  expect(listCodeTests(editUnder({ [name]: true })).length).toBeGreaterThan(basic.length);
});

it.each([...SETTINGS, { ...ALL_ON, snapshots: true }])('finds nothing in the listing under %j', (switches) => {
  const { finding, observations } = runToCompletion(tryStoredRuns(editUnder(switches)));
  expect([finding, observations.deviations]).toEqual([null, []]);
});

it.each([...DESIGNS, ...Object.entries({ ...CORRECT_VARIATIONS, ...CORRECT_PRE_VOTE_VARIATIONS })])(
  'calls correct code slower at worst in the tests of the switches: %s',
  (_, code) => {
    const subject = toSubject(code, ALL_ON);
    const observations = createObservations(subject);

    for (const test of listCodeTests(subject).filter((name) => name in SWITCH_TESTS))
      expect([undefined, 'slower'], test).toContain(
        runToCompletion(runCodeTest(test, subject, observations)).finding?.kind,
      );
    expect(observations.deviations).toEqual([]);
  },
);

it('asks no more of a program with snapshots in an exercise than the snapshots’ basic rules', () => {
  const suite = { tests: [], excused: [], isComplete: true };
  const names = planTests({ ...editUnder({ snapshots: true }), suite }).map(({ name }) => name);
  expect(names).toContain('installSnapshot');
  expect(names).not.toContain('entriesBeforeSnapshot');
});

it.each(FLAGS)('suggests %s for code with its lines, unless it is on', (name) => {
  const code = editCode({}, { [name]: true });
  expect(listSuggestedSwitches(toSubject(code))).toEqual([name]);
  expect(listSuggestedSwitches(toSubject(code, { [name]: true }))).toEqual([]);
  expect(listSuggestedSwitches({ ...toSubject(code), suite: { tests: [], excused: [], isComplete: true } })).toEqual(
    [],
  );
});

it('suggests no switch for basic Raft, or for a voter that trusts its leader', () => {
  const trusts = editCode({ 'vote.newer': 'if hasRecentContact():\n  return\nif term > currentTerm:' });
  expect([RAFT_CODE, trusts].flatMap((code) => listSuggestedSwitches(toSubject(code)))).toEqual([]);
});
