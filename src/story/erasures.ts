import { findTermAt } from '#analysis/logs/entry-copies.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { type EntrySpan, getLogChange, getReceived, getServerStates, type StoryStep } from './story-step.ts';

/** Returns the sender and the last index of the snapshot that a step installs, or null. */
export function findInstalledSnapshot(step: StoryStep): { readonly leader: Address; readonly index: number } | null {
  const envelope = getReceived(step);
  const states = getServerStates(step);
  if (states === null || envelope?.message.type !== 'InstallSnapshotRequest') return null;

  const index = states.is.log.baseIndex;
  return index > states.was.log.baseIndex ? { leader: envelope.from, index } : null;
}

/**
 * Returns the entries that a server has before a step, and afterwards neither in its log nor in its snapshot. A snapshot
 * does not say which entries it covers, so their terms are looked up in the other logs and the run's commits.
 */
export function findErasedEntries(step: StoryStep, { commitments }: Timeline): EntrySpan | null {
  const { removed } = getLogChange(step);
  const states = getServerStates(step);
  if (states === null || findInstalledSnapshot(step) === null) return removed;

  const { was, is } = states;
  // A broken rule can keep the entries after a conflicting snapshot, which leaves no span up to the log's end.
  if (removed === null && was.log.lastIndex > is.log.baseIndex) return null;

  const moment = { world: step, committed: commitments.at(step.step) };
  const differsFromSnapshot = (index: number): boolean => {
    const ownTerm = was.log.termAt(index) ?? 0;
    const coveredTerm = findTermAt(moment, is.log, index);
    return coveredTerm === undefined ? ownTerm > is.log.baseTerm : ownTerm !== coveredTerm;
  };

  const last = was.log.lastIndex;
  let first = removed?.first ?? last + 1;
  while (first - 1 > was.log.baseIndex && differsFromSnapshot(first - 1)) first--;
  return first <= last ? { log: was.log, first, last } : null;
}
