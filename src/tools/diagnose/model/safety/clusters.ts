import type { LogFact, ParsedClusterLogs, ServerKey } from '../recording.ts';

/**
 * Which servers belong together, as somebody may open the logs of several clusters at once. A server that nobody names may
 * be one that is there already, under the name of another file.
 */
export class ServerClusterIndex {
  private readonly numbers: ReadonlyMap<ServerKey, number>;
  /** For each server another one of its cluster, and in the end always the same. */
  private readonly parents: number[];
  private readonly named = new Set<ServerKey>();
  private readonly reused = new Map<number, number>();

  constructor({ observations, servers }: ParsedClusterLogs) {
    this.numbers = new Map(servers.map(({ key }, nth) => [key, nth]));
    this.parents = servers.map((_, nth) => nth);
    for (const { server, fact } of observations) {
      for (const peer of listMentionedServers(fact)) {
        this.named.add(peer);
        const [a, b] = [this.numbers.get(server), this.numbers.get(peer)];
        if (a !== undefined && b !== undefined) this.parents[this.findRoot(a)] = this.findRoot(b);
      }
    }
    this.findReused(observations);
  }

  /** The number of the cluster to which the server belongs; null if no other line names the server. */
  getCluster(server: ServerKey): number | null {
    const number = this.numbers.get(server);
    return number === undefined || !this.named.has(server) ? null : this.findRoot(number);
  }

  /**
   * The highest term from which a server of the cluster fell back to a lower one; 0 if none did. Perhaps the disk was
   * emptied, or the cluster was set up again. Then the terms up to this one may have been used twice.
   */
  getMaxReusedTerm(cluster: number): number {
    return this.reused.get(cluster) ?? 0;
  }

  /** A name for this term of the server's cluster. Null if nothing can be said about it, as it may have been used twice. */
  getTermKey(server: ServerKey, term: number): string | null {
    const cluster = this.getCluster(server);
    return cluster === null || term <= this.getMaxReusedTerm(cluster) ? null : `${cluster} ${term}`;
  }

  private findReused(observations: ParsedClusterLogs['observations']): void {
    const highest = new Map<ServerKey, number>();
    for (const { server, own } of observations) {
      const before = highest.get(server) ?? 0;
      if (own?.term === undefined || own.term === before) continue;
      highest.set(server, own.term);
      const cluster = own.term < before ? this.getCluster(server) : null;
      if (cluster !== null) this.reused.set(cluster, Math.max(before, this.getMaxReusedTerm(cluster)));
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
