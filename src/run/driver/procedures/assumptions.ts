import type { Work } from '../../../base/work.ts';
import type { ServerId } from '../../../raft/configuration.ts';
import type { ScriptDriver } from '../driver.ts';
import type { Remark } from '../remarks.ts';
import type { ActionArguments, Step, StepKind } from '../steps.ts';
import { TrialBudget } from '../trial-budget.ts';
import { playAction } from './actions.ts';
import { reportSettling, reportSkippedElections } from './settling-report.ts';
import { findBlockingLeader } from './winners.ts';

/** What a step needed or left out, although its line does not say so. An ordinary step gets no remark. */

const RECONNECTING_STEPS: readonly StepKind[] = ['heal', 'partition', 'restartOrHeal'];

/** Plays a step like `playAction`, and adds these remarks to its verdict. */
export function* playAndExplain(
  driver: ScriptDriver,
  step: Step<keyof ActionArguments>,
): Work<readonly Remark[] | null> {
  if (step.kind === 'elect') return playElection(driver, step);

  const beforeSettling = step.kind === 'settle' ? driver.copy() : null;
  const refusal = playAction(driver, step);
  if (refusal !== null) return refusal;

  if (beforeSettling !== null) driver.remarks.push(...(yield* reportSettling(beforeSettling, driver)));
  if (RECONNECTING_STEPS.includes(step.kind)) driver.remarks.push(...(yield* reportSkippedElections(driver)));
  return null;
}

function playElection(driver: ScriptDriver, step: Step<'elect'>): readonly Remark[] | null {
  const { server } = step;
  const before = driver.state(server);
  // This trial is no longer than the step, so the limit on actions bounds it, and it is not charged to the questions.
  const silentLeader = before.role === 'leader' ? null : findBlockingLeader(driver, server, new TrialBudget());
  const isFirstStep = driver.actions.every((action) => action.do === 'freezeTimer');
  const mayMeanSetup = step.readsAsState === true && isFirstStep && canStartAsLeader(driver, server);
  const advice: Remark[] = mayMeanSetup ? [{ key: 'howToStartAsLeader', server, value: before.currentTerm }] : [];

  const refusal = playAction(driver, step);
  if (refusal !== null) return [...refusal, ...advice];

  const { currentTerm } = driver.state(server);
  if (silentLeader !== null) driver.remarks.push(explainSilence(driver, server, silentLeader));
  if (step.readsAsState !== true || step.term !== null || before.role !== 'follower' || before.currentTerm === 0)
    return null;

  driver.remarks.push({ key: 'wins', server, value: currentTerm }, ...advice);
  return null;
}

/** Whether the server has every entry of the term in which the cluster starts, and no other server leads. */
function canStartAsLeader(driver: ScriptDriver, server: ServerId): boolean {
  const { log, currentTerm } = driver.state(server);
  const others = driver.servers.map((other) => driver.state(other));
  return (
    currentTerm > 0 &&
    log.lastTerm === currentTerm &&
    others.every((other) => other.role !== 'leader') &&
    others.every((other) => other.log.lastTerm < currentTerm || other.log.lastIndex <= log.lastIndex)
  );
}

function explainSilence(driver: ScriptDriver, winner: ServerId, leader: ServerId): Remark {
  const hasHeardLeader = (voter: ServerId): boolean =>
    voter !== leader && driver.findBallot(voter, winner)?.isGranted === true && driver.reaches(leader, voter);
  const voters = driver.servers.filter(hasHeardLeader);
  return { key: 'missedHeartbeats', server: leader, others: voters.length > 0 ? voters : [winner] };
}
