import { hasEntry } from '#analysis/logs/entry-copies.ts';
import { createWeakCache } from '#base/memoize.ts';
import { getRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import { hasUnchangedRules } from '#engine/cluster/run-traits.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Operation } from '#raft/command.ts';
import { isQuorum, votersOf } from '#raft/configuration.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { isRuleReplaced } from '#timeline/decisions.ts';
import { findScriptLine } from '#timeline/source-map.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getRequestOutcome } from '../exchanges.ts';
import { canExchange, listUnexplainedLosses } from '../network.ts';
import { isLogMismatch } from '../reasons.ts';
import { getFirstStep, listStoryRows, type StoryRow } from '../rows.ts';
import { changesLog, findFact, getReceived, runsEditedCode, type StoryStep } from '../story-step.ts';
import { withCauses } from './causes.ts';
import { getVoteRequest } from './elections.ts';
import { readFaultRow } from './faults.ts';
import { findLeadingFact, isTurningFact } from './importance.ts';
import { getContentKey, mergeFacts, toFact } from './merge.ts';
import { selectDecidingFacts, selectProtocolFacts } from './selection.ts';
import { listPlainFacts, listStepFacts } from './step-facts.ts';
import type { StatementOf, StoryFact } from './types.ts';
import { withVoteArrival } from './vote-arrivals.ts';

/** Caches a row's facts, for which the text, the picture and the page each ask. */
const cacheFacts = createWeakCache<StoryRow, readonly StoryFact[]>();

/** Returns a row's facts in chronological order. An unfinished row has the facts of its steps so far. */
export function listRowFacts(row: StoryRow, timeline: Timeline): readonly StoryFact[] {
  return cacheFacts(row, [], () => {
    const merged = mergeFacts(listUnmergedRowFacts(row, timeline));
    const isProtocolExchange = row.kind !== 'fault' && isSmallProtocol(timeline.spec);
    return isProtocolExchange ? selectProtocolFacts(merged) : merged.map(withoutRepeatedUncommittedNote);
  });
}

/** Returns a row's facts in chronological order, each with exactly one step. */
export function listUnmergedRowFacts(row: StoryRow, timeline: Timeline): readonly StoryFact[] {
  return row.kind === 'fault' ? readFaultRow(row, timeline) : readExchangeRow(row, timeline);
}

/** Collects the facts of all steps, keeps those that decide something, and adds their context. */
function readExchangeRow(row: StoryRow, timeline: Timeline): readonly StoryFact[] {
  const steps = [...row.steps.filter(({ transit }) => transit?.fate !== 'lost'), ...listUnexplainedLosses(row)];
  steps.sort((a, b) => a.step - b.step);
  const stepFacts = steps.flatMap((step) => [...listStepFacts(step, timeline), ...listLeaderConfirmations(step, row)]);

  const addArrival = (fact: StoryFact): StoryFact[] => withVoteArrival(fact, row, timeline);
  const selected = selectDecidingFacts(stepFacts, row).flatMap(addArrival);
  const facts = withCauses(withSendTimes(selected, timeline), row, timeline).map((fact) =>
    adaptToRow(fact, stepFacts, timeline),
  );
  facts.push(...listUneventfulArrivals(facts, row));
  facts.sort((a, b) => a.steps[0].step - b.steps[0].step);
  if (facts.length > 0) return facts;

  // A row in which nothing was decided describes its first step.
  const first = listStepFacts(getFirstStep(row), timeline).flatMap(addArrival);
  return withCauses(first.length > 0 ? first : listPlainFacts(getFirstStep(row)), row, timeline);
}

/**
 * Returns the request's arrival at each receiver that no selected fact mentions, for a script's line such as
 * `A sends a heartbeat`. That needs a sentence even if it has no effect.
 */
function listUneventfulArrivals(selected: readonly StoryFact[], { kind, steps }: StoryRow): StoryFact[] {
  const hasResult = selected.some((fact) => isTurningFact(fact) || fact.kind === 'servesRead' || 'entries' in fact);
  if (kind !== 'append' || hasResult) return [];

  return steps
    .filter((step) => step.scriptLine !== null && getRequestOutcome(step) === 'accepted')
    .filter(({ host }) => !selected.some(({ hosts }) => hosts[0] === host))
    .flatMap(listPlainFacts);
}

/**
 * Adds to an answered read when it was sent, if the reader could confuse it with another: it was sent in an earlier line
 * of the script, or the row answers two reads of one client. Three or more reads are merged into a count instead.
 */
function withSendTimes(facts: readonly StoryFact[], { spec }: Timeline): StoryFact[] {
  const reads = facts.filter((fact) => fact.kind === 'finishes' && fact.isRead);
  const hasTwoReadsOfOneClient = reads.length === 2 && reads[0]?.hosts[0] === reads[1]?.hosts[0];

  return facts.map((fact) => {
    if (fact.kind !== 'finishes' || !fact.isRead || fact.outcome !== 'ok') return fact;
    const [step] = fact.steps;
    const read = findFact(step, 'OperationFinished')?.operation;
    if (read === undefined) return fact;

    const sent = { atUs: read.startedAtUs, scriptLine: findScriptLine(spec, read.startedStep) };
    return hasTwoReadsOfOneClient || sent.scriptLine !== step.scriptLine ? { ...fact, sent } : fact;
  });
}

/** Returns the fact that a follower confirms its leader, as it does by accepting a heartbeat in the row of a read. */
function listLeaderConfirmations(step: StoryStep, { kind }: StoryRow): StoryFact[] {
  const envelope = getReceived(step);
  if (kind !== 'read' || envelope?.message.type !== 'AppendEntriesRequest' || getRequestOutcome(step) !== 'accepted')
    return [];
  // A reply that cannot get back confirms nothing.
  if (!canExchange(step, envelope.to, envelope.from)) return [];
  return [toFact({ kind: 'confirmsLeader', leader: envelope.from }, step)];
}

/** Adjusts a fact, which was derived from a single step, to the other facts in its row. */
function adaptToRow(fact: StoryFact, stepFacts: readonly StoryFact[], { spec }: Timeline): StoryFact {
  if (fact.kind === 'wins' && !isRuleReplaced(spec, { rule: 'voteRule' })) {
    const votes = stepFacts.filter(
      (other) => isVoteDecidedByLastTerm(other) && other.steps[0].step < fact.steps[0].step,
    );
    return { ...fact, outranked: votes.flatMap(({ hosts }) => hosts) };
  }

  if (fact.kind === 'lost' && fact.message.type === 'ClientRequest') {
    const lost = getContentKey(fact.message.operation);
    const operations = stepFacts.flatMap(listOperations);
    return { ...fact, isOneOfSeveral: operations.some((operation) => getContentKey(operation) !== lost) };
  }

  // The row already names the servers that store the entry, so the commit needs no count of copies.
  if (fact.kind === 'commits' && stepFacts.some(({ kind }) => kind === 'stores' || kind === 'erases'))
    return { ...fact, count: null, ...findCountedCopies(fact, stepFacts, spec) };

  // Only Raft's own handler is known to reject because of the mismatch.
  if (fact.kind !== 'rejects' || !isLogMismatch(fact.steps[0]) || runsEditedCode(fact.steps[0])) return fact;

  // Different mismatches would need a sentence each. Without their details, they merge into one.
  const mismatches = stepFacts.filter(({ kind, steps }) => kind === 'rejects' && isLogMismatch(steps[0]));
  const areDifferent = new Set(mismatches.map(getContentKey)).size > 1;
  return areDifferent ? toFact({ kind: 'mismatches', leader: fact.leader }, fact.steps[0]) : fact;
}

function listOperations(fact: StoryFact): readonly Operation[] {
  if ('operations' in fact) return fact.operations;
  const message = 'message' in fact ? fact.message : getReceived(fact.steps[0])?.message;
  return message?.type === 'ClientRequest' ? [message.operation] : [];
}

/** Finds which of the row's copies a commit counts and, unless those are enough, which earlier ones. */
function findCountedCopies(
  commit: Extract<StoryFact, { kind: 'commits' }>,
  stepFacts: readonly StoryFact[],
  spec: Timeline['spec'],
): Pick<StatementOf<'commits'>, 'earlierHolders' | 'newHolders'> {
  const [step] = commit.steps;
  const leader = getRaftState(step.before);
  if (leader?.role !== 'leader') return {};

  const { last } = commit.entries;
  const named = stepFacts.flatMap((fact) => {
    const copied =
      fact.kind === 'erases' ? fact.replacement?.entries : fact.kind === 'stores' ? fact.entries : undefined;
    return copied !== undefined && copied.last >= last ? fact.hosts : [];
  });
  const received = getReceived(step);
  const replier = received?.message.type === 'AppendEntriesRequest' ? undefined : received?.from;
  const isCounted = (id: Address): boolean => (leader.matchIndex[id] ?? 0) >= last || id === replier;
  const counted = votersOf(leader.configuration).filter((id) => id !== leader.id && isCounted(id));
  const newHolders = counted.filter((id) => named.includes(id));
  if (isQuorum(leader.configuration, [leader.id, ...newHolders])) return { newHolders };

  // Under other rules, a leader may count a copy that does not exist.
  const entry = { index: last, term: commit.entries.log.termAt(last) ?? 0 };
  const holders = listRaftStates(step).filter(({ log }) => hasUnchangedRules(spec) || hasEntry(log, entry));
  const earlierHolders = counted.filter((id) => !named.includes(id) && holders.some((holder) => holder.id === id));
  return { earlierHolders, newHolders };
}

/** If several servers erase the same entries, only the first fact notes that they were uncommitted. */
function withoutRepeatedUncommittedNote(fact: StoryFact, position: number, facts: readonly StoryFact[]): StoryFact {
  if (fact.kind !== 'erases') return fact;
  const isRepeated = facts.slice(0, position).some((earlier) => getContentKey(earlier) === getContentKey(fact));
  return isRepeated ? { ...fact, wasUncommitted: false } : fact;
}

/** Whether a server votes for a log that is no longer than its own, because that log ends in a later term. */
function isVoteDecidedByLastTerm({ kind, steps: [step] }: StoryFact): boolean {
  const request = getVoteRequest(step);
  const log = getRaftState(step.before)?.log;
  if (kind !== 'votes' || request === null || log === undefined || runsEditedCode(step)) return false;
  return log.lastIndex >= request.lastLogIndex && log.lastTerm < request.lastLogTerm;
}

/**
 * Whether a step may be its row's main step. Rows can overlap, and each shows the time of that step, so to keep the
 * times in order it must precede the next row.
 */
function canBeMainStep(step: StoryStep, { steps, nextRowStep = Infinity }: StoryRow): boolean {
  return step.step < nextRowStep && steps.includes(step);
}

export function findMainFact(row: StoryRow, timeline: Timeline): StoryFact | undefined {
  return findLeadingFact(listRowFacts(row, timeline).filter(({ steps }) => canBeMainStep(steps[0], row)));
}

function findRow(timeline: Timeline, number: number): StoryRow | undefined {
  return listStoryRows(timeline, number, number).find(({ steps }) => steps.some(({ step }) => step === number));
}

/** Returns what matters most among the facts that a row tells of one step. */
export function findStepLead(
  timeline: Timeline,
  number: number,
  row: StoryRow | undefined = findRow(timeline, number),
): StoryFact | undefined {
  const facts = row === undefined ? [] : listUnmergedRowFacts(row, timeline);
  return findLeadingFact(facts.filter(({ steps }) => steps[0].step === number));
}

const DECISIONS: ReadonlySet<StoryFact['kind']> = new Set(['wins', 'commits', 'withholdsCommit']);

/** Returns the step whose time and logs a row shows: the last one of its main fact, a win, a commit or a log's change. */
export function getMainStep(row: StoryRow, timeline: Timeline): StoryStep {
  const main = findMainFact(row, timeline);
  const shown = listRowFacts(row, timeline).filter((fact) => fact === main || DECISIONS.has(fact.kind));
  const isNeeded = (step: StoryStep): boolean => shown.some(({ steps }) => steps.includes(step)) || changesLog(step);
  return row.steps.findLast((step) => isNeeded(step) && canBeMainStep(step, row)) ?? getFirstStep(row);
}
