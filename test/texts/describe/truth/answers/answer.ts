import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import type { ClientMember } from '#engine/cluster/types.ts';
import type { Log } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';
import type { RunMoment } from '../../../../features/why-not/model/observed.ts';
import { Moment } from '../moment.ts';

/** Long enough for a server to forget that it has heard from a leader. */
export const AFTER_SILENCE = { laterUs: 60_000_000 };

/** A moment with a question about it, which says what "the entry", "its request" and "its vote" refer to. */
export class Answer extends Moment {
  readonly question: WhyNotQuestion;
  /** The server whose election the answer is about, or 0. */
  readonly candidate: number;

  constructor(moment: RunMoment, question: WhyNotQuestion, candidate: number) {
    super(moment);
    this.question = question;
    this.candidate = candidate;
  }

  get client(): ClientMember | undefined {
    const state = this.question.kind === 'answer' ? this.host(this.question.client)?.state : undefined;
    return state?.kind === 'client' ? state : undefined;
  }

  get request(): number {
    return this.question.kind === 'answer' ? this.question.request : Number.NaN;
  }

  /** The entry in question, or the one that the server has appended for the request in question. */
  findEntry(id: number): { readonly index: number; readonly term: number } | undefined {
    if ('index' in this.question) return this.question;
    const state = this.host(id)?.state;
    const requests = state?.kind === 'server' ? state.requests : [];
    return requests.find(({ tag }) => tag.client === this.client?.address && tag.request === this.request);
  }

  /** Returns the fewest of `servers` votes that win by the rule in use, or undefined if no number does. */
  countVotesNeeded(servers: number, isPreVote = false): number | undefined {
    const win = isPreVote ? undefined : this.spec.rules?.win;
    return findLeast(servers, (votes) => (win === undefined ? 2 * votes > servers : win({ votes, servers }) === true));
  }

  winsWith({ configuration: { voters, old } }: Server, votes: readonly number[], isPreVote = false): boolean {
    return [voters, old ?? voters].every(
      (half) => countAmong(half, votes) >= (this.countVotesNeeded(half.length, isPreVote) ?? Infinity),
    );
  }

  /** Whether a server would win a term in which nobody has voted yet, if it got answers from `voters`. */
  winsNewTerm(id: number, voters = this.servers.map((server) => server.id)): boolean {
    const server = this.servers[id - 1];
    const term = Math.max(...this.servers.map(({ currentTerm }) => currentTerm)) + 1;
    return (this.spec.raft.preVote ? [true, false] : [false]).every((isPreVote) => {
      const votes = voters.filter((voter) => this.grantsVote(voter, id, term, isPreVote, AFTER_SILENCE));
      return server !== undefined && this.winsWith(server, [id, ...votes], isPreVote);
    });
  }
}

export const countAmong = (voters: readonly number[], ids: readonly number[]): number =>
  voters.filter((id) => ids.includes(id)).length;

/** Returns the least number from 0 to `limit` that is enough. */
export function findLeast(limit: number, isEnough: (count: number) => boolean): number | undefined {
  return Array.from({ length: limit + 1 }, (_, count) => count).find(isEnough);
}

/** An entry that a snapshot has replaced counts. */
export function hasEntry(log: Log | undefined, index: number, term: number | undefined): boolean {
  return log !== undefined && (index < log.baseIndex || (term !== undefined && log.termAt(index) === term));
}
