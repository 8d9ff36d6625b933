import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { runToCompletion, withProgress } from '#base/job.ts';
import { omit } from '#base/omit.ts';
import type { CodeFinding } from '#features/find-run/model/code/finding.ts';
import { startJudgement, tryStoredRuns } from '#features/find-run/model/code/judge.ts';
import { findFailure } from '#features/find-run/model/code/monitored-run.ts';
import { runCodeTest } from '#features/find-run/model/code/run-test.ts';
import { searchCode } from '#features/find-run/model/code/search-code.ts';
import { simplifyFinding } from '#features/find-run/model/code/simplify.ts';
import { StepAllowance } from '#features/find-run/model/code/step-allowance.ts';
import { listGaps } from '#languages/code/model/gaps.ts';
import { isGuaranteeViolation } from '#languages/driver/model/guarantees.ts';
import { compileIfValid } from '#languages/script/model/transcription/transcribe.ts';
import { pickSwitches } from '#raft/switches.ts';
import { interpreterPort } from '#scenario/code.ts';
import { DEMONSTRATIONS } from '#scenario/library/demonstrations.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { Timeline } from '#timeline/timeline.ts';
import { CORRECT_VARIATIONS, editCode, RAFT_CODE, withCode } from '../../../../languages/code/programs.ts';
import { atLevel } from '../../../../level.ts';

beforeAll(interpreterPort.load);

const toSubject = (code: string, raft = {}) => ({ code, raft: pickSwitches(raft) });
const judge = (code: string, raft = {}) => runToCompletion(tryStoredRuns(toSubject(code, raft)));

/** The harm of a violation or a crash shows in a plain replay, and Raft does none with the same actions. */
function expectReplay(finding: CodeFinding | null) {
  const { kind, scenario, step } = JSON.parse(JSON.stringify(finding)) as CodeFinding;
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: step });

  expect(timeline.violations.some((violation) => violation.step === step)).toBe(kind === 'unsafe');
  expect(timeline.eventsOf(step).some(({ fact }) => fact.type === 'CodeFailed')).toBe(kind === 'crashes');
  expect(runToCompletion(findFailure(omit(scenario, 'code'), step + 100))).toBeNull();
}

it.each<[Record<string, string | null>, object]>([
  [{ 'append.persist': null }, { kind: 'unsafe' }],
  [{ 'vote.persist': null }, { kind: 'unsafe' }],
  [{ 'vote.record': 'persist()', 'vote.persist': 'votedFor = candidateId' }, { kind: 'unsafe' }],
  [{ 'election.votes': null }, { kind: 'unsafe' }],
  [{ 'lead.match': null }, { kind: 'unsafe' }],
  [{ 'stepDown.forget': null }, { kind: 'unsafe' }],
  [
    { 'commit.index': 'stored = sorted(matchIndex.values() + [disk.lastIndex])\nn = stored[len(stored) // 2 + 1]' },
    { kind: 'unsafe' },
  ],
  [{ 'commit.index': 'n = highestOnMajority(matchIndex, log.lastIndex)' }, { kind: 'unsafe' }],
  [
    {
      'commit.index': [
        'stored = [matchIndex[p] for p in peers] + [disk.lastIndex]',
        'n = 0',
        'most = 0',
        'for index in stored:',
        '  copies = len([other for other in stored if other == index])',
        '  if copies > most:',
        '    most = copies',
        '    n = index',
      ].join('\n'),
    },
    { kind: 'unsafe' },
  ],
  [{ 'ack.latest': 'if true:' }, { kind: 'crashes' }],
  [{ 'start.timer': 'log.at(1)' }, { kind: 'crashes', step: 0 }],
  [{ 'upToDate.byIndex': 'return lastLogIndex > log.lastIndex' }, { kind: 'stuck', symptom: 'noLeader' }],
  [{ 'adopt.vote': null }, { kind: 'stuck', symptom: 'noLeader' }],
  [{ 'stepDown.timer': null }, { kind: 'stuck', test: 'deposedLeader' }],
  [{ 'tick.heartbeats': null }, { kind: 'stuck', symptom: 'changingLeaders' }],
  [{ 'append.commit': null }, { kind: 'stuck', symptom: 'notApplied', servers: [2, 3] }],
  [{ 'timeout.again': null }, { kind: 'stuck', test: 'splitVote' }],
  [{ 'apply.respond': null }, { kind: 'stuck', symptom: 'noAnswer' }],
  [{ 'adopt.persist': null }, { kind: 'stuck', test: 'oldLeaderAfterRestart' }],
  [{ 'ack.known': 'if not isAwaited:' }, { kind: 'slower', test: 'slowNetwork' }],
  [{ 'vote.stale': 'resetElectionTimer()\nif term < currentTerm:' }, { kind: 'slower', test: 'staleCandidate' }],
  [{ 'command.replicate': null }, { kind: 'slower', measure: 'answerMs' }],
])('judges %j as %j', (changes, expected) => {
  const { finding } = judge(editCode(changes));
  expect(finding).toMatchObject(expected);
  expectReplay(finding);
});

it.each([
  ['firstElection', { 'ack.nothingNew': 'for i in range(40):\n  sendHeartbeats()' }, 'flood'],
  ['catchUp', { 'ack.back': null }, 'noCommit'],
] as const)('calls code stuck that sends ever more messages in %s', (test, changes, symptom) => {
  const { finding } = runToCompletion(runCodeTest(test, toSubject(editCode(changes))));
  expect(finding).toMatchObject({ kind: 'stuck', symptom });
});

