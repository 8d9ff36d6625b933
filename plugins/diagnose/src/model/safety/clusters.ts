import type { LogFact, ParsedClusterLogs, ServerKey } from '../recording.ts';
import { findTermFalls } from './term-falls.ts';

/**
 * Groups servers into clusters by which of them mention each other, because a user may open the logs of several
 * clusters at once. A server that no line mentions gets no cluster: it may be a known server whose log was named after
 * its file.
 */
export class ServerClusterIndex {
  private readonly numbers: ReadonlyMap<ServerKey, number>;
  /** The parent pointers of a union-find structure over the servers. */
  private readonly parents: number[];
  private readonly named = new Set<ServerKey>();
  /** For each cluster, the highest term from which a server fell back. `recreated` omits those that kept their log. */
  private readonly reused = new Map<number, number>();
  private readonly recreated = new Map<number, number>();

  constructor(recording: ParsedClusterLogs) {
    const { observations, servers } = recording;
    this.numbers = new Map(servers.map(({ key }, index) => [key, index]));
    this.parents = servers.map((_, index) => index);
    for (const { server, fact } of observations) {
      for (const peer of listMentionedServers(fact)) {
        this.named.add(peer);
        const a = this.numbers.get(server);
        const b = this.numbers.get(peer);
        if (a !== undefined && b !== undefined) this.parents[this.findRoot(a)] = this.findRoot(b);
      }
    }
    this.findReused(recording);
  }

  /** Returns the number of the server's cluster, or null if no line mentions the server. */
  getCluster(server: ServerKey): number | null {
    return this.named.has(server) ? this.getComponent(server) : null;
  }

  /** Like `getCluster`, but a server that no line mentions belongs to those that it mentions. */
  getComponent(server: ServerKey): number | null {
    const number = this.numbers.get(server);
    return number === undefined ? null : this.findRoot(number);
  }

  /**
   * Returns the highest term from which a server of the cluster fell back to a lower one, or 0. That happens when a
   * disk is wiped or the cluster is recreated, so terms up to this one may have been used twice.
   */
  getMaxReusedTerm(cluster: number): number {
    return this.reused.get(cluster) ?? 0;
  }

  /**
   * Returns a key for this term in the server's cluster. Null if the cluster is unknown or the term may have been used
   * twice.
   */
  getTermKey(server: ServerKey, term: number): string | null {
    const cluster = this.getCluster(server);
    return cluster === null || term <= this.getMaxReusedTerm(cluster) ? null : `${cluster} ${term}`;
  }

  /**
   * Like `getTermKey`, for a term that has a leader. A server that forgets its term but keeps its log is still in the
   * same cluster, where that term must not get a second leader.
   */
  getLeaderTermKey(server: ServerKey, term: number): string | null {
    const cluster = this.getCluster(server);
    return cluster === null || term <= (this.recreated.get(cluster) ?? 0) ? null : `${cluster} ${term}`;
  }

  private findReused(recording: ParsedClusterLogs): void {
    for (const { server, from, keptLog } of findTermFalls(recording)) {
      const cluster = this.getCluster(server);
      if (cluster === null) continue;
      this.reused.set(cluster, Math.max(from, this.getMaxReusedTerm(cluster)));
      if (!keptLog) this.recreated.set(cluster, Math.max(from, this.recreated.get(cluster) ?? 0));
    }
  }

  private findRoot(number: number): number {
    let root = number;
    while (this.parents[root] !== undefined && this.parents[root] !== root) root = this.parents[root] ?? root;
    this.parents[number] = root;
    return root;
  }
}

function listMentionedServers(fact: LogFact): readonly ServerKey[] {
  if (fact.type === 'sent' || fact.type === 'received') return [fact.message.from, fact.message.to];
  if (fact.type === 'configuration') return fact.voters;
  return 'peer' in fact && fact.peer !== null ? [fact.peer] : [];
}
