import type { ServerId } from '#raft/configuration.ts';
import type { RequestVoteRequest } from '#raft/messages.ts';
import type { Server } from '#raft/server.ts';
import type { Check } from '../check.ts';
import { hearsLeader } from '../server-step.ts';

/**
 * A server that has lost no disk votes for every eligible candidate (P21). It ignores a request only with `stickiness`,
 * and only within an election timeout of hearing from a leader or of restarting (P76, P78).
 */
export const voteRequests: Check = {
  name: 'voteRequests',
  assumes: ['serversFollowRaft'],
  start({ report }) {
    const lastContactUs = new Map<ServerId, number>();
    const abstainers = new Set<ServerId>();

    return {
      onServerStep(step) {
        const { id, before, was, action, config, elapsedUs, received, created } = step;
        if (hearsLeader(step) || !before.up || was.role === 'leader') lastContactUs.set(id, elapsedUs);
        if (action?.do === 'wipe') abstainers.add(id);

        const request = received?.message;
        if (request?.type !== 'RequestVoteRequest') return;

        const response = created.find(({ message }) => message.type === 'RequestVoteResponse')?.message;
        if (response?.type !== 'RequestVoteResponse') {
          const silenceUs = elapsedUs - (lastContactUs.get(id) ?? -Infinity);
          const mayIgnore = config.stickiness && !request.byTransfer && silenceUs < config.electionTimeoutUs;
          if (!mayIgnore) report(`S${id} ignores a candidate after ${silenceUs} µs without a leader`, 'answered');
        } else if (!response.voteGranted && !abstainers.has(id) && isEligible(request, was)) {
          report(`S${id} refuses S${request.candidateId}, which is eligible in term ${request.term}`, 'granted');
        }
      },
    };
  },
};

function isEligible(request: RequestVoteRequest, { currentTerm, votedFor, log }: Server): boolean {
  const isVoteFree = votedFor === null || votedFor === request.candidateId;
  const isTermOpen = request.term > currentTerm || (request.term === currentTerm && isVoteFree);

  const isAtLeastAsLong = request.lastLogTerm === log.lastTerm && request.lastLogIndex >= log.lastIndex;
  return isTermOpen && (request.lastLogTerm > log.lastTerm || isAtLeastAsLong);
}
