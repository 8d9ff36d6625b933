import { listServerHosts } from '#engine/cluster/hosts.ts';
import type { ClusterHost, ClusterInput, ClusterRun } from '#engine/cluster/types.ts';
import { readClockAt } from '#engine/simulation/clock.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import { RAFT_ASSUMPTIONS } from '../assumptions.ts';
import type { Check } from '../check.ts';
import { hearsLeader, type ServerStep, startsElection } from '../server-step.ts';
import { observeLeaders } from './leader-observer.ts';

interface LeasePromise {
  readonly term: number;
  readonly untilUs: number;
}

/**
 * A follower that has heard from a leader helps to elect no other for an election timeout, even after a restart or a
 * change of its term. Only a transfer releases it (P76, P78, P132).
 */
export const leasePromise: Check = {
  name: 'leasePromise',
  assumes: [...RAFT_ASSUMPTIONS, 'leasesAreSound'],
  start({ spec, report }) {
    if (spec.raft.reads !== 'lease') return {};
    const promises = new Map<ServerId, LeasePromise>();

    return {
      onServerStep(step) {
        const { id, was, is, config, elapsedUs } = step;
        if (hearsLeader(step))
          promises.set(id, { term: is.currentTerm, untilUs: elapsedUs + config.electionTimeoutUs });

        const promise = promises.get(id);
        if (promise === undefined) return;

        // A server whose term falls has crashed before its answer could leave.
        if (is.currentTerm < promise.term || takesPartInTransfer(step, promise.term)) {
          promises.delete(id);
          return;
        }

        const hasNewVote = is.votedFor !== was.votedFor || is.currentTerm !== was.currentTerm;
        const votesInLaterTerm = step.after.up && hasNewVote && is.votedFor !== null && is.currentTerm > promise.term;
        if (votesInLaterTerm && elapsedUs < promise.untilUs)
          report(`S${id} votes ${promise.untilUs - elapsedUs} µs before its promise for term ${promise.term} ends`);
      },
    };
  },
};

function takesPartInTransfer(step: ServerStep, leaderTerm: number): boolean {
  const message = step.received?.message;
  if (message?.type === 'TimeoutNowRequest') return startsElection(step);
  return message?.type === 'RequestVoteRequest' && message.byTransfer && message.term > leaderTerm;
}

/** No leader would answer a read by its lease once a leader of a later term has been elected (P132). */
export const leaseIsExclusive: Check = {
  name: 'leaseIsExclusive',
  assumes: [...RAFT_ASSUMPTIONS, 'leasesAreSound'],
  start({ spec, run, report }) {
    if (spec.raft.reads !== 'lease') return {};
    let latestTerm = 0;

    return {
      onServerStep({ is, after }) {
        if (is.role !== 'leader') return;
        const isElected = is.currentTerm > latestTerm;
        latestTerm = Math.max(latestTerm, is.currentTerm);

        for (const host of isElected ? listServerHosts(run) : [after]) {
          const { role, currentTerm } = host.state.raft;
          if (role === 'leader' && currentTerm < latestTerm && wouldReadByLease(run, host))
            report(`S${host.address} holds a lease in term ${currentTerm}, but term ${latestTerm} has a leader`);
        }
      },
    };
  },
};

/**
 * A TimeoutNow can arrive at any time, and overrides stickiness. So its sender has no lease until the target stores a
 * newer entry, or a committed one keeps it from winning (P85).
 */
export const leaseYieldsToTransfer: Check = {
  name: 'leaseYieldsToTransfer',
  assumes: ['serversFollowRaft'],
  start({ spec, run, report }) {
    if (spec.raft.reads !== 'lease') return {};

    return observeLeaders(() => {
      const lastIndexByTarget = new Map<ServerId, number>();

      return (step, leader) => {
        for (const { to, message } of step.created)
          if (message.type === 'TimeoutNowRequest') lastIndexByTarget.set(to, message.lastLogIndex);

        // A disk can be wiped after it has acknowledged the entry, so the acknowledgement counts rather than the disk.
        const response = step.received?.message;
        const isAcknowledgement =
          response !== undefined && 'matchIndex' in response && response.term === leader.currentTerm;

        for (const [target, lastIndex] of lastIndexByTarget) {
          const storesNewerEntry =
            isAcknowledgement && step.received?.from === target && response.matchIndex > lastIndex;
          if (storesNewerEntry || leader.commitIndex > lastIndex) lastIndexByTarget.delete(target);
          else if (wouldReadByLease(run, step.after))
            report(`S${step.id} holds a lease, but S${target} may still take over`);
        }
      };
    });
  },
};

/** Tries a read on the server's pure step function, which leaves the run as it is. */
function wouldReadByLease(run: ClusterRun, host: ClusterHost): boolean {
  const input: ClusterInput = {
    type: 'Received',
    from: CLIENT_ADDRESS_BASE + 1,
    message: { type: 'ClientRequest', request: 0, operation: { kind: 'get', key: 'x' }, read: 'lease' },
    localUs: readClockAt(host.clock, run.nowUs),
    step: run.step,
  };

  const { effects } = run.protocol.step(host.state, input, false, host.switches, run);
  return effects.some((effect) => {
    if (effect.type !== 'Send' || effect.message.type !== 'ClientResponse') return false;
    return effect.message.status === 'ok' && effect.message.read === 'lease';
  });
}
