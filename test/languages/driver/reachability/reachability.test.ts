import { describe, expect, test } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterRun, ClusterSpec } from '#engine/cluster/types.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { checkStateReachability, type DrawnClusterState } from '#languages/driver/model/reachability/reachability.ts';
import { buildRunFromTermPlans } from '#languages/script/model/writing/from-plan.ts';
import { createTestSpec } from '../../../engine/safety/spec.ts';
import { logsOf, termsOf } from './logs.ts';

/** Simulates the run until its last action and asserts that no invariant is violated. */
function simulateActions(spec: ClusterSpec): ClusterRun {
  const run = openClusterRun(spec);
  const monitor = createInvariantMonitor(spec, run.world());
  while (run.step < spec.actions.length) {
    run.advance();
    expect(monitor.observe(run)).toEqual([]);
  }
  return run;
}

const FIGURE_3_6 = ['1114455666', '111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333'];

describe('reachability', () => {
  test('figure 3.6: all six followers are possible at once, and a run shows it', () => {
    const drawn: DrawnClusterState = { logs: FIGURE_3_6.map(termsOf), leader: { server: 1, term: 8 } };
    const verdict = runToCompletion(checkStateReachability(drawn));
    if (verdict.possible !== true) throw new Error('it was not found');
    const run = simulateActions(buildRunFromTermPlans(createTestSpec({ servers: 7 }), verdict.terms, drawn));
    expect(logsOf(run)).toEqual(FIGURE_3_6);
    expect(run.host(1).state).toMatchObject({ raft: { role: 'leader', currentTerm: 8 } });
  });

  test('a leader that only fills in the logs of others needs one more term', () => {
    const verdict = runToCompletion(checkStateReachability({ logs: ['112', '112', '113'].map(termsOf) }));
    expect(verdict.possible === true && verdict.terms.map(({ term }) => term)).toEqual([1, 2, 3, 4]);
  });

  test.each([
    [['121', '1', ''], 'termsGoBack'],
    [['12', '22', ''], 'twoLeaders'],
    [['112', '12', ''], 'twoLeaders'],
    [['123', '113', ''], 'logsDiffer'],
    [['11', '12', '13'], 'noMajority'],
    [['1', '2', '3'], 'noMajority'],
  ])('%j is not possible: %s', (logs, because) => {
    expect(runToCompletion(checkStateReachability({ logs: logs.map(termsOf) }))).toMatchObject({
      possible: false,
      why: { because },
    });
  });

  test('a long search can be interrupted', () => {
    const logs = Array.from({ length: 9 }, (_, server) =>
      Array.from({ length: 100 }, (_, index) => (index < 40 + 5 * server ? 1 + Math.floor(index / 10) : 20 + server)),
    );
    expect([...checkStateReachability({ logs }, 2000)].length).toBeGreaterThan(50);
  });

  test('a committed entry is not lost', () => {
    const logs = ['12', '13', '1'].map(termsOf);
    expect(runToCompletion(checkStateReachability({ logs })).possible).toBe(true);
    expect(runToCompletion(checkStateReachability({ logs, committed: { server: 1, index: 1 } })).possible).toBe(true);
    expect(runToCompletion(checkStateReachability({ logs, committed: { server: 1, index: 2 } }))).toEqual({
      possible: false,
      why: { because: 'committedIsLost' },
    });
  });

  test('reports which part of a drawing is wrong', () => {
    const logs = ['1', '12', '1'].map(termsOf);
    const whyNot = (drawn: Omit<DrawnClusterState, 'logs'>) =>
      runToCompletion(checkStateReachability({ logs, ...drawn }));
    expect(whyNot({ leader: { server: 1, term: 3 } }).possible).toBe(true);
    expect(whyNot({ leader: { server: 1, term: 2 } })).toMatchObject({ why: { because: 'leaderCannotWin' } });
    expect(whyNot({ currentTerms: [1, 2, 1] })).toMatchObject({ why: { because: 'termsTooLow' } });
    expect(runToCompletion(checkStateReachability({ logs: ['1', '2', '3'].map(termsOf) }))).toMatchObject({
      why: { because: 'noMajority', term: 3 },
    });
  });
});
