import type { InstructionArguments } from '#analysis/questions/instructions.ts';
import { at } from '#base/assert.ts';
import { type ClusterEnvelope, ELECTION_TIMER, type TraceEvent } from '#engine/cluster/types.ts';
import { toMessageRef } from '#engine/simulation/world.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { RuleId } from '#raft/rules.ts';
import type { ScriptDriver } from '../driver.ts';
import { formatEntry, type KnownEntry } from '../entries.ts';
import { InstructionError } from '../instruction-error.ts';
import { findOnlyLeader } from '../placeholders.ts';
import { takesCommandsCondition } from '../preconditions/client-answer.ts';
import { Refusal, type Remark } from '../remarks.ts';
import { TrialBudget } from '../trial-budget.ts';
import { appendOperation, commitEntry, isNew, toOperation } from './commands.ts';
import {
  becomeCandidate,
  explainMissingVote,
  explainRefusal,
  hasCampaigned,
  hasVoted,
  leaveOffice,
  passPreVote,
  refuseVote,
  startElectionIfFollower,
  vote,
} from './elections.ts';
import {
  hasInstalled,
  listDefaultRecipients,
  replicate,
  requestAcknowledgement,
  requireEntry,
  sendSnapshot,
} from './replication.ts';

/**
 * The lines in which a server does what Raft forbids. An order to overrule a rule is given directly before the event
 * that uses it up, so none outlives its line.
 */

/** The answers that a line needs from the rules. */
type Answers = { readonly [Rule in RuleId]?: boolean };

const GRANTS_VOTE: Answers = { stickinessRule: false, emptiedServerRule: true, voteRule: true };

/** Returns the refusal that `play` throws, or null. */
function catchRefusal(play: () => void): Refusal | null {
  try {
    play();
    return null;
  } catch (error) {
    if (error instanceof Refusal) return error;
    throw error;
  }
}

function orderAnswer(driver: ScriptDriver, server: ServerId, rule: RuleId, answer: boolean): void {
  driver.perform({ do: 'tell', address: server, order: { type: 'Decide', rule, answer } });
}

/** Delivers the message in a copy of the run, and overrules the first rule that gives another answer there. */
function overruleNextRule(driver: ScriptDriver, envelope: ClusterEnvelope, answers: Answers): TraceEvent | null {
  const trial = driver.fork();
  trial.deliver(envelope);

  for (const event of trial.events) {
    const decision = 'decision' in event.fact ? event.fact.decision : undefined;
    if (decision === undefined || answers[decision.rule] !== !decision.outcome) continue;
    orderAnswer(driver, envelope.to, decision.rule, !decision.outcome);
    return event;
  }
  return null;
}

/** Plays an instruction in which messages get the answers that `getAnswers` asks for. Returns what Raft had decided instead. */
function playWithAnswers(
  driver: ScriptDriver,
  getAnswers: (envelope: ClusterEnvelope) => Answers,
  play: () => void,
): Remark[] {
  const overruled: Remark[] = [];
  driver.beforeRequest = (envelope) => {
    const answers = getAnswers(envelope);
    for (let left = Object.keys(answers).length; left > 0; left--) {
      const event = overruleNextRule(driver, envelope, answers);
      if (event === null) return;
      overruled.push(explainRefusal(driver, event));
    }
  };

  try {
    play();
  } finally {
    driver.beforeRequest = null;
  }
  return overruled;
}

/** Says why Raft would not have done it, or that it would. */
function reportOverride(driver: ScriptDriver, reasons: readonly Remark[]): void {
  if (reasons.length === 0) {
    driver.remarks.push({ key: 'nothingForced' });
    return;
  }
  driver.hasLeftRaft = true;
  driver.remarks.push({ key: 'forced' }, ...reasons);
}

function isVoteRequest({ from, to, message }: ClusterEnvelope, voter: ServerId, candidate: ServerId): boolean {
  return message.type === 'RequestVoteRequest' && from === candidate && to === voter;
}

export function voteAnyway(driver: ScriptDriver, instruction: InstructionArguments['voteAnyway']): void {
  const { server, other: candidate } = instruction;
  if (server === candidate) throw new InstructionError({ key: 'itself' });
  driver.requireRunning(server);
  if (instruction.startsElection) startElectionIfFollower(driver, candidate);
  if (catchRefusal(() => passPreVote(driver, candidate)) !== null)
    throw new InstructionError({ key: 'cannotForcePreVote' });

  const state = driver.state(candidate);
  if (state.role !== 'follower' && !hasVoted(driver, server, candidate)) {
    const found = driver.names[candidate - 1] ?? '';
    if (driver.state(server).currentTerm > state.currentTerm)
      throw new InstructionError({ key: 'cannotForceOldTerm', found });
    if (state.role === 'candidate' && state.votesRefused.includes(server))
      throw new InstructionError({ key: 'alreadyAnswered', found });
  }

  const getAnswers = (envelope: ClusterEnvelope): Answers =>
    isVoteRequest(envelope, server, candidate) ? GRANTS_VOTE : {};
  const overruled = playWithAnswers(driver, getAnswers, () => vote(driver, { ...instruction, term: null }));
  reportOverride(driver, overruled);
}

