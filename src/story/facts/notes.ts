import { findBrokenRulesAffectingStep } from '#analysis/broken-rules/broken-rule-effects.ts';
import { groupBy } from '#base/arrays.ts';
import type { TaggedUnion } from '#base/variants.ts';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { getRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import type { RepeatedCommand } from '#engine/safety/facts/settings.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import type { Address } from '#engine/simulation/types.ts';
import { countVotersAmong, isQuorum } from '#raft/configuration.ts';
import { type Decision, evaluate } from '#raft/rules.ts';
import { isAgainstRaft, listDecisionsAt } from '#timeline/decisions.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { Consequence, getViolationConsequence } from '../consequence.ts';
import { type CustomDeviation, findCustomDeviation, type RuleSources } from '../custom-rules.ts';
import type { Deviation } from '../deviation-kinds.ts';
import { findErasedEntries } from '../erasures.ts';
import { findCommittedPart, findObjection, isRefusal, type Objection } from '../reasons.ts';
import {
  type DifferenceFromRaft,
  type EntrySpan,
  findFact,
  getLogChange,
  getReceived,
  type StoryStep,
} from '../story-step.ts';
import { getVoteRequest } from './elections.ts';
import type { CopyCount } from './types.ts';

interface Remarks {
  /** With `hasRival`, another candidate competes for the vote, which Raft would grant only once. */
  raftAgrees: { hasRival: boolean };
  raftRefuses: { isVote: boolean; sender: Address | null; objection: Objection | null };
  raftWaits: { votes: number; voters: number };
  raftWins: { votes: number; voters: number };
  raftKeeps: { entries: EntrySpan };
  raftCommit: { commits: boolean; entries: EntrySpan; entryTerm: number; currentTerm: number; count: CopyCount };
  raftCommitIndex: { index: number; allowed: number };
  /** What a custom rule says, and what Raft's rule says for the same inputs. */
  customAnswer: { deviation: CustomDeviation };
  raftAnswer: { deviation: CustomDeviation };
  differs: { difference: DifferenceFromRaft };
  breaksPaper: { deviation: Deviation };
  brokenRule: { rule: BrokenRuleName };
  /** `rule` is null if it is secret or unknown. */
  deviates: { rule: Decision['rule'] | null };
  losesCommitted: { entries: EntrySpan };
  wrongMatch: { follower: Address; index: number };
  repeatsCommand: { repeat: RepeatedCommand };
  /** `isRestated`: the note before it has already said what the server did. */
  violation: { violation: Violation; isRestated: boolean };
}

type Remark = TaggedUnion<'kind', Remarks>;

/** A fact that is shown in red: how a step goes against Raft, or the harm that it does. */
export type StoryNote = Remark & { readonly step: StoryStep };

/** Returns the notes on some steps, in their order. With the sources of the custom rules, notes quote those. */
export function listNotes(steps: readonly StoryStep[], timeline: Timeline, rules?: RuleSources): StoryNote[] {
  const isExplained = steps.some((step) => readLoss(step, timeline).length + readDecisions(step, timeline).length > 0);
  const violations = steps.flatMap((step) => step.violations);
  const told = [...selectViolations(violations, isExplained), ...selectFirstViolations(violations, timeline)];

  return steps.flatMap((step) => {
    const remarks = [...readCauses(step, timeline, rules), ...readLoss(step, timeline)];
    if (step.wrongMatch !== undefined) remarks.push({ kind: 'wrongMatch', ...step.wrongMatch });
    const isSecondVote = remarks.some((remark) => remark.kind === 'raftRefuses' && remark.objection?.kind === 'voted');
    for (const violation of step.violations.filter((each) => told.includes(each)))
      remarks.push({
        kind: 'violation',
        violation,
        isRestated: isSecondVote && violation.invariant === 'termsAndVotes',
      });
    for (const repeat of timeline.repeatedCommands)
      if (repeat.step === step.step) remarks.push({ kind: 'repeatsCommand', repeat });
    return remarks.map((remark) => ({ ...remark, step }));
  });
}

/**
 * Selects the violations that are the first of their invariant, once for each server, so that no invariant that the run
 * violates goes unmentioned.
 */
function selectFirstViolations(violations: readonly Violation[], timeline: Timeline): Violation[] {
  return groupBy(violations, ({ invariant }) => invariant)
    .filter(([first]) => timeline.violations.find(({ invariant }) => invariant === first.invariant) === first)
    .flatMap((group) => groupBy(group, ({ servers }) => servers[0]).map(([first]) => first));
}

/**
 * Selects one violation for each broken guarantee. An invariant that is no guarantee mostly restates the mistake or the
 * loss, so it is repeated only to fill a gap.
 */
function selectViolations(violations: readonly Violation[], isExplained: boolean): Violation[] {
  const lacksCommitted = violations.some(({ invariant }) => invariant === 'leaderCompleteness');
  const isRestated = ({ invariant }: Violation): boolean =>
    invariant === 'committedStays' || (lacksCommitted && invariant === 'acknowledgedStays');
  const harm = violations.filter((each) => getViolationConsequence(each) >= Consequence.guarantee && !isRestated(each));
  if (harm.length === 0 && !isExplained) return violations.slice(0, 1);
  return groupBy(harm, ({ invariant }) => invariant).map(([first]) => first);
}

function readLoss(step: StoryStep, timeline: Timeline): Remark[] {
  const removed = findErasedEntries(step, timeline);
  // A crash may lose a copy that was not on disk yet, which Raft allows for.
  const entries = removed !== null && step.after?.up === true ? findCommittedPart(timeline, step.step, removed) : null;
  return entries === null ? [] : [{ kind: 'losesCommitted', entries }];
}

/** What a custom rule compared comes first, and then what Raft would have done. */
function readCauses(step: StoryStep, timeline: Timeline, rules: RuleSources | undefined): Remark[] {
  if (!step.differsFromEngine) return [];
  if (step.difference !== null || step.deviation !== null) return readCodeCauses(step, timeline);

  const decisions = readDecisions(step, timeline);
  const deviation = rules === undefined ? null : findCustomDeviation(timeline, step.step, rules);
  if (deviation === null) {
    return decisions.length > 0 ? [...readCountedLearners(step, timeline), ...decisions] : readRules(step, timeline);
  }

  const instead: Remark[] = decisions.length > 0 ? decisions : [{ kind: 'raftAnswer', deviation }];
  return [{ kind: 'customAnswer', deviation }, ...instead];
}

/**
 * Returns a remark if counting learners has changed the step. A count covers only voters, so it does not show that a
 * learner has made up the majority.
 */
function readCountedLearners(step: StoryStep, timeline: Timeline): Remark[] {
  const rule = 'countLearners';
  const isCause =
    timeline.spec.broken.includes(rule) && findBrokenRulesAffectingStep(timeline, step.step).includes(rule);
  return isCause ? [{ kind: 'brokenRule', rule }] : [];
}

function readCodeCauses({ deviation, difference }: StoryStep, { spec }: Timeline): Remark[] {
  const remarks: Remark[] = [];
  if (deviation !== null) remarks.push({ kind: 'breaksPaper', deviation });
  if (difference !== null && spec.code?.isOwn !== true) remarks.push({ kind: 'differs', difference });
  return remarks;
}

/**
 * Whether a decision goes against Raft or was made by a broken rule, which may also give Raft's answer for other values
 * than Raft would compare.
 */
function isOverruled(decision: Decision): boolean {
  return decision.brokenBy !== undefined || isAgainstRaft(decision);
}

function listOverruledDecisions({ facts }: StoryStep): Decision[] {
  return facts.flatMap((fact) => ('decision' in fact ? [fact.decision] : [])).filter(isOverruled);
}

function readRules(step: StoryStep, timeline: Timeline): Remark[] {
  const broken = findBrokenRulesAffectingStep(timeline, step.step);
  if (broken.length > 0) return broken.map((rule) => ({ kind: 'brokenRule', rule }));
  if (timeline.spec.secret === true) return [{ kind: 'deviates', rule: null }];

  // A rule that wrongly says no may leave no event.
  const traced = listOverruledDecisions(step);
  const asked = traced.length > 0 ? traced : listDecisionsAt(timeline, step.step).map(({ decision }) => decision);
  return [{ kind: 'deviates', rule: asked.find(isOverruled)?.rule ?? null }];
}

/**
 * Returns remarks on the decisions that go against Raft. A lab gets none, since finding the broken rule is the
 * student's task.
 */
function readDecisions(step: StoryStep, timeline: Timeline): Remark[] {
  if (!step.differsFromEngine || timeline.spec.secret === true) return [];

  const traced = listOverruledDecisions(step);
  const decisions = traced.length > 0 ? traced : listMissedCommits(step, timeline);
  return decisions.flatMap((decision) => readDecision(decision, step) ?? []);
}

/**
 * Returns the decisions by which a follower wrongly keeps its commitIndex, which leaves no event. Empty if its step
 * overrules another rule too.
 */
function listMissedCommits(step: StoryStep, timeline: Timeline): Decision[] {
  if (timeline.spec.code !== undefined || getReceived(step)?.message.type !== 'AppendEntriesRequest') return [];

  const overruled = listDecisionsAt(timeline, step.step)
    .map(({ decision }) => decision)
    .filter(isOverruled);
  return overruled.every(({ rule }) => rule === 'followerCommitRule') ? overruled : [];
}

/** If all that a step gets wrong is a follower's commitIndex, returns on which side of Raft's that is. */
export function findLoneCommitFault(step: StoryStep, timeline: Timeline): 'behind' | 'ahead' | null {
  const [cause, ...others] = readCauses(step, timeline, undefined);
  if (cause?.kind !== 'raftCommitIndex' || others.length > 0) return null;
  return cause.index < cause.allowed ? 'behind' : 'ahead';
}

function readDecision(decision: Decision, step: StoryStep): Remark | null {
  const { rule, values, outcome } = decision;

  switch (rule) {
    case 'voteRule':
    case 'preVoteRule':
    case 'logMatchingCheck':
      return evaluate(rule, values) === outcome ? null : readAnswer(decision, step);
    case 'electionRule':
      if (!outcome) return readMissedWin(step);
      if (evaluate(rule, values) || 'oldVoters' in values) return null;
      return { kind: 'raftWaits', votes: values.votes, voters: values.voters };
    case 'conflictRule': {
      const { removed } = getLogChange(step);
      if (removed === null || evaluate(rule, values)) return null;
      // Raft would still remove a later entry that really conflicts.
      const isKept = findFact(step, 'LogTruncated')?.fromIndex === removed.first && values.newTerm === null;
      return isKept ? { kind: 'raftKeeps', entries: { ...removed, last: removed.first } } : null;
    }
    case 'commitRule':
      return readCommit(decision, step);
    case 'followerCommitRule': {
      const index = getRaftState(step.after)?.commitIndex ?? 0;
      const allowed = Math.max(values.commitIndex, Math.min(values.leaderCommit, values.lastNewIndex));
      return index === allowed ? null : { kind: 'raftCommitIndex', index, allowed };
    }
    default:
      return null;
  }
}

/**
 * Returns a remark if a candidate would have won under Raft. Null in a joint configuration, whose two majorities one
 * count does not describe.
 */
function readMissedWin(step: StoryStep): Remark | null {
  const server = getRaftState(step.after);
  if (server?.role !== 'candidate' || server.configuration.old !== null || !missesWin(step)) return null;

  const { voters } = server.configuration;
  return { kind: 'raftWins', votes: countVotersAmong(voters, server.votesGranted), voters: voters.length };
}

/** Whether the election rule in use keeps a candidate with a majority from winning. */
export function missesWin(step: StoryStep): boolean {
  const server = getRaftState(step.after);
  if (server?.role !== 'candidate' || findFact(step, 'VoteCounted') === undefined) return false;

  const isDenied = listOverruledDecisions(step).some(({ rule, outcome }) => rule === 'electionRule' && !outcome);
  return isDenied && isQuorum(server.configuration, server.votesGranted);
}

function readAnswer({ rule, outcome }: Decision, step: StoryStep): Remark | null {
  if (!outcome)
    return isRefusal(step) ? { kind: 'raftAgrees', hasRival: rule === 'voteRule' && hasRivalCandidate(step) } : null;
  const sender = getReceived(step)?.from ?? null;
  return { kind: 'raftRefuses', isVote: rule !== 'logMatchingCheck', sender, objection: findObjection(step) };
}

function hasRivalCandidate(step: StoryStep): boolean {
  const request = getVoteRequest(step);
  return listRaftStates(step).some(
    ({ id, currentTerm, votedFor }) => currentTerm === request?.term && votedFor === id && id !== request.candidateId,
  );
}

function readCommit({ rule, values, outcome }: Decision<'commitRule'>, step: StoryStep): Remark | null {
  const leader = getRaftState(step.after);
  if (leader === null || evaluate(rule, values) === outcome || 'oldVoters' in values) return null;
  // Under Raft, the receiver of another leader's request would follow that leader's commitIndex, and count no copies.
  if (getReceived(step)?.message.type === 'AppendEntriesRequest') return null;

  const index = values.index;
  return {
    kind: 'raftCommit',
    commits: !outcome,
    entries: { log: leader.log, first: index, last: index },
    entryTerm: values.entryTerm,
    currentTerm: leader.currentTerm,
    count: { stored: values.stored, voters: values.voters },
  };
}
