import { membersOf, type ServerId } from '#raft/configuration.ts';
import type { Check } from '../check.ts';
import { isReplicationRequest, keepsLeading, type OutgoingMessage } from '../server-step.ts';
import { observeLeaders } from './leader-observer.ts';

/**
 * A leader creates a request for every member at each heartbeat (P46). With `heartbeatsPassDisk`, something also leaves
 * for every member in each interval, whatever the disk is doing (P135).
 */
export const heartbeats: Check = {
  name: 'heartbeats',
  assumes: ['serversFollowRaft'],
  start: ({ run, report }) =>
    observeLeaders(() => {
      /** The members for which nothing has left since the start of the last heartbeat. */
      let neglected: ServerId[] = [];

      return (step, leader) => {
        const { id, after, config, created, sent, isHeartbeat } = step;

        // Nothing may leave before the leader's own term is durable.
        const passesDisk = config.heartbeatsPassDisk && after.disk?.currentTerm === leader.currentTerm;
        if (neglected.length > 0) neglected = passesDisk ? neglected.filter((member) => !reaches(sent, member)) : [];
        if (!isHeartbeat || !keepsLeading(step)) return;

        const members = membersOf(leader.configuration).filter((member) => member !== id && member <= run.serverCount);
        for (const member of members) {
          if (!reaches(created, member)) report(`S${id} has no heartbeat for S${member}`, 'created');
          else if (neglected.includes(member))
            report(`the disk of S${id} holds up all requests to S${member}`, 'passDisk');
        }
        neglected = passesDisk ? members.filter((member) => !reaches(sent, member)) : [];
      };
    }),
};

function reaches(messages: readonly OutgoingMessage[], follower: ServerId): boolean {
  return messages.some(({ to, message }) => to === follower && isReplicationRequest(message));
}
