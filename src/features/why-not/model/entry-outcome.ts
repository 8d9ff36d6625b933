import { type EntryId, hasEntry } from '#analysis/logs/entry-copies.ts';
import type { Work } from '#base/work.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { MAX_TRIAL_STEPS, TRIAL_STEPS_PER_SLICE } from './future.ts';
import type { TrialStartState } from './trial-start.ts';

/**
 * What becomes of an entry in one run. `replaced`: another entry is committed at its index. `leaderLacks`: nothing is
 * committed there, and the run ends under a leader without the entry.
 */
export type EntryOutcome = 'committed' | 'replaced' | 'leaderLacks' | 'uncommitted';

/** Plays a run until an entry is committed at this entry's index, or for `forUs`. */
export function* followEntry({ spec, world }: TrialStartState, entry: EntryId, forUs: number): Work<EntryOutcome> {
  const run = openClusterRun(spec, world);

  while (run.step < world.step + MAX_TRIAL_STEPS && run.advance(world.nowUs + forUs)) {
    const server = getRaftState(run.record.after);
    if (server !== null && server.commitIndex >= entry.index) {
      // A step can compact what it commits.
      const compactedTerm = getRaftState(run.record.before)?.log.termAt(entry.index);
      return hasEntry(server.log, entry, compactedTerm) ? 'committed' : 'replaced';
    }
    if (run.step % TRIAL_STEPS_PER_SLICE === 0) yield;
  }

  const leader = findCurrentLeader(run);
  return leader === null || hasEntry(leader.raft.log, entry) ? 'uncommitted' : 'leaderLacks';
}
