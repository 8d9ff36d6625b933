import { lowerBound } from '#base/arrays.ts';
import type { Mutable } from '#base/mutable.ts';
import type { Operation } from '#raft/command.ts';
import { formatOperation } from '../../cluster/command-text.ts';
import type { ClusterHost, FinishedOperation } from '../../cluster/types.ts';
import {
  findAnswerBeforeStart,
  findFirstContradictingAnswer,
  findLinearizationIndex,
  type LinearizationIndex,
  type ObservedAnswer,
  recordAnswer,
} from '../facts/answers.ts';
import type { LinearizabilityDispute, MonitorFacts } from '../facts/facts.ts';
import { findLeaseExcuse } from '../facts/leases.ts';
import {
  buildClientHistory,
  formatCallId,
  type HistoryCall,
  initialStateHistory,
  listClients,
  toHistoryCall,
  withUnknownOutcome,
} from '../history.ts';
import type { ClientAnswer, Counterexample, InvariantTable, ViolationReporter } from '../invariant.ts';
import { checkLinearizable, isKeyOperation, type KeyOperation } from '../linearizability.ts';

/** Invariants about what clients observe. */
export const CLIENT_INVARIANTS = {
  linearizability: {
    title: 'Linearizability',
    statement: 'To its clients, the cluster looks like a single server that runs one command at a time.',
    /** Reports nothing itself. It only updates the log replay against which `checkAnswer` compares the responses. */
    check(change, facts) {
      facts.replay.replayApplied(change, facts);
    },
    checkAnswer,
  },
} as const satisfies InvariantTable;

/**
 * Checks that a single order of all operations still explains every client response. The log order nearly always does,
 * which costs a few comparisons. Other orders are searched only if it does not.
 */
function checkAnswer(answer: ClientAnswer, facts: MonitorFacts, report: ViolationReporter): void {
  const { client, finished } = answer;
  const { operation, result, outcome, read } = finished;
  if (outcome !== 'ok' || result === null || !isKeyOperation(operation)) return;
  if (read === 'local') return checkLocalRead(answer, operation, facts, report);

  const earlier = findAnswerBeforeStart(facts.answers, operation.key, finished);
  const logIndex = findLinearizationIndex(finished, operation, earlier?.index ?? 0, facts.replay);

  if (typeof logIndex === 'number') {
    // The answers about a key in dispute are recorded too, because the log order decides again when the search gives up.
    recordAnswer(facts.answers, operation.key, logIndex, client, finished);
    const isInDispute = facts.disputes.count > 0 && facts.disputes.at(operation.key)?.hasOtherOrder === true;
    if (!isInDispute) return;
  }

  const contradicting = logIndex === null && earlier !== null ? findNewerAnswer(earlier, finished, facts) : null;
  tryOtherOrders(answer, operation.key, { place: logIndex, contradicting }, facts, report);
}

/**
 * A local read is stale if an answer that was received before it was sent is later in the log, also that of another
 * local read. Local reads stay out of the search, which could reorder a pending write and blame the leader's read.
 */
function checkLocalRead(
  answer: ClientAnswer,
  read: KeyOperation,
  facts: MonitorFacts,
  report: ViolationReporter,
): void {
  const { client, finished } = answer;
  const earlier = [facts.answers, facts.localAnswers].flatMap(
    (answers) => findAnswerBeforeStart(answers, read.key, finished) ?? [],
  );
  const findIndexFrom = (minIndex: number): LinearizationIndex =>
    findLinearizationIndex(finished, read, minIndex, facts.replay);

  const logIndex = findIndexFrom(Math.max(0, ...earlier.map(({ index }) => index)));
  if (typeof logIndex === 'number') recordAnswer(facts.localAnswers, read.key, logIndex, client, finished);
  if (logIndex !== null) return;

  const refuting = earlier.find(({ index }) => findIndexFrom(index) === null);
  const contradicting = refuting === undefined ? null : findNewerAnswer(refuting, finished, facts);
  if (contradicting !== null)
    report({ ...describeAnswer(answer, contradicting), allowedBy: 'localRead' }, getCallId(answer));
}

/** Returns the earliest answer that proves that a read bypassing the log returned a stale value. */
function findNewerAnswer(
  earlier: ObservedAnswer,
  { operation, read, result }: FinishedOperation,
  { replay }: MonitorFacts,
): HistoryCall | null {
  if (read === undefined || result?.ok !== true || !isKeyOperation(operation)) return null;
  const newer = findFirstContradictingAnswer(earlier, operation.key, result.value, replay);
  return toHistoryCall(newer.client, newer.operation);
}

/**
 * Search budgets in visited states: per key over the whole run, and per search. Once a key's budget is spent, the log
 * order alone decides, and the result says so, whichever way it goes.
 */
const MAX_STATES_PER_KEY = 20_000;
const MAX_STATES_PER_SEARCH = 4_000;
const NO_DISPUTE: LinearizabilityDispute = { hasOtherOrder: false, effort: 0, reported: [] };

/** The log order's verdict on an answer: its position, and another answer that contradicts it. */
interface LogOrderVerdict {
  readonly place: LinearizationIndex;
  readonly contradicting: HistoryCall | null;
}

