/** The entries of some logs as a tree. Raft keeps logs equal up to their last common entry, so they branch like one. */

/** Only the terms matter here. */
export type LogEntryTerms = readonly number[];

/** An entry, and by its parents the log that ends with it. The first node of a tree is the empty log. */
export interface LogTreeNode {
  readonly index: number;
  readonly term: number;
  readonly parent: number;
}

/** An entry in the log of a server. */
interface Cell {
  readonly server: number;
  readonly index: number;
}

/** Why no run of Raft has these logs, with the entries that show it. */
export type LogContradiction =
  /** A later entry has an older term. */
  | { readonly because: 'termsGoBack'; readonly cells: readonly [Cell, Cell] }
  /** Two logs hold an entry with the same index and term, and differ before it. */
  | { readonly because: 'logsDiffer'; readonly cells: readonly [Cell, Cell]; readonly term: number }
  /** Two leaders of one term must have written these entries. */
  | { readonly because: 'twoLeaders'; readonly cells: readonly [Cell, Cell]; readonly term: number };

export interface LogPrefixTree {
  readonly nodes: readonly LogTreeNode[];
  /** By server, from 0 on: the last entry of its log. */
  readonly ends: readonly number[];
}

export function buildLogPrefixTree(logs: readonly LogEntryTerms[]): LogPrefixTree | LogContradiction {
  const nodes: LogTreeNode[] = [{ index: 0, term: 0, parent: -1 }];
  /** By node: where it stands. */
  const cells: Cell[] = [{ server: 0, index: 0 }];
  const ends: number[] = [];
  for (const [serverIndex, log] of logs.entries()) {
    const server = serverIndex + 1;
    let last = 0;
    for (const [before, term] of log.entries()) {
      const index = before + 1;
      const cell = { server, index };
      if (term < (nodes[last]?.term ?? 0)) return { because: 'termsGoBack', cells: [{ server, index: before }, cell] };
      const there = nodes.findIndex((node) => node.index === index && node.term === term);
      if (there >= 0 && nodes[there]?.parent !== last)
        return { because: 'logsDiffer', cells: [cells[there] as Cell, cell], term };
      if (there < 0) {
        // The leader of a term appends its entries one after the other, and nobody else writes in that term.
        const other = nodes.findIndex((node, nth) => node.term === term && !isLogPrefixOf(nodes, nth, last));
        if (other >= 0) return { because: 'twoLeaders', cells: [cells[other] as Cell, cell], term };
        cells.push(cell);
      }
      last = there >= 0 ? there : nodes.push({ index, term, parent: last }) - 1;
    }
    ends.push(last);
  }
  return { nodes, ends };
}

/** Whether the log that ends with `node` begins with the one that ends with `start`. */
export function isLogPrefixOf(nodes: readonly LogTreeNode[], start: number, node: number): boolean {
  for (let at = node; at >= 0; at = nodes[at]?.parent ?? -1) if (at === start) return true;
  return false;
}

/** The last entry that two logs have in common. */
export function findLastCommonEntry(nodes: readonly LogTreeNode[], a: number, b: number): number {
  let at = a;
  while (!isLogPrefixOf(nodes, at, b)) at = nodes[at]?.parent ?? 0;
  return at;
}
