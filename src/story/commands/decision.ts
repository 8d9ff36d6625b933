import { isCommitted } from '#analysis/logs/entry-copies.ts';
import { lowerBound } from '#base/arrays.ts';
import { weakMemoize } from '#base/memoize.ts';
import type { TaggedUnion } from '#base/variants.ts';
import type { AppendedRequest } from '#engine/safety/facts/settings.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Operation } from '#raft/command.ts';
import type { CommitPoint } from '#timeline/commitments.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { findApplication, listAppendedEntries } from './calls.ts';
import { areCommitsFinal, mayBeAppended } from './fate.ts';
import type { RequestOutcome } from './outcome.ts';
import { holdsEntry } from './tracker.ts';

/** The event that decided whether a write takes effect. It often comes long before any server knows. */
export type WriteDecision = { readonly step: number; readonly operation: Operation } & TaggedUnion<'kind', Decisions>;

interface Decisions {
  /** `server`'s copy completed a majority in the entry's own term. */
  copy: { server: Address };
  /** A majority stored a later entry of a newer term, which commits this one too. */
  laterEntry: object;
  /** It was committed in another way. Without `isFinal`, Raft's guarantees do not hold, and a server has only applied it. */
  commit: { isFinal: boolean };
  /** Another entry was committed that rules out its last one, and the client makes no further attempt. */
  ruledOut: { index: number };
}

/** Returns the event up to `step` that has decided a write. Null for a read, and while the write can go either way. */
export function findWriteDecision(timeline: Timeline, outcome: RequestOutcome, step: number): WriteDecision | null {
  const { operation, fact } = outcome;
  if (operation.kind === 'get' || outcome.entry === null) return null;

  const entries = listAppendedEntries(timeline.requestFacts, outcome, step);
  const isFinal = areCommitsFinal(timeline, step);
  if (fact.kind !== 'committed' && fact.kind !== 'skipped')
    return isFinal ? findRulingOut(timeline, outcome, entries, step) : null;

  const entry = entries.find((each) => each === outcome.entry);
  if (entry === undefined) return null;

  const appliedStep = findApplication(timeline.requestFacts, entry, step)?.step ?? step;
  if (!isFinal) return { kind: 'commit', isFinal, step: appliedStep, operation };

  const known = getKnownCommits(timeline);
  const decision = known.get(entry) ?? findCommit(timeline, entry, operation, appliedStep);
  known.set(entry, decision);
  return decision;
}

/** Finding a commit replays a few steps, and its row is drawn at every later one. */
const getKnownCommits = weakMemoize((_: Timeline) => new WeakMap<AppendedRequest, WriteDecision>());

/** Finds the first step after which an entry is committed, given that it is after `lastStep`. */
function findCommit(timeline: Timeline, entry: AppendedRequest, operation: Operation, lastStep: number): WriteDecision {
  const { spec, commitments } = timeline;
  const getMoment = (step: number) => {
    const world = timeline.worldAt(step);
    return { spec, world, committed: commitments.getActualCommitPoint(spec, world) };
  };
  const step = lowerBound(entry.step, lastStep, (other) => !isCommitted(getMoment(other), entry));

  const { world, committed } = getMoment(step);
  const isOfLaterTerm = (committed?.log.termAt(committed.index) ?? entry.term) > entry.term;
  if (isOfLaterTerm) return { kind: 'laterEntry', step, operation };

  const { hosts: hostsBefore } = timeline.worldAt(step - 1);
  const writer = world.hosts.find(
    ({ disk }, position) => holdsEntry(disk?.log, entry) && !holdsEntry(hostsBefore[position]?.disk?.log, entry),
  );
  if (writer !== undefined) return { kind: 'copy', server: writer.address, step, operation };
  return { kind: 'commit', isFinal: true, step, operation };
}

function findRulingOut(
  timeline: Timeline,
  outcome: RequestOutcome,
  entries: readonly AppendedRequest[],
  lastStep: number,
): WriteDecision | null {
  const { operation, finished } = outcome;
  if (mayBeAppended(timeline, { command: outcome, finished }, timeline.worldAt(lastStep))) return null;

  let last: WriteDecision | null = null;
  for (const entry of entries) {
    // Terms never fall along a log, so a commit of a newer term also rules out every later index.
    const rulesOut = ({ index, log }: CommitPoint): boolean =>
      index >= entry.index || (log.termAt(index) ?? 0) > entry.term;
    const commit = timeline.commitments.findFirst(lastStep, rulesOut);
    if (commit === null) return null;
    if (commit.step >= (last?.step ?? 0)) last = { kind: 'ruledOut', index: entry.index, step: commit.step, operation };
  }
  return last;
}
