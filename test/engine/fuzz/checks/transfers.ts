import { isClientOrder } from '#engine/cluster/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Check } from '../check.ts';
import { keepsLeading, type ServerStep, startsElection } from '../server-step.ts';
import { observeLeaders } from './leader-observer.ts';

/**
 * A voter obeys a TimeoutNow unless the term has passed, or the leader has since sent it a newer entry. Entries that are
 * left over from older terms make no difference (P80, P84, P85).
 */
export const timeoutNow: Check = {
  name: 'timeoutNow',
  assumes: ['serversFollowRaft', 'disksKeepData'],
  start: ({ report }) => ({
    onServerStep(step) {
      const { id, was, received } = step;
      const request = received?.message;
      if (request?.type !== 'TimeoutNowRequest') return;

      const hasNewerEntry = was.log.lastIndex > request.lastLogIndex && was.log.lastTerm === request.term;
      const isStale = request.term < was.currentTerm || hasNewerEntry;
      const mayStand = was.role !== 'leader' && was.configuration.voters.includes(id);
      const obeys = startsElection(step);

      if (isStale && obeys) report(`S${id} obeys a stale TimeoutNow of term ${request.term}`, 'stale');
      if (!isStale && mayStand && !obeys) report(`S${id} ignores a fresh TimeoutNow of term ${request.term}`, 'fresh');
    },
  }),
};

/**
 * A vote request that overrides stickiness leaves only when its term is on the sender's disk. Otherwise a crash could
 * return the sender to the old leader, which would resume its lease while the request is still on its way (P83, P85).
 */
export const transferVoteIsDurable: Check = {
  name: 'transferVoteIsDurable',
  assumes: ['serversFollowRaft'],
  start({ spec, report }) {
    if (spec.raft.reads !== 'lease') return {};

    return {
      onServerStep({ id, after, sent }) {
        const durableTerm = after.disk?.currentTerm ?? 0;
        for (const { message } of sent) {
          if (message.type === 'RequestVoteRequest' && message.byTransfer && message.term > durableTerm)
            report(`S${id} overrides stickiness for term ${message.term} with term ${durableTerm} on its disk`);
        }
      },
    };
  },
};

/** A transfer ends with the first heartbeat after an election timeout, however often it is ordered (P81). */
export const transferTimeout: Check = {
  name: 'transferTimeout',
  assumes: ['serversFollowRaft'],
  start: ({ report }) =>
    observeLeaders(() => {
      let startedUs = 0;

      return (step, leader) => {
        const { id, was, config, elapsedUs, isHeartbeat } = step;
        if (!keepsLeading(step) || was.role !== 'leader') return;

        const orderedTarget = findOrderedTarget(step);
        if (orderedTarget !== was.transfer?.to && orderedTarget === leader.transfer?.to) startedUs = elapsedUs;
        if (!isHeartbeat || was.transfer === null) return;

        const ageUs = elapsedUs - startedUs;
        const isDue = ageUs >= config.electionTimeoutUs;
        const isTargetVoter = leader.configuration.voters.includes(was.transfer.to);
        if (isDue && leader.transfer !== null) report(`S${id} continues a transfer after ${ageUs} µs`, 'late');
        if (!isDue && leader.transfer === null && isTargetVoter)
          report(`S${id} aborts a transfer after ${ageUs} µs`, 'early');
      };
    }),
};

function findOrderedTarget({ action }: ServerStep): ServerId | null {
  if (action?.do !== 'tell' || isClientOrder(action.order)) return null;
  return action.order.type === 'TransferLeadership' ? action.order.to : null;
}
