import { at } from '#base/assert.ts';
import type { LogEnd } from '#raft/rules/votes.ts';

/**
 * Represents several logs as a prefix tree. Raft logs are identical up to their last common entry, so they branch like
 * one.
 */

/** A log, reduced to the terms of its entries. */
export type LogEntryTerms = readonly number[];

/** A log entry. Its ancestors form the log that ends with it. Node 0 is the empty log. */
export interface LogTreeNode {
  readonly index: number;
  readonly term: number;
  readonly parent: number;
  /** The nodes of some log that has this entry, by index. */
  readonly path: readonly number[];
}

/** The position of an entry in one server's log. */
interface Cell {
  readonly server: number;
  readonly index: number;
}

/** Why no Raft run can produce these logs, with the entries that prove it. */
export type LogContradiction =
  /** A later entry has an older term. */
  | { readonly because: 'termsGoBack'; readonly cells: readonly [Cell, Cell] }
  /** Two logs have an entry with the same index and term, but differ before it. */
  | { readonly because: 'logsDiffer'; readonly cells: readonly [Cell, Cell]; readonly term: number }
  /** These entries have one term, but the log with the later one lacks the earlier one. That takes two leaders. */
  | { readonly because: 'twoLeaders'; readonly cells: readonly [Cell, Cell]; readonly term: number };

export interface LogPrefixTree {
  readonly nodes: readonly LogTreeNode[];
  /** For each server (0-based), the node of its last log entry. */
  readonly ends: readonly number[];
}

/** Seeded questions depend on which contradiction is found first. */
export function buildLogPrefixTree(logs: readonly LogEntryTerms[]): LogPrefixTree | LogContradiction {
  const nodes: LogTreeNode[] = [{ index: 0, term: 0, parent: -1, path: [0] }];
  /** For each node, the first position at which it was found. */
  const cells: Cell[] = [{ server: 0, index: 0 }];
  /** A term's leader appends its entries consecutively, so these have consecutive indexes. */
  const nodesByTerm = new Map<number, number[]>();
  const ends: number[] = [];

  for (const [serverIndex, log] of logs.entries()) {
    const path = [0];
    for (const [before, term] of log.entries()) {
      const cell = { server: serverIndex + 1, index: before + 1 };
      const parent = at(path, before);
      if (term < at(nodes, parent).term) return { because: 'termsGoBack', cells: [{ ...cell, index: before }, cell] };

      const ofTerm = nodesByTerm.get(term) ?? [];
      nodesByTerm.set(term, ofTerm);

      const known = ofTerm.find((node) => at(nodes, node).index === cell.index);
      if (known !== undefined) {
        if (at(nodes, known).parent !== parent) return { because: 'logsDiffer', cells: [at(cells, known), cell], term };
        path.push(known);
        continue;
      }

      const rival = ofTerm.find((node) => !isLogPrefixOf(nodes, node, parent));
      if (rival !== undefined) return { because: 'twoLeaders', cells: [at(cells, rival), cell], term };

      ofTerm.push(nodes.length);
      path.push(nodes.length);
      nodes.push({ index: cell.index, term, parent, path });
      cells.push(cell);
    }
    ends.push(at(path, log.length));
  }

  return { nodes, ends };
}

/** Whether the log that ends at node `start` is a prefix of the log that ends at `node`. */
export function isLogPrefixOf(nodes: readonly LogTreeNode[], start: number, node: number): boolean {
  const { index } = at(nodes, start);
  const end = at(nodes, node);
  return index <= end.index && end.path[index] === start;
}

/** Returns the node of the last entry that two logs share. */
export function findLastCommonEntry(nodes: readonly LogTreeNode[], a: number, b: number): number {
  let node = a;
  while (!isLogPrefixOf(nodes, node, b)) node = at(nodes, node).parent;
  return node;
}

export function getLogEnd(log: LogEntryTerms): LogEnd {
  return { lastIndex: log.length, lastTerm: log.at(-1) ?? 0 };
}
