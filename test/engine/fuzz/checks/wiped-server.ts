import type { ServerId } from '#raft/configuration.ts';
import type { Check } from '../check.ts';
import { type ServerStep, startsElection } from '../server-step.ts';

/**
 * While `catchUpBeforeVote` is on, a wiped server gives no vote or pre-vote until it has a leader's committed entries,
 * and none in that leader's term (P136).
 */
export const wipedServerAbstains: Check = {
  name: 'wipedServerAbstains',
  assumes: ['serversFollowRaft'],
  start({ report }) {
    /** For each wiped server, the last term in which it must abstain. Infinity until it has caught up. */
    const lastBarredTerms = new Map<ServerId, number>();

    return {
      onServerStep(step) {
        const { id, is, action, config } = step;
        if (action?.do === 'wipe') lastBarredTerms.set(id, Infinity);
        if (!config.catchUpBeforeVote) lastBarredTerms.delete(id);

        const lastBarredTerm = lastBarredTerms.get(id);
        if (lastBarredTerm === undefined) return;
        if (hasCommittedEntries(step)) lastBarredTerms.set(id, Math.min(lastBarredTerm, is.currentTerm));

        const votedTerm = findVotedTerm(step);
        if (votedTerm !== null && votedTerm <= lastBarredTerm)
          report(`S${id} was wiped, and votes in term ${votedTerm}`);
      },
    };
  },
};

function hasCommittedEntries({ is, received, created }: ServerStep): boolean {
  const request = received?.message;
  if (request?.type !== 'AppendEntriesRequest') return false;

  const isAccepted = created.some(({ message }) => message.type === 'AppendEntriesResponse' && message.success);
  return isAccepted && is.commitIndex >= request.leaderCommit;
}

function findVotedTerm(step: ServerStep): number | null {
  if (startsElection(step)) return step.is.currentTerm;
  for (const { message } of step.created) if ('voteGranted' in message && message.voteGranted) return message.term;
  return null;
}
