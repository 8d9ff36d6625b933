import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { FinishedOperation, World } from '#engine/cluster/types.ts';
import { listClients } from '#engine/safety/history.ts';
import type { Log } from '#raft/log.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { type ClientCall, compareBySending, listEndedCalls, listWaitingCalls } from './calls.ts';
import { areCommitsFinal } from './fate.ts';
import { listAllowedHarms } from './harms.ts';
import { judgeRequest, type RequestOutcome } from './outcome.ts';

/** Chooses the few requests that get a row. A run can have thousands, so only likely candidates are judged. */

export interface ShownRequests {
  /** The number of all requests so far. */
  readonly count: number;
  /** In the order of sending. */
  readonly outcomes: readonly RequestOutcome[];
}

/** The order in which requests get a row. */
const Rank = { harmed: 0, unsettled: 1, waiting: 2, missed: 3, ordinary: 4 } as const;

interface Candidate {
  readonly outcome: RequestOutcome;
  readonly rank: number;
}

/**
 * Chooses the requests that get a row. With `hidesFacts`, the choice depends only on who is waiting, since a row's
 * presence would tell that it went wrong.
 */
export function chooseRequests(timeline: Timeline, step: number, limit: number, hidesFacts: boolean): ShownRequests {
  const world = timeline.worldAt(step);
  const count = listClients(world.hosts).reduce((sum, { requestCount }) => sum + requestCount, 0);
  const waiting = listWaitingCalls(world).sort(compareBySending);
  const recent = listEndedCalls(world, ({ request }, { requestCount }) => request >= requestCount - limit);
  const latest = [...recent, ...waiting].sort(compareBySending).slice(-limit - 1);
  const troubled = hidesFacts ? [] : listTroubledCalls(timeline, world, limit);

  const candidates = new Map<number, Candidate>();
  const addCandidate = (call: ClientCall, usualRank: number): void => {
    const known = candidates.get(call.sentStep);
    if (known !== undefined && known.rank <= usualRank) return;

    const outcome = known?.outcome ?? judgeRequest(timeline, call, step);
    candidates.set(call.sentStep, { outcome, rank: Math.min(usualRank, getRank(outcome, hidesFacts)) });
    if (!hidesFacts && outcome.harm?.kind === 'stale' && outcome.harm.missed !== null)
      addCandidate(outcome.harm.missed, Rank.missed);
  };
  for (const call of [...troubled, ...waiting.slice(0, limit), ...latest]) addCandidate(call, Rank.ordinary);

  const ranked = [...candidates.values()].sort(compareByRank);
  const newest = candidates.get(latest.at(-1)?.sentStep ?? -1)?.outcome;
  if (newest === undefined) return { count, outcomes: [] };

  const others = ranked.map(({ outcome }) => outcome).filter((outcome) => outcome !== newest);

  // The newest request is what the user has just done, so old trouble must not keep it out of sight for good.
  const isNews = ({ outcome, rank }: Candidate): boolean =>
    outcome === newest ||
    (rank < Rank.waiting && getLastChangeStep(outcome) > newest.sentStep) ||
    // One that still waits after the newest has ended is stuck.
    (rank === Rank.waiting && newest.finished !== null);
  const outcomes = limit > 1 ? [...others.slice(0, limit - 1), newest] : [ranked.find(isNews)?.outcome ?? newest];
  return { count, outcomes: outcomes.sort(compareBySending) };
}

function getRank({ told, fact, harm }: RequestOutcome, hidesFacts: boolean): number {
  const rankByAnswer = told.kind === 'waiting' ? Rank.waiting : Rank.ordinary;
  if (hidesFacts) return rankByAnswer;
  if (harm !== null) return Rank.harmed;

  const isGone = fact.kind === 'overwritten' || fact.kind === 'erased' || fact.kind === 'skipped';
  const isAnsweredEarly = told.kind !== 'waiting' && fact.kind === 'stored';
  const isUnknown = told.kind === 'unknown' || told.kind === 'noReply';
  return isGone || isAnsweredEarly || isUnknown ? Rank.unsettled : rankByAnswer;
}

/**
 * Orders requests by rank. Of those that wait, the oldest comes first, as the most likely to be stuck. Otherwise the
 * newer one does.
 */
function compareByRank(a: Candidate, b: Candidate): number {
  const bySending = compareBySending(a.outcome, b.outcome);
  return a.rank - b.rank || (a.rank === Rank.waiting ? bySending : -bySending);
}

function getLastChangeStep({ finished, fact, runSteps }: RequestOutcome): number {
  return Math.max(finished?.finishedStep ?? 0, 'step' in fact ? fact.step : 0, ...runSteps);
}

/** Lists the newest few requests of each kind that may have gone wrong. */
function listTroubledCalls(timeline: Timeline, world: World, limit: number): ClientCall[] {
  const { staleReads, repeats, falseFailures } = listAllowedHarms(timeline, world);
  const violations = timeline.violations.filter(({ step }) => step <= world.step);
  const wrongAnswerSteps = new Set([...staleReads, ...violations].map(({ step }) => step));

  // Where a repeat is a violation, the monitor does not say of which request.
  const reappended = violations.length > 0 ? timeline.reappendedRequests.filter(({ step }) => step <= world.step) : [];
  const repeated = [...reappended.slice(-limit), ...repeats.slice(-limit)];
  const isRepeated = (client: number, request: number): boolean =>
    repeated.some((tag) => tag.client === client && tag.request === request);

  const groups = [
    falseFailures,
    listEndedCalls(world, ({ finishedStep }) => wrongAnswerSteps.has(finishedStep)),
    listEndedCalls(world, ({ request }, { address }) => isRepeated(address, request)),
    listWaitingCalls(world).filter(({ client, request }) => isRepeated(client, request)),
    listEndedCalls(world, ({ outcome }) => outcome === 'unknown'),
    areCommitsFinal(timeline, world.step) ? [] : listAnsweredWithoutCommit(timeline, world),
  ];
  return groups.flatMap((calls) => calls.toSorted(compareBySending).slice(-limit));
}

/** Lists the requests whose client has a result for an entry that is not committed, or that no log has any more. */
function listAnsweredWithoutCommit({ commitments }: Timeline, world: World): ClientCall[] {
  const committed = commitments.at(world.step);
  const logs = listRaftStates(world).map(({ log }) => log);
  const isSettled = ({ index, term }: FinishedOperation): boolean => {
    const covers = (log: Log): boolean => index < log.baseIndex || log.termAt(index) === term;
    return committed !== null && index <= committed.index && covers(committed.log) && logs.some(covers);
  };
  return listEndedCalls(world, (ending) => ending.outcome === 'ok' && ending.read === undefined && !isSettled(ending));
}
