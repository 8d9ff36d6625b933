import { getRaftState } from '#engine/cluster/hosts.ts';
import type { ClusterAction, Fact } from '#engine/cluster/types.ts';
import { isClient } from '#engine/simulation/types.ts';
import { majorityOf } from '#raft/configuration.ts';
import { getRequestOutcome } from './exchanges.ts';
import {
  changesLog,
  changesTermOrRole,
  findFact,
  findFault,
  getLeaderCommit,
  getLogChange,
  getServerStates,
  isWrongStep,
  type StoryStep,
  stepsDown,
  winsElection,
} from './story-step.ts';

/** The actions that only decide when something happens, which shows as the place of an arrival. */
const SCHEDULING_ACTIONS: ReadonlySet<ClusterAction['do']> = new Set<ClusterAction['do']>([
  ...(['takeMessage', 'takeTimer', 'takeWrite'] as const),
  ...(['hold', 'release', 'delay', 'deliver'] as const),
]);

export function isUserAction({ action, scriptLine, isSteered }: StoryStep): boolean {
  // The driver fires timers only to get the messages that it needs.
  if ((scriptLine !== null || isSteered) && action?.do === 'fireTimer') return false;
  return action !== null && !SCHEDULING_ACTIONS.has(action.do);
}

/** Events that get a row although they may change no term, role or log. */
const SIGNIFICANT_FACTS: ReadonlySet<Fact['type']> = new Set<Fact['type']>([
  ...(['RoleChanged', 'VoteDecided', 'PreVoteDecided', 'CandidateIgnored', 'VoteWithheld'] as const),
  ...(['LogRegained', 'FollowerLostLog', 'ConfigurationAdopted', 'ConfigurationRestored', 'ChangeAnswered'] as const),
  ...(['SnapshotTaken', 'SnapshotInstalled', 'SnapshotIgnored'] as const),
  ...(['TransferAborted', 'TimeoutNowIgnored', 'OperationRetried', 'OperationFinished'] as const),
  ...(['SessionGranted', 'SessionLost', 'SessionMissed', 'Did'] as const),
]);

/** Returns whether a step must have a row. Other steps join the row of their exchange if they can, or have none. */
export function isSignificant(step: StoryStep): boolean {
  if (isWrongStep(step) || isUserAction(step)) return true;
  if (findFault(step) !== undefined || step.facts.some(({ type }) => SIGNIFICANT_FACTS.has(type))) return true;
  if (beginsSnapshotTransfer(step)) return true;
  return changesServer(step) || isCommitRefused(step) || involvesClient(step) || isSignificantTransit(step);
}

/** Returns whether a step is one of those that a story tells strictly in order, as it does faults. */
export function isTurningPoint(step: StoryStep): boolean {
  const decidesEntries = getLeaderCommit(step) !== null || getLogChange(step).removed !== null;
  return decidesEntries || winsElection(step) || stepsDown(step) || step.violations.length > 0;
}

/**
 * Whether a step receives the first chunk of a snapshot. A transfer is told when it begins and when it ends, however
 * many chunks it has.
 */
export function beginsSnapshotTransfer(step: StoryStep): boolean {
  const { was, is } = getServerStates(step) ?? {};
  return (
    findFact(step, 'SnapshotChunkReceived') !== undefined &&
    was?.partial?.snapshot.lastIndex !== is?.partial?.snapshot.lastIndex
  );
}

export function changesServer(step: StoryStep): boolean {
  const states = getServerStates(step);
  if (states === null || states.was === states.is) return false;
  const votes = states.was.votedFor !== states.is.votedFor;
  return votes || changesTermOrRole(step) || changesLog(step) || getLeaderCommit(step) !== null;
}

/** Returns whether a reply completes a majority for an entry, and the leader still does not commit it. */
export function isCommitRefused(step: StoryStep): boolean {
  const fact = findFact(step, 'CommitDecided');
  if (fact?.decision.rule !== 'commitRule' || fact.to !== fact.from || getLeaderCommit(step) !== null) return false;
  const { stored, voters } = fact.decision.values;
  return findFact(step, 'MatchAdvanced') !== undefined && stored === majorityOf(voters);
}

/** Whether a server receives a client's request, or answers one. */
function involvesClient({ transit, sent, after }: StoryStep): boolean {
  if (getRaftState(after) === null) return false;
  return (transit !== null && isClient(transit.envelope.from)) || sent.some(({ to }) => isClient(to));
}

/**
 * Whether what happens to a step's message deserves a row. A cut or a crash already explains the losses that follow it,
 * so only a loss by chance needs a row of its own.
 */
function isSignificantTransit(step: StoryStep): boolean {
  if (step.transit === null || step.transit.isLostToFormerCut === true) return false;
  const { envelope, fate, isByUser = false } = step.transit;
  const { message } = envelope;
  const isSmallProtocol = message.type === 'Telling' && !message.isQuiet;
  if (fate === 'delayed') return true;
  const isScriptedRequest = step.scriptLine !== null && message.type === 'AppendEntriesRequest';
  if (fate !== 'lost') return isSmallProtocol || isScriptedRequest || isByUser || getRequestOutcome(step) === 'refused';
  const hasPayload = message.type === 'AppendEntriesRequest' ? message.entries.count > 0 : isSmallProtocol;
  // Nothing else says that the money is gone.
  if (message.type === 'Telling' && message.name === 'PAY') return true;
  return hasPayload && findFact(step, 'MessageLost')?.reason === 'loss';
}
