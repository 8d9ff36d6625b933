import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import { isQuorum, type ServerId } from '#raft/configuration.ts';
import type { Check } from '../check.ts';
import { findRespondent, isReplicationRequest, type OutgoingMessage } from '../server-step.ts';
import { observeLeaders } from './leader-observer.ts';

/** Each leader numbers its rounds anew, so a response may echo a round only under the term of its request (P130). */
export const roundEcho: Check = {
  name: 'roundEcho',
  assumes: ['serversFollowRaft'],
  start: ({ report }) => ({
    onServerStep({ id, received, created }) {
      const request = received?.message;
      if (!isReplicationRequest(request)) return;

      const askedRound = 'round' in request ? request.round : undefined;
      for (const { message } of created) {
        if (!('round' in message) || message.round === undefined) continue;
        if (message.round !== askedRound || message.term !== request.term)
          report(
            `S${id} answers a request of term ${request.term} with round ${message.round} of term ${message.term}`,
          );
      }
    },
  }),
};

/** A leader confirms a read only if a majority has answered it, in its term, since that read arrived (P130, P131). */
export const readIsConfirmed: Check = {
  name: 'readIsConfirmed',
  // A wiped server can lead the same term again, and then gets the responses to its earlier rounds.
  assumes: ['serversFollowRaft', 'disksKeepData'],
  start: ({ run, report }) =>
    observeLeaders(() => {
      const arrivalStepByRead = new Map<string, number>();
      const answerStepByFollower = new Map<ServerId, number>();

      return (step, leader) => {
        const { id, was, received, created } = step;
        const arrived = received && identifyArrivingRead(received);
        if (arrived !== null && !arrivalStepByRead.has(arrived)) arrivalStepByRead.set(arrived, run.step);

        const respondent = findRespondent(step);
        if (respondent !== null && received !== null)
          answerStepByFollower.set(respondent, Math.max(received.sentStep, answerStepByFollower.get(respondent) ?? 0));

        for (const outgoing of created) {
          const read = identifyConfirmedRead(outgoing);
          const arrivalStep = read === null ? undefined : arrivalStepByRead.get(read);
          if (arrivalStep === undefined) continue;

          const followers = [...answerStepByFollower].filter(([, sentStep]) => sentStep > arrivalStep);
          const supporters = [id, ...followers.map(([follower]) => follower)];
          const configurations = [was.configuration, leader.configuration, step.is.configuration];
          if (!configurations.some((configuration) => isQuorum(configuration, supporters)))
            report(`S${id} confirms the read of step ${arrivalStep} with the support of only ${supporters.join(', ')}`);
        }
      };
    }),
};

/** A follower's request that allows a lease is left out, because its response does not say whether the lease was used. */
function identifyArrivingRead({ from, message }: ClusterEnvelope): string | null {
  if (message.type === 'ClientRequest' && message.read !== undefined) return `${from}#${message.request}`;
  if (message.type === 'ReadIndexRequest' && !message.lease)
    return `${from}:${message.read.client}#${message.read.request}`;
  return null;
}

function identifyConfirmedRead({ to, message }: OutgoingMessage): string | null {
  if (message.type === 'ClientResponse' && message.status === 'ok' && message.read === 'readIndex')
    return `${to}#${message.request}`;
  if (message.type === 'ReadIndexResponse' && message.readIndex !== null)
    return `${to}:${message.read.client}#${message.read.request}`;
  return null;
}
