import { describe, expect, test } from 'vitest';
import { jointChanges, singleChanges } from './membership-support.ts';
import { ledWithX, readOutcomes } from './reads-support.ts';

describe('a round of heartbeats that is open when the configuration changes', () => {
  test.each([2, 4])('answers its read when one of %i voters is removed and the rest are a majority', (servers) => {
    const cluster = ledWithX({ servers, raft: singleChanges });
    for (let server = servers / 2 + 1; server <= servers; server++) cluster.crash(server);
    cluster.read(1, 'readIndex').until(450);
    expect(cluster.of('ReadServed')).toHaveLength(0);

    cluster.change(1, { kind: 'removeServer', server: servers });
    expect(cluster.of('ReadServed')).toHaveLength(1);

    cluster.until(500).read(1, 'readIndex').until(600);
    expect(readOutcomes(cluster).slice(1)).toEqual([
      ['ok', 3, 'readIndex'],
      ['ok', 3, 'readIndex'],
    ]);
  });

  test('counts the answer of a learner that is promoted', () => {
    const cluster = ledWithX({ configuration: [1, 2], raft: singleChanges });
    cluster.change(1, { kind: 'addLearner', server: 3 }).until(600);
    cluster.crash(2).read(1, 'readIndex').until(650);
    expect(cluster.of('ReadServed')).toHaveLength(0);

    cluster.change(1, { kind: 'promote', server: 3 });
    expect(cluster.of('ReadServed')).toHaveLength(1);
  });

  test('does not keep the leader from renewing its lease', () => {
    const cluster = ledWithX({ servers: 2, raft: { ...singleChanges, reads: 'lease', stickiness: true } });
    cluster.crash(2).until(800).change(1, { kind: 'removeServer', server: 2 }).until(1000).read(1).until(1100);
    expect(readOutcomes(cluster).at(-1)).toEqual(['ok', 3, 'lease']);
  });

  test('still needs the old voters in a joint configuration', () => {
    const cluster = ledWithX({ servers: 2, raft: jointChanges });
    cluster.crash(2).read(1, 'readIndex').until(450).change(1, { kind: 'removeServer', server: 2 }).until(2000);
    expect(cluster.of('ReadServed')).toHaveLength(0);
  });
});
