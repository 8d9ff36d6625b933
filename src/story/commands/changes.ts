import { isDeepEqual } from '#base/deep-equal.ts';
import { formatOperation } from '#engine/cluster/command-text.ts';
import { simulateAhead } from '#timeline/playback/look-ahead.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { findRequestOutcome, listRequestOutcomes, type RequestOutcome } from './outcome.ts';

/** How a request fares differently in a what-if than in its original. */
export type RequestChange =
  /** `ending` differs in the answer, in a harm, or in whether the command took effect. `later` only in its time. */
  | { readonly kind: 'ending' | 'later'; readonly outcome: RequestOutcome; readonly original: RequestOutcome }
  /** Only the what-if has the request. */
  | { readonly kind: 'added'; readonly outcome: RequestOutcome }
  /** Only the original has it, and `outcome` is from there. */
  | { readonly kind: 'omitted'; readonly outcome: RequestOutcome };

const KINDS_BY_IMPORTANCE: readonly RequestChange['kind'][] = ['ending', 'added', 'later', 'omitted'];

/** A request that is only a little faster in the what-if is unchanged, so the original gets this many more timeouts. */
const GRACE_TIMEOUTS = 2;

/**
 * Compares the requests of a what-if at a step with those of its original at the same time. Harms come first, and then
 * the newest request of the most important kind. Null if the original is too far behind to be simulated at once.
 */
export function listRequestChanges(whatIf: Timeline, step: number, original: Timeline): RequestChange[] | null {
  const atUs = whatIf.index.atUs(step);
  const soonUs = atUs + GRACE_TIMEOUTS * original.spec.electionTimeout.highUs;
  const { run, lastStep } = simulateAhead(original, soonUs);
  if (run.nextAtUs <= atUs) return null;

  const own = indexOutcomes(whatIf, step);
  const meanwhile = indexOutcomes(run, run.index.stepAt(atUs));
  const soon = indexOutcomes(run, lastStep);
  const changes: RequestChange[] = [];

  const keepsWaiting = ({ told, sentStep }: RequestOutcome): boolean => {
    if (told.kind !== 'waiting') return false;
    const ahead = simulateAhead(whatIf, soonUs);
    return findRequestOutcome(ahead.run, sentStep, ahead.lastStep)?.told.kind === 'waiting';
  };

  for (const [key, outcome] of own) {
    const counterparts = [meanwhile.get(key), soon.get(key)].filter((each) => each !== undefined);
    // A client may wait in both runs, and be about to get its answer only in the original.
    const isLeftWaiting = soon.get(key)?.told.kind === 'result' && keepsWaiting(outcome);
    const alike = isLeftWaiting ? undefined : counterparts.find((each) => endsAlike(outcome, each));
    const ended = counterparts.find(({ told }) => told.kind !== 'waiting') ?? counterparts[0];

    if (ended === undefined) changes.push({ kind: 'added', outcome });
    else if (alike === undefined) changes.push({ kind: 'ending', outcome, original: ended });
    else if (measureWaitUs(whatIf, outcome) - measureWaitUs(run, alike) > whatIf.spec.heartbeatUs)
      changes.push({ kind: 'later', outcome, original: alike });
  }
  for (const [key, outcome] of meanwhile) if (!own.has(key)) changes.push({ kind: 'omitted', outcome });

  const rank = ({ kind, outcome }: RequestChange): number =>
    outcome.harm !== null && (kind === 'ending' || kind === 'added') ? -1 : KINDS_BY_IMPORTANCE.indexOf(kind);
  return changes.reverse().sort((a, b) => rank(a) - rank(b));
}

/**
 * Indexes the outcomes by a key that matches across runs. An added request shifts the numbers of later ones, so a
 * request is the nth of its client with the same command.
 */
function indexOutcomes(timeline: Timeline, step: number): Map<string, RequestOutcome> {
  const counts = new Map<string, number>();
  const outcomes = new Map<string, RequestOutcome>();

  for (const outcome of listRequestOutcomes(timeline, step)) {
    const command = `${outcome.client} ${formatOperation(outcome.operation)}`;
    const count = (counts.get(command) ?? 0) + 1;
    counts.set(command, count);
    outcomes.set(`${command} #${count}`, outcome);
  }
  return outcomes;
}

function endsAlike(a: RequestOutcome, b: RequestOutcome): boolean {
  return isDeepEqual(a.told, b.told) && a.harm?.kind === b.harm?.kind && classifyEffect(a) === classifyEffect(b);
}

/** Says whether a request has taken effect. The number of copies makes no difference to a client. */
function classifyEffect({ fact, operation }: RequestOutcome): 'done' | 'undone' | 'open' {
  if (operation.kind === 'get' || fact.kind === 'committed') return 'done';
  return fact.kind === 'overwritten' || fact.kind === 'erased' || fact.kind === 'skipped' ? 'undone' : 'open';
}

/** Returns how long the client waited for its answer, or 0 if it still waits. */
function measureWaitUs({ index }: Timeline, { sentStep, finished }: RequestOutcome): number {
  return finished === null ? 0 : index.atUs(finished.finishedStep) - index.atUs(sentStep);
}
