import { isQuorum } from '../../../../raft/configuration.ts';
import type { Call, Difference } from './findings.ts';
import type { Line, Rpc } from './lines.ts';
import { asMeant, concluded, type Step, withAnswer } from './steps.ts';

/** A request that a server has handled. */
export interface Handled {
  readonly line: Line;
  readonly key: string;
  /** Null if the server had been stopped. */
  readonly step: Step | null;
  isHeard: boolean;
}

const KEPT = 4_000;

/** Messages have no numbers, so equal ones stand for each other. */
export function keyOf(message: Rpc): string {
  const { type, term } = message;
  if (type === 'AppendEntriesRequest')
    return `${term} ${message.prevLogIndex} ${message.entries.count} ${message.leaderCommit}`;
  return `${type} ${term} ${'lastIndex' in message ? message.lastIndex : 'candidateId' in message && message.candidateId}`;
}

/** Both ends of a call tell of it. Where they disagree, the trace is wrong and not the server. */
export class Answers {
  private readonly handled: Handled[] = [];
  /** Up to this term, requests may have been forgotten here. */
  forgottenTerm = -1;

  add(line: Line, step: Step | null): void {
    if (line.message === null || !line.message.type.endsWith('Request')) return;
    this.handled.push({ line, key: keyOf(line.message), step, isHeard: false });
    if (this.handled.length < 2 * KEPT) return;
    for (const old of this.handled.splice(0, KEPT))
      this.forgottenTerm = Math.max(this.forgottenTerm, old.line.message?.term ?? 0);
  }

  /** The latest time that the peer of this line has handled the request which it answers. */
  find({ server, peer, request }: Pick<Line, 'server' | 'peer' | 'request'>, fits: (handled: Handled) => boolean) {
    const key = request && keyOf(request);
    return this.handled.findLast(
      (one) => one.line.server === peer && one.line.peer === server && one.key === key && fits(one),
    );
  }

  /**
   * A server has acted without the answers that it needs. Those that were on their way excuse it if no line ever tells of
   * their arrival, which is known only in the end. Gives the call that is missing then.
   */
  excuseFor({ kind }: Difference, { line, before, own, had, rights }: Step): () => Call | null {
    const open = this.handled.filter((one) => one.line.peer === own.id && !one.isHeard).slice(-KEPT / 10);
    return () => {
      const hasLeft = own.currentTerm > before.currentTerm && own.role !== 'leader';
      let all = hasLeft ? withAnswer(had, line.peer, line.message) : rights;
      for (const { line: told, step, isHeard } of open) {
        const answer = told.answer ?? (step?.raftAnswer as Rpc | undefined);
        if (!isHeard && answer) all = withAnswer(all, told.server, asMeant(answer, told.message));
      }
      if (kind === 'skipsPreVotes') return isQuorum(own.configuration, all.preVotes) ? 'PreVoteResponse' : null;
      const { mayLead, mayCommit } = concluded(all, own);
      if (!had.mayLead && !rights.mayLead && before.role !== 'leader') return mayLead ? 'RequestVoteResponse' : null;
      return own.commitIndex > rights.mayCommit && own.commitIndex <= mayCommit ? 'AppendEntriesResponse' : null;
    };
  }
}
