import { beforeAll, expect, it } from 'vitest';
import { runToCompletion, withProgress } from '#base/job.ts';
import { omit } from '#base/omit.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { startJudgement, tryStoredRuns } from '#features/find-run/model/code/judge.ts';
import { drawRandomTest, playRandomTest, toScenario } from '#features/find-run/model/code/random-tests.ts';
import { MAX_JUDGING_STEPS, StepAllowance } from '#features/find-run/model/code/step-allowance.ts';
import { DeviationChecker } from '#languages/code/model/deviations/checker.ts';
import { pickSwitches } from '#raft/switches.ts';
import { interpreterPort } from '#scenario/code.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { DESIGNS } from '../../../../languages/code/designs.ts';
import { CORRECT_SNAPSHOT_VARIATIONS, CORRECT_VARIATIONS, editCode } from '../../../../languages/code/programs.ts';
import { firstSeed, sampleSize } from '../../../../level.ts';

beforeAll(interpreterPort.load);

const EVENTS = sampleSize(2000, 200_000, 5000);
const SWITCHES = [
  {},
  { noOpOnElection: true },
  { conflictHint: true },
  { preVote: true },
  { checkQuorum: true },
  { snapshotEntries: 3 },
];
const ALL_SETTINGS = [...SWITCHES, Object.assign({}, ...SWITCHES) as object];

const toSubject = (code: string, switches = {}) => ({ code, raft: pickSwitches(switches) });

function expectCleanRandomRuns(code: string, switches = {}) {
  const { subject, observations } = startJudgement(toSubject(code, switches));
  let events = 0;
  const countEvent = () => events++;

  for (let number = 0; events < EVENTS; number++) {
    const test = drawRandomTest(subject, firstSeed(2), number);
    const finding = runToCompletion(withProgress(playRandomTest(test, observations), countEvent));
    expect(finding && omit(finding, 'scenario'), `test ${number}`).toBeNull();
    expect(
      observations.deviations.map((each) => omit(each, 'scenario')),
      `test ${number}`,
    ).toEqual([]);
  }
}

it.each(ALL_SETTINGS)('finds no forbidden step in the engine under %j', (switches) => {
  const subject = toSubject(editCode({}, switches), switches);

  for (let number = 0, events = 0; events < EVENTS; number++) {
    const spec = scenarioToSpec(omit(toScenario(drawRandomTest(subject, firstSeed(2), number)), 'code'));
    const run = openClusterRun(spec);
    const checker = new DeviationChecker(spec, run);
    while (run.advance(2_500_000)) checker.observe(run);

    expect(checker.deviations.filter(({ isForbidden }) => isForbidden)).toEqual([]);
    events += run.step;
  }
});

it.each(ALL_SETTINGS)('finds neither harm nor a forbidden step in the listing under %j', (switches) => {
  expectCleanRandomRuns(editCode({}, switches), switches);
});

it.each(Object.entries({ ...CORRECT_VARIATIONS, ...CORRECT_SNAPSHOT_VARIATIONS }))(
  'finds neither harm nor a forbidden step in a listing that %s',
  (_, code) => {
    expectCleanRandomRuns(code);
  },
);

it.each([...DESIGNS])('finds neither harm nor a forbidden step in %s', (_, code) => {
  const allowance = new StepAllowance();
  const { finding, observations } = runToCompletion(tryStoredRuns(toSubject(code), undefined, allowance));
  expect(allowance.spentSteps).toBeLessThan(MAX_JUDGING_STEPS / 80);
  expect([undefined, 'slower']).toContain(finding?.kind);
  expect(observations.deviations.map(({ kind }) => kind)).toEqual([]);
  expectCleanRandomRuns(code);
});
