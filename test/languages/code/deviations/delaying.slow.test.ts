import { beforeAll, expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { scoreProgram } from '#features/build-raft/model/score.ts';
import { judgeCode } from '#features/find-run/model/code/judge.ts';
import { DEFAULT_SWITCHES } from '#raft/switches.ts';
import { interpreterPort } from '#scenario/code.ts';
import { editCode } from '../programs.ts';

beforeAll(interpreterPort.load);

const REJECT = 'return reply(currentTerm, false, prevLogIndex)';
const RESET = 'if role != leader:\n  resetElectionTimer()';

function judge(code: string, isDone: (kinds: string[]) => boolean) {
  const judging = judgeCode({ code, raft: DEFAULT_SWITCHES });
  for (;;) {
    const { value, done } = judging.next();
    if (done === true || isDone(value.observations.deviations.map(({ kind }) => kind))) return value;
  }
}

it.each([
  [
    'leaderIgnoresTerm',
    editCode({ 'vote.newer': 'if role == leader:\n  return reply(currentTerm, false)\nif term > currentTerm:' }),
  ],
  ['resetsTimerOnOldTerm', editCode({ 'append.rejectStale': `${RESET}\n${REJECT}` })],
  [
    'staysCandidate',
    editCode({ 'append.stepDown': `if log.termAt(prevLogIndex) != prevLogTerm:\n  ${REJECT}\nstepDown()` }),
  ],
])('warns of %s, which costs no step of the lab', (kind, code) => {
  const { observations } = judge(code, (kinds) => kinds.length > 0);
  expect(observations.deviations).toMatchObject([{ kind }]);
  expect(runToCompletion(scoreProgram(code, 3)).passedStep).toBe(3);
});

it('names the reset of the timer as the cause of a stall, and not the missing reply', () => {
  const { finding } = judge(editCode({ 'append.rejectStale': `${RESET}\nreturn` }), () => false);
  expect(finding).toMatchObject({ kind: 'stuck', cause: { kind: 'resetsTimerOnOldTerm' } });
});
