import { readFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { runToCompletion } from '#base/work.ts';
import { getSolution } from '#features/build-raft/model/solution.ts';
import {
  BUILD_STEPS,
  findTeachingStep,
  getBuildStep,
  getStepSubject,
  LAST_STEP,
} from '#features/build-raft/model/steps.ts';
import { isFlawless, judgeCode, tryStoredRuns } from '#features/find-run/model/code/judge.ts';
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
  'passes %s in the last step, which includes all others',
  (_, code) => {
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

it('links each step to a section of the article', () => {
  const headings = readFileSync('src/features/article/article.md', 'utf8').match(/(?<=^## )[\w ]+/gm) ?? [];
  const anchors = headings.map((heading) => heading.toLowerCase().replaceAll(' ', '-'));
  expect(BUILD_STEPS.filter(({ article }) => !anchors.includes(article))).toEqual([]);
});
