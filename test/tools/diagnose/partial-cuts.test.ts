import { expect, it } from 'vitest';
import { partialCuts } from '../../../src/tools/diagnose/model/conclusions/cuts.ts';
import type { Reign } from '../../../src/tools/diagnose/model/conclusions/reigns.ts';
import { Times } from '../../../src/tools/diagnose/model/conclusions/troubles.ts';
import type { ClusterEvent } from '../../../src/tools/diagnose/model/evidence/events.ts';
import type { Fact } from '../../../src/tools/diagnose/model/recording.ts';

const SECOND_US = 1_000_000;

it('tells a cut once that lasts over several reigns of the leader', () => {
  const misses = (second: number): ClusterEvent[] => [
    lineAt(second, { type: 'electionTimeout', lastLeader: 'n1' }),
    lineAt(second + 2, { type: 'contactLost', peer: 'n1', why: 'unreachable' }),
  ];
  const logs = new Map([['n2', [...misses(10), ...misses(40), ...misses(70)]]]);
  const reigns = [reign(1, 0, 20), reign(2, 30, 50), reign(3, 60, 80)];
  const cuts = partialCuts(logs, reigns, new Times([]), SECOND_US);
  expect(cuts).toMatchObject([{ server: 'n2', peers: ['n1'], fromUs: 9 * SECOND_US, toUs: null }]);
});

function lineAt(second: number, fact: Fact): ClusterEvent {
  return { file: 0, line: second, us: second * SECOND_US, server: 'n2', fact };
}

function reign(term: number, from: number, to: number): Reign {
  const times = { fromUs: from * SECOND_US, toUs: to * SECOND_US };
  return { leader: 'n1', term, ...times, evidence: [], end: null, isHearsay: false };
}
