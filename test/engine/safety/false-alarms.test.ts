import { expect, test } from 'vitest';
import { at } from '#base/assert.ts';
import { set } from '../../raft/support.ts';
import { CLIENT, manualCluster } from '../../raft/test-cluster.ts';

test('the retry of a read in a session is no violation, although its entry is compacted in the step that applies it', () => {
  const raft = { sessions: 'sessions', snapshotEntries: 2, noOpOnElection: false } as const;
  const stage = manualCluster({ raft }).elect(1, 2).settle(1, 2, 3).ask(1, set('x', 0)).settle(1, 2, 3, CLIENT);

  // The client gives up on this command, so its session forgets the result when the read is applied with it.
  stage.command(1, { kind: 'add', key: 'x', amount: 1 }).dropAll();

  // With this many open commands the search for another order gives up, so the log order decides.
  for (let bit = 1; bit < 16; bit++) stage.ask(3, { kind: 'add', key: 'x', amount: 2 ** bit }).drop(CLIENT, 3);

  stage.until(1500).ask(1, { kind: 'get', key: 'x' });
  stage.act({ do: 'duplicate', message: at(stage.between(CLIENT, 1), 0) }).deliver(CLIENT, 1);
  stage.heartbeat(1).settle(1, 2).drop(1, CLIENT).drop(1, CLIENT);
  stage.deliver(CLIENT, 1).settle(1, 2, CLIENT);

  expect(stage.finished.at(-1)).toMatchObject({ operation: { kind: 'get' }, result: { value: 1 } });
  expect(stage.violations).toEqual([]);
});

test('a stale read that the settings permit does not make a later, correct read a violation', () => {
  const stage = manualCluster({ raft: { reads: 'lease', stickiness: false, noOpOnElection: true } });
  stage.elect(1, 2).settle(1, 2, 3);

  // The two writes overlap, so the stale read alone could be explained by the opposite order.
  stage.command(1, set('x', 1)).settle(1, 2, 3);
  stage.timeOut(2).settle(2, 3).command(2, set('x', 2)).settle(2, 3, CLIENT).deliver(1, CLIENT);
  stage.read(1).exchange(CLIENT, 1).read(2, 'log').settle(2, 3, CLIENT);

  expect(stage.finished.slice(2)).toMatchObject([{ result: { value: 1 } }, { result: { value: 2 } }]);
  expect(stage.violations).toEqual([]);
  expect(stage.staleReads).toMatchObject([{ servers: [1], allowedBy: 'leaseWithoutStickiness' }]);
});
