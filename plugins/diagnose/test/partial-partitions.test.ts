import { expect, it } from 'vitest';
import type { LoggedLeaderPeriod } from '../src/model/conclusions/leader-periods.ts';
import { findPartialPartitions } from '../src/model/conclusions/partitions.ts';
import { IntervalIndex } from '../src/model/conclusions/server-faults.ts';
import type { ClusterLogEvent } from '../src/model/evidence/events.ts';
import type { LogFact } from '../src/model/recording.ts';

const SECOND_US = 1_000_000;

it('reports a cut once if it spans several leadership periods', () => {
  const misses = (second: number): ClusterLogEvent[] => [
    lineAt(second, { type: 'electionTimeout', lastLeader: 'n1' }),
    lineAt(second + 2, { type: 'contactLost', peer: 'n1', why: 'unreachable' }),
  ];
  const logs = new Map([['n2', [...misses(10), ...misses(40), ...misses(70)]]]);
  const leaderPeriods = [leaderPeriod(1, 0, 20), leaderPeriod(2, 30, 50), leaderPeriod(3, 60, 80)];
  const cuts = findPartialPartitions(logs, leaderPeriods, new IntervalIndex([]), SECOND_US);
  expect(cuts).toMatchObject([{ server: 'n2', peers: ['n1'], fromUs: 9 * SECOND_US, toUs: null }]);
});

function lineAt(second: number, fact: LogFact): ClusterLogEvent {
  return { file: 0, line: second, us: second * SECOND_US, server: 'n2', fact };
}

function leaderPeriod(term: number, from: number, to: number): LoggedLeaderPeriod {
  const times = { fromUs: from * SECOND_US, toUs: to * SECOND_US };
  return {
    leader: 'n1',
    term,
    ...times,
    evidence: [],
    end: null,
    isHearsay: false,
    ledUs: 0,
    watchedUntilUs: Infinity,
  };
}
