import { createWeakCache } from '#base/memoize.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { StoryRow } from '../rows.ts';
import { isWrongStep } from '../story-step.ts';
import { getImportance, Importance } from './importance.ts';
import { findMainFact, listRowFacts, listUnmergedRowFacts } from './row-facts.ts';
import { listStepFacts } from './step-facts.ts';
import type { StoryFact } from './types.ts';

/** The one list of facts from which a row gets both its words and its marks. */
export interface RowTelling {
  /** The facts that get a sentence, in chronological order. */
  readonly worded: readonly StoryFact[];
  /** Those, and the facts that one of their sentences stands for, as a win does for its votes. Only these get marks. */
  readonly shown: readonly StoryFact[];
  readonly main: StoryFact | undefined;
}

const cacheFull = createWeakCache<StoryRow, RowTelling>();
const cacheBrief = createWeakCache<StoryRow, RowTelling>();

export function tellInFull(row: StoryRow, timeline: Timeline): RowTelling {
  return cacheFull(row, [], () => {
    const worded = listRowFacts(row, timeline);
    return {
      worded,
      shown: [...worded, ...listImpliedFacts(worded, row, timeline)],
      main: findMainFact(row, timeline),
    };
  });
}

/** Tells the main fact, what the lanes must show, and whatever changes the meaning of those. */
export function tellBriefly(row: StoryRow, timeline: Timeline): RowTelling {
  return cacheBrief(row, [], () => {
    const full = tellInFull(row, timeline);
    const { main } = full;
    if (main === undefined) return full;

    const worded = full.worded.filter((fact) => fact === main || deservesWords(fact, full.worded));
    return { worded, shown: [...worded, ...listImpliedFacts(worded, row, timeline)], main };
  });
}

/**
 * Returns the facts that a row's sentences stand for, as a win does for its votes. The first message of a small
 * protocol's exchange stands for the others.
 */
function listImpliedFacts(worded: readonly StoryFact[], row: StoryRow, timeline: Timeline): StoryFact[] {
  if (row.kind === 'fault') return [];
  if (isSmallProtocol(timeline.spec))
    return listUnmergedRowFacts(row, timeline).filter(({ kind }) => kind === 'receives');
  if (!worded.some(({ kind }) => kind === 'wins')) return [];

  return row.steps.flatMap((step) => listStepFacts(step, timeline)).filter((fact) => leadsToWin(fact, worded));
}

/** Whether a fact is the start of an election that the row's winner wins, or a vote that is cast before that win. */
function leadsToWin(fact: StoryFact, facts: readonly StoryFact[]): boolean {
  if ((fact.kind !== 'campaigns' && fact.kind !== 'votes') || fact.isPreVote) return false;

  const candidate = fact.kind === 'votes' ? fact.candidate : fact.hosts[0];
  return facts.some(
    ({ kind, hosts, steps }) => kind === 'wins' && hosts[0] === candidate && fact.steps[0].step <= steps[0].step,
  );
}

const KEPT_KINDS: ReadonlySet<StoryFact['kind']> = new Set<StoryFact['kind']>([
  // The lanes would be incomplete without these.
  ...(['campaigns', 'votes', 'appends', 'stores', 'unwritten', 'losesInCrash', 'confirmsLeader'] as const),
  ...(['rejects', 'refuses', 'mismatches', 'receivesSnapshot', 'lost', 'replyLost'] as const),
  // No mark can say these.
  ...(['decidingVote', 'losesData', 'finishes', 'receives'] as const),
]);

/** Whether a brief row has a sentence for a fact other than its main one. The event's card has the rest. */
function deservesWords(fact: StoryFact, facts: readonly StoryFact[]): boolean {
  const followsArrival = facts.some(({ kind, steps }) => kind === 'receives' && steps[0] === fact.steps[0]);
  if (followsArrival || fact.steps.some(isWrongStep)) return true;

  if (fact.kind === 'sends' && fact.isRetry) return true;
  if (isWayOfRequest(fact) && facts.some(isSetbackOfRequest)) return true;
  if (fact.kind === 'event') return fact.event.type !== 'SessionGranted' && fact.event.type !== 'Did';
  if (leadsToWin(fact, facts)) return false;
  return KEPT_KINDS.has(fact.kind) || getImportance(fact) >= Importance.outcome;
}

function isWayOfRequest({ kind }: StoryFact): boolean {
  return kind === 'sends' || kind === 'turnsAway';
}

/** Whether a fact is a retry, a refusal or a failure, which reads wrong unless the row says where the request went. */
function isSetbackOfRequest(fact: StoryFact): boolean {
  if (fact.kind === 'sends') return fact.isRetry;
  if (fact.kind === 'turnsAway') return fact.status !== 'redirect';
  return fact.kind === 'finishes' && fact.outcome !== 'ok';
}
