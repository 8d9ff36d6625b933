import type { ProcessValues } from './process.ts';

/** Returns whether these are the values of a process on a ring, in Chord or in the ring election. */
export function formsRing(values: ProcessValues): boolean {
  return 'successors' in values || ('coordinator' in values && 'pending' in values);
}

/** Returns whether these are the values of a Chord ring position that no node occupies. */
export function isEmptyChordPosition(values: ProcessValues): boolean {
  return String(values['successors'] ?? ' ') === '';
}

/** Returns whether a process takes part, which all do but the empty Chord positions where no node is trying to join. */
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
    if (typeof proposal === 'object' && 2 * count > servers.length) found.push(proposal?.[1]);
  }
  return [...new Set(found)].filter((value) => typeof value === 'string');
}
