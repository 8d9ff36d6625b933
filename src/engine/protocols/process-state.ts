import type { ProcessValues } from './process.ts';

/** Returns whether these are the values of a Chord ring position that no node occupies. */
export function isEmptyChordPosition(values: ProcessValues): boolean {
  const { successors } = values;
  return Array.isArray(successors) && successors.length === 0;
}

/** Returns whether a process takes part. An empty Chord position does so only while a node tries to join there. */
export function takesPart(values: ProcessValues): boolean {
  return !isEmptyChordPosition(values) || String(values['pending']) !== '';
}

/**
 * Returns the values that Paxos has chosen, judging by the servers' state: those that were learnt, and any that a
 * majority has accepted under the same number, even if no server knows it yet. There must never be more than one.
 */
export function listPaxosChosenValues(servers: readonly ProcessValues[]): readonly string[] {
  const accepted = servers.map((server) => String(server['accepted']));
  const found = servers.map(({ chosen }) => chosen);
  for (const [index, { accepted: proposal }] of servers.entries()) {
    const count = accepted.filter((other) => other === accepted[index]).length;
    const hasMajority = 2 * count > servers.length;
    if (!hasMajority || typeof proposal !== 'object' || proposal === null) continue;
    const [, value] = proposal;
    found.push(value);
  }
  return [...new Set(found)].filter((value) => typeof value === 'string');
}
