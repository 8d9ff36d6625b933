import type { ServerHost } from '#engine/cluster/hosts.ts';
import type { Check } from '../check.ts';

/**
 * A write stores the whole persistent state, so one that overtakes another would later be undone by it. And once all
 * writes are complete, the disk holds what the server has in memory (P1, P5).
 */
export const diskWrites: Check = {
  name: 'diskWrites',
  assumes: [],
  start: ({ broken, report }) => ({
    onServerStep({ id, before, after }) {
      if (!before.up || !after.up) return;

      const oldest = before.writes[0];
      const isOldestPending = oldest !== undefined && after.writes.some(({ ordinal }) => ordinal === oldest.ordinal);
      if (isOldestPending && before.disk !== after.disk)
        report(`a write of S${id} overtakes write ${oldest.ordinal}`, 'order');

      // A forced decision can leave a log that ends before its snapshot, which a restart replaces without writing.
      if (after.writes.length === 0 && !broken.has('serversFollowRaft') && !isSaved(after))
        report(`S${id} has unsaved state and no pending write`, 'complete');
    },
  }),
};

/** A restart drops the entries that a snapshot covers without writing, so only the ends of the logs are compared. */
function isSaved({ disk, state: { raft } }: ServerHost): boolean {
  if (disk === null) return false;

  const hasTermAndVote = disk.currentTerm === raft.currentTerm && disk.votedFor === raft.votedFor;
  const hasLog = disk.log.lastIndex === raft.log.lastIndex && disk.log.lastTerm === raft.log.lastTerm;
  return hasTermAndVote && hasLog && disk.snapshot === raft.snapshot;
}