export function refuseAnyway(driver: ScriptDriver, instruction: InstructionArguments['refuseAnyway']): void {
  const { server, other: candidate } = instruction;
  if (server === candidate) throw new InstructionError({ key: 'itself' });
  if (catchRefusal(() => refuseVote(driver.copy(), instruction)) === null) {
    refuseVote(driver, instruction);
    reportOverride(driver, []);
    return;
  }

  driver.requireRunning(server);
  if (instruction.startsElection) startElectionIfFollower(driver, candidate);
  if (driver.state(candidate).role === 'pre-candidate') throw new InstructionError({ key: 'cannotForcePreVote' });

  const { length } = driver.remarks;
  const getAnswers = (envelope: ClusterEnvelope): Answers =>
    isVoteRequest(envelope, server, candidate) ? { voteRule: false } : {};
  playWithAnswers(driver, getAnswers, () => refuseVote(driver, instruction));
  driver.remarks.splice(length, Infinity, { key: 'forcedRefusal', server, others: [candidate] });
}

/**
 * A leader backtracks after a mismatch, unless the reply deposes it. Only then is the consistency check overruled too,
 * and only if the entries would land at their own indexes.
 */
function getAnswersToEntries(driver: ScriptDriver, { to, message }: ClusterEnvelope): Answers {
  const { currentTerm, log } = driver.state(to);
  if (!('leaderId' in message) || message.term >= currentTerm) return {};

  const hasPrevious = message.type === 'AppendEntriesRequest' && message.prevLogIndex <= log.lastIndex;
  return hasPrevious ? { staleRequestRule: false, logMatchingCheck: true } : { staleRequestRule: false };
}

export function replicateAnyway(driver: ScriptDriver, instruction: InstructionArguments['replicateAnyway']): void {
  const { server, others } = instruction;
  driver.requireLeader(server);
  const unreachable = driver.explainUnreachable(server, ...others);
  if (unreachable.length > 0) throw new Refusal(...unreachable);

  const play = (): void => {
    const refusal = catchRefusal(() => replicate(driver, instruction));
    if (refusal === null) return;
    // Once a request has arrived, only a missing earlier entry can be in the way.
    const hasArrived = driver.events.some(({ fact }) => fact.type === 'MessageReceived');
    throw hasArrived ? new InstructionError({ key: 'cannotForceEntries' }) : refusal;
  };
  const overruled = playWithAnswers(driver, (envelope) => getAnswersToEntries(driver, envelope), play);

  reportOverride(driver, overruled);
  if (driver.state(server).role !== 'leader') driver.remarks.push({ key: 'deposed', server });
}

function listRespondingFollowers(driver: ScriptDriver, server: ServerId): ServerId[] {
  return listDefaultRecipients(driver, server).filter((follower) => driver.reaches(server, follower));
}

/** A leader that reaches nobody considers a commit only when its own write completes. */
function commitOnOwnWrite(driver: ScriptDriver, server: ServerId, append: (on: ScriptDriver) => KnownEntry): void {
  // The command is sent only in a copy at first, so the run has no event that could explain its refusal.
  if (catchRefusal(() => append(driver.copy(new TrialBudget()))) !== null)
    throw new Refusal({ key: 'condition', condition: takesCommandsCondition(driver.requireLeader(server)) });

  const trial = driver.copy();
  const entry = append(trial);
  const refusal = catchRefusal(() => commitEntry(trial, server, [], entry));
  if (refusal !== null) orderAnswer(driver, server, 'commitRule', true);

  append(driver);
  if (driver.state(server).commitIndex < entry.index) throw new InstructionError({ key: 'cannotForceCommit' });
  reportOverride(driver, refusal?.remarks ?? []);
}

