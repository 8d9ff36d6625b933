import { readFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { getSolution } from '#features/build-raft/model/solution.ts';
import { LAST_STEP } from '#features/build-raft/model/step-numbers.ts';
import {
  BUILD_STEPS,
  findTeachingStep,
  getBuildStep,
  getStepSubject,
  getStepSuite,
} from '#features/build-raft/model/steps.ts';
import { describeFlaw } from '#features/find-run/command-line/judge-code.ts';
import { isFlawless, judgeCode, tryStoredRuns } from '#features/find-run/model/code/judge.ts';
import { listCodeTests } from '#features/find-run/model/code/tests.ts';
import { interpreterPort } from '#scenario/code.ts';
import { DESIGNS } from '../../languages/code/designs.ts';
import { compileOrThrow, RAFT_CODE } from '../../languages/code/programs.ts';
import { atLevel } from '../../level.ts';

beforeAll(interpreterPort.load);

const judge = (step: number, code: string) => runToCompletion(judgeCode(getStepSubject(step, code)));

it.each([
  [1, { symptom: 'noElection' }, 'ignoresTimeout'],
  [2, { symptom: 'noLeader' }, 'ignoresTerm'],
  [3, { symptom: 'changingLeaders' }, 'noHeartbeats'],
  [4, { violation: { invariant: 'electionSafety' } }, 'voteUnsaved'],
  [5, { symptom: 'notStored' }, 'neverAppends'],
  [6, { symptom: 'noCommit' }, 'neverCommits'],
  [7, { violation: { invariant: 'stateMachineSafety' } }, 'keepsConflict'],
  [8, { violation: { invariant: 'leaderCompleteness' } }, 'votesForOlderLog'],
  [9, { violation: { invariant: 'leaderCompleteness' } }, 'commitsOlderTerm'],
  [10, { violation: { invariant: 'electionSafety' } }, 'leadsUnelected'],
] as const)('step %i fails the previous solution with %j, and passes its own', (step, harm, kind) => {
  const { finding } = judge(step, getSolution(step - 1));
  expect(finding).toMatchObject({ ...harm, test: getBuildStep(step).tests[0], cause: { kind } });
  expect(findTeachingStep(kind)).toBeLessThanOrEqual(step);

  expect(compileOrThrow(getSolution(step))).toMatchObject({ isOwn: true, warnings: [] });
  expect(isFlawless(judge(step, getSolution(step)))).toBe(true);
});

it.each([['the listing', RAFT_CODE], ...DESIGNS])(
  'passes %s in the last step, and in the early tests of the others',
  (_, code) => {
    expect(isFlawless(judge(LAST_STEP - 1, code))).toBe(true);

    const run = atLevel('release') ? judgeCode : tryStoredRuns;
    const { finding, observations } = runToCompletion(run(getStepSubject(LAST_STEP, code)));
    expect(finding).toBeNull();
    expect(observations.deviations).toEqual([]);
  },
);

it('fails a step for a forbidden step that it teaches, even without harm', () => {
  const code = getSolution(1).replace('  votedFor = me\n', '');
  const judgement = judge(1, code);
  expect(judgement).toMatchObject({ finding: null, observations: { deviations: [{ kind: 'startsBadly' }] } });
  expect(isFlawless(judgement)).toBe(false);
});

/** Returns a step's solution with a mistake. */
function change(step: number, text: string | RegExp, replacement: string): string {
  const code = getSolution(step).replace(text, replacement);
  expect(code).not.toBe(getSolution(step));
  return code;
}

it.each([
  {
    step: 1,
    edit: ['log.lastIndex, log.lastTerm', 'log.lastTerm, log.lastIndex'],
    says: 'lastLogIndex 1 and lastLogTerm 3, but its log ends at index 3 with term 1',
    at: 'RequestVote(',
  },
  {
    step: 1,
    edit: ['  votedFor = me\n', ''],
    says: 'an election without voting for itself.',
    at: 'on electionTimeout',
  },
  {
    step: 1,
    edit: [/ {2}currentTerm (\+= 1|= currentTerm \+ 1)\n/, ''],
    says: 'an election without incrementing its term.',
    at: 'on electionTimeout',
  },
  { step: 1, edit: ['(currentTerm, me', '(currentTerm - 1, me'], says: 'votes with term 0', at: 'RequestVote(' },
  { step: 2, edit: ['  votedFor = candidateId\n', ''], says: 'not remember its vote', at: 'reply(currentTerm, true)' },
  { step: 2, edit: ['votes = [me]', 'votes.append(me)'], says: 'Votes from an earlier election', at: 'role = leader' },
  {
    step: 3,
    edit: ['return reply(currentTerm, false, p', 'reply(currentTerm, false, p'],
    says: 'accepts a request from term 1',
    at: 'reply(currentTerm, true, 0)',
  },
  {
    step: 3,
    edit: [/( {2}resetElectionTimer\(\)\n)( {2}if role == leader:\n {4}return\n)/, '$2$1'],
    says: 'without a running election timer',
    at: 'on AppendEntriesReply',
  },
  {
    step: 4,
    edit: [/( {2}persist\(\)\n)( {2}resetElectionTimer\(\)\n {2}reply\(currentTerm, true\)\n)/, '$2$1'],
    says: 'S2 grants S1 a vote that is not on its disk',
    at: 'reply(currentTerm, true)',
  },
  {
    step: 5,
    edit: ['  persist()\n  lastNew', '  lastNew'],
    says: 'acknowledges entries that are not on its disk',
    at: 'reply(currentTerm, true, lastNew)',
  },
  {
    step: 5,
    edit: [
      /(if role == leader:\n) {4}broadcast\(\)/,
      `$1    heartbeatTimer.start(heartbeatInterval)
    for peer in peers:
      send(peer, AppendEntries(currentTerm, me, 0, 0, [], 0))`,
    ],
    says: 'does not send',
    at: '0, 0, [], 0',
  },
  {
    step: 6,
    edit: ['min(leaderCommit, lastNew)', 'min(leaderCommit, log.lastIndex)'],
    says: 'further than the request allows',
    at: 'commitIndex =',
  },
  {
    step: 7,
    edit: ['max(1, nextIndex[sender] - 1)', 'nextIndex[sender] - 1'],
    says: 'must be at least 1',
    at: 'nextIndex[sender] - 1',
  },
] as const)('step $step says “$says” at the faulty line', ({ step, edit: [text, replacement], says, at }) => {
  const code = change(step, text, replacement);
  const flaw = describeFlaw(judge(step, code)).join('\n');
  expect(flaw).toContain(says);

  const line = Number(/line (\d+)/i.exec(flaw)?.[1]);
  expect(code.split('\n')[line - 1]).toContain(at);
});

it('gives the last step no test that the whole judge lacks', () => {
  const known = listCodeTests({ code: getSolution(LAST_STEP) });
  expect(getStepSuite(LAST_STEP).tests.filter(({ name }) => !known.includes(name))).toEqual([]);
});

it('passes a commit index that falls, with a warning', () => {
  const judgement = judge(7, change(7, 'max(commitIndex, index)', 'index'));
  expect(isFlawless(judgement)).toBe(true);
  expect(judgement.observations.warnings).toMatchObject([{ kind: 'commitIndexFalls' }]);
  expect(judge(7, getSolution(7)).observations.warnings).toEqual([]);
});

it('passes a leader that ignores the term of a reply, with a warning', () => {
  const code = getSolution(3).replace(/(?<=on AppendEntriesReply.*\n)(?: {2}.*\n?)+/, '  pass\n');
  const judgement = judge(3, code);

  expect(isFlawless(judgement)).toBe(true);
  expect(judgement.observations.warnings).toMatchObject([{ kind: 'ignoresReplyTerm' }]);
  expect(judge(3, getSolution(3)).observations.warnings).toEqual([]);
});

it('passes a follower that ignores a client, with a warning', () => {
  const judgement = judge(5, change(5, 'return redirect(sender, currentLeader)', 'return'));
  expect(isFlawless(judgement)).toBe(true);
  expect(judgement.observations.warnings).toMatchObject([{ kind: 'neverRedirects', server: 2 }]);
});

it.each(atLevel('release') ? [2, LAST_STEP] : [2])(
  'step %i lets a server ignore vote requests just after its start',
  (step) => {
    const code = change(LAST_STEP, '  votes = []', '  isNew = true\n  votes = []')
      .replace('on start():\n', '$&  heartbeatTimer.start(100)\n')
      .replace('on heartbeatTimeout():\n', '$&  isNew = false\n')
      .replace(/on RequestVote\(.*\n/, '$&  if isNew and role == follower:\n    return\n');
    expect(isFlawless(judge(step, code))).toBe(true);
  },
);

it('links each step to a section of the article', () => {
  const headings = readFileSync('src/features/article/article.md', 'utf8').match(/(?<=^## )[\w ]+/gm) ?? [];
  const anchors = headings.map((heading) => heading.toLowerCase().replaceAll(' ', '-'));
  expect(BUILD_STEPS.filter(({ article }) => !anchors.includes(article))).toEqual([]);
});
