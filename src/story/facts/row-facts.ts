import { getRaftState } from '#engine/cluster/hosts.ts';
import { findScriptLine } from '#timeline/source-map.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getRequestOutcome } from '../exchanges.ts';
import { canExchange, listUnexplainedLosses } from '../network.ts';
import { isLogMismatch } from '../reasons.ts';
import { getFirstStep, type StoryRow } from '../rows.ts';
import { changesLog, findFact, getReceived, runsEditedCode, type StoryStep } from '../story-step.ts';
import { withCauses } from './causes.ts';
import { getVoteRequest } from './elections.ts';
import { readFaultRow } from './faults.ts';
import { getImportance, isTurningFact } from './importance.ts';
import { getContentKey, mergeFacts, toFact } from './merge.ts';
import { selectDecidingFacts, selectProtocolFacts } from './selection.ts';
import { listPlainFacts, listStepFacts } from './step-facts.ts';
import type { StoryFact } from './types.ts';
import { withVoteArrival } from './vote-arrivals.ts';

/** The text, the picture and the page each ask for a row's facts. */
const cache = new WeakMap<StoryRow, readonly StoryFact[]>();

/** Returns what a row tells, in the order in which it happened. A row that is under way says how far it has come. */
export function listRowFacts(row: StoryRow, timeline: Timeline): readonly StoryFact[] {
  const facts =
    cache.get(row) ?? (row.kind === 'fault' ? mergeFacts(readFaultRow(row, timeline)) : readExchangeRow(row, timeline));
  cache.set(row, facts);
  return facts;
}

function readExchangeRow(row: StoryRow, timeline: Timeline): readonly StoryFact[] {
  const steps = [...row.steps.filter(({ transit }) => transit?.fate !== 'lost'), ...listUnexplainedLosses(row)];
  steps.sort((a, b) => a.step - b.step);
  const all = steps.flatMap((step) => [...listStepFacts(step, timeline), ...readConfirmation(step, row)]);

  const addArrival = (fact: StoryFact): StoryFact[] => withVoteArrival(fact, row, timeline);
  const selected = selectDecidingFacts(all, row).flatMap(addArrival);
  const facts = withCauses(withSendTimes(selected, timeline), row, timeline).map((fact) => adaptToRow(fact, all));
  facts.push(...readScriptedRequests(facts, row));
  facts.sort((a, b) => a.steps[0].step - b.steps[0].step);

  const merged = mergeFacts(facts);
  if (merged.length > 0)
    return timeline.spec.smallProtocol === undefined
      ? merged.map(withoutRepeatedReassurance)
      : selectProtocolFacts(merged);

  const first = listStepFacts(getFirstStep(row), timeline).flatMap(addArrival);
  return withCauses(first.length > 0 ? first : listPlainFacts(getFirstStep(row)), row, timeline);
}

/** If a script's requests change no log and decide nothing, their arrival is the news, at each receiver. */
function readScriptedRequests(told: readonly StoryFact[], { kind, steps }: StoryRow): StoryFact[] {
  const hasResult = told.some((fact) => isTurningFact(fact) || fact.kind === 'servesRead' || 'entries' in fact);
  if (kind !== 'append' || hasResult) return [];

  return steps
    .filter((step) => step.scriptLine !== null && getRequestOutcome(step) === 'accepted')
    .filter(({ host }) => !told.some(({ hosts }) => hosts[0] === host))
    .flatMap(listPlainFacts);
}

/** Says when a read was sent, if that was in an earlier line, or if the row answers a second one. More are counted. */
function withSendTimes(facts: readonly StoryFact[], { spec }: Timeline): StoryFact[] {
  const reads = facts.filter((fact) => fact.kind === 'finishes' && fact.isRead);
  const isPair = reads.length === 2 && reads[0]?.hosts[0] === reads[1]?.hosts[0];

  return facts.map((fact) => {
    if (fact.kind !== 'finishes' || !fact.isRead || fact.outcome !== 'ok') return fact;
    const [step] = fact.steps;
    const read = findFact(step, 'OperationFinished')?.operation;
    if (read === undefined) return fact;

    const sent = { atUs: read.startedAtUs, scriptLine: findScriptLine(spec, read.startedStep) };
    return isPair || sent.scriptLine !== step.scriptLine ? { ...fact, sent } : fact;
  });
}

