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
    observeLeaders(() => {
      let contactUs = new Map<ServerId, number>();

      return (step, leader) => {
        const { id, is, was, config, elapsedUs, isHeartbeat } = step;
        const mayHaveOtherFollowers =
          was.role !== 'leader' || was.configuration !== leader.configuration || was.change !== leader.change;
        if (mayHaveOtherFollowers)
          contactUs = new Map(followersOf(leader).map((follower) => [follower, contactUs.get(follower) ?? elapsedUs]));

        const respondent = findRespondent(step);
        if (respondent !== null && contactUs.has(respondent)) contactUs.set(respondent, elapsedUs);
        if (!isHeartbeat || !config.checkQuorum) return;

        const recent = [...contactUs].filter(([, heardUs]) => elapsedUs - heardUs < config.electionTimeoutUs);
        const hasQuorum = isQuorum(leader.configuration, [id, ...recent.map(([follower]) => follower)]);
        const stepsDown = is.role !== 'leader';
        if (stepsDown && hasQuorum) report(`S${id} steps down although a majority answers it`, 'early');
        if (!stepsDown && !hasQuorum) report(`S${id} keeps leading although no majority answers it`, 'late');
      };
    }),
};