it.each([{}, { noOpOnElection: true, conflictHint: true, preVote: true, checkQuorum: true }])(
  'finds nothing in Raft itself, and fails a server that does nothing in every test: %j',
  (switches) => {
    expect(judge(editCode({}, switches), switches).finding).toBeNull();

    // A test can fail only where Raft passes it.
    const { tests } = judge('on start():\n  pass', switches);
    expect(tests.filter(({ finding }) => finding?.kind !== 'stuck')).toEqual([]);
  },
);

it.each(
  Object.entries({
    // At every level, no-false-accusation.slow.test.ts plays these variations in random runs.
    ...(atLevel('release') && CORRECT_VARIATIONS),
    'starts nextIndex after commitIndex': editCode({ 'lead.next': 'nextIndex[peer] = commitIndex + 1' }),
    'waits four times as long': editCode({ 'timer.start': 'electionTimer.start(4 * randomTimeout())' }),
  }),
)('calls code that %s slower at worst', (_, code) => {
  expect([undefined, 'slower']).toContain(judge(code).finding?.kind);
});

it('finds every diff unsafe whose demonstration violates a guarantee', () => {
  const verdicts = new Map<string, string | undefined>();

  for (const { rule, script, scenario } of DEMONSTRATIONS) {
    const spec = scenarioToSpec(scenario ?? (runToCompletion(compileIfValid(script))?.scenario as Scenario));
    if (listGaps(spec).length > 0) continue;

    const timeline = Timeline.of(spec);
    timeline.extendTo({ steps: spec.script?.lines.at(-1)?.lastStep ?? 500 });
    if (timeline.violations.some(isGuaranteeViolation))
      verdicts.set(rule, judge(withCode(spec).code?.text ?? '', spec.raft).finding?.kind);
  }

  expect(verdicts.size).toBeGreaterThan(15);
  expect([...verdicts].filter(([, kind]) => kind !== 'unsafe')).toEqual([]);
});

it('opens a counterexample at the unsaved vote that gets lost', () => {
  const { scenario, cause } = judge(editCode({ 'persist.write': 'disk.write(currentTerm, log)' }))
    .finding as CodeFinding;
  expect(scenario.script?.text).toContain('S3 restarts');
  expect(cause).toMatchObject({ kind: 'voteUnsaved', server: 3 });
});

describe('the user’s own run', () => {
  it('shows a harm that needs its cluster', () => {
    const code = editCode({ 'lead.timer': 'if len(peers) == 6:\n  log.at(0)' });
    const ownRun: Scenario = { raftlight: 1, servers: 7, code };
    const { finding } = runToCompletion(tryStoredRuns(toSubject(code), ownRun));
    expect(finding).toMatchObject({ kind: 'crashes', scenario: { servers: 7 } });
  });

  it('does not blame the code for a lost disk', () => {
    const text = 'S1 wins with S3\nS3 loses its disk\nS3 restarts\nS2 wins with S3';
    const ownRun = runToCompletion(compileIfValid(text, RAFT_CODE))?.scenario as Scenario;
    expect(runToCompletion(findFailure(ownRun, 100))?.kind).toBe('unsafe');
    expect(runToCompletion(tryStoredRuns(toSubject(RAFT_CODE), ownRun)).finding).toBeNull();
  });
});

describe('the search', () => {
  const search = (code: string) => searchCode({ ...startJudgement(toSubject(code)), seed: 1, known: null });

  it('finds the same violation each time, which becomes a script under the code', () => {
    const code = editCode({ 'vote.record': null });
    const result = runToCompletion(search(code));
    expect(runToCompletion(search(code))).toEqual(result);

    const simplified = runToCompletion(simplifyFinding(result.finding as CodeFinding));
    expect(simplified).toMatchObject({ kind: 'unsafe', scenario: { code } });
    expect(simplified.scenario.script?.lines.length).toBeLessThan(6);
    expectReplay(simplified);
  });

  it.each([
    ['crashes', { 'vote.refuseStale': 'log.at(0)' }],
    ['stuck', { 'count.win': null }],
  ])('reports the verdict %s before it ends', (kind, changes) => {
    let finding: CodeFinding | null = null;
    for (const report of search(editCode(changes))) {
      finding = report().finding;
      if (finding !== null) break;
    }

    expect(finding?.kind).toBe(kind);
    expectReplay(finding);
  });
});

it('counts the same steps each time, whatever else runs while the judging is suspended', () => {
  const alone = new StepAllowance();
  runToCompletion(tryStoredRuns(toSubject(RAFT_CODE), undefined, alone));

  const interrupted = new StepAllowance();
  const other = tryStoredRuns(toSubject(editCode({ 'command.replicate': null })));
  runToCompletion(withProgress(tryStoredRuns(toSubject(RAFT_CODE), undefined, interrupted), () => other.next()));

  expect(alone.spentSteps).toBeGreaterThan(0);
  expect(interrupted.spentSteps).toBe(alone.spentSteps);
});

it('finds nothing in the listing of earlier versions, which keeps each voter’s first answer', () => {
  const { finding, observations } = judge(readFileSync('test/compat/programs/listing.py', 'utf8'));

  expect(finding).toBeNull();
  expect(observations.deviations).toEqual([]);
});
