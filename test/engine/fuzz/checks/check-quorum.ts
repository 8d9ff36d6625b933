import { isQuorum, type ServerId } from '#raft/configuration.ts';
import { followersOf } from '#raft/server.ts';
import type { Check } from '../check.ts';
import { findRespondent } from '../server-step.ts';
import { observeLeaders } from './leader-observer.ts';

/**
 * With `checkQuorum`, a leader steps down at a heartbeat if, and only if, no majority has answered it for an election
 * timeout (P61). Each follower's time starts when the leader begins to replicate to it.
 */
export const checkQuorum: Check = {
  name: 'checkQuorum',
  assumes: ['serversFollowRaft'],
  start: ({ report }) =>
    observeLeaders((election) => {
      let contactUs = new Map<ServerId, number>();
      /** A leader need not have kept the times of earlier answers, so it may count from here. */
      let enabledSinceUs = election.config.checkQuorum ? election.elapsedUs : null;

      return (step, leader) => {
        const { id, is, was, config, elapsedUs, isHeartbeat } = step;
        const mayHaveOtherFollowers =
          was.role !== 'leader' || was.configuration !== leader.configuration || was.change !== leader.change;
        if (mayHaveOtherFollowers)
          contactUs = new Map(followersOf(leader).map((follower) => [follower, contactUs.get(follower) ?? elapsedUs]));

        const respondent = findRespondent(step);
        if (respondent !== null && contactUs.has(respondent)) contactUs.set(respondent, elapsedUs);

        if (!config.checkQuorum) enabledSinceUs = null;
        if (!isHeartbeat || !config.checkQuorum) return;
        enabledSinceUs ??= elapsedUs;

        const isRecent = (timeUs: number): boolean => elapsedUs - timeUs < config.electionTimeoutUs;
        const responsive = [...contactUs].filter(([, heardUs]) => isRecent(heardUs)).map(([follower]) => follower);
        const hasQuorum = isQuorum(leader.configuration, [id, ...responsive]);

        if (is.role !== 'leader') {
          if (hasQuorum) report(`S${id} steps down although a majority answers it`, 'early');
        } else if (!hasQuorum && !isRecent(enabledSinceUs)) {
          report(`S${id} keeps leading although no majority answers it`, 'late');
        }
      };
    }),
};
