import { assert } from '#base/assert.ts';
import type { Job } from '#base/job.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { findRaftState } from '#engine/cluster/hosts.ts';
import { type ClusterRun, ELECTION_TIMER, HEARTBEAT_TIMER, TIMER_NAMES } from '#engine/cluster/types.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario, ScheduledActionJson } from '#scenario/types.ts';

/**
 * The most timers that are fired for one election. It is enough for a program that counts a long election timeout in
 * ticks of 5 ms.
 */
const MAX_TICKS = 200;
/** The most steps that are simulated on the way to a timeout. Code that floods the network may never get there. */
const MAX_STEPS = 10_000;

/**
 * A test fires a timer to make a server start an election. This adapts each such action to the program, which may count
 * the ticks of either timer. The actions must be in the order of their times.
 */
export function* fitTimeouts(scenario: Scenario): Job<Scenario> {
  if (scenario.actions === undefined) return scenario;

  const actions: ScheduledActionJson[] = [];
  for (const action of scenario.actions) {
    if (action.do !== 'fireTimer') {
      actions.push(action);
      continue;
    }

    const spec = scenarioToSpec({ ...scenario, actions: [...actions, action] });
    const timeout = spec.actions.findLast((placed) => placed.action.do === 'fireTimer')?.action;
    assert(timeout?.do === 'fireTimer', 'the last action is a timeout');

    const run = openClusterRun(spec);
    while (run.nextAction()?.action !== timeout && run.step < MAX_STEPS && run.advance()) yield;
    for (const timer of listTimersUntilElection(run, timeout.server)) actions.push({ ...action, timer });
  }
  return { ...scenario, actions };
}

/**
 * Fires a server's timers until it starts an election, and returns them in order. Only a running timer is fired. If no
 * election comes of it, it is fired once.
 */
function listTimersUntilElection(run: ClusterRun, server: number): (typeof TIMER_NAMES)[number][] {
  const before = findRaftState(run, server);
  const fired: (typeof TIMER_NAMES)[number][] = [];
  if (before === null || before.role === 'leader') return fired;

  const isRunning = (timer: number): boolean => run.timers.dueUs[run.timerIndex(server, timer)] !== Infinity;
  while (fired.length < MAX_TICKS) {
    const timer = isRunning(ELECTION_TIMER) ? ELECTION_TIMER : HEARTBEAT_TIMER;
    if (!isRunning(timer)) break;

    runActionNow(run, { do: 'fireTimer', server, timer });
    fired.push(TIMER_NAMES[timer]);

    const after = findRaftState(run, server);
    if (after?.currentTerm !== before.currentTerm || after.role === 'pre-candidate') return fired;
  }
  return fired.slice(0, 1);
}
