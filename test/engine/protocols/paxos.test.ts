import { describe, expect, it } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterAction } from '#engine/cluster/types.ts';
import { actionAtMs } from '../safety/spec.ts';
import { listChosenValues, paxosSpec, processOrder } from './paxos-runs.ts';
import { simulateProtocol, simulateScenario } from './support.ts';

describe('paxos', () => {
  it('asks for promises first, and only then for a value', async () => {
    const run = await simulateProtocol('paxos', null, 100);
    expect(run.sent('PREPARE 1')).toEqual(['20 S1>S2', '20 S1>S3']);
    expect(run.sent('PROMISE 1')).toEqual(['35 S2>S1']);
    expect(run.sent('ACCEPT 1')).toEqual(['50 S1>S2', '50 S1>S3']);
    expect(run.sent('ACCEPTED 1')).toEqual(['65 S2>S1']);
    expect(run.values('chosen', 100)).toEqual(['x=1', 'x=1', null]);
  });

  it('makes a later proposer take over what may have been chosen, also after a restart', async () => {
    const run = await simulateProtocol('paxos', null, 300);
    expect(run.processEvents('promisesAndReports', 'adopts')).toEqual(['165 S2 promisesAndReports', '180 S3 adopts']);
    expect(run.values('accepted', 300)).toEqual([
      [1, 'x=1'],
      [3, 'x=1'],
      [3, 'x=1'],
    ]);
    const forgetful = await simulateProtocol('paxos', 'off', 300);
    expect(forgetful.values('chosen', 300)).toEqual(['x=1', 'x=2', 'x=2']);
  });

  it('announces the proposed value even if the proposer forgets that it has accepted it', async () => {
    const actions = [
      { at: 0, do: 'act', server: 'S1', what: 'propose a' },
      { at: 25, do: 'act', server: 'S1', what: 'forget' },
    ] as const;
    const run = await simulateScenario({ servers: 3, lesson: { protocol: 'paxos' }, actions }, 100);

    expect(run.values('chosen', 100)).toEqual(['a', 'a', 'a']);
  });

  it('chooses nothing while two proposers outbid each other, until one becomes coordinator', async () => {
    const run = await simulateProtocol('two-proposers', null, 400);
    expect(run.values('chosen', 240)).toEqual([null, null, null]);
    const attempts = run
      .events()
      .flatMap(({ fact }) => (fact.type === 'Did' && fact.deed === 'prepares' ? [fact.values['number']] : []));
    expect(attempts.slice(0, 8)).toEqual([1, 3, 4, 6, 7, 9, 10, 12]);
    expect(run.leaders(400)).toEqual([1]);
    expect(run.values('chosen', 400)).toEqual(['x=1', 'x=1', 'x=1']);
  });
});

/** Returns the values that three servers have chosen by this time. Each message takes 15 ms. */
function chosenAt(ms: number, ...actions: readonly (readonly [ms: number, ClusterAction])[]): readonly string[] {
  const spec = paxosSpec(3, {}, { lowUs: 15_000, highUs: 15_000 });
  const run = openClusterRun({ ...spec, actions: actions.map(([at, action]) => actionAtMs(at, action)) });
  while (run.advance(ms * 1000));
  return listChosenValues(run.hosts);
}

it('chooses a second value after the only witness of the first was made to forget it', () => {
  const actions = [
    [0, processOrder(1, 'propose x=1')],
    [5, { do: 'partition', groups: [[3], [1, 2]] }],
    [100, { do: 'partition', groups: [[1], [2, 3]] }],
    [120, processOrder(3, 'propose x=2')],
  ] as const;
  expect(chosenAt(300, ...actions)).toEqual(['x=1']);
  expect(chosenAt(300, ...actions, [110, processOrder(2, 'forget')])).toEqual(['x=1', 'x=2']);
});

describe('a proposer', () => {
  it('tries again when answers are lost', () => {
    const proposes = [0, processOrder(1, 'propose x=1')] as const;
    const isAlone = [5, { do: 'partition', groups: [[1], [2, 3]] }] as const;
    expect(chosenAt(500, proposes, isAlone)).toEqual([]);
    expect(chosenAt(500, proposes, isAlone, [300, { do: 'healAll' }])).toEqual(['x=1']);
  });

  it('waits for the coordinator, with a timeout', () => {
    const followsAndCrashes = [
      [0, processOrder(3, 'propose x=2')],
      [1, processOrder(1, 'lead')],
      [20, { do: 'crash', server: 1 }],
    ] as const;
    expect(chosenAt(400, ...followsAndCrashes)).toEqual([]);
    expect(chosenAt(600, ...followsAndCrashes)).toEqual(['x=2']);
  });
});
