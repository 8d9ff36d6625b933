import { beforeAll, expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { findCauseOfViolation } from '#languages/code/model/deviations/cause.ts';
import { DeviationChecker } from '#languages/code/model/deviations/checker.ts';
import { compileIfValid } from '#languages/script/model/transcription/transcribe.ts';
import { interpreterPort } from '#scenario/code.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { editCode, RAFT_CODE } from '../programs.ts';

beforeAll(interpreterPort.load);

function check(scenario: Scenario, lastStep = scenario.script?.lines.at(-1)?.lastStep ?? 150) {
  const spec = scenarioToSpec(scenario);
  const run = openClusterRun(spec);
  const checker = new DeviationChecker(spec, run);
  while (run.step < lastStep && run.advance()) checker.observe(run);

  const forbidden = checker.deviations.filter(({ isForbidden }) => isForbidden);
  return { checker, forbidden, duties: checker.listOverdueDuties(run.nowUs) };
}

const checkScript = (lines: string[], code: string) =>
  check(runToCompletion(compileIfValid(lines.join('\n'), code))?.scenario as Scenario);

it('blames the unsaved vote of the server that restarts, and not an earlier one', () => {
  const lines = ['S1 wins', 'S2 wins with S3', 'S3 restarts'];
  const { checker, forbidden } = checkScript(lines, editCode({ 'vote.persist': null }));
  expect(forbidden[0]).toMatchObject({ kind: 'voteUnsaved', server: 2, term: 1 });

  const cause = findCauseOfViolation(checker, { stage: 'election', servers: [1, 2], term: 2 });
  expect(cause).toMatchObject({ kind: 'voteUnsaved', server: 3, term: 2, values: { peer: 2 } });
});

it('does not blame a commit for an election', () => {
  const { checker, forbidden } = checkScript(
    ['S1 wins', 'S1 appends x=1'],
    editCode({ 'commit.index': 'n = log.lastIndex' }),
  );
  expect(forbidden).toMatchObject([{ kind: 'commitsMinority' }]);
  expect(findCauseOfViolation(checker, { stage: 'election', servers: [1] })).toBeNull();
});

it('lets a server repeat its vote after its log has grown', () => {
  const code = editCode({ 'mayVote.checkLog': 'if votedFor == none and not isUpToDate(lastLogIndex, lastLogTerm):' });
  const { forbidden } = check({
    raftlight: 1,
    servers: 3,
    timers: { scriptMs: { S1: [10] } },
    network: { links: [{ from: 'S1', to: 'S2', scriptMs: [250] }] },
    actions: [
      { at: 0, do: 'crash', server: 'S3' },
      { at: 120, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' },
    ],
    code,
  });
  expect(forbidden).toEqual([]);
});

it('reports a duty from the step at which it arose, and forbids nothing for it', () => {
  const actions = [{ at: 400, do: 'submit', client: 'C1', command: 'set x 1', server: 'leader' }] as const;
  const scenario = { raftlight: 1, servers: 3, actions } as const;
  expect(check({ ...scenario, code: RAFT_CODE }).duties).toEqual([]);

  const code = editCode({ 'commit.set': null });
  const { forbidden, duties } = check({ ...scenario, code });
  expect(forbidden).toEqual([]);
  expect(duties).toMatchObject([{ kind: 'neverCommits', values: { index: 1 } }]);
  expect(check({ ...scenario, code }, 300).duties).toEqual(duties);
});

it.each(['role', 'votedFor', 'commitIndex', 'lastApplied', 'currentTerm'])(
  'skips the checks that read a missing %s',
  (name) => {
    const actions = [{ at: 400, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' }] as const;
    const code = RAFT_CODE.replaceAll(name, 'renamed').replace('and term == renamed', '');
    expect(check({ raftlight: 1, servers: 3, actions, code }).forbidden).toEqual([]);
  },
);
