import type { ProcessValues } from './process.ts';

/** Of a ring of identifiers, a place where no node is. */
export function isEmptyChordPosition(values: ProcessValues): boolean {
  return String(values['successors'] ?? ' ') === '';
}

/**
 * What Paxos has chosen, by what its servers remember: the values that they have learnt, and one that a majority has accepted
 * in the same attempt, though nobody may know it yet. There must never be two.
 */
export function listPaxosChosenValues(servers: readonly ProcessValues[]): readonly string[] {
  const accepted = servers.map((server) => String(server['accepted']));
  const found = servers.map(({ chosen }) => chosen);
  for (const [index, { accepted: proposal }] of servers.entries()) {
    const count = accepted.filter((other) => other === accepted[index]).length;
    if (typeof proposal === 'object' && 2 * count > servers.length) found.push(proposal?.[1]);
  }
  return [...new Set(found)].filter((value) => typeof value === 'string');
}