function readConfirmation(step: StoryStep, { kind }: StoryRow): StoryFact[] {
  const envelope = getReceived(step);
  if (kind !== 'read' || envelope?.message.type !== 'AppendEntriesRequest' || getRequestOutcome(step) !== 'accepted')
    return [];
  // A reply that cannot get back confirms nothing.
  if (!canExchange(step, envelope.to, envelope.from)) return [];
  return [toFact({ kind: 'confirmsLeader', leader: envelope.from }, step)];
}

/** Adds to a fact what only its row knows, and removes what the row says anyway. */
function adaptToRow(fact: StoryFact, all: readonly StoryFact[]): StoryFact {
  if (fact.kind === 'wins') {
    const votes = all.filter((other) => isOutrankedVote(other) && other.steps[0].step < fact.steps[0].step);
    return { ...fact, outranked: votes.flatMap(({ hosts }) => hosts) };
  }
  if (fact.kind === 'commits' && all.some(({ kind }) => kind === 'stores' || kind === 'erases'))
    return { ...fact, count: null };
  if (fact.kind !== 'rejects' || !isLogMismatch(fact.steps[0])) return fact;

  // Each follower's own mismatch would make a paragraph.
  const mismatches = all.filter(({ kind, steps }) => kind === 'rejects' && isLogMismatch(steps[0]));
  const areDifferent = new Set(mismatches.map(getContentKey)).size > 1;
  return areDifferent ? toFact({ kind: 'mismatches', leader: fact.leader }, fact.steps[0]) : fact;
}

/** That erased entries were not committed is said only for the first server that erases them. */
function withoutRepeatedReassurance(fact: StoryFact, position: number, facts: readonly StoryFact[]): StoryFact {
  if (fact.kind !== 'erases') return fact;
  const isRepeated = facts.slice(0, position).some((earlier) => getContentKey(earlier) === getContentKey(fact));
  return isRepeated ? { ...fact, wasUncommitted: false } : fact;
}

/** A vote may surprise if the voter's log is as long as the candidate's, or longer. */
function isOutrankedVote({ kind, steps: [step] }: StoryFact): boolean {
  const request = getVoteRequest(step);
  const log = getRaftState(step.before)?.log;
  if (kind !== 'votes' || request === null || log === undefined || runsEditedCode(step)) return false;
  return log.lastIndex >= request.lastLogIndex && log.lastTerm < request.lastLogTerm;
}

/** Only what happens before the next row begins can stand for a row, so that the rows' times never go back. */
function canStandForRow(step: StoryStep, { steps, nextRowStep = Infinity }: StoryRow): boolean {
  return step.step < nextRowStep && steps.includes(step);
}

/** Returns the last of a row's most important facts. */
export function findMainFact(row: StoryRow, timeline: Timeline): StoryFact | undefined {
  const facts = listRowFacts(row, timeline).filter(({ steps }) => canStandForRow(steps[0], row));
  // A decision not to commit is the point of its row, also after an erasure.
  const decision = facts.findLast(({ kind }) => kind === 'commits' || kind === 'withholdsCommit' || kind === 'wins');
  const highest = Math.max(...facts.map(getImportance));
  return decision ?? facts.findLast((fact) => getImportance(fact) === highest);
}

/** Returns the step that a row stands for: its main fact is complete, and the logs are as the row draws them. */
export function getMainStep(row: StoryRow, timeline: Timeline): StoryStep {
  const main: readonly StoryStep[] = findMainFact(row, timeline)?.steps ?? [];
  const isNeeded = (step: StoryStep): boolean => main.includes(step) || changesLog(step);
  return row.steps.findLast((step) => isNeeded(step) && canStandForRow(step, row)) ?? getFirstStep(row);
}
