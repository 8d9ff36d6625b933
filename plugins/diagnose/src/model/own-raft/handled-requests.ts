import { isQuorum } from '#raft/configuration.ts';
import type { RaftDeviation, TraceLoggerCall } from './findings.ts';
import type { ParsedTraceLine, RaftRpcMessage } from './line-parser.ts';
import {
  addResponseToEntitlements,
  deriveEntitlements,
  normalizeResponseTerm,
  type TraceStepComparison,
} from './steps.ts';

/** A request that a server has handled. */
export interface HandledRequest {
  readonly line: ParsedTraceLine;
  readonly key: string;
  /** The step that handled the request, or null if the server had been stopped. */
  readonly step: TraceStepComparison | null;
  isResponseSeen: boolean;
}

const RETAINED_REQUESTS = 4_000;

/**
 * Returns a key that identifies a request by its content. Traces have no message IDs, so equal messages are
 * interchangeable.
 */
export function getRpcMatchKey(message: RaftRpcMessage): string {
  const { type, term } = message;
  if (type === 'AppendEntriesRequest')
    return `${term} ${message.prevLogIndex} ${message.entries.count} ${message.leaderCommit}`;
  return `${type} ${term} ${'lastIndex' in message ? message.lastIndex : 'candidateId' in message && message.candidateId}`;
}

/**
 * Recently handled requests, used to cross-check both ends of an RPC. If the two disagree, the trace is at fault, not
 * the server.
 */
export class HandledRequestLog {
  private readonly handled: HandledRequest[] = [];
  /** Requests up to this term may have been evicted. */
  forgottenTerm = -1;

  add(line: ParsedTraceLine, step: TraceStepComparison | null): void {
    if (line.message === null || !line.message.type.endsWith('Request')) return;
    this.handled.push({ line, key: getRpcMatchKey(line.message), step, isResponseSeen: false });
    if (this.handled.length < 2 * RETAINED_REQUESTS) return;
    for (const old of this.handled.splice(0, RETAINED_REQUESTS))
      this.forgottenTerm = Math.max(this.forgottenTerm, old.line.message?.term ?? 0);
  }

  /** Finds the most recent handling, by the line's peer, of the request that the line is a response to. */
  find(
    { server, peer, request }: Pick<ParsedTraceLine, 'server' | 'peer' | 'request'>,
    predicate: (handled: HandledRequest) => boolean,
  ) {
    const key = request && getRpcMatchKey(request);
    return this.handled.findLast(
      (handled) =>
        handled.line.server === peer && handled.line.peer === server && handled.key === key && predicate(handled),
    );
  }

  /**
   * For a server that acted without the responses it needs (it led without a majority of votes, say), checks whether
   * the trace merely fails to log their arrival. That is known only at the end of the trace, so this returns a function
   * to call then, which gives the missing logger call or null.
   */
  createMissingCallCheck(
    { kind }: RaftDeviation,
    { line, before, own, had, rights }: TraceStepComparison,
  ): () => TraceLoggerCall | null {
    const open = this.handled
      .filter((handled) => handled.line.peer === own.id && !handled.isResponseSeen)
      .slice(-RETAINED_REQUESTS / 10);

    return () => {
      const hasLeft = own.currentTerm > before.currentTerm && own.role !== 'leader';
      let all = hasLeft ? addResponseToEntitlements(had, line.peer, line.message) : rights;
      for (const { line: requestLine, step, isResponseSeen } of open) {
        const answer = requestLine.answer ?? (step?.raftAnswer as RaftRpcMessage | undefined);
        if (!isResponseSeen && answer)
          all = addResponseToEntitlements(all, requestLine.server, normalizeResponseTerm(answer, requestLine.message));
      }

      if (kind === 'skipsPreVotes') return isQuorum(own.configuration, all.preVotes) ? 'PreVoteResponse' : null;
      const { mayLead, mayCommit } = deriveEntitlements(all, own);
      if (!had.mayLead && !rights.mayLead && before.role !== 'leader') return mayLead ? 'RequestVoteResponse' : null;
      return own.commitIndex > rights.mayCommit && own.commitIndex <= mayCommit ? 'AppendEntriesResponse' : null;
    };
  }
}
