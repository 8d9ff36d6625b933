import type { ServerId } from '#raft/configuration.ts';
import type { Leader } from '#raft/server.ts';
import type { Check } from '../check.ts';
import { findRespondent, keepsLeading, type ServerStep } from '../server-step.ts';
import { observeLeaders } from './leader-observer.ts';

interface Newcomer {
  /** When it last acknowledged a further entry or chunk. */
  progressUs: number;
  /** When it last answered at all. */
  answerUs: number;
}

/**
 * A leader gives up a catch-up at a heartbeat only if a new server has made no progress for an election timeout, and
 * does give it up if one that is behind has been silent for that long (P95).
 */
export const catchUp: Check = {
  name: 'catchUp',
  assumes: ['serversFollowRaft'],
  start: ({ report }) =>
    observeLeaders(() => {
      let newcomers = new Map<ServerId, Newcomer>();
      /** Until a later round begins, a server may have had nothing to do but wait for the others. */
      let roundStartUs = 0;

      return (step, leader) => {
        const { id, was, config, elapsedUs, isHeartbeat } = step;
        if (!keepsLeading(step) || was.role !== 'leader') return;

        const current = leader.change?.catchUp ?? null;
        if ((was.change?.catchUp ?? null) === null) {
          if (current !== null)
            newcomers = new Map(
              current.servers.map((server) => [server, { progressUs: elapsedUs, answerUs: elapsedUs }]),
            );
          return;
        }

        const respondent = findRespondent(step);
        const newcomer = respondent === null ? undefined : newcomers.get(respondent);
        if (newcomer !== undefined) newcomer.answerUs = elapsedUs;
        if (newcomer !== undefined && acknowledgesMore(step, was, leader)) newcomer.progressUs = elapsedUs;
        if (current?.round !== was.change?.catchUp?.round) roundStartUs = elapsedUs;
        if (!isHeartbeat) return;

        const isLongAgo = (timeUs: number): boolean => elapsedUs - timeUs >= config.electionTimeoutUs;
        if (current === null) {
          const isStalled = [...newcomers.values()].some(({ progressUs }) => isLongAgo(progressUs));
          if (!isStalled) report(`S${id} gives up a catch-up that makes progress`, 'early');
          return;
        }

        for (const [server, { answerUs }] of newcomers) {
          const isBehind = (leader.matchIndex[server] ?? 0) < current.endIndex;
          if (isBehind && isLongAgo(Math.max(answerUs, roundStartUs)))
            report(`S${id} keeps waiting for S${server}, which is silent`, 'late');
        }
      };
    }),
};

/** A chunk counts if the leader goes on to the next, because late and repeated responses also acknowledge chunks. */
function acknowledgesMore({ received, created }: ServerStep, was: Leader, is: Leader): boolean {
  if (received === null) return false;
  const { from, message: response } = received;
  if ((is.matchIndex[from] ?? 0) > (was.matchIndex[from] ?? 0)) return true;
  if (response.type !== 'InstallSnapshotResponse') return false;

  return created.some(
    ({ to, message }) => to === from && message.type === 'InstallSnapshotRequest' && message.offset > response.offset,
  );
}