function tryOtherOrders(
  answer: ClientAnswer,
  key: string,
  byLog: LogOrderVerdict,
  facts: MonitorFacts,
  report: ViolationReporter,
): void {
  const { finished } = answer;
  const name = getCallId(answer);
  let { hasOtherOrder, effort, reported } = facts.disputes.at(key) ?? NO_DISPUTE;
  let { contradicting } = byLog;
  // The log order refutes the answer only once its index has been replayed. Until then, an entry that is not yet
  // applied may still produce the result that the client received.
  let isWrong = byLog.place === null && finished.index <= facts.replay.count;

  const excuse = finished.read === 'lease' ? findLeaseExcuse(answer.hosts, finished.startedAtUs, facts) : null;
  // If another order explained such a read, a later answer that follows the log would take the blame for it.
  const isPermittedStaleRead = excuse !== null && contradicting !== null;

  let isSearchComplete = false;
  if (effort < MAX_STATES_PER_KEY && !isPermittedStaleRead) {
    const history = historyForKey(key, answer.hosts, reported, facts);
    const { verdict, places } = checkLinearizable(history, MAX_STATES_PER_SEARCH);
    effort += places;
    isSearchComplete = verdict !== 'gaveUp';
    if (isSearchComplete) isWrong = verdict === 'violated';
    if (verdict === 'violated' && contradicting === null) {
      const search = findFirstConflictingCall(name, history);
      contradicting = search.found;
      effort += search.places;
    }
  }

  if (isWrong) reported = [...reported, name];
  else hasOtherOrder = true;
  facts.disputes.set(key, { hasOtherOrder, effort, reported });
  if (!isWrong && !isSearchComplete) facts.uncheckedAnswers.add(finished.finishedStep);
  if (!isWrong) return;

  const counterexample = describeAnswer(answer, contradicting);
  if (excuse !== null) report({ ...counterexample, allowedBy: excuse }, name);
  else if (isSearchComplete) report(counterexample, name);
  else report({ ...counterexample, isSearchIncomplete: true }, name);
}

function getCallId({ client, finished }: ClientAnswer): string {
  return formatCallId({ client, request: finished.request });
}

/**
 * Returns all calls on a key except local reads. Calls that were already reported count as having an unknown outcome.
 */
function historyForKey(
  key: string,
  hosts: readonly ClusterHost[],
  reported: readonly string[],
  facts: MonitorFacts,
): HistoryCall[] {
  const isAbout = (operation: Operation): boolean => isKeyOperation(operation) && operation.key === key;
  const wrong = new Set(reported);
  const given = initialStateHistory({ hosts: facts.first }).filter(({ operation }) => isAbout(operation));
  const seen = buildClientHistory(listClients(hosts), isAbout).filter(({ read }) => read !== 'local');
  const calls = [...given, ...seen.map((call) => (wrong.has(formatCallId(call)) ? withUnknownOutcome(call) : call))];
  return facts.sessions === 'off' ? [...calls, ...duplicateExecutions(calls, facts)] : calls;
}

/**
 * Returns an extra call for each duplicate entry. Without sessions, a command that is in the log several times
 * legitimately runs several times.
 */
function duplicateExecutions(calls: readonly HistoryCall[], { replay }: MonitorFacts): HistoryCall[] {
  const runs = new Map<Operation, number>();
  for (let index = 1; index <= replay.count; index++) {
    const entry = replay.entryAt(index);
    if (entry?.command.kind !== 'client') continue;
    const { operation } = entry.command;
    runs.set(operation, (runs.get(operation) ?? 0) + 1);
  }
  for (const { operation } of calls) runs.set(operation, (runs.get(operation) ?? 0) - 1);
  return calls.flatMap((call) => {
    const further = Math.max(0, runs.get(call.operation) ?? 0);
    runs.set(call.operation, 0);
    return new Array<HistoryCall>(further).fill(withUnknownOutcome(call));
  });
}

/**
 * Finds the earliest answer that makes the named call impossible to linearize. `found` is null if the call is
 * impossible on its own.
 */
function findFirstConflictingCall(
  name: string,
  history: readonly HistoryCall[],
): { found: HistoryCall | null; places: number } {
  let places = 0;
  const others = history
    .filter((call) => call.client !== 0 && call.result !== null && formatCallId(call) !== name)
    .sort((a, b) => a.returnedStep - b.returnedStep);
  const isPossibleWith = (count: number): boolean => {
    const later = new Set(others.slice(count));
    const known = history.map((call) => (later.has(call) ? withUnknownOutcome(call) : call));
    const verdict = checkLinearizable(known, MAX_STATES_PER_SEARCH);
    places += verdict.places;
    return verdict.verdict !== 'violated';
  };
  const found = others[lowerBound(0, others.length, isPossibleWith) - 1] ?? null;
  return { found, places };
}

function describeAnswer(answer: ClientAnswer, other: HistoryCall | null): Counterexample {
  const { client, server, finished } = answer;
  const { operation, result, startedAtUs, finishedAtUs, startedStep } = finished;

  const values: Mutable<Counterexample['values']> = { client, operation: formatOperation(operation) };
  if (result?.ok === false) values['failure'] = result.error;
  else values['answer'] = result?.value ?? null;
  values['askedAtUs'] = startedAtUs;
  values['answeredAtUs'] = finishedAtUs;

  if (other !== null) {
    values['otherClient'] = other.client;
    values['otherOperation'] = formatOperation(other.operation);
    values['otherAnswer'] = other.result?.ok === true ? other.result.value : null;
    values['otherAnsweredAtUs'] = other.returnedAtUs;
  }

  // If the other answer arrived at the very time this request started, add step numbers to show which came first.
  if (other?.returnedAtUs === startedAtUs) {
    values['askedStep'] = startedStep;
    values['otherAnsweredStep'] = other.returnedStep;
  }

  const counterexample: Mutable<Counterexample> = { servers: [server], values };
  if (other !== null) counterexample.otherStep = other.returnedStep;
  return counterexample;
}
