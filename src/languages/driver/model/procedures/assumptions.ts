import type { ActionArguments, Instruction, InstructionKind } from '#analysis/questions/instructions.ts';
import type { Job } from '#base/job.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { ScriptDriver } from '../driver.ts';
import type { Remark } from '../remarks.ts';
import { TrialBudget } from '../trial-budget.ts';
import { playAction } from './actions.ts';
import { adviseRepeating, prepareAdvice } from './advice.ts';
import { explainInstallations } from './replication.ts';
import { reportSettling, reportSkippedElections } from './settling-report.ts';
import { findBlockingLeader } from './winners.ts';

/** What an instruction needed or left out, although its line does not say so. An ordinary instruction gets no remark. */

const RECONNECTING_INSTRUCTIONS: readonly InstructionKind[] = ['heal', 'partition', 'restartOrHeal'];

/** Plays an instruction like `playAction`, and adds these remarks to its verdict. */
export function* playAndExplain(
  driver: ScriptDriver,
  instruction: Instruction<keyof ActionArguments>,
): Job<readonly Remark[] | null> {
  const advise = prepareAdvice(driver, instruction);
  const beforeSettling = instruction.kind === 'settle' ? driver.copy() : null;
  const mayReconnect = RECONNECTING_INSTRUCTIONS.includes(instruction.kind) && driver.skippedCandidates.size > 0;
  const beforeReconnecting = mayReconnect ? driver.copy(new TrialBudget()) : null;

  const refusal =
    instruction.kind === 'elect' ? playAndExplainElection(driver, instruction) : playAction(driver, instruction);
  if (refusal !== null) return [...refusal, ...advise()];

  if (instruction.kind === 'commit') driver.remarks.push(...adviseRepeating(driver, instruction.server));
  driver.remarks.push(...explainInstallations(driver));
  if (beforeSettling !== null) driver.remarks.push(...(yield* reportSettling(beforeSettling, driver)));
  if (beforeReconnecting !== null) driver.remarks.push(...(yield* reportSkippedElections(beforeReconnecting, driver)));
  return null;
}

function playAndExplainElection(driver: ScriptDriver, instruction: Instruction<'elect'>): readonly Remark[] | null {
  const { server } = instruction;
  const before = driver.state(server);
  const silentLeader = before.role === 'leader' ? null : findSilentLeader(driver, server);
  const isFirstInstruction = driver.actions.every((action) => action.do === 'freezeTimer');
  const mayMeanSetup = instruction.readsAsState === true && isFirstInstruction && canStartAsLeader(driver, server);
  const advice: Remark[] = mayMeanSetup ? [{ key: 'howToStartAsLeader', server, value: before.currentTerm }] : [];

  const refusal = playAction(driver, instruction);
  if (refusal !== null) return [...refusal, ...advice];

  const { currentTerm } = driver.state(server);
  if (silentLeader !== null) driver.remarks.push(explainSilence(driver, server, silentLeader));
  if (
    instruction.readsAsState !== true ||
    instruction.term !== null ||
    before.role !== 'follower' ||
    before.currentTerm === 0
  )
    return null;

  driver.remarks.push({ key: 'wins', server, value: currentTerm }, ...advice);
  return null;
}

/** Returns the leader whose heartbeats would keep the server from winning, even if no line has sent one yet. */
function findSilentLeader(driver: ScriptDriver, server: ServerId): ServerId | null {
  const { preVote, stickiness } = driver.engine.spec.raft;
  if (!preVote && !stickiness) return null;

  // These trials are no longer than the instruction, so the limit on actions bounds them, and they are not charged to the questions.
  const trial = driver.copy(new TrialBudget());
  for (const leader of driver.servers.filter((other) => driver.serverAt(other)?.role === 'leader'))
    playAction(trial, { kind: 'heartbeat', server: leader, others: [], fate: null });
  return findBlockingLeader(driver, server, trial.trials) ?? findBlockingLeader(trial, server);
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
    voter !== leader && driver.findVoteReply(voter, winner)?.isGranted === true && driver.reaches(leader, voter);
  const voters = driver.servers.filter(hasHeardLeader);
  return { key: 'missedHeartbeats', server: leader, others: voters.length > 0 ? voters : [winner] };
}

/** Names the candidates whose requests would raise a term, and which a trial does not deliver. */
export function explainHeldRequests(driver: ScriptDriver): Remark[] {
  const requests = driver
    .listDeliverable()
    .filter(({ to, message }) => message.type === 'RequestVoteRequest' && message.term > driver.state(to).currentTerm);
  const others = driver.servers.filter(
    (server) => driver.state(server).role !== 'leader' && requests.some(({ from }) => from === server),
  );
  return others.length > 0 ? [{ key: 'skipsRequests', others }] : [];
}
