import type { Work } from '#base/work.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import type { ClusterRun, ClusterSpec } from '#engine/cluster/types.ts';
import type { Leader } from '#raft/server.ts';

/** How many steps beyond a link's moment are examined. That is about a minute of a quiet cluster. */
const LOOKAHEAD_STEPS = 10_000;
const STEPS_PER_SLICE = 500;

/**
 * Returns whether a leader in this run stops waiting where versions up to 0.8.0 kept waiting. A fingerprint does not
 * reveal that if the link's moment comes earlier, and handwritten links have none.
 */
export function* isCorrectedRun(spec: ClusterSpec, linkStep: number): Work<boolean> {
  if (!mayChangeConfiguration(spec)) return false;

  const run = openClusterRun(spec);
  while (run.step < linkStep + LOOKAHEAD_STEPS && run.advance()) {
    if (isCorrectedStep(run.record)) return true;
    if (run.step % STEPS_PER_SLICE === 0) yield;
  }
  return false;
}

function mayChangeConfiguration({ raft, actions, initial }: ClusterSpec): boolean {
  if (raft.membership === 'off') return false;

  // A given log can end in a joint configuration, which its leader leaves without an order.
  if (initial.some((state) => state !== null)) return true;
  return actions.some(({ action }) => action.do === 'tell' && 'change' in action.order);
}

function isCorrectedStep(step: ClusterRun['record']): boolean {
  const before = getRaftState(step.before);
  const after = getRaftState(step.after);
  if (before?.role !== 'leader' || after?.role !== 'leader') return false;

  return recountsRound(before, after) || (step.envelope === null && givesUpSilentLearner(before, after));
}

function givesUpSilentLearner(before: Leader, after: Leader): boolean {
  const catchUp = before.change?.catchUp ?? null;
  if (catchUp === null || after.change !== null) return false;
  return catchUp.servers.every((id) => (before.matchIndex[id] ?? 0) >= catchUp.endIndex);
}

function recountsRound(before: Leader, after: Leader): boolean {
  const { started, confirmed, answered } = before.rounds;
  const completesRound = confirmed < started && after.rounds.confirmed >= started;
  const hasNewAnswer = after.rounds.answered !== answered;
  return completesRound && (!hasNewAnswer || after.configuration !== before.configuration);
}
