import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import { type Address, isClient } from '#engine/simulation/types.ts';
import { findFinishedOperation } from '#timeline/cluster-view.ts';
import { RAFT_ASSUMPTIONS } from '../assumptions.ts';
import type { Check } from '../check.ts';

function identifyRequest(client: Address, request: number): string {
  return `${client}#${request}`;
}

/**
 * Where duplicates are detected, all replies to a command carry the same result, whichever server sends them (P126).
 * Unless sessions can expire, a reply is kept for as long as its client may retry (P127, P128).
 */
export const sessions: Check = {
  name: 'sessions',
  assumes: [...RAFT_ASSUMPTIONS, 'scannedLogIsComplete'],
  start({ spec, run, report }) {
    if (spec.raft.sessions === 'off') return {};
    const canExpire = spec.raft.sessionLimit > 0 || spec.raft.sessionTimeoutMs > 0;
    const resultByRequest = new Map<string, string>();

    return {
      onServerStep({ id, created }) {
        for (const { to, message } of created) {
          if (message.type !== 'ClientResponse' || message.status !== 'ok') continue;
          const isLoggedCommand = message.request > 0 && message.read === undefined;
          if (!isLoggedCommand) continue;

          const request = identifyRequest(to, message.request);
          if (!message.result.ok && message.result.error === 'sessionExpired') {
            const client = run.host(to).state;
            // A client that has given up on a request has released its reply, even if it is told to retry later.
            const isAwaited =
              client.kind === 'client' &&
              client.pending.get(message.request) !== undefined &&
              findFinishedOperation(client, message.request) === null;
            if (isAwaited && !canExpire) report(`S${id} has forgotten the session of ${request}`, 'kept');
            continue;
          }

          const result = JSON.stringify(message.result);
          const firstResult = resultByRequest.get(request) ?? result;
          resultByRequest.set(request, firstResult);
          if (result !== firstResult)
            report(`S${id} answers ${request} with ${result} after ${firstResult}`, 'sameReply');
        }
      },
    };
  },
};

/**
 * A client never reports a failure for a command that a leader appends, before or afterwards (P121). A client cannot
 * know about copies that the network makes, so requests with a duplicated message are exempt.
 */
export const noFalseFailure: Check = {
  name: 'noFalseFailure',
  assumes: ['serversFollowRaft'],
  start({ run, report }) {
    const appended = new Set<string>();
    const failed = new Set<string>();
    const duplicated = new Set<string>();

    function judge(request: string): void {
      if (appended.has(request) && failed.has(request) && !duplicated.has(request))
        report(`${request} is appended, and reported as failed`);
    }

    function recordDuplicate({ from, to, copy, message }: ClusterEnvelope): void {
      if (copy > 0 && 'request' in message)
        duplicated.add(identifyRequest(isClient(from) ? from : to, message.request));
    }

    return {
      onStep() {
        const { before, after, envelope } = run.record;
        if (envelope !== null) recordDuplicate(envelope);
        if (before?.state.kind !== 'client' || after?.state.kind !== 'client') return;

        for (const operation of after.state.finished.toArray(before.state.finished.length)) {
          if (operation.outcome !== 'failed') continue;
          const request = identifyRequest(after.address, operation.request);
          failed.add(request);
          judge(request);
        }
      },

      onServerStep({ was, is, received }) {
        if (received?.message.type !== 'ClientRequest' || is.log.lastIndex === was.log.lastIndex) return;
        const request = identifyRequest(received.from, received.message.request);
        appended.add(request);
        judge(request);
      },
    };
  },
};
