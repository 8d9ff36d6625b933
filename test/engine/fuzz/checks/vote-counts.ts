import { ELECTION_TIMER } from '#engine/cluster/types.ts';
import { isQuorum, type ServerId } from '#raft/configuration.ts';
import type { Check } from '../check.ts';
import { startsElection } from '../server-step.ts';

/** A candidate does not remain one once its own vote is durable and it has received a majority's votes (P8, P23). */
export const votesAreCounted: Check = {
  name: 'votesAreCounted',
  assumes: ['serversFollowRaft'],
  start({ report }) {
    const votersByCandidate = new Map<ServerId, Set<ServerId>>();

    return {
      onServerStep(step) {
        const { id, is, after, received } = step;
        if (is.role !== 'candidate') return;
        if (startsElection(step)) votersByCandidate.set(id, new Set([id]));

        const voters = votersByCandidate.get(id) ?? new Set();
        if (received?.message.type === 'RequestVoteResponse') {
          const { voteGranted, term } = received.message;
          if (voteGranted && term === is.currentTerm) voters.add(received.from);
        }

        const isOwnVoteDurable = after.disk?.currentTerm === is.currentTerm;
        if (isOwnVoteDurable && isQuorum(is.configuration, [...voters]))
          report(`S${id} stays a candidate in term ${is.currentTerm} with the votes of ${[...voters].join(', ')}`);
      },
    };
  },
};

/** A pre-candidate starts an election once it has received a majority's pre-votes in its current poll (P65). */
export const preVotesAreCounted: Check = {
  name: 'preVotesAreCounted',
  assumes: ['serversFollowRaft'],
  start({ run, report }) {
    const votersByCandidate = new Map<ServerId, Set<ServerId>>();

    return {
      onServerStep({ id, is, received }) {
        if (is.role !== 'pre-candidate') return;

        // Each poll begins with a new election timeout.
        const startsPoll = run.timers.armedBy(run.timerIndex(id, ELECTION_TIMER)).step === run.step;
        if (startsPoll) votersByCandidate.set(id, new Set([id]));

        const voters = votersByCandidate.get(id) ?? new Set();
        if (received?.message.type === 'PreVoteResponse') {
          const { voteGranted, term } = received.message;
          if (voteGranted && term === is.currentTerm + 1) voters.add(received.from);
        }

        if (isQuorum(is.configuration, [...voters]))
          report(`S${id} stays a pre-candidate with the pre-votes of ${[...voters].join(', ')}`);
      },
    };
  },
};