/** Has a follower that stores the entry acknowledge it once more, and makes the leader commit on that reply. */
function commitOnAcknowledgement(driver: ScriptDriver, server: ServerId, { index }: KnownEntry): void {
  const { matchIndex } = driver.requireLeader(server);
  const getMatchIndex = (follower: ServerId): number => matchIndex[follower] ?? 0;
  const [witness] = listRespondingFollowers(driver, server)
    .filter((follower) => getMatchIndex(follower) >= index)
    .sort((a, b) => getMatchIndex(a) - getMatchIndex(b));
  if (witness === undefined) throw new InstructionError({ key: 'cannotForceCommit' });

  driver.answerClients();
  driver.dropLeftovers();
  const reply = requestAcknowledgement(driver, server, witness, index);
  if (reply === null) throw new InstructionError({ key: 'cannotForceCommit' });
  driver.perform({ do: 'decide', message: toMessageRef(reply), answer: true });
  driver.completeWrites(server);
}

export function commitAnyway(
  driver: ScriptDriver,
  { server, others, entries }: InstructionArguments['commitAnyway'],
): void {
  const reference = at(entries, 0);
  const leader = driver.requireLeader(server);
  const unreachable = driver.explainUnreachable(server, ...others);
  if (unreachable.length > 0) throw new Refusal(...unreachable);

  const appends = isNew(driver, { server, appends: 'unknown' }, reference);
  const append = (on: ScriptDriver): KnownEntry => appendOperation(on, server, toOperation(on, leader, reference));
  if (appends && others.length === 0 && listRespondingFollowers(driver, server).length === 0) {
    commitOnOwnWrite(driver, server, append);
    return;
  }

  const entry = appends ? append(driver) : requireEntry(driver, server, reference);
  const refusal = catchRefusal(() => commitEntry(driver, server, others, entry));
  if (refusal !== null) {
    const isStored = others.every((other) => driver.entries.isIn(driver.state(other).log, entry));
    if (!isStored || driver.state(server).role !== 'leader') throw refusal;
    commitOnAcknowledgement(driver, server, entry);
  }

  reportOverride(driver, refusal?.remarks ?? []);
  const { log, commitIndex } = driver.state(server);
  const last = driver.entries.findAt(log, commitIndex);
  if (refusal !== null && last !== null && last.index > entry.index)
    driver.remarks.push({ key: 'commitsLater', server, value: formatEntry(last) });
}

/** The rules that can keep a server from starting an election, from the fewest to all. */
const CAMPAIGN_RULES: readonly (readonly RuleId[])[] = [
  [],
  ['emptiedServerRule'],
  ['removedServerElectionRule'],
  ['emptiedServerRule', 'removedServerElectionRule'],
];

export function timeOutAnyway(driver: ScriptDriver, instruction: InstructionArguments['timeOutAnyway']): void {
  const { server } = instruction;
  driver.requireRunning(server);
  leaveOffice(driver, server, []);

  const startsElectionWithout = (rules: readonly RuleId[]): boolean => {
    const trial = driver.fork();
    for (const rule of rules) orderAnswer(trial, server, rule, true);
    trial.fireTimer(server, ELECTION_TIMER);
    return trial.events.some(({ fact }) => fact.type === 'RoleChanged');
  };
  const overruled = CAMPAIGN_RULES.find(startsElectionWithout) ?? [];
  const reasons: Remark[] = [{ key: 'noElection', server }, ...explainMissingVote(driver, server, server)];

  for (const rule of overruled) orderAnswer(driver, server, rule, true);
  becomeCandidate(driver, { ...instruction, term: null, stage: 'timeout' });
  reportOverride(driver, overruled.length > 0 ? reasons : []);
}

export function hasTimedOut(driver: ScriptDriver, instruction: InstructionArguments['timeOutAnyway']): boolean {
  return hasCampaigned(driver, { ...instruction, term: null, stage: 'timeout' });
}

function getAnswersToSnapshot({ message }: ClusterEnvelope): Answers {
  return message.type === 'InstallSnapshotRequest' ? { staleRequestRule: false, oldSnapshotRule: true } : {};
}

/** Forces a server to install the oldest delayed snapshot sent to it. If there is none, the leader sends its own. */
export function installAnyway(
  driver: ScriptDriver,
  { server, others: [sender] }: InstructionArguments['installAnyway'],
): void {
  driver.requireRunning(server);
  const late = driver.delayed.find(
    ({ from, to, message }) => message.type === 'InstallSnapshotRequest' && to === server && from === (sender ?? from),
  );

  const overruled = playWithAnswers(driver, getAnswersToSnapshot, () => {
    if (late === undefined) {
      sendSnapshot(driver, { server: sender ?? findOnlyLeader(driver), others: [server], fate: null });
      return;
    }
    driver.delayed.splice(driver.delayed.indexOf(late), 1);
    driver.deliverRequest(late);
  });
  if (!hasInstalled(driver, server)) throw new Refusal({ key: 'notInstalled', server });
  reportOverride(driver, overruled);
}
