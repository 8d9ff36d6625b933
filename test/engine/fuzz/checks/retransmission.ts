import type { ServerId } from '#raft/configuration.ts';
import { RAFT_ASSUMPTIONS } from '../assumptions.ts';
import type { Check } from '../check.ts';
import { findRespondent, keepsLeading, type OutgoingMessage } from '../server-step.ts';
import { observeLeaders } from './leader-observer.ts';

/** Leaves room for a leader that waits a few intervals before it takes a request to be lost. */
const MAX_FUTILE_HEARTBEATS = 5;

/** A sequence of empty requests to one follower, all for the same position in the log. */
interface EmptyRequests {
  readonly prevLogIndex: number;
  /** The leader's last pending write when the sequence began. Entries may have to wait for it. */
  readonly blockingWrite: number;
  /** Whether the follower has answered one since the last heartbeat. */
  isAnswered: boolean;
  futileHeartbeats: number;
}

/** A leader does not keep exchanging empty requests with a follower that lacks entries which are on its disk (P45). */
export const retransmission: Check = {
  name: 'retransmission',
  assumes: RAFT_ASSUMPTIONS,
  start: ({ run, report }) =>
    observeLeaders(() => {
      const byFollower = new Map<ServerId, EmptyRequests>();

      return (step) => {
        const { id, after, received, created, isHeartbeat } = step;
        if (!keepsLeading(step)) return;

        const respondent = findRespondent(step);
        const answered = respondent === null ? undefined : byFollower.get(respondent);
        if (answered !== undefined && received?.message.type === 'AppendEntriesResponse')
          answered.isAnswered ||= received.message.prevLogIndex === answered.prevLogIndex;

        const blockingWrite = after.writes.at(-1)?.ordinal ?? -1;
        for (const outgoing of created) {
          const { to, message } = outgoing;
          if (carriesDataTo(outgoing, to)) byFollower.delete(to);
          else if (message.type === 'AppendEntriesRequest' && byFollower.get(to)?.prevLogIndex !== message.prevLogIndex)
            byFollower.set(to, {
              prevLogIndex: message.prevLogIndex,
              blockingWrite,
              isAnswered: false,
              futileHeartbeats: 0,
            });
        }
        if (!isHeartbeat) return;

        for (const [follower, requests] of byFollower) {
          const { state } = run.host(follower);
          const lacksEntries = state.kind === 'server' && state.raft.log.lastIndex < (after.disk?.log.lastIndex ?? 0);
          const isFollower = created.some(({ to }) => to === follower);
          const waitsForDisk = after.writes.some(
            ({ ordinal, sends }) =>
              ordinal <= requests.blockingWrite || sends.some((send) => carriesDataTo(send, follower)),
          );
          if (isFollower && lacksEntries && requests.isAnswered && !waitsForDisk) requests.futileHeartbeats++;
          requests.isAnswered = false;

          if (requests.futileHeartbeats > MAX_FUTILE_HEARTBEATS)
            report(`S${id} sends S${follower} only empty requests after index ${requests.prevLogIndex}`);
        }
      };
    }),
};

function carriesDataTo({ to, message }: OutgoingMessage, follower: ServerId): boolean {
  if (to !== follower) return false;
  return (
    message.type === 'InstallSnapshotRequest' || (message.type === 'AppendEntriesRequest' && message.entries.count > 0)
  );
}
