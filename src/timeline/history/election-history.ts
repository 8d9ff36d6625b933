import { lowerBound } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import { getRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import type { ClusterStep, WireMessage, World } from '#engine/cluster/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';

/** A voter's answer to a vote request, whether or not it has reached the candidate. */
export interface Ballot {
  readonly step: number;
  readonly term: number;
  readonly voter: ServerId;
  readonly candidate: ServerId;
  readonly isGranted: boolean;
}

/** How a candidacy has ended. */
export interface ElectionResult {
  readonly step: number;
  readonly term: number;
  /** The server just before that step, since a new leader can change its configuration at once. */
  readonly candidate: Server;
  /** The votes that it has counted, in the order of arrival. */
  readonly granted: readonly ServerId[];
  readonly isWon: boolean;
}

/** Tracks the votes of a run. The servers forget them with the next term or role. */
export class ElectionHistory {
  /** In the order of their steps. */
  private readonly results: ElectionResult[] = [];
  private readonly terms = new Map<number, { readonly ballots: Ballot[]; readonly results: ElectionResult[] }>();

  /** Creates the history of a run that starts with this world. */
  static of(world: World): ElectionHistory {
    const history = new ElectionHistory();
    for (const candidate of listRaftStates(world)) {
      if (candidate.role !== 'leader') continue;
      const { currentTerm: term, votesGranted: granted } = candidate;
      history.addResult({ step: 0, term, candidate, granted, isWon: true });
    }
    return history;
  }

  /** Returns a copy for a branch that shares this run up to `step`. */
  upTo(step: number): ElectionHistory {
    const copy = new ElectionHistory();
    for (const result of this.listResultsBetween(-1, step)) copy.addResult(result);
    for (const term of this.terms.keys())
      for (const ballot of this.listBallots(term, step)) copy.getTerm(term).ballots.push(ballot);
    return copy;
  }

  /** Must be called after every step, in order. */
  observe(record: ClusterStep): void {
    const { step, envelope, before, after } = record;
    if (envelope?.message.type === 'RequestVoteRequest') {
      const { term } = envelope.message;
      const reply = findReply(record);
      if (reply?.type === 'RequestVoteResponse') {
        const ballot = { step, term, voter: envelope.to, candidate: envelope.from, isGranted: reply.voteGranted };
        this.getTerm(term).ballots.push(ballot);
      }
    }

    const was = getRaftState(before);
    const is = getRaftState(after);
    if (was === null || is === null || (was.role === is.role && was.currentTerm === is.currentTerm)) return;
    if (is.role === 'leader')
      this.addResult({ step, term: is.currentTerm, candidate: was, granted: is.votesGranted, isWon: true });
    else if (was.role === 'candidate')
      this.addResult({ step, term: was.currentTerm, candidate: was, granted: was.votesGranted, isWon: false });
  }

  private getTerm(term: number): { readonly ballots: Ballot[]; readonly results: ElectionResult[] } {
    const records = this.terms.get(term) ?? { ballots: [], results: [] };
    this.terms.set(term, records);
    return records;
  }

  private addResult(result: ElectionResult): void {
    this.results.push(result);
    this.getTerm(result.term).results.push(result);
  }

  listBallots(term: number, lastStep: number): Ballot[] {
    return this.terms.get(term)?.ballots.filter(({ step }) => step <= lastStep) ?? [];
  }

  listResults(term: number, lastStep: number): ElectionResult[] {
    return this.terms.get(term)?.results.filter(({ step }) => step <= lastStep) ?? [];
  }

  /** Returns the results of the steps after `from`, up to and including `to`. */
  listResultsBetween(from: number, to: number): ElectionResult[] {
    const { results } = this;
    const countUpTo = (step: number): number =>
      lowerBound(0, results.length, (index) => at(results, index).step <= step);
    return results.slice(countUpTo(from), countUpTo(to));
  }
}

/** Returns the step's answer to a vote request. It may be waiting for the last of the server's disk writes. */
function findReply({ sent, before, after }: ClusterStep): WireMessage | undefined {
  const waiting = after?.writes === before?.writes ? [] : (after?.writes.at(-1)?.sends ?? []);
  return [...waiting, ...sent].findLast(({ message }) => message.type === 'RequestVoteResponse')?.message;
}
